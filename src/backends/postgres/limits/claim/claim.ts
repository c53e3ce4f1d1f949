/** Claims from one queue under its lock, in a single statement. routines.sql has the rules. */
import type { Throttle } from '../../../protocol/index.ts'
import { typesIn } from '../../../shared/claim-limits.ts'
import type { QueueClaim, QueueClaimResult } from '../../../sql/limits/queue-claim.ts'
import { change, type Plan, read } from '../../../sql/plan.ts'
import { skipLocked } from '../../../sql/skip-locked.ts'
import { type AckAndClaimRow, readClaimedJobs, summaryOf } from '../../jobs/claim/claim-result.ts'

interface LimitedClaimOptions {
  /** False if a check of the limits without the lock is unlikely to find the queue full. */
  readonly mayBeFull: boolean
  /** Set for a topic. */
  readonly partitions?: readonly number[] | null
}

export function* claimLimited(
  { claim, queue, requested, ordinal, load }: QueueClaim,
  { mayBeFull, partitions }: LimitedClaimOptions,
): Plan<QueueClaimResult> {
  const { lifted } = claim
  const rows = yield* read<AckAndClaimRow>('job_claim_limited', [
    {
      queue,
      partitions,
      types: typesIn(claim, queue),
      limit: requested,
      ...load.rest,
      worker_id: claim.workerId,
      nonce: claim.nonce,
      ordinal,
      lease_ms: claim.leaseMs,
      is_lifted: lifted?.queue === true,
      lifted_keys: lifted?.keys ?? [],
      ignores_due_backlog: claim.ignoresDueBacklogs === true,
      may_be_full: mayBeFull && lifted === undefined,
    },
  ])
  const jobs = yield* readClaimedJobs(rows)
  for (const { payload } of jobs) load.add(payload.length)
  const summary = summaryOf<Partial<QueueClaimResult>>(rows)
  return { more: false, throttle: null, isLimited: false, isForOthers: false, ...summary, jobs }
}

export function* countThrottles(throttles: readonly Throttle[]): Plan<void> {
  yield* skipLocked({
    task: 'count throttle',
    items: throttles.map(({ queue, reason }) => ({ queue, reason })),
    keyOf: ({ queue }) => queue,
    plan: (rows) => change('throttle_count', rows),
  })
}
