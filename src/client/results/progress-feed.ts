/**
 * The progress of jobs as it comes: everybody in this client who follows one, and the reads that they share. Handlers' words are stored about
 * every 250 ms, so the store is looked at as often while something moves, and more and more rarely while nothing does. That a job has ended is
 * heard by hints, as by those who wait for results. While nobody follows anything this costs nothing.
 */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { closed } from '../../actors/kernel/store-call.ts'
import { decodeValue } from '../../backends/codec.ts'
import type { Clock, TimerHandle, Timers } from '../../core/clock.ts'
import type { HoldfastError } from '../../core/errors.ts'
import { isTerminal, type JobId, type JobState, type Payload } from '../../core/job.ts'
import { isJobId } from '../jobs/job-id.ts'
import { ResultHints } from './result-hints.ts'
import { notFound } from './result-outcome.ts'

const PAUSE_FIRST_MS = 100
const PAUSE_MAX_MS = 1_000
const PAUSE_GROWTH = 1.5
const GAP_MS = 20
const JOBS_MAX = 100
/** How long a job of a transaction may take to appear. */
const APPEARS_MS = 60_000

/** What a job reports, from its latest progress on: a value that was overtaken before it was asked for is left out. It ends with the job. */
export interface ProgressFeed<Value = unknown> extends AsyncIterableIterator<Value, void, undefined> {
  /** Ends it, also while `next` waits. */
  return(): Promise<IteratorReturnResult<void>>
  [Symbol.asyncIterator](): ProgressFeed<Value>
}

export interface Followed {
  readonly id: JobId
  /** The job may be in a transaction that has not ended. */
  readonly mayAppear: boolean
  /** It was there, so that one which is not there now has ended. */
  readonly wasSeen: boolean
}

type Next = IteratorResult<unknown, void>

const DONE: IteratorReturnResult<void> = { done: true, value: undefined }

class Feed implements ProgressFeed {
  readonly id: JobId
  /** Until when the job may not be there yet. */
  readonly appearsBy: number
  wasSeen: boolean
  pauseMs = PAUSE_FIRST_MS
  dueAt: number
  /** Who asked for the next value. */
  private waiting: { resolve(next: Next): void; reject(error: HoldfastError): void } | null = null
  private last: Promise<unknown> = Promise.resolve()
  private seen: Payload | null = null
  private hasEnded = false
  private readonly owner: ProgressFeeds

  constructor(owner: ProgressFeeds, { id, mayAppear, wasSeen }: Followed, now: number) {
    this.owner = owner
    this.id = id
    this.wasSeen = wasSeen
    this.dueAt = now
    this.appearsBy = mayAppear ? now + APPEARS_MS : now
  }

  /** One after the other, however many are asked for at once. */
  next(): Promise<Next> {
    const next = (): Promise<Next> =>
      this.hasEnded
        ? Promise.resolve(DONE)
        : new Promise((resolve, reject) => {
            this.waiting = { resolve, reject }
            this.owner.follow(this)
          })
    const answer = this.last.then(next, next)
    this.last = answer
    return answer
  }

  return(): Promise<IteratorReturnResult<void>> {
    this.end()
    return Promise.resolve(DONE)
  }

  [Symbol.asyncIterator](): this {
    return this
  }

  /** What the store has now. */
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

export interface ProgressFeedsOptions {
  readonly namespace: string
  readonly backend: BackendActor
  readonly clock: Clock
  readonly timers: Timers
}

export class ProgressFeeds {
  private readonly options: ProgressFeedsOptions
  /** Those that are asked for their next value. */
  private readonly waiting = new Set<Feed>()
  private readonly hints: ResultHints
  private timer: TimerHandle = null
  private lookedAt = Number.NEGATIVE_INFINITY
  private isLooking = false
  private isClosed = false

  constructor(options: ProgressFeedsOptions) {
    this.options = options
    const { backend, clock } = options
    this.hints = new ResultHints({
      backend: backend.backend,
      clock,
      onHint: (queue, at) => this.hurry((id) => id.startsWith(`${queue}/`), at),
    })
  }

  open(followed: Followed): ProgressFeed {
    return new Feed(this, followed, this.options.clock.monotonic())
  }

  /** Throws JOB_NOT_FOUND for what is no id. */
  find(id: JobId): ProgressFeed {
    if (!isJobId(id)) throw notFound(id, this.options.namespace)
    return this.open({ id, mayAppear: false, wasSeen: false })
  }

  /** The job has ended. */
  notify(ended: JobId): void {
    if (this.waiting.size > 0) this.hurry((id) => id === ended, this.options.clock.monotonic())
  }

  close(): void {
    this.isClosed = true
    this.options.timers.clear(this.timer)
    for (const feed of [...this.waiting]) feed.fail(closed())
    this.hints.close()
  }

  follow(feed: Feed): void {
    if (this.isClosed) {
      feed.fail(closed())
      return
    }
    this.waiting.add(feed)
    this.hints.add(feed.id)
    this.arm()
  }

  leave(feed: Feed): void {
    if (this.waiting.delete(feed)) this.hints.remove(feed.id)
  }

  private hurry(isMeant: (id: JobId) => boolean, at: number): void {
    for (const feed of this.waiting) if (isMeant(feed.id)) feed.dueAt = Math.min(feed.dueAt, at)
    this.arm()
  }

  private arm(): void {
    const { clock, timers } = this.options
    timers.clear(this.timer)
    if (this.isLooking || this.isClosed || this.waiting.size === 0) return
    const first = Math.min(...Array.from(this.waiting, ({ dueAt }) => dueAt))
    const waitMs = Math.max(first, this.lookedAt + GAP_MS) - clock.monotonic()
    this.timer = timers.set(() => this.look(), Math.max(0, waitMs))
  }

  private look(): void {
    const now = this.options.clock.monotonic()
    const due = [...this.waiting].filter(({ dueAt }) => dueAt <= now + GAP_MS)
    const ids = [...new Set(due.map(({ id }) => id))].slice(0, JOBS_MAX)
    const feeds = due.filter(({ id }) => ids.includes(id))
    this.isLooking = true
    this.lookedAt = now
    for (const feed of feeds) {
      feed.dueAt = now + feed.pauseMs
      feed.pauseMs = Math.min(PAUSE_MAX_MS, feed.pauseMs * PAUSE_GROWTH)
    }
    const over = (): void => {
      this.isLooking = false
      this.arm()
    }
    this.options.backend.ask('job.states', { ids, withProgress: true }).then(
      ({ states, progress }) => {
        for (const feed of feeds) {
          const place = ids.indexOf(feed.id)
          this.looked(feed, states[place] ?? null, progress?.[place] ?? null)
        }
        over()
      },
      (error: HoldfastError) => {
        // An outage is waited through.
        if (!error.retryable) for (const feed of feeds) feed.fail(error)
        over()
      },
    )
  }

  private looked(feed: Feed, state: JobState | null, progress: Payload | null): void {
    if (!this.waiting.has(feed)) return
    if (state !== null) feed.found(state, progress)
    else if (feed.wasSeen) feed.end()
    else if (this.lookedAt >= feed.appearsBy) feed.fail(notFound(feed.id, this.options.namespace))
  }
}
