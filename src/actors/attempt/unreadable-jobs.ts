/**
 * Postpones the jobs that need a value which this worker cannot decode. The job is not at fault, so it uses no attempt
 * and waits for a worker that has the codec or encryption key. Jobs that a full store refuses wait in the same way.
 */
import type { BlobError, ClaimedJob, Heartbeat } from '../../backends/protocol/index.ts'
import type { Clock } from '../../core/clock.ts'
import type { HoldfastError } from '../../core/errors.ts'
import type { Warn } from '../../core/telemetry.ts'
import type { WorkerProblem } from '../../core/worker-problem.ts'
import { isMissingBlob } from '../kernel/blobs.ts'

const DELAY_MIN_MS = 5_000
const DELAY_MAX_MS = 300_000
/** Postponed jobs become due this far apart, so that a large unreadable backlog does not keep the worker busy. */
const SPACING_MS = 10
/** These jobs run their handler again, and would queue ahead of the sub-jobs whose completion they wait for. */
const FULL_SPACING_MS = 50
/** A job type is reported until its postponed jobs have had time to come back. */
const RETURN_MS = 60_000
const REPORT_MS = DELAY_MAX_MS + RETURN_MS
/** Bounds the size of a heartbeat. */
const BLOB_ERRORS = { max: 20, messageLength: 300 } as const

export class UnreadableJobs {
  readonly #clock: Clock
  readonly #warn: Warn
  readonly #onNewType: () => void
  readonly #lastSeenByType = new Map<string, number>()
  readonly #blobErrorByType = new Map<string, { readonly message: string; readonly until: number }>()
  readonly #problemByType = new Map<string, { readonly problem: WorkerProblem; readonly until: number }>()
  #lastDueAt = Number.NEGATIVE_INFINITY
  #fullUntil = Number.NEGATIVE_INFINITY
  #fullError: WorkerProblem['error']

  constructor(clock: Clock, warn: Warn, onNewType: () => void) {
    this.#clock = clock
    this.#warn = warn
    this.#onNewType = onNewType
  }

  /** Reports the job, and returns how long to postpone it in milliseconds. */
  report({ id, type, queue }: ClaimedJob, error: HoldfastError): number {
    const { code, message } = error
    const now = this.#clock.monotonic()
    const isOutage = code === 'BLOB_UNAVAILABLE'
    const isNewType = !(isOutage ? this.#blobErrorByType : this.#lastSeenByType).has(type)
    if (!isOutage) this.#lastSeenByType.set(type, now)
    this.#warn(
      { code, err: message, job_id: id, type, queue },
      `postponed a job without using an attempt, because ${isOutage ? 'the blob store is unavailable' : 'this worker cannot decode its values'}`,
    )
    const delayMs = this.#nextDelayMs(now, SPACING_MS)
    const until = this.#lastDueAt + RETURN_MS
    const kind = isOutage || isMissingBlob(error) ? 'blob_error' : 'missing_key'
    if (kind === 'blob_error') this.#blobErrorByType.set(type, { message, until })
    const text = `cannot read the values of some ${type} jobs`
    this.#problemByType.set(type, { problem: { kind, type, text, error: { code, message } }, until })
    if (isNewType) this.#onNewType()
    return delayMs
  }

  get reportedProblems(): readonly WorkerProblem[] {
    const now = this.#clock.monotonic()
    return [...this.#problemByType.values()].flatMap(({ problem, until }) => (now > until ? [] : problem))
  }

  /** True until the jobs that a full store has refused have had time to come back. */
  get wasStoreFull(): boolean {
    return this.#clock.monotonic() < this.#fullUntil
  }

  /** Why the last job was postponed, while `wasStoreFull` is true. */
  get fullStoreError(): WorkerProblem['error'] {
    return this.wasStoreFull ? this.#fullError : undefined
  }

  /** Like `report`, for a job that a full store has refused. */
  reportFullStore({ id, type, queue }: ClaimedJob, { code, message }: HoldfastError): number {
    this.#warn(
      { code, err: message, job_id: id, type, queue },
      'postponed a job without using an attempt, because the store is full',
    )
    const delayMs = this.#nextDelayMs(this.#clock.monotonic(), FULL_SPACING_MS)
    this.#fullError = { code, message }
    this.#fullUntil = this.#lastDueAt + RETURN_MS
    return delayMs
  }

  #nextDelayMs(now: number, spacingMs: number): number {
    this.#lastDueAt = Math.min(now + DELAY_MAX_MS, Math.max(now + DELAY_MIN_MS, this.#lastDueAt + spacingMs))
    return Math.round(this.#lastDueAt - now)
  }

  heartbeatFields(uploadErrors: readonly BlobError[] = []): Pick<Heartbeat, 'unreadableTypes' | 'blobErrors'> {
    const now = this.#clock.monotonic()
    for (const [type, seenAt] of this.#lastSeenByType) if (now - seenAt > REPORT_MS) this.#lastSeenByType.delete(type)
    for (const [type, { until }] of this.#blobErrorByType) if (now > until) this.#blobErrorByType.delete(type)
    const postponed = [...this.#blobErrorByType].map(([type, { message }]) => ({ type, message, isPostponed: true }))
    const blobErrors = [...uploadErrors, ...postponed]
      .slice(0, BLOB_ERRORS.max)
      .map((each) => ({ ...each, message: each.message.slice(0, BLOB_ERRORS.messageLength) }))
    return {
      ...(this.#lastSeenByType.size > 0 && { unreadableTypes: [...this.#lastSeenByType.keys()] }),
      ...(blobErrors.length > 0 && { blobErrors }),
    }
  }
}
