/**
 * Decides from a queue's last claim whether its next claim may add a *batch*, one row that leases many jobs (see
 * `token.ts`), and whether it takes the *claim lock*, which makes competing claims run one at a time.
 * - The statements that can add a batch take longer to plan and to start, so a claim uses the ordinary statements while
 *   its queues are nearly empty. It also uses them for a while if no job could be a member, or if most members wrote
 *   updates.
 * - A claim keeps the claim lock until its reply is sent, so it takes the lock only if it is likely to add a batch.
 *   Other jobs can have large payloads, and concurrent claims do not compete for them.
 */
import type { Claim, ClaimResult, LeaseRef, Reply, Request } from '../../../protocol/index.ts'
import { queueOf } from '../../../shared/retention.ts'
import { change, type Plan } from '../../../sql/plan.ts'
import { batchMemberOf } from './token.ts'

/** A claim that leases its plain jobs as a batch if it has at least `batchMin` of them. */
export type BatchingClaim = LockingClaim & { readonly batchMin?: number }

type AckAndClaim = (request: Request<'job.ackAndClaim'>) => Plan<Reply<'job.ackAndClaim'>>

/** What the recent claims of a queue have found. */
interface Finding {
  /** The last claim found too few jobs for a batch. */
  isShort: boolean
  /** Its jobs were large, or mostly not members. */
  isUnsuited: boolean
  /** A claim passed this queue and took jobs from a later one. */
  wasEmpty: boolean
  /** The size of the last batch, and the members that have written an update since then. */
  lastBatch: { readonly members: number; readonly updatedTokens: Set<string> } | null
  /** The number of upcoming claims that add no batch. */
  claimsToSkip: number
}

/** Limits the memory of a process that keeps using new queue names. */
const QUEUES_MAX = 10_000
const AVERAGE_PAYLOAD_BYTES_MAX = 2048
/** After a batch that saved no work, this many claims pass before the next try. */
const CLAIMS_BETWEEN_TRIES = 50

export class BatchChoice {
  private readonly findings = new Map<string, Finding>()

  /** A `batchMin` of 1 applies to every claim, and null to none. */
  constructor(private readonly batchMin: number | null) {}

  /** Adds `batchMin` to the claims of a request, and records what they find. */
  *run(ackAndClaim: AckAndClaim, request: Request<'job.ackAndClaim'>): Plan<Reply<'job.ackAndClaim'>> {
    const { batchMin } = this
    if (batchMin === null) return yield* ackAndClaim(request)
    const claims = request.claims.map((claim) => this.choose(claim, batchMin))
    const reply = yield* ackAndClaim({ ...request, claims })
    if (this.findings.size > QUEUES_MAX) this.findings.clear()
    for (const [index, claim] of claims.entries()) {
      const result = reply.claimResults[index]
      if (result !== undefined) this.record(claim, result, batchMin)
    }
    return reply
  }

  /** An update copies a member's lease into its row, which costs more than the batch has saved. */
  recordUpdates(updates: readonly LeaseRef[]): void {
    for (const { id, token } of updates) {
      const finding = batchMemberOf(token) === null ? undefined : this.findings.get(queueOf(id))
      if (finding === undefined || finding.lastBatch === null) continue
      const { members, updatedTokens } = finding.lastBatch
      if (updatedTokens.add(token).size <= members / 2) continue
      finding.lastBatch = null
      finding.claimsToSkip = CLAIMS_BETWEEN_TRIES
    }
  }

  private findingOf(queue: string): Finding {
    let finding = this.findings.get(queue)
    if (finding === undefined) {
      finding = { isShort: false, isUnsuited: false, wasEmpty: false, lastBatch: null, claimsToSkip: 0 }
      this.findings.set(queue, finding)
    }
    return finding
  }

  private choose(claim: Claim, batchMin: number): BatchingClaim {
    const found = claim.queues.map((queue) => this.findingOf(queue))
    // A claim serves its queues in order, so the first one with jobs is likely to fill it.
    const isSkipping = (found.find(({ wasEmpty }) => !wasEmpty)?.claimsToSkip ?? 0) > 0
    if (batchMin > 1 && (isSkipping || found.every(({ isShort }) => isShort))) return claim
    return { ...(found.some(({ isUnsuited }) => isUnsuited) ? claim : withLock(claim)), batchMin }
  }

  private record(claim: BatchingClaim, { jobs, more }: ClaimResult, batchMin: number): void {
    let bytes = 0
    let members = 0
    const served = new Set<string>()
    for (const { queue, payload, token } of jobs) {
      served.add(queue)
      bytes += payload.length
      if (batchMemberOf(token) !== null) members += 1
    }
    const isShort = batchMin > 1 && jobs.length < batchMin && !more
    const hasTried = claim.batchMin !== undefined && jobs.length >= batchMin
    const isLarge = bytes > jobs.length * AVERAGE_PAYLOAD_BYTES_MAX
    const lastServed = claim.queues.findLastIndex((queue) => served.has(queue))
    for (const [index, queue] of claim.queues.entries()) {
      const finding = this.findingOf(queue)
      finding.isShort = isShort
      finding.isUnsuited = !isShort && (isLarge || (hasTried && members < jobs.length / 2))
      if (index <= lastServed) finding.wasEmpty = !served.has(queue)
      if (!served.has(queue)) continue
      if (members > 0) finding.lastBatch = { members, updatedTokens: new Set() }
      finding.claimsToSkip = hasTried && members === 0 ? CLAIMS_BETWEEN_TRIES : Math.max(0, finding.claimsToSkip - 1)
    }
  }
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
