/**
 * Ack-and-claim on SQLite: applies the acks, then leases ready jobs row by row under the write lock. Before claiming
 * from a queue, it promotes the queue's due jobs and dead-letters those that are past their deadline.
 */
import { isHoldfastError } from '../../../../core/errors.ts'
import type { JobId } from '../../../../core/job.ts'
import type { Claim, ClaimedJob, ClaimResult, Reply, Request } from '../../../protocol/index.ts'
import { leaseToken, nextEpoch } from '../../../rules.ts'
import { typesIn } from '../../../shared/claim-limits.ts'
import { ackAndClaimReply, applyAcks } from '../../../sql/jobs/ack.ts'
import { ClaimProgress, deadLetterCorrupt } from '../../../sql/jobs/claim.ts'
import { deadLetterExpired, MOVED_PER_CLAIM_MAX, promoteDue } from '../../../sql/jobs/due.ts'
import { alreadyClaimedBy } from '../../../sql/jobs/lease.ts'
import { CLAIM_COLUMN, type ClaimRow, readClaimed } from '../../../sql/jobs/row.ts'
import type { QueueRow } from '../../../sql/limits/policy-row.ts'
import type { Candidate, QueueClaim } from '../../../sql/limits/queue-claim.ts'
import { change, type Plan, type Row, read, write } from '../../../sql/plan.ts'
import { requestedPartitions } from '../../../sql/topics/heads.ts'
import { claimLimited, claimMixed } from '../../limits/limited-claim.ts'
import { claimHeads } from '../../limits/topic-claim.ts'

/**
 * A claim on more than FEW_QUEUES queues stops as soon as it is full. If the first FIRST_QUEUES queues do not fill it,
 * it looks up which queues have jobs and skips the others.
 */
const FEW_QUEUES = 32
const FIRST_QUEUES = 4

/** `now` returns the store's time for the current message. */
export function ackAndClaimAt(
  now: () => number,
): (request: Request<'job.ackAndClaim'>) => Plan<Reply<'job.ackAndClaim'>> {
  return function* ackAndClaim({ acks, claims, resend }) {
    const acked = yield* applyAcks(acks)
    const claimResults: ClaimResult[] = []
    for (const claim of claims) claimResults.push(yield* claimJobs(claim, { now: now(), resend }))
    return ackAndClaimReply(acked, claimResults)
  }
}

function* claimJobs(claim: Claim, { now, resend }: { now: number; resend: boolean }): Plan<ClaimResult> {
  const jobs = resend ? yield* alreadyClaimedBy(claim) : []
  // A resent claim that has already leased jobs takes no more.
  const progress = new ClaimProgress(claim, jobs, jobs.length > 0 ? jobs.length : claim.limit)
  const deadlined: JobId[] = []
  let dueAt: number | null = null
  const hasManyQueues = claim.queues.length > FEW_QUEUES
  let occupied: ReadonlySet<string> | null = null
  for (const [index, queue] of claim.queues.entries()) {
    if (progress.load.isFull || (hasManyQueues && progress.remaining <= 0)) {
      progress.more = true
      break
    }
    if (hasManyQueues && index === FIRST_QUEUES) occupied = yield* occupiedQueues(claim)
    if (occupied?.has(queue) === false) continue
    const queueDueAt = yield* visitQueue(progress, queue, now, deadlined)
    if (queueDueAt !== null) dueAt = Math.min(dueAt ?? queueDueAt, queueDueAt)
  }
  const more = progress.more || progress.dueBacklogs.size > 0
  return { jobs, more, dueInMs: dueAt === null ? null : dueAt - now, deadlined, ...progress.queueReports() }
}

/** Claims from one queue, and adds its expired jobs to `deadlined`. Returns when the queue next has due work, or null. */
function* visitQueue(progress: ClaimProgress, queue: string, now: number, deadlined: JobId[]): Plan<number | null> {
  const { claim } = progress
  const [policy] = yield* read<Pick<QueueRow, 'paused' | 'pause_until' | 'limited'>>('queue_find', [{ queue }])
  if (policy?.paused === 1) {
    if (policy.pause_until === null || policy.pause_until > now) return policy.pause_until
    yield* change('queue_resume', [{ queue }])
  }
  const firstDueAt = yield* nextDueAt(queue)
  const promoted = firstDueAt !== null && firstDueAt <= now ? yield* promoteDue([queue], MOVED_PER_CLAIM_MAX) : 0
  deadlined.push(...(yield* deadLetterExpired({ queues: [queue], limit: MOVED_PER_CLAIM_MAX, keepDead: claim })))

  const leaseCandidates = (picked: readonly Candidate[], queueClaim: QueueClaim) => leasePicked(picked, queueClaim, now)
  const isTopic = requestedPartitions(claim, queue) !== null
  if (isTopic) progress.add(queue, yield* claimHeads(progress.claimFor(queue), leaseCandidates))
  else if (promoted >= MOVED_PER_CLAIM_MAX) progress.dueBacklogs.add(queue)
  const isLimited = policy?.limited === 1
  // Due jobs that are not yet promoted may have a higher priority than the ready jobs.
  // @guard sqlite-claim-promotes-all-due-jobs-first
  if (progress.dueBacklogs.has(queue) && claim.ignoresDueBacklogs !== true) {
    if (isLimited) progress.limited.add(queue)
    return now
  }

  if (isLimited) progress.add(queue, yield* claimLimited(progress.claimFor(queue), leaseCandidates))
  else if (yield* claimReady(progress, queue, now))
    progress.more ||= (yield* read('ready_first', [{ queue }])).length > 0
  else progress.add(queue, yield* claimMixed(progress.claimFor(queue), leaseCandidates))
  return yield* nextDueAt(queue)
}

/**
 * Returns the queues that have jobs, plus the claim's topics. Returns null if so many queues in the namespace have jobs
 * that listing them costs more than it saves.
 */
function* occupiedQueues({ queues, partitions = {} }: Claim): Plan<ReadonlySet<string> | null> {
  const limit = 4 * queues.length
  const rows = yield* read<{ queue: string }>('occupied_queues', [{ limit }])
  return rows.length >= limit ? null : new Set([...rows.map(({ queue }) => queue), ...Object.keys(partitions)])
}

function* nextDueAt(queue: string): Plan<number | null> {
  return (yield* read<{ run_at: number }>('due_next', [{ queue }]))[0]?.run_at ?? null
}

/** Claims ready jobs. Returns false if it finds job types that the worker cannot handle, which needs `claimMixed`. */
function* claimReady(progress: ClaimProgress, queue: string, now: number): Plan<boolean> {
  const { claim, jobs, load } = progress
  const types = typesIn(claim, queue)
  while (progress.remaining > 0 && !load.isFull) {
    const requested = load.next(progress.remaining)
    const rows = yield* read<ClaimRow>('ready_list', [{ queue, limit: requested }])
    if (types !== undefined && !rows.every((row) => types.includes(row[CLAIM_COLUMN.type]))) return false
    yield* lease(rows, { claim, now }, jobs)
    for (const row of rows) load.add(sizeOf(row[CLAIM_COLUMN.payload]))
    if (rows.length < requested) return true
  }
  return true
}

const sizeOf = (payload: unknown): number => (payload as { readonly length?: number }).length ?? 0

/** Leases the jobs that a limited claim or a topic claim picked. */
function* leasePicked(picked: readonly Candidate[], { claim, ordinal }: QueueClaim, now: number): Plan<ClaimedJob[]> {
  const seqs = (candidates: readonly Candidate[]): readonly Row[] => candidates.map(({ seq }) => ({ seq }))
  yield* change('job_unpark', seqs(picked.filter((job) => job.parked_under !== undefined)))
  const jobs: ClaimedJob[] = []
  yield* lease(yield* read<ClaimRow>('ready_get', seqs(picked)), { claim, now, ordinal }, jobs)
  return jobs
}

/** Leases the jobs in these rows and appends them to `jobs`. Their tokens are numbered from `ordinal`. */
function* lease(
  rows: readonly ClaimRow[],
  { claim, now, ordinal = 0 }: { claim: Claim; now: number; ordinal?: number },
  jobs: ClaimedJob[],
): Plan<void> {
  const { workerId, nonce, leaseMs } = claim
  const leases: Row[] = []
  for (const row of rows) {
    const seq = row[CLAIM_COLUMN.seq]
    const attempts = row[CLAIM_COLUMN.attempts] + 1
    const epoch = nextEpoch(row[CLAIM_COLUMN.leaseEpoch], now)
    const token = leaseToken(epoch, workerId, nonce, ordinal + jobs.length)
    try {
      jobs.push(readClaimed(row, { token, attempt: attempts, now }))
      leases.push({ seq, attempts, lease_epoch: epoch, token, worker_id: workerId, lease_ms: leaseMs })
    } catch (error) {
      if (!isHoldfastError(error)) throw error
      yield* deadLetterCorrupt(row, 'queued', error.message)
    }
  }
  yield* write('lease_add', leases)
}
