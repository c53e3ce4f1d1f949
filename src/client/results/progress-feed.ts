/**
 * Delivers job progress to all iterators of a client through shared polls. Progress is stored about every 250 ms, so
 * the store is polled at a similar rate while values change, and with backoff while they do not.
 */

import { resultWaits } from '../../actors/attempt/result-waits.ts'
import { decodeValue, isSamePayload } from '../../backends/codec.ts'
import { isBlobRef } from '../../backends/value/blob-ref.ts'
import { isUnavailable, isWrapped, unreadableError } from '../../backends/value/envelope.ts'
import { isTerminal, type JobId, type JobState, type Payload } from '../../core/job.ts'
import { isJobId } from '../jobs/job-id.ts'
import { type DueJobs, JobPoller, type PollContext, type PollLimits } from './job-poller.ts'
import { PolledIterator } from './polled-iterator.ts'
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
export interface ProgressFeed<Value = unknown> extends AsyncIterator<Value, void, undefined> {
  /** Ends the iteration, even while `next()` is pending. */
  return(): Promise<IteratorReturnResult<void>>
  [Symbol.asyncIterator](): ProgressFeed<Value>
}

/** The job to follow. If it is missing, `wasSeen` means that it was deleted, and `mayAppear` that it is uncommitted. */
export type Followed = Omit<Wait, 'timeoutMs'>

class Feed extends PolledIterator implements ProgressFeed {
  readonly id: JobId
  /** Until this monotonic time, a missing job is not an error. */
  private readonly appearsBy: number
  private wasSeen: boolean
  backoffMs = BACKOFF_FIRST_MS
  dueAt: number
  private lastProgress: Payload | null = null
  private lastRef: Payload | null = null
  private isLoading = false

  constructor(
    private readonly context: PollContext,
    poller: JobPoller<Feed>,
    { id, mayAppear, wasSeen }: Followed,
  ) {
    super(poller)
    const now = context.clock.monotonic()
    this.id = id
    this.wasSeen = wasSeen
    this.dueAt = now
    this.appearsBy = mayAppear ? now + COMMIT_WAIT_MS : now
  }

  override next(): Promise<IteratorResult<unknown, void>> {
    return resultWaits(this.context.timers).track(this.id, super.next())
  }

  /** Applies the state and progress that a poll returned. `state` is null if the job is missing. */
  onPolled(state: JobState | null, progress: Payload | null, sentAt: number): void {
    if (!this.isWaiting || this.isLoading) return
    if (state !== null && progress !== null && isBlobRef(progress)) void this.loadAndUpdate(state, progress)
    else if (state !== null) this.update(state, progress)
    else if (this.wasSeen) this.end()
    else if (sentAt >= this.appearsBy) this.fail(notFound(this.id, this.context.namespace))
  }

  /** After an outage of the blob store, the next poll tries again. */
  private async loadAndUpdate(state: JobState, ref: Payload): Promise<void> {
    if (isSamePayload(ref, this.lastRef)) return this.update(state, null)
    this.isLoading = true
    const progress = (await this.context.backend.blobs?.load(ref)) ?? ref
    this.isLoading = false
    if (!this.isWaiting || isUnavailable(progress)) return
    this.lastRef = ref
    try {
      this.update(state, progress)
    } catch (error) {
      this.fail(error)
    }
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
