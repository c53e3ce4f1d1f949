/**
 * Sends unique and debounced jobs to a store in which an open transaction can lock their keys. The store skips the jobs
 * whose key is locked, so the other jobs of a merged call are not delayed. Skipped jobs are sent again in calls of
 * their own, and later jobs with the same keys join them there.
 */
import type { EnqueueResult, Reply, Request } from '../../backends/protocol/index.ts'
import type { Clock } from '../../core/clock.ts'
import { HoldfastError } from '../../core/errors.ts'
import type { JobDefinition } from '../../core/job.ts'
import type { Merger } from './merger.ts'

type Enqueue = Request<'job.enqueue'>
type Enqueued = Reply<'job.enqueue'>

const isLocked = (result: EnqueueResult | undefined): boolean =>
  result?.outcome === 'refused' && result.isLocked === true

const lockKeyOf = ({ queue, type, deduplication }: JobDefinition): string =>
  JSON.stringify([queue, type, deduplication?.key])

export class LockingEnqueues {
  private readonly unique: Merger<Enqueue, Enqueued>
  private readonly debounced: Merger<Enqueue, Enqueued>
  private readonly retries: Merger<Enqueue, Enqueued>
  /** The keys that were found locked, and whose jobs are still being sent. */
  private readonly lockedKeys = new Set<string>()

  constructor(
    createMerger: (inFlightMax: number | undefined, flags: Omit<Enqueue, 'jobs'>) => Merger<Enqueue, Enqueued>,
    private readonly clock: Pick<Clock, 'monotonic'>,
    private readonly deadlineMs: number,
  ) {
    this.unique = createMerger(undefined, { skipLocked: true })
    // Debounced jobs go one call at a time and are marked as resends, so that none overwrites a newer input.
    this.debounced = createMerger(1, { skipLocked: true, resend: true })
    this.retries = createMerger(1, { skipLocked: true, resend: true })
  }

  /**
   * True if the request belongs here. One with an idempotency key does not, because that key can block a whole call.
   */
  accepts({ jobs }: Enqueue): boolean {
    return jobs.some((job) => job.deduplication !== undefined) && jobs.every((job) => job.idempotencyKey === null)
  }

  async send(request: Enqueue): Promise<Enqueued> {
    const deadlineAt = this.clock.monotonic() + this.deadlineMs
    const { lockedKeys } = this
    const isKnownLocked = lockedKeys.size > 0 && request.jobs.some((job) => lockedKeys.has(lockKeyOf(job)))
    const initialMerger = request.jobs.some((job) => job.deduplication?.kind === 'debounce')
      ? this.debounced
      : this.unique
    const reply = await (isKnownLocked ? this.retries : initialMerger).send(request)
    return reply.results.some(isLocked) ? this.retry(request, reply, deadlineAt) : reply
  }

  /** Resends the locked jobs until the deadline. The store itself waits for each lock, so no backoff is needed. */
  private async retry({ jobs }: Enqueue, { results }: Enqueued, deadlineAt: number): Promise<Enqueued> {
    const resultByJob = new Map(jobs.map((job, index) => [job, results[index]]))
    let lockedJobs = jobs.filter((job) => isLocked(resultByJob.get(job)))
    const keys = lockedJobs.map(lockKeyOf)
    try {
      while (lockedJobs.length > 0) {
        if (this.clock.monotonic() >= deadlineAt) throw this.stillLockedError()
        for (const job of lockedJobs) this.lockedKeys.add(lockKeyOf(job))
        const reply = await this.retries.send({ jobs: lockedJobs })
        for (const [index, job] of lockedJobs.entries()) resultByJob.set(job, reply.results[index])
        lockedJobs = lockedJobs.filter((job) => isLocked(resultByJob.get(job)))
      }
    } finally {
      for (const key of keys) this.lockedKeys.delete(key)
    }
    return { results: jobs.flatMap((job) => resultByJob.get(job) ?? []) }
  }

  /** The outcome is unknown, because the other jobs of the request are stored. */
  private stillLockedError(): HoldfastError {
    const message = `a unique or debounce key stayed locked for ${this.deadlineMs} ms; commit or roll back the transaction that passed the same key to enqueueTx`
    return new HoldfastError('STORE_BUSY', message, { details: { outcome: 'unknown' } })
  }
}
