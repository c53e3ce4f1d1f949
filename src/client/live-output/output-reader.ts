/**
 * Reads live output for all viewers of a client. One call is in flight at a time, and covers all jobs that are due. A
 * job is due when the store sends a hint, when a viewer is behind, and otherwise at a poll with backoff. A job whose
 * viewers are all busy is not read.
 */
import { closedError } from '../../actors/kernel/store-call.ts'
import { type OutputPage, type OutputQuery, outputHint } from '../../backends/protocol/index.ts'
import type { TimerHandle } from '../../core/clock.ts'
import type { HoldfastError } from '../../core/errors.ts'
import type { JobId } from '../../core/job.ts'
import { ResultHints } from '../results/result-hints.ts'
import { notFound } from '../results/result-outcome.ts'
import type { ResultWaitersOptions } from '../results/result-waiters.ts'
import { type Waiter, WatchedJob } from './watched-job.ts'

const POLL_FIRST_MS = 100
const POLL_MAX_MS = 1_000
/** The minimum time between the starts of two calls. */
const CALL_GAP_MS = 2
/** A hint may concern another job. After a read that found nothing, the next hint takes effect this much later. */
const EMPTY_READ_GAP_MS = 10
const RETRY_DELAY_MS = 250
/** Each page can have 1 MB. */
const QUERIES_MAX = 100

/** When to read a job. All times are monotonic. */
interface Schedule {
  readonly job: WatchedJob
  readonly unsubscribe: () => void
  dueAt: number
  hintsFrom: number
  backoffMs: number
}

interface Read extends OutputQuery {
  readonly schedule: Schedule
}

export class OutputReader {
  readonly options: ResultWaitersOptions
  readonly #schedules = new Map<JobId, Schedule>()
  readonly #finishHints: ResultHints
  #timer: TimerHandle = null
  #timerAt: number | null = null
  #nextCallAt = Number.NEGATIVE_INFINITY
  #isReading = false
  #isClosed = false

  constructor(options: ResultWaitersOptions) {
    this.options = options
    this.#finishHints = new ResultHints({
      backend: options.backend.backend,
      clock: options.clock,
      onHint: (queue, pollAt) => {
        for (const [id, schedule] of this.#schedules) if (id.startsWith(`${queue}/`)) this.#readBy(schedule, pollAt)
      },
    })
  }

  get viewerCount(): number {
    return [...this.#schedules.values()].reduce((sum, { job }) => sum + job.viewerCount, 0)
  }

  /** Adds a viewer, which must call `leave` once. Throws CLOSED. */
  join(id: JobId): WatchedJob {
    if (this.#isClosed) throw closedError()
    const { job } = this.#schedules.get(id) ?? this.#subscribe(id)
    job.viewerCount += 1
    return job
  }

  leave(job: WatchedJob): void {
    job.viewerCount -= 1
    if (job.viewerCount > 0 || this.#isClosed) return
    this.#schedules.get(job.id)?.unsubscribe()
    this.#schedules.delete(job.id)
    this.#finishHints.remove(job.id)
    if (this.#schedules.size === 0) this.#clearTimer()
  }

  /** Answers the waiter after a read. The waiter removes itself from `job.waiters` when it is answered. */
  wait(job: WatchedJob, waiter: Waiter): void {
    const schedule = this.#schedules.get(job.id)
    if (schedule === undefined) {
      waiter.reject(closedError())
      return
    }
    job.waiters.add(waiter)
    this.#readBy(schedule, job.isAtEnd(waiter.position) ? schedule.dueAt : this.options.clock.monotonic())
  }

  /** Called when a job has finished in this process. */
  notify(id: JobId): void {
    const schedule = this.#schedules.get(id)
    if (schedule !== undefined) this.#readBy(schedule, this.options.clock.monotonic())
  }

  close(): void {
    this.#isClosed = true
    this.#clearTimer()
    this.#finishHints.close()
    for (const { job, unsubscribe } of this.#schedules.values()) {
      unsubscribe()
      job.fail(closedError())
    }
    this.#schedules.clear()
  }

  #subscribe(id: JobId): Schedule {
    const { backend, clock } = this.options
    const now = clock.monotonic()
    const onHint = (): void => this.#readBy(schedule, Math.max(clock.monotonic(), schedule.hintsFrom))
    const unsubscribe = backend.backend.onJobsFinished(outputHint(id), onHint)
    const schedule = { job: new WatchedJob(id), unsubscribe, dueAt: now, hintsFrom: now, backoffMs: POLL_FIRST_MS }
    this.#schedules.set(id, schedule)
    this.#finishHints.add(id)
    return schedule
  }

  #readBy(schedule: Schedule, dueAt: number): void {
    schedule.dueAt = Math.min(schedule.dueAt, dueAt)
    if (this.#isReading || schedule.job.waiters.size === 0) return
    const callAt = Math.max(schedule.dueAt, this.#nextCallAt)
    if (this.#timerAt !== null && this.#timerAt <= callAt) return
    const { clock, timers } = this.options
    this.#clearTimer()
    this.#timerAt = callAt
    this.#timer = timers.set(() => void this.#read(callAt), Math.max(0, callAt - clock.monotonic()))
  }

  #clearTimer(): void {
    this.options.timers.clear(this.#timer)
    this.#timerAt = null
  }

  async #read(callAt: number): Promise<void> {
    const { backend, clock } = this.options
    // A timer can fire slightly early.
    const now = Math.max(callAt, clock.monotonic())
    const reads = this.#takeDueReads(now)
    this.#timerAt = null
    this.#isReading = true
    this.#nextCallAt = now + CALL_GAP_MS
    try {
      const queries = reads.map(({ id, after }) => ({ id, after }))
      const pages = queries.length === 0 ? [] : (await backend.ask('job.liveOutput', { queries })).pages
      for (const [index, read] of reads.entries()) this.#applyPage(read, pages[index] ?? null, now)
    } catch (error) {
      if ((error as HoldfastError).retryable) this.#nextCallAt = clock.monotonic() + RETRY_DELAY_MS
      else for (const { schedule } of reads) schedule.job.fail(error)
    }
    this.#isReading = false
    for (const schedule of this.#schedules.values()) this.#readBy(schedule, schedule.dueAt)
  }

  #takeDueReads(now: number): readonly Read[] {
    const waiting = [...this.#schedules.values()].filter(({ job }) => job.waiters.size > 0)
    if (!waiting.some(({ dueAt }) => dueAt <= now)) return []
    // Polls that are due soon share the call. Otherwise each idle job would drift to a call of its own.
    const due = waiting.filter(({ dueAt, backoffMs }) => dueAt <= now + backoffMs / 2)
    const reads: Read[] = []
    for (const schedule of due.sort((left, right) => left.dueAt - right.dueAt)) {
      if (reads.length >= QUERIES_MAX) break
      schedule.dueAt = now + schedule.backoffMs
      schedule.backoffMs = Math.min(POLL_MAX_MS, schedule.backoffMs * 2)
      for (const after of schedule.job.positionsToRead()) reads.push({ id: schedule.job.id, after, schedule })
    }
    return reads
  }

  #applyPage({ id, after, schedule }: Read, page: OutputPage | null, sentAt: number): void {
    const { job } = schedule
    if (page === null) {
      if (job.wasSeen) job.onRemoved()
      else if (sentAt >= job.appearsBy) job.fail(notFound(id, this.options.namespace))
      return
    }
    try {
      job.addPage(after, page)
    } catch (error) {
      job.fail(error)
    }
    if (page.chunks.length === 0) schedule.hintsFrom = sentAt + EMPTY_READ_GAP_MS
    else {
      schedule.backoffMs = POLL_FIRST_MS
      schedule.dueAt = Math.min(schedule.dueAt, sentAt + POLL_FIRST_MS)
      this.#finishHints.resetBackoff(id)
    }
    for (const { position } of job.waiters) if (!job.isAtEnd(position)) schedule.dueAt = sentAt
  }
}
