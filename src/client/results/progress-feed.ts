/**
 * Delivers job progress to all iterators of a client through shared polls. Progress is stored about every 250 ms, so
 * the store is polled at a similar rate while values change, and with backoff while they do not.
 */

import { resultWaits } from '../../actors/attempt/result-waits.ts'
import { decodeValue } from '../../backends/codec.ts'
import { isWrapped, unreadableError } from '../../backends/value/envelope.ts'
import { isTerminal, type JobId, type JobState, type Payload } from '../../core/job.ts'
import { isJobId } from '../jobs/job-id.ts'
import { type DueJobs, JobPoller, type PollContext, type PollLimits, type Subscriber } from './job-poller.ts'
import { notFound } from './result-outcome.ts'
import type { Wait } from './result-waiters.ts'

const BACKOFF_FIRST_MS = 100
const POLL_LIMITS: PollLimits = {
  callGapMs: 20,
  retryDelayMs: 20,
  backoffFactor: 1.5,
  earlyFraction: 0.2,
  queriesMax: 100,
}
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

class Feed implements ProgressFeed, Subscriber {
  readonly id: JobId
  /** Until this monotonic time, a missing job is not an error. */
  private readonly appearsBy: number
  private wasSeen: boolean
  backoffMs = BACKOFF_FIRST_MS
  dueAt: number
  /** The pending call of `next()`. */
  private pendingNext: { resolve(next: Next): void; reject(error: unknown): void } | null = null
  private lastNextCall: Promise<unknown> = Promise.resolve()
  private lastProgress: Payload | null = null
  private hasEnded = false

  constructor(
    private readonly context: PollContext,
    private readonly poller: JobPoller<Feed>,
    { id, mayAppear, wasSeen }: Followed,
  ) {
    const now = context.clock.monotonic()
    this.id = id
    this.wasSeen = wasSeen
    this.dueAt = now
    this.appearsBy = mayAppear ? now + COMMIT_WAIT_MS : now
  }

  get isWaiting(): boolean {
    return this.pendingNext !== null
  }

  /** Concurrent calls are answered in order. */
  next(): Promise<Next> {
    const next = (): Promise<Next> =>
      this.hasEnded
        ? Promise.resolve(DONE)
        : new Promise((resolve, reject) => {
            this.pendingNext = { resolve, reject }
            try {
              this.poller.add(this)
            } catch (error) {
              this.fail(error)
            }
          })
    const reply = this.lastNextCall.then(next, next)
    this.lastNextCall = reply
    return resultWaits(this.context.timers).track(this.id, reply)
  }

  return(): Promise<IteratorReturnResult<void>> {
    this.end()
    return Promise.resolve(DONE)
  }

  [Symbol.asyncIterator](): this {
    return this
  }

  /** Applies the state and progress that a poll returned. `state` is null if the job is missing. */
  onPolled(state: JobState | null, progress: Payload | null, sentAt: number): void {
    if (!this.isWaiting) return
    if (state !== null) this.update(state, progress)
    else if (this.wasSeen) this.end()
    else if (sentAt >= this.appearsBy) this.fail(notFound(this.id, this.context.namespace))
  }

  private update(state: JobState, progress: Payload | null): void {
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

  private end(): void {
    this.hasEnded = true
    this.resolvePending(DONE)
  }

  fail(error: unknown): void {
    const { pendingNext } = this
    this.pendingNext = null
    this.end()
    pendingNext?.reject(error)
  }

  private resolvePending(next: Next): void {
    const { pendingNext } = this
    this.pendingNext = null
    this.poller.remove(this)
    pendingNext?.resolve(next)
  }
}

function isSamePayload(a: Payload, b: Payload | null): boolean {
  if (typeof a === 'string' || typeof b === 'string' || b === null) return a === b
  return Buffer.compare(a, b) === 0
}

export class ProgressFeeds {
  /** Holds the feeds with a pending `next()`. */
  private readonly poller: JobPoller<Feed>

  constructor(private readonly context: PollContext) {
    this.poller = new JobPoller(context, { ...POLL_LIMITS, read: (due, sentAt) => this.poll(due, sentAt) })
  }

  open(followed: Followed): ProgressFeed {
    return new Feed(this.context, this.poller, followed)
  }

  /** Throws JOB_NOT_FOUND for a malformed id. */
  find(id: JobId): ProgressFeed {
    if (!isJobId(id)) throw notFound(id, this.context.namespace)
    return this.open({ id, mayAppear: false, wasSeen: false })
  }

  /** Called when a job has finished in this process. */
  notify(id: JobId): void {
    this.poller.pollNow(id)
  }

  close(): void {
    this.poller.close()
  }

  private async poll(due: DueJobs<Feed>, sentAt: number): Promise<void> {
    const request = { ids: [...due.keys()], withProgress: true }
    const { states, progress } = await this.context.backend.ask('job.states', request)
    for (const [index, feeds] of [...due.values()].entries())
      for (const feed of feeds) feed.onPolled(states[index] ?? null, progress?.[index] ?? null, sentAt)
  }
}
