/**
 * Ack-and-claim for ordinary queues. One statement finishes the completed jobs and claims ready ones. Other acks are
 * applied before it. If a scheduled job is due or a deadline has passed, the statement claims nothing. Due jobs are
 * then promoted, expired jobs are dead-lettered, and the claim is repeated on the queues without a *due backlog*:
 * more due jobs than one claim promotes.
 */

import type { Claim, ClaimedJob, Request, Throttle } from '../../../protocol/index.ts'
import { ackAndClaimReply } from '../../../sql/jobs/ack.ts'
import { ClaimProgress } from '../../../sql/jobs/claim.ts'
import { deadLetterExpired, MOVED_PER_CLAIM_MAX } from '../../../sql/jobs/due.ts'
import { alreadyClaimedBy } from '../../../sql/jobs/lease.ts'
import { endPauses } from '../../../sql/limits/policy.ts'
import type { QueueRow } from '../../../sql/limits/policy-row.ts'
import { byQueue, change, groupBy, type Plan, type Row, read } from '../../../sql/plan.ts'
import { unlessLocked } from '../../../sql/skip-locked.ts'
import { requestedPartitions } from '../../../sql/topics/heads.ts'
import { claimLimited, countThrottles } from '../../limits/claim/claim.ts'
import { advanceDeferred } from '../../sequences/deferred.ts'
import { type Acknowledged, acknowledge } from './ack.ts'
import { type AckAndClaimRow, type ClaimStatement, readClaimResult } from './claim-result.ts'
import { type PositionedClaim, type ScannedClaimResult, type ScannedReply, scanRanges } from './scan-position.ts'

/** When to check again if the only due jobs are locked by another session. */
const LOCKED_RECHECK_MS = 100

export function* ackAndClaimQueues({ acks, claims, resend }: Request<'job.ackAndClaim'>): Plan<ScannedReply> {
  const [claim] = claims
  const sharesStatement = claim !== undefined && claims.length === 1 && !resend
  const acked = yield* acknowledge(acks, sharesStatement ? claimArgs(claim, claim.limit, false) : null)
  const claimResults: ScannedClaimResult[] = []
  if (claim !== undefined && acked.claimRows !== null)
    claimResults.push(yield* continueClaim(claim, acked.claimRows, acked))
  else
    for (const eachClaim of claims)
      claimResults.push(yield* claimQueues(eachClaim, resend ? yield* alreadyClaimedBy(eachClaim) : []))
  return ackAndClaimReply(acked, claimResults)
}

/** Continues a claim whose first statement also finished jobs. */
function* continueClaim(
  claim: Claim,
  rows: readonly AckAndClaimRow[],
  { hasReleasedAfterClaim }: Acknowledged,
): Plan<ScannedClaimResult> {
  const first = yield* readClaimResult(rows)
  if (first.isBlocked || (hasReleasedAfterClaim && first.result.jobs.length === 0)) return yield* claimQueues(claim, [])
  const claimed = yield* claimRemainingQueues(claim, first)
  return { ...claimed, more: claimed.more || hasReleasedAfterClaim }
}

/** A type that is claimed from one queue only is sent as the queue, a newline and the type. No name has a newline. */
function typesArg(types: Claim['types'], queueTypes: Claim['queueTypes']): readonly string[] | null {
  if (types === undefined || queueTypes === undefined) return types ?? null
  return [...types, ...queueTypes.map(({ queue, type }) => `${queue}\n${type}`)]
}

/**
 * Returns the parameters of the claim statements. `isForced` claims even if due or expired jobs remain. `ordinal` is
 * the position within the claim of the first job that this statement claims.
 */
export function claimArgs(claim: PositionedClaim, limit: number, isForced: boolean, ordinal = 0): Row {
  const { queues, workerId, nonce, leaseMs, types, queueTypes, bytes, positions } = claim
  return {
    queues,
    limit,
    worker_id: workerId,
    nonce,
    lease_ms: leaseMs,
    force: isForced ? 1 : 0,
    ordinal,
    types: typesArg(types, queueTypes),
    bytes: bytes ?? null,
    ranges: positions === undefined ? null : scanRanges(positions),
    skips_full: claim.lifted === undefined,
  }
}

/**
 * Runs one claim. `leased` lists the jobs that an earlier send of the same claim leased. If there are any, no more are
 * claimed.
 */
export function* claimQueues(claim: Claim, leased: readonly ClaimedJob[]): Plan<ScannedClaimResult> {
  const limit = leased.length > 0 ? 0 : claim.limit
  const first = yield* claimOnce(claimArgs(claim, limit, false))
  const proceed = first.isBlocked ? claimAfterDueJobs : claimRemainingQueues
  const claimed = yield* proceed({ ...claim, limit }, first)
  return { ...claimed, jobs: [...leased, ...claimed.jobs] }
}

/** Handles the due and expired jobs that blocked the claim's first statement, and claims again. */
function* claimAfterDueJobs(claim: Claim, first: ClaimStatement): Plan<ScannedClaimResult> {
  yield* advanceDeferred(first.deferred)
  // Paused queues are skipped: nothing in them is promoted or expired.
  const rows = yield* read<QueueRow>('queue_list', [{}])
  yield* endPauses(rows)
  const policies = new Map(rows.flatMap((row) => (row.is_topic === 1 ? [] : [[row.queue, row]])))
  const queues = claim.queues.filter((queue) => policies.get(queue)?.paused !== 1)
  const promoted = yield* read<{ queue: string }>('due_promote', byQueue(queues, { limit: MOVED_PER_CLAIM_MAX }))
  // @guard postgres-claim-promotes-all-due-jobs-first
  const dueBacklogs = [...groupBy(promoted, ({ queue }) => queue)].flatMap(([queue, { length }]) =>
    length >= MOVED_PER_CLAIM_MAX && requestedPartitions(claim, queue) === null ? queue : [],
  )
  const deadlined = yield* deadLetterExpired({ queues, limit: MOVED_PER_CLAIM_MAX, keepDead: claim })
  const isOmitted = (queue: string): boolean => claim.ignoresDueBacklogs !== true && dueBacklogs.includes(queue)
  const rest = { ...claim, queues: claim.queues.filter((queue) => !isOmitted(queue)) }
  // Force the claim, because other sessions may have locked due jobs, and more may have become due since.
  const forcedClaim = yield* claimRemainingQueues(rest, yield* claimOnce(claimArgs(rest, claim.limit, true)))
  // A due job that could not be promoted is locked, perhaps by the application's transaction. Reporting it as due now
  // would make the worker claim in a tight loop.
  const isLocked = promoted.length === 0 && forcedClaim.dueInMs !== null && forcedClaim.dueInMs <= 0
  const dueInMs = isLocked ? LOCKED_RECHECK_MS : forcedClaim.dueInMs
  const result = { ...forcedClaim, dueInMs, deadlined }
  if (dueBacklogs.length === 0) return result
  // The forced claim may have omitted these queues, so it reports neither their limits nor their due jobs.
  const limited = [...new Set([...first.limited, ...first.separate.filter(isOmitted), ...(result.limited ?? [])])]
  return {
    ...result,
    more: true,
    dueInMs: 0,
    dueBacklogs: [...new Set([...dueBacklogs, ...(result.dueBacklogs ?? [])])],
    ...(limited.length > 0 && { limited }),
  }
}

/**
 * Continues a claim after its first statement. That statement stops at the first queue that needs a separate claim,
 * because it has limits, parked jobs (ready jobs that wait for their concurrency key) or job types that this worker
 * cannot handle. Each such queue gets its own statement, and so does each run of ordinary or full queues between them.
 * This preserves the claim's queue order.
 */
function* claimRemainingQueues(claim: Claim, first: ClaimStatement): Plan<ScannedClaimResult> {
  if (first.mixed === null && first.separate.length + first.limited.length === 0) return first.result
  const { queues } = claim
  const progress = new ClaimProgress(claim)
  const { jobs, load, limited } = progress
  for (const queue of first.limited) limited.add(queue)
  const queuesToWake: string[] = []
  const unavailable: string[] = []
  // `ClaimStatement` describes separate and mixed queues.
  const separate = new Set<string>()
  const uncounted: Throttle[] = []
  let mixed: string | null = null
  let queueIndex = 0
  const nextSeparate = (): number => {
    let index = queueIndex
    while (index < queues.length && queues[index] !== mixed && !separate.has(queues[index] ?? '')) index += 1
    return index
  }
  const addStatement = (statement: ClaimStatement): void => {
    jobs.push(...statement.result.jobs)
    for (const { payload } of statement.result.jobs) load.add(payload.length)
    for (const queue of statement.separate) separate.add(queue)
    for (const { throttle, isCounted } of statement.full) {
      // As in `mayClaimMore`, jobs behind a key's limit count as more work for a claim that has no room left.
      const more = isCounted === undefined && progress.remaining === 0 && throttle.reason === 'KEY_LIMIT_EXCEEDED'
      progress.add(throttle.queue, {
        jobs: [],
        more,
        throttle: isCounted === undefined ? null : throttle,
        isLimited: true,
      })
      if (isCounted === false) uncounted.push(throttle)
    }
    mixed = statement.mixed
    progress.more ||= mixed === null && statement.result.more
    queueIndex = nextSeparate()
  }
  addStatement(first)
  for (let queue = queues[queueIndex]; queue !== undefined && !load.isFull; queue = queues[queueIndex]) {
    const requested = progress.remaining
    // With no capacity left, skip the queue if more work is already known to exist. A queue that has parked jobs but no
    // longer has a limit is still visited, so that those jobs are unparked.
    if (requested === 0 && progress.more && (limited.has(queue) || !separate.has(queue))) queueIndex += 1
    else if (queue === mixed || separate.has(queue)) {
      const queueClaim = progress.claimFor(queue)
      const options = { mayBeFull: first.mayHaveFullQueues }
      const claimed = yield* unlessLocked('claim', () => claimLimited(queueClaim, options), queue)
      if (claimed === null) unavailable.push(queue)
      else progress.add(queue, claimed)
      if (claimed?.isForOthers === true) queuesToWake.push(queue)
      queueIndex += 1
    } else {
      const ordinaryClaim = { ...claim, queues: queues.slice(queueIndex, nextSeparate()), ...load.rest }
      addStatement(yield* claimOnce(claimArgs(ordinaryClaim, requested, true, jobs.length)))
    }
  }
  yield* countThrottles(uncounted)
  return {
    ...first.result,
    jobs,
    more: progress.more || queueIndex < queues.length,
    ...progress.queueReports(),
    ...(queuesToWake.length > 0 && { queuesToWake }),
    ...(unavailable.length > 0 && { unavailable }),
  }
}

/** Blocks all claims until the transaction ends, so that later claims see its changes. */
export const fence = (): Plan<number> => change('queue_fence', [{}])

function* claimOnce(args: Row): Plan<ClaimStatement> {
  return yield* readClaimResult(yield* read<AckAndClaimRow>('job_claim', [args]))
}
