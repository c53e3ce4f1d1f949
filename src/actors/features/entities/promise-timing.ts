/** Records when a task calls its promise, and how long the promise runs. `PromiseRuns` orders messages by these times. */
import { encodeValue } from '../../../backends/codec.ts'
import type { EntityMessage, Payload } from '../../../core/job.ts'
import type { StartMarker } from '../../../rules/entities/task.ts'
import type { CallOwner } from '../../attempt/handler-call.ts'

export class PromiseTiming {
  #start: { readonly storeTime: number; readonly localTime: number } | null = null
  #reported: Payload | null = null

  constructor(
    private readonly owner: CallOwner,
    private readonly entities: { readonly storeTime: number },
    private readonly startMarker: StartMarker | undefined,
  ) {}

  /** After a restart, the first marker stays. */
  onStart(): void {
    const { job, env } = this.owner
    this.#start = { storeTime: this.entities.storeTime, localTime: env.clock.now() }
    if (!job.hasProgress) this.#report({ promiseStartedAt: this.#start.storeTime })
  }

  onSnooze(): void {
    const { job, updates } = this.owner
    const { startMarker } = this
    const hasOwnProgress = updates.reported !== this.#reported || (job.hasProgress && startMarker === undefined)
    if (this.#start !== null && !hasOwnProgress)
      this.#report({ promiseStartedAt: this.#start.storeTime, hasSnoozed: true })
  }

  /** Undefined if this run continues an earlier one instead of repeating it. All of the promise's time then counts. */
  get run(): EntityMessage['run'] {
    const { job, env, updates } = this.owner
    const { startMarker } = this
    const isContinued =
      job.hasProgress && (startMarker === undefined || startMarker.hasSnoozed || updates.steps !== null)
    if (this.#start === null || isContinued) return undefined
    return { startedAt: this.#start.storeTime, durationMs: Math.max(0, env.clock.now() - this.#start.localTime) }
  }

  #report(marker: StartMarker): void {
    const { isOver, abortedBy, updates } = this.owner
    if (isOver || abortedBy !== null) return
    this.#reported = encodeValue(marker, 'progress')
    // The writer repeats a failed write.
    updates.report(this.#reported).catch(() => undefined)
  }
}
