/**
 * The stored state of a job as one run of its handler sees it: the checkpoints of earlier runs, the unconsumed signals
 * and the store's clock. They are loaded by the first call that needs them. New checkpoints are written through the
 * attempt's update buffer.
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
import { OrderedResults } from './ordered-results.ts'

/** The pause between two reads while the store is unavailable, in addition to the time that each call waits. */
const PAUSE_MS = 250
/** A warning is logged when a job has used this fraction of its checkpoint limit. */
const WARNED_FROM = 0.8

/**
 * A checkpoint number reserved for a transaction. Results with higher numbers are not delivered until it is settled.
 */
export interface Reserved {
  readonly number: number
  /**
   * Call this when the database library has ended the transaction. Resolves with the checkpoint, or with undefined if
   * the transaction did not commit and the lease is still valid.
   */
  settle(): Promise<Stored | undefined>
}

export class Checkpoints {
  readonly owner: AttemptOwner
  readonly cache: CheckpointCache
  readonly order: OrderedResults
  /** Valid after the first read from the store. */
  readonly time = new StoreTime()
  /** The total number of signals sent to the job, as of the last read. */
  signalled = 0
  /**
   * Set while a wait is about to end. Steps await it before they take a checkpoint number. Otherwise a loop of fast
   * steps would starve the wait.
   */
  barrier: Promise<void> | null = null
  #signals: readonly StoredSignal[] = []
  readonly #taken = new Set<number>()
  #loading: Promise<void> | null = null
  /**
   * Resolves when the writes of all numbers so far have settled. Job updates and transactions can finish out of order.
   */
  #settled: Promise<unknown> = Promise.resolve()
  #unsettled = 0
  readonly #leaseEpoch: number
  #hasWarned = false

  /** `defer` must run its callback after the handler has reacted to the last result. */
  constructor(owner: AttemptOwner, defer: Timers['defer']) {
    const { payloadBytesMax } = owner.env
    this.owner = owner
    this.#leaseEpoch = leaseEpochOf(owner.job)
    this.cache = new CheckpointCache(payloadBytesMax)
    this.order = new OrderedResults(defer)
  }

  /** Throws if the attempt is over or was aborted. */
  requireActive(): void {
    const { abortedBy, isOver, job } = this.owner
    if (abortedBy !== null) throw abortedBy
    if (isOver) throw leaseLost(job, 'the attempt has ended')
  }

  /**
   * Loads the stored state once. Returns null if no read is needed, because no earlier run stored anything. `isNeeded`
   * forces the read anyway.
   */
  load(isNeeded: boolean): Promise<void> | null {
    if (this.#loading === null && (isNeeded || this.owner.job.resumed === true)) this.#loading = this.refresh()
    return this.#loading
  }

  /** Reads the new checkpoints and the current signals. */
  async refresh(): Promise<void> {
    for (let more = true; more; ) more = await this.#retryWhileUnavailable(() => this.#page())
  }

  /** Retries a store call for as long as the store is unavailable and the attempt is active. */
  async #retryWhileUnavailable<T>(ask: () => Promise<T>): Promise<T> {
    for (;;) {
      try {
        return await ask()
      } catch (error) {
        this.requireActive()
        if (!isHoldfastError(error) || !error.retryable) throw error
        await delay(PAUSE_MS, this.owner.env.timers)
      }
    }
  }

  async #page(): Promise<boolean> {
    const { env, job } = this.owner
    const at = env.clock.monotonic()
    const { found, nowMs } = await env.steps.read({ id: job.id, after: this.cache.last })
    if (found === null) throw leaseLost(job, 'the job no longer exists')
    this.time.seen(nowMs, at, env.clock.monotonic())
    this.cache.read(found.steps)
    this.#signals = found.signals
    this.signalled = found.signalled
    return found.more
  }

  /** Returns the oldest unconsumed signal with this name that arrived by `until`, on the store's clock. */
  findSignal(name: string, until = Number.POSITIVE_INFINITY): StoredSignal | null {
    return this.#signals.find((each) => each.name === name && each.at <= until && !this.#taken.has(each.number)) ?? null
  }

  takeSignal({ number }: StoredSignal): void {
    this.#taken.add(number)
  }

  /**
   * Calls `decide` once the handler has received every result recorded so far and has reacted to it. Steps wait for
   * `barrier` meanwhile.
   */
  async afterResults(decide: () => void): Promise<void> {
    let open = (): void => undefined
    this.barrier = new Promise((resolve) => {
      open = resolve
    })
    do {
      await this.#settled
      await this.order.whenEmpty()
    } while (this.#unsettled > 0 || !this.order.isEmpty)
    this.barrier = null
    decide()
    open()
  }

  /**
   * Stores a checkpoint. Resolves in checkpoint order with the decoded value, exactly as later runs will receive it.
   */
  async record(head: Omit<StepHead, 'leaseEpoch'>, value: Payload, takes?: number): Promise<unknown> {
    const { updates } = this.owner
    const entry = this.cache.write(extended(head, { leaseEpoch: this.#leaseEpoch }), value, takes)
    // @guard step-waits-for-checkpoint
    await this.#inOrder(updates.record(entry, true))
    await this.order.whenNext(entry.number)
    return resultOf(head, value)
  }

  /** Settles like `write`, but not before the writes of lower numbers. */
  #inOrder<T>(write: Promise<T>): Promise<T> {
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
    const { cache, owner } = this
    if (this.#hasWarned || cache.fullness < WARNED_FROM) return
    this.#hasWarned = true
    owner.env.warn(
      { code: 'STEPS_NEAR_LIMIT', job_id: owner.job.id, type: owner.job.type, records: cache.last, bytes: cache.bytes },
      'a job has used 80 % of its checkpoint limit; continue the work in a new job',
    )
  }

  reserve(name: string): Reserved {
    const number = this.cache.nextNumber(name)
    let ask = (): void => undefined
    const isOver = new Promise<void>((resolve) => {
      ask = resolve
    })
    const known = this.#inOrder(isOver.then(() => this.#committed(number)))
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
      // A commit whose reply was lost may still be in progress.
      // @guard step-transaction-waits-for-commit
      if (await this.#retryWhileUnavailable(() => env.steps.isLeaseValid(job))) return await this.#own(number)
      throw leaseLost(job, 'it ended before the transaction committed')
    } catch (error) {
      // It is unknown whether the transaction committed, so this run must not retry it. The next run reads the result.
      if (isHoldfastError(error)) this.owner.abort(error)
      throw error
    }
  }

  /**
   * Reads the checkpoint with this number if this attempt wrote it. A later lease holder may have used the same number.
   */
  async #own(number: number): Promise<Stored | undefined> {
    const { env, job } = this.owner
    const { found } = await this.#retryWhileUnavailable(() => env.steps.read({ id: job.id, after: number - 1 }))
    const step = found?.steps[0]
    if (step?.number !== number) return undefined
    const head = headOf(step)
    if (head.leaseEpoch !== this.#leaseEpoch) return undefined
    this.cache.count(step.value)
    return { step, head }
  }

  /** Stores the start of a wait together with the next write. */
  begin(head: Omit<StepHead, 'leaseEpoch'>): void {
    const { updates } = this.owner
    // A failure of this write surfaces when the wait ends.
    updates.record(this.cache.write(extended(head, { leaseEpoch: this.#leaseEpoch }), ''), false).catch(() => undefined)
  }

  /** Stores a bookkeeping checkpoint if there is room. Nothing waits for the write. */
  writeBookkeeping(head: Omit<StepHead, 'leaseEpoch'>, value: Payload): void {
    const entry = this.cache.writeBookkeeping(extended(head, { leaseEpoch: this.#leaseEpoch }), value)
    if (entry !== null) this.owner.updates.record(entry, true).catch(() => undefined)
  }

  /** Delivers, in order, a result that an earlier run or a transaction has stored. */
  async recall({ step, head }: Stored): Promise<unknown> {
    await this.order.whenNext(step.number)
    return resultOf(head, step.value)
  }
}

/** Decodes a stored result. For a stored failure it throws STEP_FAILED, identically in every run. */
function resultOf({ name, outcome, failure }: Omit<StepHead, 'leaseEpoch'>, value: Payload): unknown {
  if (outcome !== 'failed') return decodeValue(value)
  const why = failure?.message ?? 'no reason was stored'
  throw new HoldfastError('STEP_FAILED', failedForGood(name) + why, {
    details: { step: name },
    cause: failure,
  })
}
