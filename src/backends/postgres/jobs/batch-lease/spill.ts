/** Spills batch leases before statements that expect a lease in the job's own row. `token.ts` has the invariant. */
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

export const spillExpired = (): Plan<number> => change('batch_spill_expired', [{}])

export const spillHeldBy = ({ workerId }: Claim): Plan<number> =>
  change('batch_spill_worker', [{ worker_id: workerId }])
