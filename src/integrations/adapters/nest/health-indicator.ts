/** A health indicator in the format of `@nestjs/terminus`, which Holdfast does not depend on. */
import { HoldfastError } from '../../../core/errors.ts'
import type { Holdfast } from '../../../index.ts'

/** The result of a health check, under the key that you passed. */
export type HealthIndicatorResult<Key extends string = string> = Record<
  Key,
  { status: 'up' | 'down'; workers: number; problems: readonly string[] }
>

/** An injectable health indicator for `@nestjs/terminus`. It reports the result of `hf.health()`. */
export class HoldfastHealthIndicator {
  readonly #hf: Pick<Holdfast, 'health'>

  constructor(hf: Pick<Holdfast, 'health'>) {
    this.#hf = hf
  }

  /** Reports `down` if the store does not respond, or if a worker of this process cannot claim jobs. */
  async isHealthy<Key extends string>(key: Key): Promise<HealthIndicatorResult<Key>> {
    const { ok, problems, claiming } = await this.#hf.health()
    return { [key]: { status: ok ? 'up' : 'down', workers: claiming.workers, problems } } as HealthIndicatorResult<Key>
  }

  /** Like `isHealthy()`, but rejects with STORE_UNAVAILABLE instead of reporting `down`. Terminus 10 requires this. */
  async assertHealthy<Key extends string>(key: Key): Promise<HealthIndicatorResult<Key>> {
    const causes = await this.isHealthy(key)
    const { status, problems } = causes[key]
    if (status === 'up') return causes
    const error = new HoldfastError('STORE_UNAVAILABLE', `the health check failed: ${problems.join(' ')}`)
    throw Object.assign(error, { isHealthCheckError: true, causes })
  }
}
