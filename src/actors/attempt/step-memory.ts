/**
 * What one run of a handler remembers of its job: the records of earlier runs, read with the first call that needs them, the signals that nobody has
 * taken, and the store's clock. New records go through the notes of the attempt.
 */
import { decodeValue } from '../../backends/codec.ts'
import type { StoredSignal } from '../../backends/protocol/index.ts'
import { delay } from '../../core/clock.ts'
import { HoldfastError, isHoldfastError } from '../../core/errors.ts'
import type { Payload } from '../../core/job.ts'
import { StepBook, type Stored } from '../../steps/book.ts'
import { endOf, failedForGood, type StepHead } from '../../steps/record.ts'
import { StoreTime } from '../../steps/store-time.ts'
import { type AttemptOwner, leaseEpochOf, leaseLost } from './attempt-owner.ts'
import { InOrder } from './in-order.ts'

/** Between two tries to read from a store that is away, beside what a call waits itself. */
const PAUSE_MS = 250

export class StepMemory {
  readonly owner: AttemptOwner
  readonly book: StepBook
  readonly order: InOrder
  /** Known once something was read. */
  readonly time = new StoreTime()
  /** How many signals the job was ever sent, as far as this run knows. */
  signalled = 0
  #signals: readonly StoredSignal[] = []
  readonly #taken = new Set<number>()
  #loading: Promise<void> | null = null

  constructor(owner: AttemptOwner) {
    const { timers, payloadBytesMax } = owner.env
    this.owner = owner
    this.book = new StepBook(payloadBytesMax)
    this.order = new InOrder((run) => timers.defer(run))
  }

  /** Throws why nothing more may begin: the attempt is over, or was told to end. */
  requireHeld(): void {
    const { abortedBy, isOver, job } = this.owner
    if (abortedBy !== null) throw abortedBy
    if (isOver) throw leaseLost(job, 'this attempt is over')
  }

  /** null: there is nothing that had to be read. `isNeeded`: also where no earlier run has left anything. */
  load(isNeeded: boolean): Promise<void> | null {
    if (this.#loading === null && (isNeeded || this.owner.job.resumed === true)) this.#loading = this.look()
    return this.#loading
  }

  /** Reads what is new; repeated for as long as the store is away and the attempt goes on. */
  async look(): Promise<void> {
    for (let more = true; more; ) {
      try {
        more = await this.#page()
      } catch (error) {
        this.requireHeld()
        if (!isHoldfastError(error) || !error.retryable) throw error
        await delay(PAUSE_MS, this.owner.env.timers)
      }
    }
  }

  async #page(): Promise<boolean> {
    const { env, job } = this.owner
    const at = env.clock.monotonic()
    const { found, nowMs } = await env.steps.read({ id: job.id, after: this.book.last })
    if (found === null) throw leaseLost(job, 'the job is not there any more')
    this.time.seen(nowMs, at)
    this.book.read(found.steps)
    this.#signals = found.signals
    this.signalled = found.signalled
    return found.more
  }

  /** Takes the oldest signal of a name that came until then, by the store's clock; null: there is none. */
  takeSignal(name: string, until = Number.POSITIVE_INFINITY): StoredSignal | null {
    const found = this.#signals.find((each) => each.name === name && each.at <= until && !this.#taken.has(each.number))
    if (found !== undefined) this.#taken.add(found.number)
    return found ?? null
  }

  /** Somebody made the job due while it slept: that ends the wait which would have ended first. null: not this one, or nobody has. */
  takeWake(name: string): StoredSignal | null {
    const [first] = [...this.book.open].sort((one, other) => endOf(one.step, one.head) - endOf(other.step, other.head))
    return first?.head.name === name ? this.takeSignal('') : null
  }

  /** Stores a record of this run; resolves with its value, as every later run will get it, when it is the turn of that. */
  async record(head: Omit<StepHead, 'leaseEpoch'>, value: Payload, takes?: number): Promise<unknown> {
    const { notes, job } = this.owner
    const entry = this.book.write({ ...head, leaseEpoch: leaseEpochOf(job) }, value, takes)
    await notes.record(entry, true)
    await this.order.turnOf(entry.number)
    return answerOf(head, value)
  }

  /** Stores the begin of a wait with whatever is written next. */
  begin(head: Omit<StepHead, 'leaseEpoch'>): void {
    const { notes, job } = this.owner
    // What becomes of it is seen at the end of the wait.
    notes.record(this.book.write({ ...head, leaseEpoch: leaseEpochOf(job) }, ''), false).catch(() => undefined)
  }

  /** Hands over what an earlier run has stored. */
  async recall({ step, head }: Stored): Promise<unknown> {
    await this.order.turnOf(step.number)
    return answerOf(head, step.value)
  }
}

/** Throws STEP_FAILED where that is what was stored, the same in every run. */
function answerOf({ name, outcome, failure }: Omit<StepHead, 'leaseEpoch'>, value: Payload): unknown {
  if (outcome !== 'failed') return decodeValue(value)
  const why = failure?.message ?? 'no reason was stored'
  throw new HoldfastError('STEP_FAILED', failedForGood(name) + why, {
    details: { step: name },
    cause: failure,
  })
}
