/** Sends the value of one event to its subscribers, and to the replays of those that have finished. */

import type { EventContent, Subscription } from '../../actors/attempt/steps/event-service.ts'
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { LOCK_WAIT_MS } from '../../actors/kernel/lock-backoff.ts'
import { isLockError } from '../../backends/backend.ts'
import { sizeOf } from '../../backends/codec.ts'
import {
  CHILDREN_MAX,
  type LockWait,
  type NewSignal,
  SMALL_WRITE_BYTES,
  validationField,
} from '../../backends/protocol/index.ts'
import type { JobId } from '../../core/job.ts'
import { chunksOf } from '../../core/values/chunks.ts'

const CALL_LIMITS = { size: 4 * 1024 * 1024, count: CHILDREN_MAX }

export class SignalSender {
  readonly #full = new Set<JobId>()
  /** The signals of the calls that met a locked job. The store has given the other jobs theirs. */
  readonly #postponed: NewSignal[] = []

  constructor(
    private readonly backend: BackendActor,
    private readonly event: EventContent,
  ) {}

  get hasPostponed(): boolean {
    return this.#postponed.length > 0
  }

  /** Leaves a locked job to `finish`, so that later subscribers do not wait for it. */
  send(subscriptions: readonly Subscription[]): Promise<void> {
    const content = { value: this.event.value, ...validationField(this.event.isValidated) }
    const signals = subscriptions.map(
      ({ id, signal }): NewSignal => ({ id, name: signal, key: `:${signal}`, ...content, keepIf: 'dlq' }),
    )
    return this.#store(signals, { lockWaitMs: LOCK_WAIT_MS.first })
  }

  /** Returns the jobs that have no room for another signal. Rejects if a job stays locked. */
  async finish(): Promise<ReadonlySet<JobId>> {
    await this.#store(this.#postponed.splice(0), {})
    return this.#full
  }

  async #store(all: readonly NewSignal[], wait: LockWait): Promise<void> {
    const bytes = sizeOf(this.event.value)
    const whenFull = bytes <= SMALL_WRITE_BYTES ? 'always' : 'reserve'
    const forwarded: NewSignal[] = []
    for (const signals of chunksOf(all, () => bytes, CALL_LIMITS)) {
      try {
        const { outcomes } = await this.backend.ask('job.signal', { signals, whenFull, ...wait })
        signals.forEach((signal, index) => {
          const outcome = outcomes[index]
          if (outcome === 'full') this.#full.add(signal.id)
          if (typeof outcome === 'object') forwarded.push(...outcome.forwardTo.map((id) => ({ ...signal, id })))
        })
      } catch (error) {
        if (wait.lockWaitMs === undefined || !isLockError(error)) throw error
        this.#postponed.push(...signals)
      }
    }
    if (forwarded.length > 0) await this.#store(forwarded, wait)
  }
}
