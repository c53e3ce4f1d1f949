/**
 * Ack-and-claim for ordinary queues. One statement finishes the completed jobs and claims ready ones. Other acks are
 * applied before it. If a scheduled job is due or a deadline has passed, the statement claims nothing. Due jobs are
 * then promoted, expired jobs are dead-lettered, and the claim is repeated.
 */

import { isHoldfastError } from '../../../../core/errors.ts'
import type { JobId } from '../../../../core/job.ts'
import type {
  Ack,
  AckResult,
  Claim,
  ClaimedJob,
  ClaimResult,
  Reply,
  Request,
  Throttle,
} from '../../../protocol/index.ts'
import { ByteLimit } from '../../../shared/claim-bytes.ts'
import { finishedParentsField } from '../../../sql/dependencies/child.ts'
import { applyAcks, type Complete, hasProgressOrSteps } from '../../../sql/jobs/ack.ts'
import { deadLetterCorrupt } from '../../../sql/jobs/corrupt-rows.ts'
import { deadLetterExpired, MOVED_PER_CLAIM_MAX, promoteDue } from '../../../sql/jobs/due.ts'
import { retainedOutput } from '../../../sql/jobs/finish.ts'
import { alreadyClaimedBy } from '../../../sql/jobs/lease.ts'
import { CLAIM_COLUMN, readLeased, type TimedRow } from '../../../sql/jobs/row.ts'
import { storeFinalUpdates } from '../../../sql/jobs/update.ts'
import { type Candidate, claimLimited, claimMixed, type QueueClaim } from '../../../sql/limits/limited-claim.ts'
import { endPauses } from '../../../sql/limits/policy.ts'
import type { QueueRow } from '../../../sql/limits/policy-row.ts'
import type { QueueClaimResult } from '../../../sql/limits/queue-claim.ts'
import { atomically, change, type Plan, type Row, read } from '../../../sql/plan.ts'
import { inClaimOrder } from './lock-order.ts'

/** The kinds of row that `job_claim` and `job_ack_and_claim` return. */
const FINISHED = 0
const CLAIMED = 1
const SUMMARY = 2

/** When to check again if the only due jobs are locked by another session. */
const LOCKED_RECHECK_MS = 100

export type AckAndClaimRow = readonly [kind: number, ordinal: number | null, ...TimedRow]

/**
 * The positions at which the FINISHED and SUMMARY rows reuse the columns of a `TimedRow`. `finished` lists the 1-based
 * positions of the finished jobs. The other fields are those of `ClaimBatch`. Lists are joined with '/'.
 */
const SUMMARY_COLUMN = {
  finished: 1,
  limited: 1,
  separate: 2,
  mixed: 3,
  shared: 4,
  isBlocked: 5,
  more: 6,
  dueAt: 16,
} as const

export function* ackAndClaimQueues({
  acks,
  claims,
  resend,
}: Request<'job.ackAndClaim'>): Plan<Reply<'job.ackAndClaim'>> {
  const [claim] = claims
  const completes = acks.filter((ack): ack is Complete => ack.kind === 'complete' && !hasProgressOrSteps(ack))
  const fitsOneStatement = claims.length === 1 && !resend && completes.length > 0 && isDistinct(acks)
  // `job_ack_and_claim` reports jobs by their position, and the runner sends them in claim order.
  if (claim !== undefined && fitsOneStatement)
    return yield* ackAndClaimInOneStatement(acks, inClaimOrder(completes), claim)
  const { ackResults, finishedParents } = yield* applyAcks(acks)
  const claimResults: ClaimResult[] = []
  for (const eachClaim of claims)
    claimResults.push(yield* claimQueues(eachClaim, resend ? yield* alreadyClaimedBy(eachClaim) : []))
  return { ackResults, claimResults, ...finishedParentsField(finishedParents) }
}

const isDistinct = (acks: readonly Ack[]): boolean => new Set(acks.map(({ id }) => id)).size === acks.length

function* ackAndClaimInOneStatement(
  acks: readonly Ack[],
  completes: readonly Complete[],
  claim: Claim,
): Plan<Reply<'job.ackAndClaim'>> {
  const ackResults = new Map<Ack, AckResult>()
  const inStatement = new Set<Ack>(completes)
  const otherAcks = acks.filter((ack) => !inStatement.has(ack))
  const otherResults = yield* applyAcks(otherAcks)
  for (const [index, ack] of otherAcks.entries()) ackResults.set(ack, otherResults.ackResults[index] ?? 'leaseLost')
  yield* storeFinalUpdates(completes)
  const args = claimArgs(claim, claim.limit, false)
  const rows = yield* read<AckAndClaimRow>('job_ack_and_claim', completes.map(completionRow), args)
  const [, , ...finishedRow] = rows.find(([kind]) => kind === FINISHED) ?? []
  for (const position of splitList(finishedRow[SUMMARY_COLUMN.finished] ?? null)) {
    const ack = completes[Number(position) - 1]
    if (ack !== undefined) ackResults.set(ack, 'applied')
  }
  // The general path handles the acks that the statement skipped, and reports why if one cannot be applied.
  const skipped = completes.filter((ack) => !ackResults.has(ack))
  const skippedResults = yield* applyAcks(skipped)
  for (const [index, ack] of skipped.entries()) ackResults.set(ack, skippedResults.ackResults[index] ?? 'leaseLost')
  const firstBatch = yield* readClaimResult(rows)
  // Children released by these acks became ready after the statement above had claimed.
  const hasReleased = skippedResults.finishedParents.some(({ released }) => released !== undefined)
  const mustClaimAgain = firstBatch.isBlocked || (hasReleased && firstBatch.result.jobs.length === 0)
  const claimed = mustClaimAgain ? yield* claimQueues(claim, []) : yield* claimRemainingQueues(claim, firstBatch)
  return {
    ackResults: acks.map((ack) => ackResults.get(ack) ?? 'leaseLost'),
    claimResults: [{ ...claimed, more: claimed.more || (hasReleased && !mustClaimAgain) }],
    ...finishedParentsField([...otherResults.finishedParents, ...skippedResults.finishedParents]),
  }
}

const completionRow = ({ id, token, retentionMs, durationMs, output, outputRetentionMs }: Complete): Row => ({
  id,
  token,
  keep_ms: retentionMs,
  duration_ms: durationMs,
  output: retainedOutput({ output, retentionMs, outputRetentionMs }),
  keep_output_ms: outputRetentionMs,
})

/** `ordinal` is the position within the claim of the first job that this statement claims. */
export const claimArgs = (
  { queues, workerId, nonce, leaseMs, types, bytes }: Claim,
  limit: number,
  isForced: boolean,
  ordinal = 0,
): Row => ({
  queues,
  limit,
  worker_id: workerId,
  nonce,
  lease_ms: leaseMs,
  force: isForced ? 1 : 0,
  ordinal,
  types: types ?? null,
  bytes: bytes ?? null,
})

/**
 * Runs one claim. `leased` lists the jobs that an earlier send of the same claim leased. If there are any, no more are
 * claimed.
 */
export function* claimQueues(claim: Claim, leased: readonly ClaimedJob[]): Plan<ClaimResult> {
  const limit = leased.length > 0 ? 0 : claim.limit
  const firstBatch = yield* claimOnce(claimArgs(claim, limit, false))
  if (!firstBatch.isBlocked) {
    const claimed = yield* claimRemainingQueues({ ...claim, limit }, firstBatch)
    return { ...claimed, jobs: [...leased, ...claimed.jobs] }
  }
  // Paused queues are skipped: nothing in them is promoted or expired.
  const rows = yield* read<QueueRow>('queue_list', [{}])
  yield* endPauses(rows)
  const policies = new Map(rows.flatMap((row) => (row.is_topic === 1 ? [] : [[row.lane, row]])))
  const queues = claim.queues.filter((queue) => policies.get(queue)?.paused !== 1)
  const promoted = yield* promoteDue(queues, MOVED_PER_CLAIM_MAX)
  const expiry = { queues, limit: MOVED_PER_CLAIM_MAX, keepDead: claim }
  const deadlined: JobId[] = [...(yield* deadLetterExpired(expiry))]
  // Force the claim, because other sessions may have locked due jobs, and more may have become due since.
  const forcedClaim = yield* claimRemainingQueues({ ...claim, limit }, yield* claimOnce(claimArgs(claim, limit, true)))
  // A due job that could not be promoted is locked, perhaps by the application's transaction. Reporting it as due now
  // would make the worker claim in a tight loop.
  const isLocked = promoted === 0 && forcedClaim.dueInMs !== null && forcedClaim.dueInMs <= 0
  const dueInMs = isLocked ? LOCKED_RECHECK_MS : forcedClaim.dueInMs
  return { ...forcedClaim, dueInMs, jobs: [...leased, ...forcedClaim.jobs], deadlined }
}

/**
 * Continues a claim after its first statement. That statement stops at the first queue that needs a separate claim,
 * because it has limits, parked jobs (ready jobs that wait for their concurrency key) or job types that this worker
 * cannot handle. Each such queue gets its own transaction, and each run of ordinary queues between them gets one
 * statement. This preserves the claim's queue order.
 */
function* claimRemainingQueues(claim: Claim, firstBatch: ClaimBatch): Plan<ClaimResult> {
  if (firstBatch.mixed === null && firstBatch.separate.length + firstBatch.limited.length === 0)
    return firstBatch.result
  const { queues } = claim
  const jobs: ClaimedJob[] = []
  const throttled: Throttle[] = []
  const queuesToWake: string[] = []
  const separate = new Set<string>()
  const shared = new Set<string>()
  const limited = new Set(firstBatch.limited)
  const load = new ByteLimit(claim.bytes)
  let more = false
  let mixed: string | null = null
  let queueIndex = 0
  const nextSeparate = (): number => {
    let index = queueIndex
    while (index < queues.length && queues[index] !== mixed && !separate.has(queues[index] ?? '')) index += 1
    return index
  }
  const addBatch = (batch: ClaimBatch): void => {
    jobs.push(...batch.result.jobs)
    for (const { payload } of batch.result.jobs) load.add(payload.length)
    for (const queue of batch.separate) separate.add(queue)
    for (const queue of batch.shared) shared.add(queue)
    mixed = batch.mixed
    more ||= mixed === null && batch.result.more
    queueIndex = nextSeparate()
  }
  addBatch(firstBatch)
  for (let queue = queues[queueIndex]; queue !== undefined && !load.isFull; queue = queues[queueIndex]) {
    const requested = claim.limit - jobs.length
    // With no capacity left, skip the queue if more work is already known to exist. A queue that has parked jobs but no
    // longer has a limit is still visited, so that those jobs are unparked.
    if (requested === 0 && more && (limited.has(queue) || !separate.has(queue))) queueIndex += 1
    else if (queue === mixed || separate.has(queue)) {
      const queueClaim = { claim, queue, requested, ordinal: jobs.length, load }
      const claimQueue = queue === mixed ? claimMixed : claimLimited
      const claimed =
        (queue === mixed || shared.has(queue) ? yield* claimShared(queueClaim) : null) ??
        (yield* atomically(() => claimQueue(queueClaim, leasePicked), true))
      jobs.push(...claimed.jobs)
      more ||= claimed.more
      if (claimed.throttle !== null) throttled.push(claimed.throttle)
      if (claimed.isLimited) limited.add(queue)
      if (claimed.isForOthers) queuesToWake.push(queue)
      queueIndex += 1
    } else {
      const ordinaryClaim = { ...claim, queues: queues.slice(queueIndex, nextSeparate()), ...load.rest }
      addBatch(yield* claimOnce(claimArgs(ordinaryClaim, requested, true, jobs.length)))
    }
  }
  return {
    ...firstBatch.result,
    jobs,
    more: more || queueIndex < queues.length,
    ...(throttled.length > 0 && { throttled }),
    ...(limited.size > 0 && { limited: queues.filter((queue) => limited.has(queue)) }),
    ...(queuesToWake.length > 0 && { queuesToWake }),
  }
}

/**
 * Claims in one statement from a queue that has no limits, but is shared with workers that have other handlers. Returns
 * null if the queue needs the general claim after all.
 */
function* claimShared({ claim, queue, requested, ordinal, load }: QueueClaim): Plan<QueueClaimResult | null> {
  const args = { ...claimArgs({ ...claim, ...load.rest }, requested, true, ordinal), queue }
  const { isBlocked, mixed, result } = yield* readClaimResult(yield* read<AckAndClaimRow>('job_claim_shared', [args]))
  if (isBlocked) return null
  for (const { payload } of result.jobs) load.add(payload.length)
  return { jobs: result.jobs, more: result.more, throttle: null, isLimited: false, isForOthers: mixed !== null }
}

/** Leases the jobs that were selected under a queue's limits. */
export function* leasePicked(
  picked: readonly Candidate[],
  { claim, ordinal }: QueueClaim,
): Plan<readonly ClaimedJob[]> {
  const { workerId, nonce, leaseMs } = claim
  const row = { seqs: picked.map(({ seq }) => seq), ordinal, worker_id: workerId, nonce, lease_ms: leaseMs }
  return (yield* readClaimResult(yield* read<AckAndClaimRow>('job_claim_selected', [row]))).result.jobs
}

/** Blocks all claims until the transaction ends, so that later claims see its changes. */
export const fence = (): Plan<number> => change('queue_fence', [{}])

/** The result of one claim statement. */
interface ClaimBatch {
  /** Whether nothing was claimed because due or expired jobs must be handled first, or a topic must be locked. */
  readonly isBlocked: boolean
  /** The first queue with job types that this worker cannot handle, or null. */
  readonly mixed: string | null
  /** Queues that have limits. */
  readonly limited: readonly string[]
  /** Queues that need a separate claim, because they have ready jobs under a limit or have parked jobs. */
  readonly separate: readonly string[]
  /** The queues in `separate` that have no limits and are not served by key. */
  readonly shared: readonly string[]
  readonly result: ClaimResult
}

const splitList = (text: string | null): readonly string[] => (text ? text.split('/') : [])

function* claimOnce(args: Row): Plan<ClaimBatch> {
  return yield* readClaimResult(yield* read<AckAndClaimRow>('job_claim', [args]))
}

/** Decodes the rows of a claim. A corrupt job is dead-lettered, so that it cannot block its queue. */
export function* readClaimResult(rows: readonly AckAndClaimRow[]): Plan<ClaimBatch> {
  const jobs: { readonly ordinal: number; readonly job: ClaimedJob }[] = []
  let isBlocked = false
  let limited: readonly string[] = []
  let separate: readonly string[] = []
  let shared: readonly string[] = []
  let mixed: string | null = null
  let more = false
  let dueInMs: number | null = null
  for (const [kind, ordinal, ...row] of rows) {
    if (kind === CLAIMED) {
      const job = yield* decodeOrDeadLetter(row)
      if (job !== null) jobs.push({ ordinal: ordinal ?? 0, job })
    } else if (kind === SUMMARY) {
      limited = splitList(row[SUMMARY_COLUMN.limited])
      separate = splitList(row[SUMMARY_COLUMN.separate])
      shared = splitList(row[SUMMARY_COLUMN.shared] as string | null)
      mixed = row[SUMMARY_COLUMN.mixed]
      isBlocked = row[SUMMARY_COLUMN.isBlocked] === 1
      more = row[SUMMARY_COLUMN.more] === 1
      const dueAt = row[SUMMARY_COLUMN.dueAt] as number | null
      dueInMs = dueAt === null ? null : dueAt - row[CLAIM_COLUMN.now]
    }
  }
  jobs.sort((a, b) => a.ordinal - b.ordinal)
  const result = { jobs: jobs.map(({ job }) => job), more, dueInMs, deadlined: [] }
  return { isBlocked, mixed, limited, separate, shared, result }
}

function* decodeOrDeadLetter(row: TimedRow): Plan<ClaimedJob | null> {
  try {
    return readLeased(row)
  } catch (error) {
    if (!isHoldfastError(error)) throw error
    const token = row[CLAIM_COLUMN.token] ?? ''
    yield* deadLetterCorrupt({ id: row[CLAIM_COLUMN.id], from: 'running', token, problem: error.message })
    return null
  }
}
