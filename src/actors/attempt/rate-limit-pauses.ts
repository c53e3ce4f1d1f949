/** Pauses a concurrency key or a queue after a handler has thrown `RateLimited`. */
import type { ClaimedJob } from '../../backends/protocol/index.ts'
import { withDeadline } from '../../core/clock.ts'
import { HoldfastError } from '../../core/errors.ts'
import { toFailure } from '../../core/failure.ts'
import { PAUSE_REASON, PROVIDER_LIMIT } from '../../core/snooze.ts'
import { caughtCode } from '../../core/telemetry.ts'
import { boundedBytes } from '../../core/values/plain-data.ts'
import type { ActorServices } from '../kernel/backend-actor.ts'

/** The timeout for storing a pause. The attempt keeps its slot and its lease in the meantime. */
const PAUSE_DEADLINE_MS = 5_000
const REASON_BYTES_MAX = 400

export interface RateLimitPausesOptions extends Pick<ActorServices, 'backend' | 'timers' | 'warn'> {
  /** Releases the prefetched jobs that a stored pause covers. */
  readonly recall: (queue: string, key: string | undefined) => void
}

interface PauseTarget {
  readonly queue: string
  /** Undefined pauses the whole queue. */
  readonly key: string | undefined
  readonly reason: string
}

export class RateLimitPauses {
  readonly #options: RateLimitPausesOptions
  readonly #inFlight = new Map<string, { readonly forMs: number; readonly isStored: Promise<boolean> }>()

  constructor(options: RateLimitPausesOptions) {
    this.#options = options
  }

  /**
   * Resolves to false if the pause could not be stored. Running jobs tend to hit a rate limit together, so they share a
   * call that is in flight unless they need a longer pause.
   */
  async pause(
    { queue, concurrencyKey }: ClaimedJob,
    scope: 'key' | 'queue',
    forMs: number,
    message: string,
  ): Promise<boolean> {
    const key = scope === 'key' ? concurrencyKey : undefined
    const targetId = JSON.stringify([queue, key])
    for (let call = this.#inFlight.get(targetId); call !== undefined; call = this.#inFlight.get(targetId)) {
      const isStored = await call.isStored
      if (!isStored || call.forMs >= forMs) return isStored
    }
    const reason = message.startsWith(PROVIDER_LIMIT)
      ? boundedBytes(`${PAUSE_REASON}: ${message}`, REASON_BYTES_MAX)
      : PAUSE_REASON
    const isStored = this.#tryToStore({ queue, key, reason }, forMs).finally(() => this.#inFlight.delete(targetId))
    this.#inFlight.set(targetId, { forMs, isStored })
    return await isStored
  }

  async #tryToStore(target: PauseTarget, forMs: number): Promise<boolean> {
    const { timers, warn } = this.#options
    const timedOut = (): HoldfastError =>
      new HoldfastError('TIMEOUT', `the store did not respond within ${PAUSE_DEADLINE_MS} ms`)
    try {
      await withDeadline(this.#store(target, forMs), PAUSE_DEADLINE_MS, timers, timedOut)
      return true
    } catch (error) {
      const failure = toFailure(error)
      warn(
        { code: caughtCode(failure), queue: target.queue, err: failure.message },
        'could not store a rate limit pause; snoozing the job instead',
      )
      return false
    }
  }

  async #store({ queue, key: jobKey, reason }: PauseTarget, forMs: number): Promise<void> {
    const { backend, recall } = this.#options
    // A paused key would block its whole partition, so topics do not support key pauses.
    const key = jobKey === undefined || (await this.#isTopic(queue)) ? undefined : jobKey
    const pause = { by: null, reason, forMs, isRateLimit: true } as const
    if (key === undefined) await backend.ask('queue.policy', { changes: [{ queue, paused: true, pause }] })
    else await backend.ask('key.change', { queue, changes: [{ key, paused: true, pause }] })
    recall(queue, key)
  }

  async #isTopic(queue: string): Promise<boolean> {
    const { backend } = this.#options
    const { topics } = await backend.ask('topic.describe', { changes: [], backlogs: [] })
    return topics.some(({ topic }) => topic === queue)
  }
}
