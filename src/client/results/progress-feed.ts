/**
 * Delivers job progress to all iterators of a client through shared polls. Progress is stored about every 250 ms, so
 * the store is polled at a similar rate while values change, and with backoff while they do not. Store notifications
 * signal that a job has finished, as they do for results. There is no cost while no iterator is waiting.
 */
import { closedError } from '../../actors/kernel/store-call.ts'
import { decodeValue } from '../../backends/codec.ts'
import type { TimerHandle } from '../../core/clock.ts'
import type { HoldfastError } from '../../core/errors.ts'
import { isTerminal, type JobId, type JobState, type Payload } from '../../core/job.ts'
import { isJobId } from '../jobs/job-id.ts'
import { ResultHints } from './result-hints.ts'
import { notFound } from './result-outcome.ts'
import type { ResultWaitersOptions, Wait } from './result-waiters.ts'

const PAUSE_FIRST_MS = 100
const PAUSE_MAX_MS = 1_000
const PAUSE_GROWTH = 1.5
const GAP_MS = 20
const JOBS_MAX = 100
/** How long a job that was enqueued in a transaction may take to become visible. */
const APPEARS_MS = 60_000

/**
 * Iterates over a job's progress, starting with the latest value, until the job finishes. A value that is replaced
 * before it is read is skipped.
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
  pauseMs = PAUSE_FIRST_MS
  dueAt: number
  /** The pending call of `next()`. */
  private waiting: { resolve(next: Next): void; reject(error: HoldfastError): void } | null = null
  private last: Promise<unknown> = Promise.resolve()
  private seen: Payload | null = null
  private hasEnded = false

  constructor(
    private readonly owner: ProgressFeeds,
    { id, mayAppear, wasSeen }: Followed,
    now: number,
  ) {
    this.id = id
    this.wasSeen = wasSeen
    this.dueAt = now
    this.appearsBy = mayAppear ? now + APPEARS_MS : now
  }

  /** Concurrent calls are answered in order. */
  next(): Promise<Next> {
    const next = (): Promise<Next> =>
      this.hasEnded
        ? Promise.resolve(DONE)
        : new Promise((resolve, reject) => {
            this.waiting = { resolve, reject }
            this.owner.follow(this)
          })
    const reply = this.last.then(next, next)
    this.last = reply
    return reply
  }

  return(): Promise<IteratorReturnResult<void>> {
    this.end()
    return Promise.resolve(DONE)
  }

  [Symbol.asyncIterator](): this {
    return this
  }

  /** Applies the state and progress that a poll returned. */
  found(state: JobState, progress: Payload | null): void {
    this.wasSeen = true
    const isNew = progress !== null && !isSame(progress, this.seen)
    if (isNew) {
      this.seen = progress
      this.pauseMs = PAUSE_FIRST_MS
      this.answer({ done: false, value: decodeValue(progress) })
    }
    if (isTerminal(state)) this.end()
  }

  end(): void {
    this.hasEnded = true
    this.answer(DONE)
  }

  fail(error: HoldfastError): void {
    const { waiting } = this
    this.waiting = null
    this.end()
    waiting?.reject(error)
  }

  private answer(next: Next): void {
    const { waiting } = this
    this.waiting = null
    this.owner.leave(this)
    waiting?.resolve(next)
  }
}

function isSame(a: Payload, b: Payload | null): boolean {
  if (typeof a === 'string' || typeof b === 'string' || b === null) return a === b
  return Buffer.compare(a, b) === 0
}

export class ProgressFeeds {
  /** The feeds with a pending `next()`. */
  private readonly waiting = new Set<Feed>()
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
      onHint: (queue, at) => this.pollEarly((id) => id.startsWith(`${queue}/`), at),
    })
  }

  open(followed: Followed): ProgressFeed {
    return new Feed(this, followed, this.options.clock.monotonic())
  }

  /** Throws JOB_NOT_FOUND for a malformed id. */
  find(id: JobId): ProgressFeed {
    if (!isJobId(id)) throw notFound(id, this.options.namespace)
    return this.open({ id, mayAppear: false, wasSeen: false })
  }

  /** Called when a job has finished, to poll it immediately. */
  notify(finishedId: JobId): void {
    if (this.waiting.size > 0) this.pollEarly((id) => id === finishedId, this.options.clock.monotonic())
  }

  close(): void {
    this.isClosed = true
    this.options.timers.clear(this.timer)
    for (const feed of [...this.waiting]) feed.fail(closedError())
    this.hints.close()
  }

  follow(feed: Feed): void {
    if (this.isClosed) {
      feed.fail(closedError())
      return
    }
    this.waiting.add(feed)
    this.hints.add(feed.id)
    this.arm()
  }

  leave(feed: Feed): void {
    if (this.waiting.delete(feed)) this.hints.remove(feed.id)
  }

  private pollEarly(matches: (id: JobId) => boolean, at: number): void {
    for (const feed of this.waiting) if (matches(feed.id)) feed.dueAt = Math.min(feed.dueAt, at)
    this.arm()
  }

  private arm(): void {
    const { clock, timers } = this.options
    timers.clear(this.timer)
    if (this.isPolling || this.isClosed || this.waiting.size === 0) return
    const first = Math.min(...Array.from(this.waiting, ({ dueAt }) => dueAt))
    const waitMs = Math.max(first, this.polledAt + GAP_MS) - clock.monotonic()
    this.timer = timers.set(() => this.poll(), Math.max(0, waitMs))
  }

  private poll(): void {
    const now = this.options.clock.monotonic()
    const due = [...this.waiting].filter(({ dueAt }) => dueAt <= now + GAP_MS)
    const ids = [...new Set(due.map(({ id }) => id))].slice(0, JOBS_MAX)
    const feeds = due.filter(({ id }) => ids.includes(id))
    this.isPolling = true
    this.polledAt = now
    for (const feed of feeds) {
      feed.dueAt = now + feed.pauseMs
      feed.pauseMs = Math.min(PAUSE_MAX_MS, feed.pauseMs * PAUSE_GROWTH)
    }
    const onDone = (): void => {
      this.isPolling = false
      this.arm()
    }
    this.options.backend.ask('job.states', { ids, withProgress: true }).then(
      ({ states, progress }) => {
        for (const feed of feeds) {
          const place = ids.indexOf(feed.id)
          this.onPolled(feed, states[place] ?? null, progress?.[place] ?? null)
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
    if (!this.waiting.has(feed)) return
    if (state !== null) feed.found(state, progress)
    else if (feed.wasSeen) feed.end()
    else if (this.polledAt >= feed.appearsBy) feed.fail(notFound(feed.id, this.options.namespace))
  }
}
