/**
 * What one attempt says of itself and the store has not taken yet: its latest progress, its last lines, in bounds whatever
 * the handler does, and the records of its steps. Written from time to time by the note writer, and the rest with the settlement.
 * States: `open` (takes and gives), `lost` (the store or the keeper said that the lease is gone: refuses), `ended` (the rest was
 * handed to the settlement: drops).
 */
import type { Checkpoint, JobUpdate, LeaseRef, UpdateLine } from '../../backends/protocol/index.ts'
import type { HoldfastError } from '../../core/errors.ts'
import type { JobId, Payload } from '../../core/job.ts'

export interface Enqueued {
  readonly id: JobId
  readonly deduplicated: boolean
}

/** Who waits for the next write. One for all that come until then, so that a handler which never awaits costs one promise a write. */
interface Waiting {
  readonly promise: Promise<void>
  resolve(): void
  reject(error: HoldfastError): void
}

function newWaiting(): Waiting {
  let resolve = (): void => {}
  let reject = (_error: HoldfastError): void => {}
  const promise = new Promise<void>((resolved, rejected) => {
    resolve = resolved
    reject = (error) => {
      // A handler may leave the promise alone.
      promise.catch(() => undefined)
      rejected(error)
    }
  })
  return { promise, resolve, reject }
}

/** A record of a step, and who waits until it is stored. */
interface Recorded {
  readonly entry: Checkpoint
  readonly waiting: Waiting
  /** Somebody cannot go on before. */
  readonly isUrgent: boolean
}

/** Steps of the attempt that run. */
export interface StepsUnderWay {
  /** Calls `enqueue` unless an earlier call of that step has enqueued a job with this key. */
  enqueueOnce(step: string, key: string, enqueue: () => Promise<Enqueued>): Promise<Enqueued>
  /** Resolves when they have ended, or their time is up; null: none runs. */
  lastWords(): Promise<unknown> | null
  /** The attempt is over, whether they are or not. */
  left(hasReturned: boolean): void
}

/** What a write took along. */
interface Taken {
  readonly steps: readonly Recorded[]
  readonly progress: Payload | null
  readonly lines: readonly UpdateLine[]
  readonly waiting: Waiting | null
}

const TAKEN = Promise.resolve()
/** Of steps in one write, about, so that many large ones are written one after the other. */
export const STEP_BYTES_MAX = 4 * 1024 * 1024
const NOTHING: Taken = { steps: [], progress: null, lines: [], waiting: null }

export interface UpdateOwner {
  readonly keepLines: number
  /** Told when there is something to write. */
  changed(notes: AttemptUpdates): void
  ended(notes: AttemptUpdates): void
  /** False while this attempt may not write yet, because it has just done so. */
  mayWrite(notes: AttemptUpdates): boolean
}

export class AttemptUpdates {
  readonly lease: LeaseRef
  /** Monotonic times of the last write, and of the first change since; kept by the writer. */
  writtenAt = Number.NEGATIVE_INFINITY
  changedAt = 0
  /** null: its handler has used none. */
  steps: StepsUnderWay | null = null
  private readonly owner: UpdateOwner
  private readonly onLost: (error: HoldfastError) => void
  private progress: Payload | null = null
  private lines: UpdateLine[] = []
  private lastNumber = 0
  private waiting: Waiting | null = null
  private recorded: Recorded[] = []
  private hasFailed = false
  private underWay: Taken = NOTHING
  private lost: HoldfastError | null = null
  private hasEnded = false

  constructor(lease: LeaseRef, owner: UpdateOwner, onLost: (error: HoldfastError) => void) {
    this.lease = lease
    this.owner = owner
    this.onLost = onLost
  }

  /**
   * Resolves when this value, or a later one, is stored; at once when the attempt has written less than an interval ago, since
   * then it is stored within the interval, or with the end of the attempt. Throws once the lease is known to be gone.
   */
  report(progress: Payload): Promise<void> {
    if (this.lost !== null) throw this.lost
    this.progress = progress
    if (this.waiting === null && this.owner.mayWrite(this)) this.waiting = newWaiting()
    this.owner.changed(this)
    return this.waiting?.promise ?? TAKEN
  }

  /**
   * Resolves when the record is stored, however often that has to be tried; a store that is away fails no step. Rejects when the store will never take
   * it, and once the lease is gone; never settles once the attempt is over.
   */
  record(entry: Checkpoint, isUrgent: boolean): Promise<void> {
    if (this.lost !== null) return Promise.reject(this.lost)
    const waiting = newWaiting()
    if (this.hasEnded) return waiting.promise
    this.recorded.push({ entry, waiting, isUrgent })
    this.owner.changed(this)
    return waiting.promise
  }

  /** Somebody waits for the next write. What waits for a store that has just failed goes with the next round. */
  get isUrgent(): boolean {
    return this.waiting !== null || (!this.hasFailed && this.recorded.some(({ isUrgent }) => isUrgent))
  }

  /** Only the newest lines that the job may keep are held. */
  log(text: string): void {
    if (this.lost !== null || this.hasEnded) return
    this.lastNumber += 1
    this.lines.push({ number: this.lastNumber, text })
    // Not at every line: the array would be copied each time.
    if (this.lines.length >= this.owner.keepLines * 2) this.trim()
    this.owner.changed(this)
  }

  private trim(): void {
    const { keepLines } = this.owner
    if (this.lines.length > keepLines) this.lines = this.lines.slice(-keepLines)
  }

  /** What is to be written now; null: nothing. One of `stored`, `refused` or `failed` follows. */
  take(): (LeaseRef & JobUpdate) | null {
    if (this.hasEnded || this.lost !== null) return null
    this.trim()
    const { progress, lines, waiting } = this
    if (progress === null && lines.length === 0 && this.recorded.length === 0) return null
    const steps = this.takeSteps()
    this.underWay = { steps, progress, lines, waiting }
    this.hasFailed = false
    this.progress = null
    this.lines = []
    this.waiting = null
    const { id, token } = this.lease
    return { id, token, progress, lines, keepLines: this.owner.keepLines, ...entriesOf(steps) }
  }

  private takeSteps(): readonly Recorded[] {
    let bytes = 0
    const end = this.recorded.findIndex(({ entry }, index) => {
      bytes += entry.value.length
      return index > 0 && bytes > STEP_BYTES_MAX
    })
    return this.recorded.splice(0, end < 0 ? this.recorded.length : end)
  }

  stored(): void {
    const { steps, waiting } = this.underWay
    this.underWay = NOTHING
    waiting?.resolve()
    for (const step of steps) step.waiting.resolve()
    if (this.recorded.length > 0 && !this.hasEnded) this.owner.changed(this)
  }

  /** The lease is gone: nothing is written any more. */
  refused(error: HoldfastError): void {
    // @guard rejected-write-reports-lost-lease
    this.onLost(error)
    this.lost ??= error
    this.underWay.waiting?.reject(error)
    this.waiting?.reject(error)
    for (const { waiting } of [...this.underWay.steps, ...this.recorded]) waiting.reject(error)
    this.recorded = []
    this.underWay = NOTHING
    this.waiting = null
    this.progress = null
    this.lines = []
  }

  /** Nobody knows whether it was written. Those who wait are told; the rest goes with the next write unless `isFinal`. */
  failed(error: HoldfastError, isFinal: boolean): void {
    const { progress, lines, waiting, steps } = this.underWay
    waiting?.reject(error)
    this.underWay = NOTHING
    if (isFinal) for (const step of steps) step.waiting.reject(error)
    if (isFinal || this.hasEnded || this.lost !== null) return
    this.progress ??= progress
    // @guard failed-job-update-keeps-logs
    this.lines = [...lines, ...this.lines]
    this.trim()
    this.recorded = [...steps, ...this.recorded]
    this.hasFailed = true
    this.owner.changed(this)
  }

  /**
   * The attempt is over: what the store may not have yet. What is on its way belongs to it: the settlement may arrive first, and
   * the store knows a line that comes twice.
   */
  end(hasReturned = false): JobUpdate | null {
    // First, because the steps may add their last records.
    this.steps?.left(hasReturned)
    this.hasEnded = true
    this.owner.ended(this)
    this.waiting?.resolve()
    this.waiting = null
    if (this.lost !== null) return null
    const steps = [...this.underWay.steps, ...this.recorded]
    const { keepLines } = this.owner
    const progress = this.progress ?? this.underWay.progress
    const lines = [...this.underWay.lines, ...this.lines].slice(-keepLines)
    if (progress === null && lines.length === 0 && steps.length === 0) return null
    return { progress, lines, keepLines, ...entriesOf(steps) }
  }
}

const entriesOf = (steps: readonly Recorded[]): Pick<JobUpdate, 'steps'> =>
  steps.length === 0 ? {} : { steps: steps.map(({ entry }) => entry) }
