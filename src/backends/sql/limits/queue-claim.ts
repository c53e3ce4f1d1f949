/** The types that all claims under a queue's limits share. */
import type { Claim, ClaimedJob, Throttle } from '../../protocol/index.ts'
import type { ByteLimit } from '../../shared/claim-limits.ts'
import type { Plan } from '../plan.ts'

/** A waiting job that a claim may pick. `key` is its concurrency key. */
export interface Candidate {
  readonly seq: number
  readonly type: string
  readonly key: string | null
  readonly priority: number
  readonly run_at: number
  /** The size of the stored payload. */
  readonly bytes: number
  /** The concurrency key or type label under which the job is parked (set aside from the ready jobs), if any. */
  readonly parked_under?: string
}

/** The part of a claim that concerns one queue. */
export interface QueueClaim {
  readonly claim: Claim
  readonly queue: string
  readonly requested: number
  /** The position of the first claimed job within the whole claim. It becomes part of the lease token. */
  readonly ordinal: number
  /** The payload bytes of the whole claim, across its queues. */
  readonly load: ByteLimit
}

export interface QueueClaimResult {
  readonly jobs: readonly ClaimedJob[]
  /** True if another claim might return more jobs. */
  readonly more: boolean
  readonly throttle: Throttle | null
  /** False if the queue has no limits. It may still be fair, or have jobs deferred for other workers. */
  readonly isLimited: boolean
  /** True if this claim deferred jobs for other workers, because its own worker has no handler for them. */
  readonly isForOthers: boolean
  /** True if the queue is fair and may have ready jobs that are not indexed by key yet. */
  readonly hasDueBacklog?: boolean
}

/** Writes the leases for the picked jobs, in the order given. */
export type Lease = (picked: readonly Candidate[], queueClaim: QueueClaim) => Plan<readonly ClaimedJob[]>

export const byReadiness = (a: Candidate, b: Candidate): number =>
  b.priority - a.priority || a.run_at - b.run_at || a.seq - b.seq
