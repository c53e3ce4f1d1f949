/**
 * Ack-and-claim on SQLite: applies the acks, then leases ready jobs row by row under the write lock. Before claiming
 * from a queue, it promotes the queue's due jobs and dead-letters those that are past their deadline.
 */
import { isHoldfastError } from '../../../../core/errors.ts'
import type { JobId } from '../../../../core/job.ts'
import type { Claim, ClaimedJob, ClaimResult, Reply, Request, Throttle } from '../../../protocol/index.ts'
import { leaseToken, nextEpoch } from '../../../rules.ts'
import { ByteLimit, typesIn } from '../../../shared/claim-limits.ts'
import { finishedParentsField } from '../../../sql/dependencies/child.ts'
import { applyAcks } from '../../../sql/jobs/ack.ts'
import { deadLetterCorrupt } from '../../../sql/jobs/corrupt-rows.ts'
import { deadLetterExpired, MOVED_PER_CLAIM_MAX, promoteDue } from '../../../sql/jobs/due.ts'
import { alreadyClaimedBy } from '../../../sql/jobs/lease.ts'
import { CLAIM_COLUMN, type ClaimLease, type ClaimRow, readClaimed } from '../../../sql/jobs/row.ts'
import { type Candidate, claimLimited, claimMixed, type QueueClaim } from '../../../sql/limits/limited-claim.ts'
import type { QueueRow } from '../../../sql/limits/policy-row.ts'
import { change, type Plan, type Row, read, write } from '../../../sql/plan.ts'
import { claimHeads, requestedPartitions } from '../../../sql/topics/heads.ts'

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
    const { ackResults, finishedParents, unreadSignals } = yield* applyAcks(acks)
    const claimResults: ClaimResult[] = []
    for (const claim of claims) claimResults.push(yield* claimJobs(claim, { now: now(), resend }))
    return {
      ackResults,
      claimResults,
      ...finishedParentsField(finishedParents),
      ...(unreadSignals.length > 0 && { unreadSignals }),
    }
  }
}

function* claimJobs(claim: Claim, { now, resend }: { now: number; resend: boolean }): Plan<ClaimResult> {
  const jobs = resend ? yield* alreadyClaimedBy(claim) : []
  const limit = jobs.length > 0 ? jobs.length : claim.limit
  const load = new ByteLimit(claim.bytes)
  const deadlined: JobId[] = []
  let dueAt: number | null = null
  let more = false
  const limited: string[] = []
  const throttled: Throttle[] = []
  const dueBacklogs = new Set<string>()
  const leaseCandidates = (picked: readonly Candidate[], queueClaim: QueueClaim) => leasePicked(picked, queueClaim, now)
  const hasManyQueues = claim.queues.length > FEW_QUEUES
  let occupied: ReadonlySet<string> | null = null
  for (const [index, queue] of claim.queues.entries()) {
    if (load.isFull || (hasManyQueues && jobs.length >= limit)) {
      more = true
      break
    }
    if (hasManyQueues && index === FIRST_QUEUES) occupied = yield* occupiedQueues(claim)
    if (occupied?.has(queue) === false) continue
    const [policy] = yield* read<Pick<QueueRow, 'paused' | 'pause_until' | 'limited'>>('queue_find', [{ queue }])
    if (policy?.paused === 1) {
      const until = policy.pause_until
      if (until === null) continue
      if (until > now) {
        dueAt = Math.min(dueAt ?? until, until)
        continue
      }
      yield* change('queue_resume', [{ queue }])
    }
    const firstDueAt = yield* nextDueAt(queue)
    const promoted = firstDueAt !== null && firstDueAt <= now ? yield* promoteDue([queue], MOVED_PER_CLAIM_MAX) : 0
    const expiry = { queues: [queue], limit: MOVED_PER_CLAIM_MAX, keepDead: claim }
    deadlined.push(...(yield* deadLetterExpired(expiry)))
    if (requestedPartitions(claim, queue) !== null) {
      const queueClaim = { claim, queue, requested: limit - jobs.length, ordinal: jobs.length, load }
      const claimed = yield* claimHeads(queueClaim, leaseCandidates)
      jobs.push(...claimed.jobs)
      if (claimed.throttle !== null) throttled.push(claimed.throttle)
      more ||= claimed.more
    } else if (promoted >= MOVED_PER_CLAIM_MAX) dueBacklogs.add(queue)
    const isLimited = policy?.limited === 1
    // @guard sqlite-claim-promotes-all-due-jobs-first
    if (dueBacklogs.has(queue) && claim.ignoresDueBacklogs !== true) {
      if (isLimited) limited.push(queue)
      dueAt = now
      continue
    }
    // The plain claim gives up if it meets a job type that the worker cannot handle. `claimMixed` then takes over.
    if (isLimited || !(yield* claimReady({ claim, queue, now, limit, load }, jobs))) {
      const queueClaim = { claim, queue, requested: limit - jobs.length, ordinal: jobs.length, load }
      const claimQueue = isLimited ? claimLimited : claimMixed
      const claimed = yield* claimQueue(queueClaim, leaseCandidates)
      jobs.push(...claimed.jobs)
      if (claimed.isLimited) limited.push(queue)
      if (claimed.hasDueBacklog === true) dueBacklogs.add(queue)
      if (claimed.throttle !== null) throttled.push(claimed.throttle)
      more ||= claimed.more
    } else more ||= (yield* read('ready_first', [{ queue }])).length > 0
    const queueDueAt = yield* nextDueAt(queue)
    if (queueDueAt !== null) dueAt = Math.min(dueAt ?? queueDueAt, queueDueAt)
  }
  return {
    jobs,
    more: more || dueBacklogs.size > 0,
    dueInMs: dueAt === null ? null : dueAt - now,
    deadlined,
    ...(throttled.length > 0 && { throttled }),
    ...(limited.length > 0 && { limited }),
    ...(dueBacklogs.size > 0 && { dueBacklogs: [...dueBacklogs] }),
  }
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

interface ReadyClaim {
  readonly claim: Claim
  readonly queue: string
  readonly now: number
  readonly limit: number
  readonly load: ByteLimit
}

/**
 * Adds ready jobs to `jobs`, up to `limit`. Returns false if it finds job types that the worker cannot handle. A
 * corrupt row is dead-lettered instead of leased, so that it does not block its queue forever.
 */
function* claimReady({ claim, queue, now, limit, load }: ReadyClaim, jobs: ClaimedJob[]): Plan<boolean> {
  const types = typesIn(claim, queue)
  while (jobs.length < limit && !load.isFull) {
    const requested = load.next(limit - jobs.length)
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
    const attempts = row[CLAIM_COLUMN.attempts] + 1
    const epoch = nextEpoch(row[CLAIM_COLUMN.leaseEpoch], now)
    const token = leaseToken(epoch, workerId, nonce, ordinal + jobs.length)
    const job = decode(row, { token, attempt: attempts, now })
    if (typeof job === 'string')
      yield* deadLetterCorrupt({
        id: row[CLAIM_COLUMN.id],
        from: 'queued',
        token: row[CLAIM_COLUMN.token],
        problem: job,
      })
    else {
      jobs.push(job)
      leases.push({
        attempts,
        lease_epoch: epoch,
        token,
        worker_id: workerId,
        lease_ms: leaseMs,
        seq: row[CLAIM_COLUMN.seq],
      })
    }
  }
  yield* write('lease_add', leases)
}

/** Returns the job, or an error message if its row is corrupt. */
function decode(row: ClaimRow, claimLease: ClaimLease): ClaimedJob | string {
  try {
    return readClaimed(row, claimLease)
  } catch (error) {
    if (!isHoldfastError(error)) throw error
    return error.message
  }
}
