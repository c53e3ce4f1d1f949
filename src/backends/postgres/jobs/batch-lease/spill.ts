/**
 * A batch lease is one row that leases many jobs, its *members* (see `token.ts`). *Spilling* copies the lease into a
 * member's own row, for the statements that expect it there.
 */
import type { Claim } from '../../../protocol/index.ts'
import { change, type Plan, type Row, type Step } from '../../../sql/plan.ts'
import { batchMemberOf } from './token.ts'

/**
 * Returns the step that spills the members whose tokens are in `rows`, or null if there are none. `spilled` has the
 * tokens that the current plan has already spilled, and is updated.
 */
export function spillBefore(rows: readonly Row[], spilled: Set<unknown>): Step | null {
  const members: Row[] = []
  for (const { token } of rows) {
    const member = spilled.has(token) ? null : batchMemberOf(token)
    if (member === null) continue
    spilled.add(token)
    members.push({ ...member })
  }
  return members.length === 0 ? null : { kind: 'change', name: 'batch_spill', rows: members }
}

/** Spills the expired batches, so that the reaper finds their jobs. */
export const spillExpired = (): Plan<number> => change('batch_spill_expired', [{}])

/** Spills a worker's batches, so that its resent claim finds the jobs that it has already leased. */
export const spillHeldBy = ({ workerId }: Claim): Plan<number> =>
  change('batch_spill_worker', [{ worker_id: workerId }])
