/**
 * Delivers job progress to all iterators of a client through shared polls. Progress is stored about every 250 ms, so
 * the store is polled at a similar rate while values change, and with backoff while they do not. Store notifications
 * signal that a job has finished, as they do for results. There is no cost while no iterator is waiting.
 */

import { resultWaits } from '../../actors/attempt/result-waits.ts'
import { closedError } from '../../actors/kernel/store-call.ts'
import { decodeValue } from '../../backends/codec.ts'
import { isWrapped, unreadableError } from '../../backends/value/envelope.ts'
import type { TimerHandle } from '../../core/clock.ts'
import type { HoldfastError } from '../../core/errors.ts'
import { isTerminal, type JobId, type JobState, type Payload } from '../../core/job.ts'
import { isJobId } from '../jobs/job-id.ts'
import { ResultHints } from './result-hints.ts'
import { notFound } from './result-outcome.ts'
import type { ResultWaitersOptions, Wait } from './result-waiters.ts'

const BACKOFF_FIRST_MS = 100
const BACKOFF_MAX_MS = 1_000
const BACKOFF_FACTOR = 1.5
const POLL_GAP_MS = 20
const POLL_BATCH_MAX = 100
/** How long a job that was enqueued in a transaction may take to become visible. */
export const COMMIT_WAIT_MS = 60_000

/**
 * Iterates over a job's progress, starting with the latest value, until the job finishes. If the job reports values
 * faster than you read them, the iterator skips the older values.
 */
export interface ProgressFeed<Value = unknown> extends AsyncIterableIterator<Value, void, undefined> {
  /** Ends the iteration, even while `next()` is pending. */
  return(): Promise<IteratorReturnResult<void>>
  [Symbol.asyncIterator](): ProgressFeed<Value>
}

export type Followed = Omit<Wait, 'timeoutMs'>

type Next = IteratorResult<unknown, void>

const DONE: IteratorReturnResult<void> = { done: true, value: undefined }

class Feed implements ProgressFeed {
  readonly id: JobId
  /** Until this monotonic time, a missing job is not an error. */
  readonly appearsBy: number
  wasSeen: boolean
  backoffMs = BACKOFF_FIRST_MS
  pollAt: number
  /** The pending call of `next()`. */
  private pendingNext: { resolve(next: Next): void; reject(error: HoldfastError): void } | null = null
  private lastNextCall: Promise<unknown> = Promise.resolve()
  private lastProgress: Payload | null = null
  private hasEnded = false

  constructor(
    private readonly owner: ProgressFeeds,
    { id, mayAppear, wasSeen }: Followed,
    now: number,
  ) {
    this.id = id
    this.wasSeen = wasSeen
    this.pollAt = now
    this.appearsBy = mayAppear ? now + COMMIT_WAIT_MS : now
  }

  /** Concurrent calls are answered in order. */
  next(): Promise<Next> {
    const next = (): Promise<Next> =>
      this.hasEnded
        ? Promise.resolve(DONE)
        : new Promise((resolve, reject) => {
            this.pendingNext = { resolve, reject }
            this.owner.startPolling(this)
          })
    const reply = this.lastNextCall.then(next, next)
    this.lastNextCall = reply
    return this.owner.trackWait(this.id, reply)
  }

  return(): Promise<IteratorReturnResult<void>> {
    this.end()
    return Promise.resolve(DONE)
  }

  [Symbol.asyncIterator](): this {
    return this
  }

  /** Applies the state and progress that a poll returned. */
  update(state: JobState, progress: Payload | null): void {
    this.wasSeen = true
    if (progress !== null && isWrapped(progress)) {
      this.fail(unreadableError(progress))
      return
    }
    const isNew = progress !== null && !isSamePayload(progress, this.lastProgress)
    if (isNew) {
      this.lastProgress = progress
      this.backoffMs = BACKOFF_FIRST_MS
      this.resolvePending({ done: false, value: decodeValue(progress) })
    }
    if (isTerminal(state)) this.end()
  }

  end(): void {
    this.hasEnded = true
    this.resolvePending(DONE)
  }

  fail(error: HoldfastError): void {
    const { pendingNext } = this
    this.pendingNext = null
    this.end()
    pendingNext?.reject(error)
  }

  private resolvePending(next: Next): void {
    const { pendingNext } = this
    this.pendingNext = null
    this.owner.stopPolling(this)
    pendingNext?.resolve(next)
  }
}

function isSamePayload(a: Payload, b: Payload | null): boolean {
  if (typeof a === 'string' || typeof b === 'string' || b === null) return a === b
  return Buffer.compare(a, b) === 0
}

export class ProgressFeeds {
  /** The feeds with a pending `next()`. */
  private readonly waitingFeeds = new Set<Feed>()
  private readonly hints: ResultHints
  private timer: TimerHandle = null
  private polledAt = Number.NEGATIVE_INFINITY
  private isPolling = false
  private isClosed = false

  constructor(private readonly options: ResultWaitersOptions) {
    const { backend, clock } = options
    this.hints = new ResultHints({
      backend: backend.backend,
      clock,
      onHint: (queue, earlyAt) => this.pollEarly((id) => id.startsWith(`${queue}/`), earlyAt),
    })
  }

  open(followed: Followed): ProgressFeed {
    return new Feed(this, followed, this.options.clock.monotonic())
  }

  trackWait(id: JobId, reply: Promise<Next>): Promise<Next> {
    return resultWaits(this.options.timers).track(id, reply)
  }

  /** Throws JOB_NOT_FOUND for a malformed id. */
  find(id: JobId): ProgressFeed {
    if (!isJobId(id)) throw notFound(id, this.options.namespace)
    return this.open({ id, mayAppear: false, wasSeen: false })
  }

  /** Called when a job has finished, to poll it immediately. */
  notify(finishedId: JobId): void {
    if (this.waitingFeeds.size > 0) this.pollEarly((id) => id === finishedId, this.options.clock.monotonic())
  }

  close(): void {
    this.isClosed = true
    this.options.timers.clear(this.timer)
    for (const feed of [...this.waitingFeeds]) feed.fail(closedError())
    this.hints.close()
  }

  startPolling(feed: Feed): void {
    if (this.isClosed) {
      feed.fail(closedError())
      return
    }
    this.waitingFeeds.add(feed)
    this.hints.add(feed.id)
    this.resetTimer()
  }

  stopPolling(feed: Feed): void {
    if (this.waitingFeeds.delete(feed)) this.hints.remove(feed.id)
  }

  private pollEarly(matches: (id: JobId) => boolean, earlyAt: number): void {
    for (const feed of this.waitingFeeds) if (matches(feed.id)) feed.pollAt = Math.min(feed.pollAt, earlyAt)
    this.resetTimer()
  }

  private resetTimer(): void {
    const { clock, timers } = this.options
    timers.clear(this.timer)
    if (this.isPolling || this.isClosed || this.waitingFeeds.size === 0) return
    const earliestPollAt = Math.min(...Array.from(this.waitingFeeds, ({ pollAt }) => pollAt))
    const waitMs = Math.max(earliestPollAt, this.polledAt + POLL_GAP_MS) - clock.monotonic()
    this.timer = timers.set(() => this.poll(), Math.max(0, waitMs))
  }

  private poll(): void {
    const now = this.options.clock.monotonic()
    const dueFeeds = [...this.waitingFeeds].filter(({ pollAt }) => pollAt <= now + POLL_GAP_MS)
    const ids = [...new Set(dueFeeds.map(({ id }) => id))].slice(0, POLL_BATCH_MAX)
    const feeds = dueFeeds.filter(({ id }) => ids.includes(id))
    this.isPolling = true
    this.polledAt = now
    for (const feed of feeds) {
      feed.pollAt = now + feed.backoffMs
      feed.backoffMs = Math.min(BACKOFF_MAX_MS, feed.backoffMs * BACKOFF_FACTOR)
    }
    const onDone = (): void => {
      this.isPolling = false
      this.resetTimer()
    }
    this.options.backend.ask('job.states', { ids, withProgress: true }).then(
      ({ states, progress }) => {
        for (const feed of feeds) {
          const index = ids.indexOf(feed.id)
          this.onPolled(feed, states[index] ?? null, progress?.[index] ?? null)
        }
        onDone()
      },
      (error: HoldfastError) => {
        // After a retryable error, such as an outage, polling continues.
        if (!error.retryable) for (const feed of feeds) feed.fail(error)
        onDone()
      },
    )
  }

  private onPolled(feed: Feed, state: JobState | null, progress: Payload | null): void {
    if (!this.waitingFeeds.has(feed)) return
    if (state !== null) feed.update(state, progress)
    else if (feed.wasSeen) feed.end()
    else if (this.polledAt >= feed.appearsBy) feed.fail(notFound(feed.id, this.options.namespace))
  }
}
