/**
 * Merges the requests that arrive while calls are in flight into the next call. An idle system sends each request at
 * once, a busy system sends batches, and there is no timer to tune. Requests keep their order.
 *
 * With `defer`, the merger collects requests until the ready callbacks have run, and then splits them evenly over the
 * concurrent calls. With a hundred callers that each await their own reply, one half prepares its next requests while
 * the other half is in flight.
 */
import { isLockError } from '../../backends/backend.ts'
import type { Timers } from '../../core/clock.ts'
import { HoldfastError, isHoldfastError } from '../../core/errors.ts'
import type { Deadline, Deadlines } from '../../core/time/deadlines.ts'
import { batchesOf } from '../../core/values/chunks.ts'
import { LOCK_WAIT_MS, type Lockable, LockBackoff, type LockOptions } from './lock-backoff.ts'

interface QueuedRequest<Q, R> extends Lockable<Q> {
  readonly size: number
  readonly resolve: (reply: R) => void
  readonly reject: (error: unknown) => void
  round: Round<Q, R> | null
}

/**
 * The requests submitted in one event loop iteration. They share a deadline, because one deadline per request took a
 * tenth of the time of an enqueue.
 */
interface Round<Q, R> {
  readonly members: QueuedRequest<Q, R>[]
  readonly deadline: Deadline
  unansweredCount: number
}

/** The time limit for a request. It counts from submission, so it includes the wait for earlier calls. */
export interface RequestTimeout {
  readonly deadlines: Deadlines
  readonly ms: number
  /** Builds the error for a request that timed out. */
  readonly toError: (isSent: boolean) => Error
}

/** `Q` is the type of a request, and `R` the type of its reply. */
export interface MergerOptions<Q, R> {
  readonly inFlightMax: number
  /** The maximum size of one call, in the unit of `size`. A single larger request is sent alone. */
  readonly sizeMax: number
  /** The maximum total size of waiting requests. Further requests are rejected with OVERLOADED. */
  readonly waitingMax: number
  readonly size: (request: Q) => number
  readonly join: (requests: readonly Q[]) => Q
  /** Splits a merged reply into one reply per request, in order. */
  readonly split: (reply: R, requests: readonly Q[]) => readonly R[]
  /** Returns the replies of those requests that a failed call has completed. The other requests get its error. */
  readonly splitFailure?: (error: unknown, requests: readonly Q[]) => readonly (R | undefined)[]
  /** Makes the call. `deadlineAt` is the earliest deadline in the batch, or null if no request has a deadline. */
  readonly call: (request: Q, deadlineAt: number | null, lockWaitMs?: number) => Promise<R>
  /** Set this if requests can need locked rows. `call` then gets `lockWaitMs`. It requires `timeout`. */
  readonly locks?: LockOptions<Q> | undefined
  readonly defer?: Timers['defer']
  /** By default, requests wait without a limit. A request that is sent at once has only the deadline of its call. */
  readonly timeout?: RequestTimeout
}

export class Merger<Q, R> {
  private waiting: QueuedRequest<Q, R>[] = []
  private waitingSize = 0
  private inFlight = 0
  private inFlightSize = 0
  private isGathering = false
  private isRefusing = false
  private round: Round<Q, R> | null = null
  private readonly backoff: LockBackoff<Q> | undefined

  constructor(private readonly options: MergerOptions<Q, R>) {
    this.backoff = options.locks && new LockBackoff(options.locks, () => this.sendWhileCapacity())
  }

  send(request: Q): Promise<R> {
    const { size, waitingMax, defer } = this.options
    const requestSize = size(request)
    if (this.waitingSize + requestSize > waitingMax && this.waiting.length > 0) {
      this.isRefusing = true
      return Promise.reject(overloadedError(waitingMax))
    }
    const { canSendAtOnce } = this
    // A request that may fail on a lock needs a place in the queue to return to.
    if (canSendAtOnce && this.backoff === undefined) return this.callAlone(request, requestSize)
    const reply = new Promise<R>((resolve, reject) => {
      const waiting: QueuedRequest<Q, R> = { request, size: requestSize, resolve, reject, round: null }
      this.applyTimeout(waiting)
      this.waiting.push(waiting)
      this.waitingSize += requestSize
    })
    if (canSendAtOnce) this.sendBatch()
    else if (defer !== undefined) this.gather(defer)
    return reply
  }

  /**
   * Throws OVERLOADED if a request was rejected and no room has been freed since. Lets callers skip building a request.
   */
  requireCapacity(): void {
    if (this.isRefusing) throw overloadedError(this.options.waitingMax)
  }

  private applyTimeout(waiting: QueuedRequest<Q, R>): void {
    const { timeout } = this.options
    if (timeout === undefined) return
    const round = this.round ?? this.openRound(timeout)
    round.members.push(waiting)
    round.unansweredCount += 1
    waiting.round = round
  }

  private openRound({ deadlines, ms, toError }: RequestTimeout): Round<Q, R> {
    const { defer } = this.options
    const members: QueuedRequest<Q, R>[] = []
    const round = { members, deadline: deadlines.add(ms, () => this.expire(members, toError)), unansweredCount: 0 }
    if (defer === undefined) return round
    this.round = round
    defer(() => this.closeRound(round))
    return round
  }

  private closeRound(round: Round<Q, R>): void {
    if (this.round === round) this.round = null
  }

  /** Rejects the requests of an expired round. This has no effect on requests that already have their reply. */
  private expire(members: readonly QueuedRequest<Q, R>[], toError: RequestTimeout['toError']): void {
    this.isRefusing = false
    const sent = new Set(members)
    const unsent = new Set(this.waiting.filter((waiting) => sent.delete(waiting)))
    this.waiting = this.waiting.filter((waiting) => !unsent.has(waiting))
    for (const waiting of unsent) {
      this.waitingSize -= waiting.size
      waiting.reject(waiting.lock?.error ?? toError(false))
    }
    for (const waiting of sent) waiting.reject(toError(true))
    if (this.waiting.length === 0) this.backoff?.resumeAll()
  }

  private onRequestSettled({ round }: QueuedRequest<Q, R>): void {
    if (round === null) return
    round.unansweredCount -= 1
    if (round.unansweredCount > 0) return
    this.options.timeout?.deadlines.delete(round.deadline)
    // The deadline is gone, so later requests in this event loop iteration need a new round.
    this.closeRound(round)
  }

  /** With `defer`, a request skips batching only if no call is in flight. Under load, more requests will follow it. */
  private get canSendAtOnce(): boolean {
    const { inFlightMax, defer } = this.options
    const hasCapacity = this.inFlight < (defer === undefined ? inFlightMax : 1)
    return hasCapacity && this.waiting.length === 0 && !this.isGathering
  }

  private gather(defer: Timers['defer']): void {
    if (this.isGathering || this.inFlight >= this.options.inFlightMax) return
    this.isGathering = true
    defer(() => {
      this.isGathering = false
      this.sendWhileCapacity()
    })
  }

  private callAlone(request: Q, size: number): Promise<R> {
    this.inFlight += 1
    this.inFlightSize += size
    return this.options.call(request, null).then(
      (reply) => {
        this.callFinished(size)
        return reply
      },
      (error: unknown) => {
        this.callFinished(size)
        throw error
      },
    )
  }

  /** After a call with several requests, their callers may submit again at once, so wait for them before sending. */
  private callFinished(size: number, requestCount = 1): void {
    const { defer } = this.options
    this.inFlight -= 1
    this.inFlightSize -= size
    if (defer !== undefined && requestCount > 1) this.gather(defer)
    if (!this.isGathering) this.sendWhileCapacity()
  }

  private sendWhileCapacity(): void {
    while (this.inFlight < this.options.inFlightMax && this.waiting.length > 0) if (!this.sendBatch()) return
  }

  private takeBatch(): readonly QueuedRequest<Q, R>[] {
    this.isRefusing = false
    const { inFlightMax, sizeMax } = this.options
    // Spread the work evenly over the concurrent calls.
    const evenShare = Math.ceil((this.waitingSize + this.inFlightSize) / inFlightMax)
    let count = 0
    let total = 0
    const sendable = this.backoff?.sendable(this.waiting) ?? this.waiting
    let countMax = Infinity
    for (const { size, lock } of sendable) {
      if (lock !== undefined) countMax = Math.min(countMax, lock.callMax)
      if (count >= countMax) break
      if (count > 0 && total + size > Math.min(sizeMax, evenShare)) break
      count += 1
      total += size
    }
    this.waitingSize -= total
    if (sendable === this.waiting) return this.waiting.splice(0, count)
    const taken = new Set(sendable.slice(0, count))
    this.waiting = this.waiting.filter((waiting) => !taken.has(waiting))
    return [...taken]
  }

  /** Returns false if no request may be sent now. */
  private sendBatch(): boolean {
    const { call, join, split, splitFailure } = this.options
    const batch = this.takeBatch()
    const requests = batch.map(({ request }) => request)
    const [first] = requests
    if (first === undefined) return false
    const size = batch.reduce((sum, each) => sum + each.size, 0)
    this.inFlight += 1
    this.inFlightSize += size
    let deadlineAt = Infinity
    for (const { round } of batch) if (round !== null) deadlineAt = Math.min(deadlineAt, round.deadline.at)
    const merged = requests.length === 1 ? first : join(requests)
    call(merged, deadlineAt === Infinity ? null : deadlineAt, this.backoff?.waitMsFor(batch)).then(
      (reply) => {
        if (batch[0]?.lock?.wasAlone === true) this.backoff?.resumeAll()
        this.callFinished(size, batch.length)
        const replies = requests.length === 1 ? [reply] : split(reply, requests)
        batch.forEach((waiting, index) => {
          const requestReply = replies[index]
          this.onRequestSettled(waiting)
          if (requestReply !== undefined) waiting.resolve(requestReply)
          else
            waiting.reject(new HoldfastError('INTERNAL', "the store's reply has no result for a request in the batch"))
        })
      },
      (error: unknown) => {
        const requeued = hadNoEffect(error) ? this.toRetry(batch, error, deadlineAt) : []
        this.waiting.unshift(...requeued)
        for (const waiting of requeued) this.waitingSize += waiting.size
        this.callFinished(size, batch.length)
        const replies = splitFailure?.(error, requests) ?? []
        for (const [index, waiting] of batch.entries()) {
          if (requeued.includes(waiting)) continue
          this.onRequestSettled(waiting)
          const reply = replies[index]
          if (reply === undefined) waiting.reject(error)
          else waiting.resolve(reply)
        }
      },
    )
    return true
  }

  /** Returns the requests of a call without effect that have time for another one. `deadlineAt` is that of the call. */
  private toRetry(batch: readonly QueuedRequest<Q, R>[], error: unknown, deadlineAt: number): QueuedRequest<Q, R>[] {
    const lastingBeyond = (at: number) => batch.filter(({ round }) => round !== null && round.deadline.at > at)
    const { locks } = this.options
    if (locks === undefined || !isLockError(error)) return lastingBeyond(deadlineAt)
    // A deadline that passes during a try would leave the outcome unknown.
    const retried = lastingBeyond(locks.clock.monotonic() + (batch.length === 1 ? LOCK_WAIT_MS.first : 0))
    this.backoff?.onLockError(retried, error)
    return retried
  }
}

export function overloadedError(waitingMax: number): HoldfastError {
  const problem = `more than ${waitingMax} jobs or events are waiting to be sent to the store (large ones count as several). Await earlier calls before sending more`
  return new HoldfastError('OVERLOADED', problem, { details: { limit: waitingMax, outcome: 'notDone' } })
}

/** Returns a function that takes the next `count` results of a merged reply on each call. Used to implement `split`. */
export function resultReader<T>(results: readonly T[]): (count: number) => T[] {
  let end = 0
  return (count) => {
    end += count
    return results.slice(end - count, end)
  }
}

const hadNoEffect = (error: unknown): boolean =>
  isHoldfastError(error) && error.retryable && error.details.outcome === 'notDone'

const BATCH_SIZE = 500

/** Merges concurrent calls for lists of items. `call` must return one result per item. */
export function batched<Item, Result>(
  call: (items: readonly Item[]) => Promise<readonly Result[]>,
  size = BATCH_SIZE,
): (items: readonly Item[]) => Promise<readonly Result[]> {
  const merger = new Merger<readonly Item[], readonly Result[]>({
    inFlightMax: 1,
    sizeMax: size,
    waitingMax: Number.POSITIVE_INFINITY,
    size: ({ length }) => length,
    join: (requests) => requests.flat() as readonly Item[],
    split: (results, requests) => {
      const next = resultReader(results)
      return requests.map(({ length }) => next(length))
    },
    call,
  })
  return async (items) => {
    const results: Result[] = []
    for (const batch of batchesOf(items, size)) results.push(...(await merger.send(batch)))
    return results
  }
}
