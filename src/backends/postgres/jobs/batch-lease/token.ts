/**
 * Batch leases. A claim of many plain jobs inserts one row into `batch_lease` and does not update the jobs' rows. Those
 * jobs are the batch's members. Completing a member deletes its row, so the row is written once instead of twice.
 *
 * Invariant: a job is leased by a batch if and only if the batch lists the job's `seq`, and the `lease_epoch` in the
 * job's row is lower than the batch's epoch. Such a row says `queued`, but the job is running.
 *
 * - A claim skips listed jobs. After it has locked its rows, it checks the batches again with a new snapshot.
 * - A read shows the batch's lease in place of the row's columns.
 * - Every other write first spills the lease: it copies the lease into the job's row.
 *   `spill.ts` does this for statements that have the job's token, and a trigger does it for all others.
 * - The lock order is the fence (the fragment `fence`), batches, jobs.
 *
 * This file parses the tokens of members.
 */

/** A member's token is `epoch:worker:nonce.b.ordinal`. */
const BATCH_SUFFIX = '.b.'
const ORDINAL = /^(?:0|[1-9]\d{0,5})$/

export interface BatchMember {
  /** The token without the ordinal, which identifies the batch. */
  readonly batch: string
  readonly ordinal: number
}

/** Returns null unless a batch issued the token. The member may have been spilled since. */
export function batchMemberOf(token: unknown): BatchMember | null {
  if (typeof token !== 'string') return null
  const ordinalAt = token.lastIndexOf('.') + 1
  if (!token.endsWith(BATCH_SUFFIX, ordinalAt)) return null
  const ordinal = token.slice(ordinalAt)
  return ORDINAL.test(ordinal) ? { batch: token.slice(0, ordinalAt), ordinal: Number(ordinal) } : null
}
