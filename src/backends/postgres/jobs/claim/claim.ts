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
import { Load } from '../../../shared/claim-bytes.ts'
import { finishedParentsField } from '../../../sql/dependencies/child.ts'
import { applyAcks, type Complete, hasProgressOrSteps } from '../../../sql/jobs/ack.ts'
import { deadLetterCorrupt } from '../../../sql/jobs/corrupt-rows.ts'
import { deadLetterExpired, MOVED_PER_CLAIM_MAX, promoteDue } from '../../../sql/jobs/due.ts'
import { retainedOutput } from '../../../sql/jobs/finish.ts'
import { alreadyClaimedBy } from '../../../sql/jobs/lease.ts'
import { readClaimed, type TimedRow } from '../../../sql/jobs/row.ts'
import { storeFinalUpdates } from '../../../sql/jobs/update.ts'
import { type Candidate, claimLimited, claimMixed, type QueueClaim } from '../../../sql/limits/limited-claim.ts'
import { endPauses } from '../../../sql/limits/policy.ts'
import type { QueueRow } from '../../../sql/limits/policy-row.ts'
import { atomically, change, type Plan, type Row, read } from '../../../sql/plan.ts'
import { inClaimOrder } from './lock-order.ts'

/** The kinds of row that `job_claim` and `job_ack_and_claim` return. */
const FINISHED = 0
const CLAIMED = 1
const SUMMARY = 2

const LOCKED_RECHECK_MS = 100

export type AckAndClaimRow = readonly [kind: number, i: number | null, ...TimedRow]

export function* ackAndClaimQueues({
  acks,
  claims,
  resend,
}: Request<'job.ackAndClaim'>): Plan<Reply<'job.ackAndClaim'>> {
  const [claim] = claims
  const completes = acks.filter((one): one is Complete => one.kind === 'complete' && !hasProgressOrSteps(one))
  const isPlain = claims.length === 1 && !resend && completes.length > 0 && isDistinct(acks)
  // `job_ack_and_claim` reports jobs by their position, and the runner sends them in claim order.
  if (claim !== undefined && isPlain) return yield* ackAndClaimInOneStatement(acks, inClaimOrder(completes), claim)
  const { ackResults, finishedParents } = yield* applyAcks(acks)
  const claimResults: ClaimResult[] = []
  for (const one of claims) claimResults.push(yield* claimQueues(one, resend ? yield* alreadyClaimedBy(one) : []))
  return { ackResults, claimResults, ...finishedParentsField(finishedParents) }
}

const isDistinct = (acks: readonly Ack[]): boolean => new Set(acks.map(({ id }) => id)).size === acks.length

function* ackAndClaimInOneStatement(
  acks: readonly Ack[],
  completes: readonly Complete[],
  claim: Claim,
): Plan<Reply<'job.ackAndClaim'>> {
  const ackResults = new Map<Ack, AckResult>()
  const atOnce = new Set<Ack>(completes)
  const others = acks.filter((one) => !atOnce.has(one))
  const acked = yield* applyAcks(others)
  others.forEach((ack, index) => {
    ackResults.set(ack, acked.ackResults[index] ?? 'leaseLost')
  })
  yield* storeFinalUpdates(completes)
  const rows = yield* read<AckAndClaimRow>(
    'job_ack_and_claim',
    completes.map(completionRow),
    claimArgs(claim, claim.limit, false),
  )
  for (const place of listIn(rows.find(([kind]) => kind === FINISHED)?.[3] ?? null)) {
    const ack = completes[Number(place) - 1]
    if (ack !== undefined) ackResults.set(ack, 'applied')
  }
  // The general path handles the acks that the statement skipped, and reports why if one cannot be applied.
  const missing = completes.filter((ack) => !ackResults.has(ack))
  const explained = yield* applyAcks(missing)
  missing.forEach((ack, index) => {
    ackResults.set(ack, explained.ackResults[index] ?? 'leaseLost')
  })
  const first = yield* readClaimResult(rows)
  // Children released by these acks became ready after the statement above had claimed.
  const hasReleased = explained.finishedParents.some(({ released }) => released !== undefined)
  const mustClaimAgain = first.isBlocked || (hasReleased && first.result.jobs.length === 0)
  const claimed = mustClaimAgain ? yield* claimQueues(claim, []) : yield* claimRest(claim, first)
  return {
    ackResults: acks.map((ack) => ackResults.get(ack) ?? 'leaseLost'),
    claimResults: [{ ...claimed, more: claimed.more || (hasReleased && !mustClaimAgain) }],
    ...finishedParentsField([...acked.finishedParents, ...explained.finishedParents]),
  }
}

const completionRow = ({ id, token, keepMs, durationMs, output, keepOutputMs }: Complete): Row => ({
  id,
  token,
  keep_ms: keepMs,
  duration_ms: durationMs,
  output: retainedOutput({ output, keepMs, keepOutputMs }),
  keep_output_ms: keepOutputMs,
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
  const first = yield* claimOnce(claimArgs(claim, limit, false))
  if (!first.isBlocked) {
    const claimed = yield* claimRest({ ...claim, limit }, first)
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
  const second = yield* claimRest({ ...claim, limit }, yield* claimOnce(claimArgs(claim, limit, true)))
  // A due job that could not be promoted is locked, perhaps by the application's transaction. Reporting it as due now
  // would make the worker claim in a tight loop.
  const isLocked = promoted === 0 && second.dueInMs !== null && second.dueInMs <= 0
  return { ...second, ...(isLocked && { dueInMs: LOCKED_RECHECK_MS }), jobs: [...leased, ...second.jobs], deadlined }
}

/**
 * Continues a claim after its first statement. That statement stops at the first queue that needs a separate claim,
 * because it has limits or parked jobs, or has job types that this worker cannot handle. Each such queue gets its own
 * transaction, and each run of ordinary queues between them gets one statement. This preserves the claim's queue order.
 */
function* claimRest(claim: Claim, first: ClaimBatch): Plan<ClaimResult> {
  if (first.mixed === null && first.separate.length + first.limited.length === 0) return first.result
  const { queues } = claim
  const jobs: ClaimedJob[] = []
  const throttled: Throttle[] = []
  const forOthers: string[] = []
  const separate = new Set<string>()
  const limited = new Set(first.limited)
  const load = new Load(claim.bytes)
  let more = false
  let mixed: string | null = null
  let at = 0
  const nextSeparate = (): number => {
    let index = at
    while (index < queues.length && queues[index] !== mixed && !separate.has(queues[index] ?? '')) index += 1
    return index
  }
  const take = (batch: ClaimBatch): void => {
    jobs.push(...batch.result.jobs)
    for (const { payload } of batch.result.jobs) load.add(payload.length)
    for (const queue of batch.separate) separate.add(queue)
    mixed = batch.mixed
    more ||= mixed === null && batch.result.more
    at = nextSeparate()
  }
  take(first)
  for (let queue = queues[at]; queue !== undefined && !load.isFull; queue = queues[at]) {
    const requested = claim.limit - jobs.length
    // With no capacity left, skip the queue if more work is already known to exist. A queue that has parked jobs but no
    // longer has a limit is still visited, so that those jobs are unparked.
    if (requested === 0 && more && (limited.has(queue) || !separate.has(queue))) at += 1
    else if (queue === mixed || separate.has(queue)) {
      const queueClaim = { claim, queue, requested, ordinal: jobs.length, load }
      const claimQueue = queue === mixed ? claimMixed : claimLimited
      const claimed = yield* atomically(() => claimQueue(queueClaim, leasePicked), true)
      jobs.push(...claimed.jobs)
      more ||= claimed.more
      if (claimed.throttle !== null) throttled.push(claimed.throttle)
      if (claimed.isLimited) limited.add(queue)
      if (claimed.isForOthers) forOthers.push(queue)
      at += 1
    } else {
      const plain = { ...claim, queues: queues.slice(at, nextSeparate()), ...load.rest }
      take(yield* claimOnce(claimArgs(plain, requested, true, jobs.length)))
    }
  }
  return {
    ...first.result,
    jobs,
    more: more || at < queues.length,
    ...(throttled.length > 0 && { throttled }),
    ...(limited.size > 0 && { limited: queues.filter((queue) => limited.has(queue)) }),
    ...(forOthers.length > 0 && { forOthers }),
  }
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

interface ClaimBatch {
  readonly isBlocked: boolean
  /** The first queue with job types that this worker cannot handle, or null. */
  readonly mixed: string | null
  readonly limited: readonly string[]
  /** Queues that need a separate claim, because they have ready jobs under a limit or have parked jobs. */
  readonly separate: readonly string[]
  readonly result: ClaimResult
}

const listIn = (text: string | null): readonly string[] => (text ? text.split('/') : [])

function* claimOnce(args: Row): Plan<ClaimBatch> {
  return yield* readClaimResult(yield* read<AckAndClaimRow>('job_claim', [args]))
}

/** Decodes the rows of a claim. A corrupt job is dead-lettered, so that it cannot block its queue. */
export function* readClaimResult(rows: readonly AckAndClaimRow[]): Plan<ClaimBatch> {
  const jobs: { readonly ordinal: number; readonly job: ClaimedJob }[] = []
  let isBlocked = false
  let limited: readonly string[] = []
  let separate: readonly string[] = []
  let mixed: string | null = null
  let more = false
  let dueInMs: number | null = null
  for (const [kind, i, ...row] of rows) {
    if (kind === CLAIMED) {
      const job = yield* decode(row)
      if (job !== null) jobs.push({ ordinal: i ?? 0, job })
    } else if (kind === SUMMARY) {
      const [, , , , , blocked, moreReady] = row
      limited = listIn(row[1])
      separate = listIn(row[2])
      mixed = row[3]
      isBlocked = blocked === 1
      more = moreReady === 1
      const dueAt = row[16] as number | null
      dueInMs = dueAt === null ? null : dueAt - row[21]
    }
  }
  jobs.sort((a, b) => a.ordinal - b.ordinal)
  return {
    isBlocked,
    mixed,
    limited,
    separate,
    result: { jobs: jobs.map(({ job }) => job), more, dueInMs, deadlined: [] },
  }
}

function* decode(row: TimedRow): Plan<ClaimedJob | null> {
  const token = row[17] ?? ''
  try {
    return readClaimed(row, { token, attempt: row[5], now: row[21] })
  } catch (error) {
    if (!isHoldfastError(error)) throw error
    yield* deadLetterCorrupt({ id: row[1], from: 'running', token, problem: error.message })
    return null
  }
}
