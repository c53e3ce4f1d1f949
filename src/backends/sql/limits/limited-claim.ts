/**
 * Claims jobs from a queue that has limits. The transaction locks the queue's policy row, so claims run one at a time
 * and the counts are still correct when the leases are written. Running jobs are counted from their leases.
 *
 * A claim parks each job whose concurrency key is at its limit: the job stays queued, but leaves the ready index. Later
 * claims look up parked jobs by key, and only when the key has a free slot. A claim also parks each job whose type its
 * worker cannot handle, under a label for that type. Only claims for the type read those jobs again.
 *
 * Cost, for n claimed jobs, R running jobs and K keys with parked jobs: O(R) to count, min(K, KEYS_MAX) lookups by key,
 * O(n) to lease, and at most SCANNED_MAX jobs parked. A job is parked at most once each time its key fills up, so a
 * flood of jobs with one key is skipped only once. A claim that cannot read all runnable parked jobs also does one
 * lookup for each key among the ready jobs, so that no job overtakes a parked job with the same key.
 *
 * Queues with per-key flow control use `keys/key-claim.ts` instead.
 */
import { type ByteLimit, typeSetIn } from '../../shared/claim-limits.ts'
import { allowanceOf, limitsClaims, mayClaimMore, nextTokenInMs, takeTokens, throttleOf } from '../../shared/limits.ts'
import { AFTER_LABELS, isLabel, typeLabel } from '../jobs/deferred-types.ts'
import { change, groupBy, type Plan, read } from '../plan.ts'
import { claimByKey } from './keys/key-claim.ts'
import { dropUnusedRows, isAnyParked, runningCounts } from './policy.ts'
import { type QueueRow, storedBucket, storedLimits } from './policy-row.ts'
import { byReadiness, type Candidate, type Lease, type QueueClaim, type QueueClaimResult } from './queue-claim.ts'

/** The most keys with parked jobs that one claim checks. The next claim continues after the last one. */
const KEYS_MAX = 250
/** The most ready jobs that one claim scans, and therefore parks. */
const SCANNED_MAX = 1_000
/** How many ready jobs a scan reads beyond those it needs, in case it has to park some. */
const EXTRA_READY_JOBS = 100
/** The most parked jobs that one claim reads. */
const PARKED_READ_MAX = 5_000

export type { Candidate, QueueClaim } from './queue-claim.ts'

const EMPTY_RESULT: QueueClaimResult = { jobs: [], more: false, throttle: null, isLimited: false, isForOthers: false }

/**
 * Handles the first claim that finds job types for other workers in a queue. It marks the queue, so that later claims
 * also check its parked jobs.
 */
export function* claimMixed(queueClaim: QueueClaim, lease: Lease): Plan<QueueClaimResult> {
  yield* change('queue_mark_limited', [{ queue: queueClaim.queue }])
  return yield* claimLimited(queueClaim, lease)
}

export function* claimLimited(queueClaim: QueueClaim, lease: Lease): Plan<QueueClaimResult> {
  const { queue, requested } = queueClaim
  const [row] = yield* read<QueueRow>('queue_lock', [{ queue }])
  // The queue was paused or its limits were removed in the meantime. The next claim sees the new policy.
  if (row === undefined || row.paused === 1 || row.limited === 0) return { ...EMPTY_RESULT, more: row?.paused !== 1 }
  if (row.by_key === 1) return yield* claimByKey(queueClaim, row, lease)
  const limits = storedLimits(row, undefined)
  const { inFlight, keys } = yield* runningCounts(queue)
  const allowance = allowanceOf(limits, storedBucket(row), inFlight, row.now)
  const allowed = Math.min(requested, allowance.slots, allowance.tokens)
  const picker = new JobPicker(queueClaim, keys, limits.maxPerKey ?? Number.POSITIVE_INFINITY)
  const keyCursor = allowed > 0 ? yield* picker.pick(allowed, row.parked_after) : row.parked_after
  const jobs = picker.picked.length > 0 ? yield* lease(picker.picked, queueClaim) : []
  const hasReady = picker.isTruncated || (yield* read('ready_keys', [{ queue, limit: 1, offset: 0 }])).length > 0
  const hasParked = yield* isAnyParked(queue, AFTER_LABELS)
  const outcome = { requested, granted: picker.picked.length, hasReady, hasParked }
  let bucket = storedBucket(row)
  if (limits.rate !== null && jobs.length > 0) bucket = takeTokens(limits.rate, bucket, row.now, jobs.length)
  const reason = throttleOf(allowance, outcome)
  if (reason !== null) yield* change('throttle_add', [{ queue, reason, count: 1 }])
  const staysLimited = limitsClaims(limits) || hasParked
  if (!staysLimited && !(yield* isAnyParked(queue))) yield* dropUnusedRows(queue)
  else if (bucket.at !== row.rate_at || bucket.debt !== row.rate_debt || keyCursor !== row.parked_after)
    yield* change('queue_save_limits', [{ queue, rate_debt: bucket.debt, rate_at: bucket.at, parked_after: keyCursor }])
  const inMs = reason === 'RATE_EXCEEDED' && limits.rate !== null ? nextTokenInMs(limits.rate, bucket, row.now) : null
  const throttle = reason === null ? null : { queue, reason, inMs }
  const isLimited = staysLimited || picker.hadKeys
  return { jobs, more: mayClaimMore(allowance, outcome), throttle, isLimited, isForOthers: picker.isForOthers }
}

const isParkedByType = (job: Candidate): boolean => isLabel(job.parked_under ?? '')

/** Picks the jobs for a claim in run order, and parks the jobs that it has to skip. */
class JobPicker {
  readonly picked: Candidate[] = []
  private readonly queue: string
  /** The job types that the worker handles. Null means all types. */
  private readonly types: ReadonlySet<string> | null
  private readonly load: ByteLimit
  /** True if there may be more parked jobs than were read. */
  isTruncated = false
  isForOthers = false
  /** True if jobs were parked under a concurrency key when the claim began. */
  hadKeys = false
  private parked: Candidate[] = []
  /** True if some key may have a free slot and parked jobs that this claim has not read. */
  private hasUnreadJobs = false
  /** The parked jobs that this claim has read, by the key or label that they are parked under. */
  private readByKey: ReadonlyMap<string | undefined, readonly Candidate[]> = new Map()
  private readonly firstUnreadByKey = new Map<string | null, Candidate>()
  private readyPicked = 0
  private readonly toPark: { readonly seq: number; readonly label: string | null }[] = []

  constructor(
    { queue, claim, load }: QueueClaim,
    private readonly runningByKey: Map<string, number>,
    private readonly maxPerKey: number,
  ) {
    this.queue = queue
    this.load = load
    this.types = typeSetIn(claim, queue)
  }

  /** Picks up to `allowed` jobs, and returns the key after which the next claim continues. */
  *pick(allowed: number, after: string): Plan<string> {
    const keys = yield* this.parkedKeys(after)
    const isTruncated = keys.length >= KEYS_MAX
    this.hasUnreadJobs = isTruncated
    this.hadKeys = keys.some((key) => !isLabel(key))
    yield* this.readParked(this.eligibleKeys(keys, isTruncated), allowed)
    for (let scanned = 0; this.hasRoom(allowed) && scanned < SCANNED_MAX; ) {
      const limit = Math.min(allowed - this.picked.length + EXTRA_READY_JOBS, SCANNED_MAX)
      const ready = yield* read<Candidate>('ready_keys', [{ queue: this.queue, limit, offset: this.readyPicked }])
      scanned += ready.length
      if (this.hasUnreadJobs && Number.isFinite(this.maxPerKey)) yield* this.findUnread(ready)
      this.merge(ready, allowed)
      if (ready.length < limit) this.takeParked(allowed, null)
      yield* change('job_park', this.toPark.splice(0))
      if (ready.length < limit) break
    }
    this.isTruncated ||= this.load.isFull || this.parked.some(isParkedByType)
    return isTruncated ? (keys.at(-1) ?? '') : ''
  }

  /** Returns the keys and labels that have parked jobs, starting after `after` and wrapping around. */
  private *parkedKeys(after: string): Plan<readonly string[]> {
    const readKeys = (from: string, limit: number): Plan<readonly { readonly key: string }[]> =>
      read<{ key: string }>('parked_keys', [{ queue: this.queue, after: from, limit }])
    const keys = (yield* readKeys(after, KEYS_MAX)).map(({ key }) => key)
    if (after === '' || keys.length === KEYS_MAX) return keys
    const wrappedKeys = (yield* readKeys('', KEYS_MAX - keys.length))
      .map(({ key }) => key)
      .filter((key) => key <= after)
    return [...keys, ...wrappedKeys]
  }

  /**
   * Drops the labels of types that the worker cannot handle. If the list was truncated, all of the worker's labels are
   * included, because any of them may have jobs.
   */
  private eligibleKeys(keys: readonly string[], isTruncated: boolean): readonly string[] {
    if (this.types === null) return keys
    const handledLabels = [...this.types].map(typeLabel)
    const listed = new Set(keys)
    return [
      ...keys.filter((key) => !isLabel(key)),
      ...handledLabels.filter((label) => isTruncated || listed.has(label)),
    ]
  }

  /** Reads as many parked jobs per key as the key has free slots. */
  private *readParked(keys: readonly string[], allowed: number): Plan<void> {
    const maxJobsPerKey = Math.max(1, Math.floor(PARKED_READ_MAX / Math.max(1, keys.length)))
    const rows = keys.flatMap((key) => {
      const freeSlots = isLabel(key) ? allowed : Math.min(allowed, this.maxPerKey - this.running(key))
      if (freeSlots > maxJobsPerKey && !isLabel(key)) this.isTruncated = this.hasUnreadJobs = true
      return freeSlots > 0 ? [{ queue: this.queue, key, limit: Math.min(freeSlots, maxJobsPerKey) }] : []
    })
    this.parked = (yield* read<Candidate>('parked_first', rows)).toSorted(byReadiness)
    if (this.hasUnreadJobs) this.readByKey = groupBy(this.parked, (job) => job.parked_under)
    // A type may have more jobs than were read. Those remaining jobs must not be reported as throttled by a limit.
    this.isTruncated ||= this.parked.filter(isParkedByType).length >= Math.min(allowed, maxJobsPerKey)
  }

  /** For each key of `ready` that has a free slot, looks up the first parked job that this claim has not read. */
  private *findUnread(ready: readonly Candidate[]): Plan<void> {
    const keys = new Set(ready.flatMap(({ key }) => (key !== null && this.running(key) < this.maxPerKey ? [key] : [])))
    const rows = [...keys].map((key) => ({ queue: this.queue, key, limit: (this.readByKey.get(key)?.length ?? 0) + 1 }))
    for (const job of (yield* read<Candidate>('parked_first', rows)).toSorted(byReadiness)) {
      const wasRead = this.readByKey.get(job.parked_under)?.some(({ seq }) => seq === job.seq) === true
      if (!wasRead && !this.firstUnreadByKey.has(job.key)) this.firstUnreadByKey.set(job.key, job)
    }
  }

  /** Merges ready and parked jobs in run order, until the claim is full or `ready` is exhausted. */
  private merge(ready: readonly Candidate[], allowed: number): void {
    for (const candidate of ready) {
      this.takeParked(allowed, candidate)
      if (!this.hasRoom(allowed)) return
      this.take(candidate)
    }
  }

  private hasRoom(allowed: number): boolean {
    return this.picked.length < allowed && !this.load.isFull
  }

  /** Takes the parked jobs that run before `before`, or all of them if it is null. */
  private takeParked(allowed: number, before: Candidate | null): void {
    while (this.hasRoom(allowed)) {
      const [first] = this.parked
      if (first === undefined || (before !== null && byReadiness(before, first) < 0)) return
      this.parked.shift()
      this.take(first)
    }
  }

  private running(key: string | null): number {
    return key === null ? 0 : (this.runningByKey.get(key) ?? 0)
  }

  /** Picks the job, or parks it where a claim that can run it will find it. */
  private take(candidate: Candidate): void {
    const { seq, type, key, parked_under: parkedUnder } = candidate
    const isUnhandled = this.types !== null && !this.types.has(type)
    const unread = parkedUnder === undefined ? this.firstUnreadByKey.get(key) : undefined
    const wouldOvertake = unread !== undefined && byReadiness(unread, candidate) < 0
    if (isUnhandled || wouldOvertake || (key !== null && this.running(key) >= this.maxPerKey)) {
      const label = isUnhandled ? typeLabel(type) : null
      if (parkedUnder === (label ?? key)) return
      // The job moves to another key or label. Its old one may have more jobs that were not read.
      this.isTruncated ||= parkedUnder !== undefined || wouldOvertake
      this.isForOthers ||= isUnhandled
      this.toPark.push({ seq, label })
      return
    }
    if (key !== null) this.runningByKey.set(key, this.running(key) + 1)
    if (parkedUnder === undefined) this.readyPicked += 1
    this.picked.push(candidate)
    this.load.add(candidate.bytes)
  }
}
