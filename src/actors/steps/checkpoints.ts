/**
 * What one run of a handler remembers of its job: the records of earlier runs, read with the first call that needs them, the signals that nobody has
 * taken, and the store's clock. New records go through the notes of the attempt.
 */
import { decodeValue } from '../../backends/codec.ts'
import type { StoredSignal } from '../../backends/protocol/index.ts'
import { delay, type Timers } from '../../core/clock.ts'
import { HoldfastError, isHoldfastError } from '../../core/errors.ts'
import type { Payload } from '../../core/job.ts'
import { extended } from '../../core/values/extended.ts'
import { failedForGood, headOf, type StepHead } from '../../steps/checkpoint.ts'
import { CheckpointCache, type Stored } from '../../steps/checkpoint-cache.ts'
import { StoreTime } from '../../steps/store-time.ts'
import { type AttemptOwner, leaseEpochOf, leaseLost } from '../attempt/attempt-owner.ts'
import { InOrder } from './ordered-results.ts'

/** Between two tries to read from a store that is away, beside what a call waits itself. */
const PAUSE_MS = 250
const WARNED_FROM = 0.8

/** The number of a record that a transaction is to write. No later result is handed over until it is settled. */
export interface Reserved {
  readonly number: number
  /** The transaction is over for its library. undefined: it has not committed, and the job is still held. */
  settle(): Promise<Stored | undefined>
}

export class Checkpoints {
  readonly owner: AttemptOwner
  readonly book: CheckpointCache
  readonly order: InOrder
  /** Known once something was read. */
  readonly time = new StoreTime()
  /** How many signals the job was ever sent, as far as this run knows. */
  signalled = 0
  /** Set while a wait is about to end. Steps await it before they take a record number, or a loop of fast steps would starve the wait. */
  gate: Promise<void> | null = null
  #signals: readonly StoredSignal[] = []
  readonly #taken = new Set<number>()
  #loading: Promise<void> | null = null
  /** Resolves when it is known of every number so far whether it is stored: notes and transactions may overtake each other. */
  #settled: Promise<unknown> = Promise.resolve()
  #unsettled = 0
  readonly #leaseEpoch: number
  #hasWarned = false

  /** `defer` calls when the handler has done what it does at once with the last result. */
  constructor(owner: AttemptOwner, defer: Timers['defer']) {
    const { payloadBytesMax } = owner.env
    this.owner = owner
    this.#leaseEpoch = leaseEpochOf(owner.job)
    this.book = new CheckpointCache(payloadBytesMax)
    this.order = new InOrder(defer)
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

  /** Reads what is new. */
  async look(): Promise<void> {
    for (let more = true; more; ) more = await this.#patiently(() => this.#page())
  }

  /** Repeated for as long as the store is away and the attempt goes on. */
  async #patiently<T>(ask: () => Promise<T>): Promise<T> {
    for (;;) {
      try {
        return await ask()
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
    this.time.seen(nowMs, at, env.clock.monotonic())
    this.book.read(found.steps)
    this.#signals = found.signals
    this.signalled = found.signalled
    return found.more
  }

  /** The oldest untaken signal of a name that arrived by then, by the store's clock. */
  findSignal(name: string, until = Number.POSITIVE_INFINITY): StoredSignal | null {
    return this.#signals.find((each) => each.name === name && each.at <= until && !this.#taken.has(each.number)) ?? null
  }

  takeSignal({ number }: StoredSignal): void {
    this.#taken.add(number)
  }

  /** Calls `decide` once the handler has received every result recorded so far and has reacted to it. Steps wait for `gate` meanwhile. */
  async afterResults(decide: () => void): Promise<void> {
    let open = (): void => undefined
    this.gate = new Promise((resolve) => {
      open = resolve
    })
    do {
      await this.#settled
      await this.order.whenEmpty()
    } while (this.#unsettled > 0 || !this.order.isEmpty)
    this.gate = null
    decide()
    open()
  }

  /** Stores a record of this run; resolves with its value, as every later run will get it, when it is the turn of that. */
  async record(head: Omit<StepHead, 'leaseEpoch'>, value: Payload, takes?: number): Promise<unknown> {
    const { notes } = this.owner
    const entry = this.book.write(extended(head, { leaseEpoch: this.#leaseEpoch }), value, takes)
    // @guard step-waits-for-checkpoint
    await this.#inLine(notes.record(entry, true))
    await this.order.turnOf(entry.number)
    return answerOf(head, value)
  }

  /** Settles as the write does, and not before those of lower numbers. */
  #inLine<T>(write: Promise<T>): Promise<T> {
    this.#warnOfLimit()
    const isFirst = this.#unsettled === 0
    if (!isFirst) write.catch(() => undefined)
    const settled = isFirst ? write : this.#settled.then(() => write)
    const leave = (): void => {
      this.#unsettled -= 1
    }
    this.#unsettled += 1
    this.#settled = settled.then(leave, leave)
    return settled
  }

  #warnOfLimit(): void {
    const { book, owner } = this
    if (this.#hasWarned || book.fullness < WARNED_FROM) return
    this.#hasWarned = true
    owner.env.warn(
      { code: 'STEPS_NEAR_LIMIT', job_id: owner.job.id, type: owner.job.type, records: book.last, bytes: book.bytes },
      'a job has used 80 % of what it may store of its steps: go on in a new job',
    )
  }

  reserve(name: string): Reserved {
    const number = this.book.nextNumber(name)
    let ask = (): void => undefined
    const isOver = new Promise<void>((resolve) => {
      ask = resolve
    })
    const known = this.#inLine(isOver.then(() => this.#committed(number)))
    return {
      number,
      settle: () => {
        ask()
        return known
      },
    }
  }

  async #committed(number: number): Promise<Stored | undefined> {
    const { env, job } = this.owner
    try {
      const stored = await this.#own(number)
      if (stored !== undefined) return stored
      // A commit whose reply was lost may still be under way.
      // @guard step-transaction-waits-for-commit
      if (await this.#patiently(() => env.steps.isHeld(job))) return await this.#own(number)
      throw leaseLost(job, 'a transaction of its handler came too late')
    } catch (error) {
      // Nobody knows whether it has committed, so this run must not try it again. The next one reads it.
      if (isHoldfastError(error)) this.owner.abort(error)
      throw error
    }
  }

  /** The next holder of the job may have given the same number. */
  async #own(number: number): Promise<Stored | undefined> {
    const { env, job } = this.owner
    const { found } = await this.#patiently(() => env.steps.read({ id: job.id, after: number - 1 }))
    const step = found?.steps[0]
    if (step?.number !== number) return undefined
    const head = headOf(step)
    if (head.leaseEpoch !== this.#leaseEpoch) return undefined
    this.book.count(step.value)
    return { step, head }
  }

  /** Stores the begin of a wait with whatever is written next. */
  begin(head: Omit<StepHead, 'leaseEpoch'>): void {
    const { notes } = this.owner
    // What becomes of it is seen at the end of the wait.
    notes.record(this.book.write(extended(head, { leaseEpoch: this.#leaseEpoch }), ''), false).catch(() => undefined)
  }

  /** Stores a bookkeeping record, if there is room. Nothing waits for the write. */
  note(head: Omit<StepHead, 'leaseEpoch'>, value: Payload): void {
    const entry = this.book.writeBookkeeping(extended(head, { leaseEpoch: this.#leaseEpoch }), value)
    if (entry !== null) this.owner.notes.record(entry, true).catch(() => undefined)
  }

  /** Hands over what an earlier run or a transaction has stored. */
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
