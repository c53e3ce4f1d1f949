/**
 * Reads live output for all viewers of a client. Besides the regular polls, a job is read when the store hints at new
 * output and when a viewer is behind. A job whose viewers are all busy is not read.
 */

import { loadOutputPage } from '../../actors/kernel/blobs.ts'
import { closedError } from '../../actors/kernel/store-call.ts'
import { type OutputPage, outputHint } from '../../backends/protocol/index.ts'
import { isBlobRef } from '../../backends/value/blob-ref.ts'
import { isUnavailable } from '../../backends/value/envelope.ts'
import type { JobId } from '../../core/job.ts'
import { type DueJobs, JobPoller, type PollContext, type PollLimits } from '../results/job-poller.ts'
import { notFound } from '../results/result-outcome.ts'
import { type Waiter, WatchedJob } from './watched-job.ts'

const POLL_FIRST_MS = 100
/** `queriesMax` bounds the size of a reply, because each query can return a page of 1 MB. */
const POLL_LIMITS: PollLimits = {
  callGapMs: 2,
  retryDelayMs: 250,
  backoffFactor: 2,
  earlyFraction: 0.5,
  queriesMax: 100,
}
/** A hint may concern another job. After a read that found nothing, the next hint takes effect this much later. */
const EMPTY_READ_GAP_MS = 10

export class OutputReader {
  readonly options: PollContext
  readonly #loading = new Set<WatchedJob>()
  readonly #watched = new Map<JobId, { readonly job: WatchedJob; readonly unsubscribe: () => void }>()
  readonly #poller: JobPoller<WatchedJob>

  constructor(options: PollContext) {
    this.options = options
    this.#poller = new JobPoller(options, {
      ...POLL_LIMITS,
      read: (due, sentAt) => this.#read(due, sentAt),
      queryCount: (job) => job.positionsToRead().length,
    })
  }

  get viewerCount(): number {
    return [...this.#watched.values()].reduce((sum, { job }) => sum + job.viewerCount, 0)
  }

  /** Adds a viewer, which must call `leave` once. Throws CLOSED. */
  join(id: JobId): WatchedJob {
    const job = this.#watched.get(id)?.job ?? this.#subscribe(id)
    job.viewerCount += 1
    return job
  }

  leave(job: WatchedJob): void {
    job.viewerCount -= 1
    if (job.viewerCount > 0) return
    this.#watched.get(job.id)?.unsubscribe()
    this.#watched.delete(job.id)
    this.#poller.remove(job)
  }

  /** Answers the waiter after a read. The waiter removes itself from `job.waiters` when it is answered. */
  wait(job: WatchedJob, waiter: Waiter): void {
    if (!this.#watched.has(job.id)) {
      waiter.reject(closedError())
      return
    }
    job.waiters.add(waiter)
    this.#poller.pollBy(job, job.isAtEnd(waiter.position) ? job.dueAt : this.options.clock.monotonic())
  }

  /** Called when a job has finished in this process. */
  notify(id: JobId): void {
    this.#poller.pollNow(id)
  }

  close(): void {
    this.#poller.close()
    for (const { unsubscribe } of this.#watched.values()) unsubscribe()
    this.#watched.clear()
  }

  #subscribe(id: JobId): WatchedJob {
    const { backend, clock } = this.options
    const job = new WatchedJob(id, clock.monotonic(), POLL_FIRST_MS)
    this.#poller.add(job)
    const onHint = (): void => this.#poller.pollBy(job, Math.max(clock.monotonic(), job.hintsFrom))
    this.#watched.set(id, { job, unsubscribe: backend.backend.onJobsFinished(outputHint(id), onHint) })
    return job
  }

  async #read(due: DueJobs<WatchedJob>, sentAt: number): Promise<void> {
    const reads = [...due.values()]
      .flat()
      .filter((job) => !this.#loading.has(job))
      .flatMap((job) => job.positionsToRead().map((after) => ({ job, after })))
    if (reads.length === 0 && this.#loading.size > 0) return
    const queries = reads.map(({ job, after }) => ({ id: job.id, after }))
    const { pages } = await this.options.backend.ask('job.liveOutput', { queries })
    for (const [index, { job, after }] of reads.entries()) {
      const page = pages[index] ?? null
      if (page?.chunks.some(({ data }) => isBlobRef(data))) void this.#loadPage(job, after, page, sentAt)
      else this.#applyPage(job, after, page, sentAt)
    }
  }

  /** The viewers of other jobs do not wait for the download. After an outage, the next poll tries again. */
  async #loadPage(job: WatchedJob, after: number, stored: OutputPage, sentAt: number): Promise<void> {
    if (this.#loading.has(job)) return
    this.#loading.add(job)
    const page = await loadOutputPage(this.options.backend, stored)
    this.#loading.delete(job)
    if (this.#watched.get(job.id)?.job !== job || page.chunks.some(({ data }) => isUnavailable(data))) return
    this.#applyPage(job, after, page, sentAt)
    this.#poller.pollBy(job, job.dueAt)
  }

  #applyPage(job: WatchedJob, after: number, page: OutputPage | null, sentAt: number): void {
    if (page === null) {
      if (job.wasSeen) job.onRemoved()
      else if (sentAt >= job.appearsBy) job.fail(notFound(job.id, this.options.namespace))
      return
    }
    try {
      job.addPage(after, page)
    } catch (error) {
      job.fail(error)
    }
    if (page.chunks.length === 0) job.hintsFrom = sentAt + EMPTY_READ_GAP_MS
    else {
      job.backoffMs = POLL_FIRST_MS
      job.dueAt = Math.min(job.dueAt, sentAt + POLL_FIRST_MS)
      this.#poller.resetHintBackoff(job.id)
    }
    for (const { position } of job.waiters) if (!job.isAtEnd(position)) job.dueAt = sentAt
  }
}
