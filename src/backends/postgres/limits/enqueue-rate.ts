/**
 * Admits jobs under an enqueue rate limit with statements that need no reply (see `enqueue-rate.sql`). They share one
 * round trip with COMMIT, so the limiter is not locked while the server waits for the producer.
 */
import type { JobDefinition } from '../../../core/job.ts'
import type { EnqueueResult } from '../../protocol/index.ts'
import { hasRelations, storeRelations, topicRow } from '../../sql/jobs/enqueue.ts'
import { createdAs, enqueueRow } from '../../sql/jobs/enqueue-row.ts'
import { readState } from '../../sql/jobs/row.ts'
import {
  type EnqueueSteps,
  isForTopic,
  misplacedResults,
  type Results,
  withDistinctKeys,
} from '../../sql/limits/enqueue-rate.ts'
import type { EnqueueRateRow } from '../../sql/limits/policy-row.ts'
import {
  atomically,
  byQueue,
  defer,
  groupBy,
  type Plan,
  read,
  type Written,
  write,
  writtenItems,
} from '../../sql/plan.ts'

/** The value of `admitted` for a job that is inserted only if the limiter has a token for it. */
const NEEDS_TOKEN = 2

/** A job that was not inserted. `id` and `state` are those of the existing job, if there is one. */
interface SkippedRow {
  readonly i: number
  readonly id: string
  readonly state: string | null
  /** Null if the queue has no rate limit. */
  readonly wait_ms: number | null
}

export function* admitInOneRoundTrip(jobs: readonly JobDefinition[], { findExisting }: EnqueueSteps): Plan<Results> {
  const queues = groupBy(jobs, ({ queue }) => queue)
  const { locked, batches } = yield* atomically(function* () {
    const locked = yield* defer(read<EnqueueRateRow>('enqueue_limiter_lock', byQueue([...queues.keys()])))
    const batches: Plan<Results>[] = []
    for (const queue of [...queues.keys()].sort())
      for (const [isTopic, batch] of groupBy(queues.get(queue) ?? [], isForTopic))
        batches.push(yield* sendBatch(queue, isTopic, batch))
    return { locked, batches }
  })
  const limiterRows = new Map((yield* locked).map((row) => [row.queue, row]))
  const parts = [...queues].map(([queue, batch]) => misplacedResults(limiterRows.get(queue), batch))
  for (const batch of batches) parts.push(yield* batch)
  const results = new Map(parts.flatMap((part) => [...part]))
  // These keys were taken during the call. Only the full lookup tells whether their holders are of another kind.
  const duplicates = jobs.filter((job) => results.get(job)?.outcome === 'deduplicated')
  if (duplicates.length > 0) for (const [job, result] of yield* findExisting(duplicates)) results.set(job, result)
  return results
}

/** Returns a plan that waits for the results. Misplaced jobs get none. */
function* sendBatch(queue: string, isTopic: boolean, jobs: readonly JobDefinition[]): Plan<Plan<Results>> {
  const limiter = { queue, is_topic: isTopic }
  const distinctJobs = withDistinctKeys(jobs)
  const toRow = isTopic ? topicRow : enqueueRow
  const rows = distinctJobs.map((job) => ({ ...toRow(job, true), admitted: NEEDS_TOKEN }))
  const keys = jobs.map(({ id, idempotencyKey: key }) => ({ id, key }))
  yield* defer(read('enqueue_tokens_count', [{ ...limiter, wanted: rows.length }]))
  const inserted = yield* defer(write(isTopic ? 'topic_enqueue' : 'job_enqueue', rows))
  let outcome: Written | undefined
  // Only inserted jobs get their relations, so these need the reply before COMMIT.
  if (jobs.some(hasRelations)) {
    outcome = yield* inserted
    yield* storeRelations(writtenItems(distinctJobs, outcome))
  }
  const skipped = yield* defer(read<SkippedRow>('enqueue_tokens_charge', keys, limiter))
  function* awaitResults(): Plan<Results> {
    const results = new Map<JobDefinition, EnqueueResult>()
    outcome ??= yield* inserted
    for (const job of writtenItems(distinctJobs, outcome)) results.set(job, createdAs(job, outcome.now))
    for (const { i, id, state, wait_ms: retryAfterMs } of yield* skipped) {
      const job = jobs[i - 1] as JobDefinition
      if (state !== null)
        results.set(job, { outcome: id === job.id ? 'created' : 'deduplicated', id, state: readState(state, id) })
      else if (retryAfterMs !== null) results.set(job, { outcome: 'refused', id: job.id, retryAfterMs })
    }
    return results
  }
  return awaitResults()
}
