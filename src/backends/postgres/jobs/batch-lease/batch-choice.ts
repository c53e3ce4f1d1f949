/**
 * Decides which claims may add a batch. The statements that can add one take longer to plan and to start, so a claim
 * uses the ordinary statements while its queues are nearly empty.
 */
import type { Claim, Reply, Request } from '../../../protocol/index.ts'
import type { Plan } from '../../../sql/plan.ts'

/** A claim that leases its plain jobs as a batch if it has at least `batchMin` of them. */
export type BatchingClaim = Claim & { readonly batchMin?: number }

type AckAndClaim = (request: Request<'job.ackAndClaim'>) => Plan<Reply<'job.ackAndClaim'>>

/** Limits the memory of a process that keeps using new queue names. */
const SHORT_QUEUES_MAX = 10_000

/** Adds `batchMin` to the claims of `ackAndClaim`. A `batchMin` of 1 applies to every claim, and null to none. */
export function withBatches(ackAndClaim: AckAndClaim, batchMin: number | null): AckAndClaim {
  if (batchMin === null) return ackAndClaim
  /** The queues that their last claim emptied with too few jobs for a batch. */
  const shortQueues = new Set<string>()
  const choose = (claim: Claim): BatchingClaim =>
    claim.queues.every((queue) => shortQueues.has(queue)) ? claim : { ...claim, batchMin }
  return function* (request) {
    const reply = yield* ackAndClaim({ ...request, claims: request.claims.map(choose) })
    if (shortQueues.size > SHORT_QUEUES_MAX) shortQueues.clear()
    for (const [index, { jobs, more }] of reply.claimResults.entries()) {
      const isShort = batchMin > 1 && jobs.length < batchMin && !more
      for (const queue of request.claims[index]?.queues ?? []) {
        if (isShort) shortQueues.add(queue)
        else shortQueues.delete(queue)
      }
    }
    return reply
  }
}
