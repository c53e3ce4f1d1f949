/**
 * Decides from a queue's last claim whether its next claim may add a *batch*, one row that leases many jobs (see
 * `token.ts`), and whether it takes the *claim lock*, which makes competing claims run one at a time.
 * - The statements that can add a batch take longer to plan and to start, so a claim uses the ordinary statements while
 *   its queues are nearly empty.
 * - A claim keeps the claim lock until its reply is sent, so it takes the lock only if it is likely to add a batch.
 *   Other jobs can have large payloads, and concurrent claims do not compete for them.
 */
import type { Claim, ClaimResult, Reply, Request } from '../../../protocol/index.ts'
import { change, type Plan } from '../../../sql/plan.ts'
import { batchMemberOf } from './token.ts'

/** A claim that leases its plain jobs as a batch if it has at least `batchMin` of them. */
export type BatchingClaim = LockingClaim & { readonly batchMin?: number }

type AckAndClaim = (request: Request<'job.ackAndClaim'>) => Plan<Reply<'job.ackAndClaim'>>

/**
 * What a claim found: too few jobs for a batch (`short`), or jobs that are large or mostly cannot be members
 * (`unsuited`).
 */
type Finding = 'short' | 'unsuited'

/** Limits the memory of a process that keeps using new queue names. */
const QUEUES_MAX = 10_000
const AVERAGE_PAYLOAD_BYTES_MAX = 2048

/** Adds `batchMin` to the claims of `ackAndClaim`. A `batchMin` of 1 applies to every claim, and null to none. */
export function withBatches(ackAndClaim: AckAndClaim, batchMin: number | null): AckAndClaim {
  if (batchMin === null) return ackAndClaim
  const findings = new Map<string, Finding>()
  const choose = (claim: Claim): BatchingClaim => {
    const found = claim.queues.map((queue) => findings.get(queue))
    if (found.every((finding) => finding === 'short')) return claim
    return { ...(found.includes('unsuited') ? claim : withLock(claim)), batchMin }
  }
  return function* (request) {
    const reply = yield* ackAndClaim({ ...request, claims: request.claims.map(choose) })
    if (findings.size > QUEUES_MAX) findings.clear()
    for (const [index, result] of reply.claimResults.entries()) {
      const finding = findingOf(result, batchMin)
      for (const queue of request.claims[index]?.queues ?? []) {
        if (finding === null) findings.delete(queue)
        else findings.set(queue, finding)
      }
    }
    return reply
  }
}

function findingOf({ jobs, more }: ClaimResult, batchMin: number): Finding | null {
  if (batchMin > 1 && jobs.length < batchMin && !more) return 'short'
  let bytes = 0
  let members = 0
  for (const { payload, token } of jobs) {
    bytes += payload.length
    if (batchMemberOf(token) !== null) members += 1
  }
  const isLarge = bytes > jobs.length * AVERAGE_PAYLOAD_BYTES_MAX
  return isLarge || (jobs.length >= batchMin && members < jobs.length / 2) ? 'unsuited' : null
}

type LockingClaim = Claim & {
  /** How long the claim waits for the claim lock. Without it, the claim takes no lock. */
  readonly lockWaitMs?: number
}

const LOCK_WAIT_MS_MAX = 1000
/** The lease starts before the wait for the lock, so the wait may use only a part of it. */
const LOCK_WAIT_FRACTION_OF_LEASE = 0.25

/** Decides how long a claim waits for the claim lock, which `batch_claim_lock` takes. */
const withLock = (claim: Claim): LockingClaim => ({
  ...claim,
  lockWaitMs: Math.min(LOCK_WAIT_MS_MAX, claim.leaseMs * LOCK_WAIT_FRACTION_OF_LEASE),
})

/**
 * A statement with acks does not wait for the claim lock, because the rows that it has locked would block the worker's
 * own lease renewals. If the lock is taken, the claim is repeated after the acks have committed.
 */
export const withoutWait = (claim: LockingClaim): LockingClaim =>
  claim.lockWaitMs === undefined ? claim : { ...claim, lockWaitMs: 0 }

/** Waits for an earlier send of a resent claim, which may still be waiting for the claim lock. */
export const awaitOriginal = ({ workerId, nonce }: Claim): Plan<number> =>
  change('batch_await_original', [{ worker_id: workerId, nonce, wait_ms: 2 * LOCK_WAIT_MS_MAX }])
