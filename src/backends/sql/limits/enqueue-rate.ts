/**
 * Enqueues jobs into queues with an enqueue rate limit. Jobs are admitted in request order, in a transaction that locks
 * the limiter's row (`EnqueueRateRow`).
 */

import type { JobDefinition } from '../../../core/job.ts'
import type { EnqueueResult } from '../../protocol/index.ts'
import { nextTokenInMs, takeTokens, tokensAt } from '../../shared/limits.ts'
import { atomically, byQueue, change, type Plan, read } from '../plan.ts'
import { skipLocked } from '../skip-locked.ts'
import { type EnqueueRateRow, storedBucket, storedEnqueueRate } from './policy-row.ts'

export type Results = ReadonlyMap<JobDefinition, EnqueueResult>

export interface Stored {
  readonly created: Results
  readonly notInserted: readonly JobDefinition[]
  /** The jobs of `notInserted` that were stopped by a limit which another session could remove. */
  readonly declined: ReadonlySet<JobDefinition>
}

export const isForTopic = ({ keyHash }: JobDefinition): boolean => keyHash !== undefined

/** The functions of `enqueue.ts` that insert new jobs and look up existing ones. */
export interface EnqueueSteps {
  store(jobs: readonly JobDefinition[], options: { readonly isAdmitted: boolean }): Plan<Stored>
  findExisting(jobs: readonly JobDefinition[]): Plan<Results>
}

/** Locks the limiters of these jobs' queues, and stores the jobs for which they have tokens. */
export type Admission = (jobs: readonly JobDefinition[], steps: EnqueueSteps) => Plan<Results>

/** A limiter that another session keeps locked admits nothing. The producer should try again after this time. */
const LOCKED_RETRY_MS = 1_000

/**
 * Stores as many jobs as the limits allow, and refuses the rest. A job may get no result if the job that had its
 * idempotency key has just been deleted, or if its queue's limit has just been removed. The caller then retries it.
 */
export function* admit(jobs: readonly JobDefinition[], steps: EnqueueSteps, admission: Admission): Plan<Results> {
  const plan = (some: readonly JobDefinition[]): Plan<Results> => admission(some, steps)
  const { parts, locked } = yield* skipLocked({
    task: 'enqueue',
    items: jobs,
    keyOf: ({ queue }) => queue,
    plan,
    isPatient: true,
  })
  const results = new Map(parts.flatMap(({ value }) => [...value]))
  for (const job of locked) results.set(job, { outcome: 'refused', id: job.id, retryAfterMs: LOCKED_RETRY_MS })
  return results
}

export function admitStepByStep(jobs: readonly JobDefinition[], steps: EnqueueSteps): Plan<Results> {
  return atomically(function* () {
    const results = new Map<JobDefinition, EnqueueResult>()
    const queues = [...new Set(jobs.map(({ queue }) => queue))].sort()
    const limiterRows = yield* read<EnqueueRateRow>('enqueue_limiter_lock', byQueue(queues))
    for (const queue of queues) {
      const queueJobs = jobs.filter((job) => job.queue === queue)
      const limiterRow = limiterRows.find((row) => row.queue === queue)
      for (const [job, result] of yield* admitToQueue(limiterRow, queueJobs, steps)) results.set(job, result)
    }
    return results
  })
}

/** Returns the results of topic jobs for an ordinary queue, and the reverse. */
export function misplacedResults(limiterRow: EnqueueRateRow | undefined, jobs: readonly JobDefinition[]): Results {
  const isTopic = (limiterRow?.partitions ?? null) !== null
  const misplaced = jobs.filter((job) => isForTopic(job) !== isTopic)
  return new Map(misplaced.map((job) => [job, { outcome: 'misplaced', id: job.id, isTopic }]))
}

/** A job with the same idempotency key as an earlier job is deduplicated and does not use a token. */
export function withDistinctKeys(jobs: readonly JobDefinition[]): readonly JobDefinition[] {
  const keys = new Set<string>()
  return jobs.filter(({ idempotencyKey }) => {
    if (idempotencyKey === null) return true
    const isFirst = !keys.has(idempotencyKey)
    keys.add(idempotencyKey)
    return isFirst
  })
}

function* admitToQueue(
  limiterRow: EnqueueRateRow | undefined,
  requested: readonly JobDefinition[],
  { store, findExisting }: EnqueueSteps,
): Plan<Results> {
  const results = new Map(misplacedResults(limiterRow, requested))
  const jobs = requested.filter((job) => !results.has(job))
  if (limiterRow === undefined || jobs.length === 0) return results
  const isTopic = limiterRow.partitions !== null
  const distinctJobs = withDistinctKeys(jobs)
  const rate = storedEnqueueRate(limiterRow)
  let bucket = storedBucket(limiterRow)
  const tokens = rate === null ? distinctJobs.length : tokensAt(rate, bucket, limiterRow.now)
  const { created } = yield* store(distinctJobs.slice(0, tokens), { isAdmitted: true })
  for (const [job, result] of created) results.set(job, result)
  const remainingJobs = jobs.filter((job) => !results.has(job))
  for (const [job, result] of yield* findExisting(remainingJobs)) results.set(job, result)
  if (rate === null) return results
  if (created.size > 0) {
    bucket = takeTokens(rate, bucket, limiterRow.now, created.size)
    yield* change(isTopic ? 'topic_set_enqueue_rate' : 'enqueue_limiter_set', [
      { ...limiterRow, rate_debt: bucket.debt, rate_at: bucket.at },
    ])
  }
  const refused = jobs.filter((job) => !results.has(job))
  if (refused.length === 0) return results
  yield* change('throttle_add', [{ queue: limiterRow.queue, reason: 'ENQUEUE_RATE_EXCEEDED', count: refused.length }])
  const retryAfterMs = Math.max(1, nextTokenInMs(rate, bucket, limiterRow.now))
  for (const job of refused) results.set(job, { outcome: 'refused', id: job.id, retryAfterMs })
  return results
}
