/** Decides how long a claim waits for the claim lock, which `batch_claim_lock` takes. */
import type { Claim } from '../../../protocol/index.ts'
import { change, type Plan } from '../../../sql/plan.ts'

export type LockingClaim = Claim & {
  /** How long the claim waits for the claim lock. Without it, the claim takes no lock. */
  readonly lockWaitMs?: number
}

const LOCK_WAIT_MS_MAX = 1000
/** The lease starts before the wait. */
const LOCK_WAIT_FRACTION_OF_LEASE = 0.25

export const withLock = (claim: Claim): LockingClaim => ({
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
