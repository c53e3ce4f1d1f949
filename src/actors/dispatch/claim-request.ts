/**
 * Builds the claims of one dispatcher. Each claim has its own nonce and lists the queues in the order to serve them.
 *
 * Some jobs need a free slot at the moment they are claimed (see `prefetch-rules.ts`). After one appears, prefetching
 * is off for a number of claims. Otherwise the worker would release and reclaim the job for as long as other jobs
 * occupy all slots.
 */

import { isLastChance, markBatchNonce, markNonce, mayPrefetch } from '../../backends/prefetch-rules.ts'
import type { Claim, ClaimedJob, ClaimResult, DeadRetention, LiftedLimits } from '../../backends/protocol/index.ts'
import type { Clock } from '../../core/clock.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import { nonce } from '../../core/random.ts'
import type { HandledTypes } from '../../definitions/handler-table.ts'
import { crashCountsOf } from '../attempt/attempt.ts'
import type { Batcher } from '../batches/batcher.ts'
import { deadRetentionOf } from '../maintenance/retention-request.ts'
import type { TopicPartitions } from '../topics/partition-assignment.ts'
import type { ClaimPlan } from './admission/claim-plan.ts'
import type { DispatcherOptions } from './dispatcher-options.ts'
import { DueBacklogWait } from './due-backlog-wait.ts'
import { QueueOrder } from './queue-order.ts'

type TopicFields = Pick<Claim, 'partitions' | 'sharedTopics'>

export class ClaimRequests {
  private readonly options: DispatcherOptions
  readonly sizeLimiter: ClaimSizeLimiter
  /** A claim can dead-letter jobs whose deadline has passed, so it carries their retention. */
  private readonly deadRetention: DeadRetention
  private readonly types: HandledTypes
  readonly queues: QueueOrder
  private readonly stealing: WorkStealing
  private readonly dueBacklogWait: DueBacklogWait
  /** The time until the queues that the last claim omitted need a claim, or null if they need none. */
  private omittedQueuesDueInMs: number | null = null
  /** The number of upcoming claims that must not prefetch. */
  private claimsWithoutPrefetch = 0
  /** The last claim, if it was a fill claim: one that names a single queue to complete a partial batch. */
  private fillClaim: Claim | null = null
  /** True if the last claim left ready jobs behind, and its queues have no limits. */
  hasBacklog = false
  /** True if the next claim should ask for more jobs than there are free slots. */
  shouldPrefetch = false
  /** True if more jobs are ready after a last attempt that must not be prefetched. */
  hasLastAttemptBacklog = false

  constructor(options: DispatcherOptions) {
    this.options = options
    this.queues = new QueueOrder(options, options.env.clock)
    this.stealing = new WorkStealing(options.env.clock, options.queues.length)
    this.dueBacklogWait = new DueBacklogWait(options.env.clock, options.env.warn)
    this.sizeLimiter = new ClaimSizeLimiter(options.leaseMs)
    this.deadRetention = deadRetentionOf(options.env.retention)
    this.types = options.env.handlers.handledBy()
  }

  /** Records the result of a claim. Must be called before the next claim is built. */
  recordReply(result: ClaimResult, durationMs: number): void {
    const { jobs, more, limited } = result
    this.sizeLimiter.recordReply(jobs, durationMs)
    if (this.sizeLimiter.slowInputWarning !== null)
      this.options.env.warn({ code: 'INPUT_TOO_HEAVY' }, this.sizeLimiter.slowInputWarning)
    if (jobs.some((job) => !this.mayPrefetch(job))) this.suspendPrefetch()
    else if (this.fillClaim === null && this.claimsWithoutPrefetch > 0) this.claimsWithoutPrefetch -= 1
    const { env, prefetchMode } = this.options
    this.hasLastAttemptBacklog =
      more && prefetchMode === 'safe' && jobs.some((job) => isLastChance(crashCountsOf(env, job)))
    // A fill claim does not cover the other queues.
    if (this.fillClaim !== null) return
    this.omittedQueuesDueInMs = this.queues.recordReply(result)
    this.stealing.recordReply(result)
    this.dueBacklogWait.recordReply(result)
    this.hasBacklog = more && limited === undefined && !this.queues.hasLimitedCandidate
    // In a queue with limits, a prefetched job would use up capacity that another worker could use to run a job.
    this.shouldPrefetch = this.hasBacklog && this.claimsWithoutPrefetch === 0
  }

  /**
   * Turns prefetching off for at least one claim per queue, and for long enough to run as many jobs as one claim can
   * prefetch. A queue with mixed jobs then releases at most about one job for each job that it runs.
   */
  private suspendPrefetch(): void {
    const { prefetch, size } = this.options
    this.claimsWithoutPrefetch = Math.max(this.queues.length, Math.ceil(prefetch / size.concurrency))
    this.shouldPrefetch = false
  }

  mayPrefetch(job: ClaimedJob): boolean {
    const { env, prefetchMode } = this.options
    // The reaper knows only the stored counts, so the worker must refuse every job that those counts exclude.
    return mayPrefetch(job, prefetchMode) && mayPrefetch(crashCountsOf(env, job), prefetchMode)
  }

  /** Marks a claim that asks for more jobs than there are free slots. */
  asPrefetching(claim: Claim): Claim {
    return { ...claim, nonce: markNonce(claim.nonce, this.options.prefetchMode) }
  }

  /**
   * Restricts a claim to the jobs for which the worker has resources. Its first queue is random: only some claims name a
   * given type, and in a rotation those claims could always start at the same queue.
   */
  narrowed(claim: Claim, { handlers: planned, maxJobs, firstQueues }: ClaimPlan): Claim {
    const { handlers: table, random, entities } = this.options.env
    const handlers = entities.postponements.claimable(planned)
    const offset = Math.floor(random.next() * claim.queues.length)
    const { queueTypes: _queueTypes, ...rest } = claim
    return {
      ...rest,
      ...table.handledBy(handlers),
      ...(handlers.length < table.values().length && { omitsHandlers: true }),
      limit: Math.min(claim.limit, maxJobs),
      queues: [...new Set([...firstQueues, ...claim.queues.slice(offset), ...claim.queues])],
    }
  }

  /** Builds a claim of the event slot. Its reply says nothing about other jobs, and must not be recorded. */
  forEvents(queue: string, machines: ClaimPlan['handlers'], lifted: LiftedLimits): Claim {
    const plan = { handlers: machines, starts: 1, maxJobs: 1, firstQueues: [] }
    return { ...this.narrowed(this.build([queue], 1), plan), omitsHandlers: true, lifted }
  }

  /** Builds the next claim of a worker with batch handlers. A batch needs many jobs for each of the free `slots`. */
  nextWithBatches(batcher: Batcher, requested: number, slots: number): Claim {
    const claim = this.sizedForBatches(batcher, requested, slots)
    return { ...claim, nonce: markBatchNonce(claim.nonce) }
  }

  private sizedForBatches(batcher: Batcher, requested: number, slots: number): Claim {
    const { queues } = this.options
    const [onlyQueue = ''] = queues
    if (slots <= 0) return this.next(requested)
    if (queues.length === 1) return this.next(Math.max(requested, batcher.claimLimit(onlyQueue, slots)))
    const queue = batcher.nextToFill()
    if (queue === null) return this.next(requested)
    this.fillClaim = this.build([queue], batcher.claimLimit(queue, slots))
    return this.fillClaim
  }

  /** The queue of the last claim if that was a fill claim, and null otherwise. */
  get filledQueue(): string | null {
    return this.fillClaim?.queues[0] ?? null
  }

  /** Builds a claim for `requested` jobs, capped at the store's limit for one claim. */
  next(requested: number): Claim {
    this.fillClaim = null
    const topics = this.stealing.next(this.options.partitions?.())
    return this.build(this.queues.next(this.shouldPrefetch, topics !== undefined), requested, topics)
  }

  private claimableTypes(): HandledTypes & Pick<Claim, 'omitsHandlers'> {
    const { pool, handlers, entities } = this.options.env
    if (!entities.postponements.isHandingOver) return pool?.moduleFailures.startable(handlers) ?? this.types
    const startable = handlers.values().filter((handler) => pool?.moduleFailures.blocks(handler) !== true)
    return { ...handlers.handledBy(entities.postponements.claimable(startable)), omitsHandlers: true }
  }

  private build(queues: readonly string[], requested: number, topics?: TopicFields): Claim {
    const { backend, env, leaseMs } = this.options
    return {
      workerId: env.workerId,
      nonce: nonce(env.random),
      queues,
      ...this.sizeLimiter.next(Math.min(requested, backend.backend.limits.claimJobs)),
      leaseMs,
      ...this.claimableTypes(),
      ...this.deadRetention,
      ...topics,
      ...this.dueBacklogWait.nextClaimFields(),
    }
  }

  /**
   * Returns the time until another claim may find work, or null if no such time is known. This is the earliest of: a
   * job becoming due, a rate limit allowing a start, work stealing, and the next check of the omitted queues.
   */
  nextClaimDueInMs({ dueInMs, throttled = [], unavailable }: ClaimResult): number | null {
    const times = [
      dueInMs,
      unavailable === undefined ? null : DEFAULTS.unavailableRetryMs,
      this.omittedQueuesDueInMs,
      this.stealing.dueInMs,
      ...throttled.map(({ inMs }) => inMs),
    ].filter((inMs) => inMs !== null)
    return times.length === 0 ? null : Math.min(...times)
  }
}

// Decides whether a claim asks for the worker's own topic partitions or for all of them. The owner of a partition may
// have no free slot, have no handler for the first job, or be dead. So a claim for the worker's own partitions is
// followed by a claim for all partitions once the owners have had a head start. Stealing cannot break the order of a
// partition: the store leases only its first job, and only to one worker at a time.

/** What the last claim for the worker's own partitions found: nothing, some jobs, or more jobs than it had room for. */
type OwnLoad = 'idle' | 'busy' | 'saturated'

/**
 * Time for owners to claim their ready jobs first. A saturated worker has no spare slots and steals only to prevent
 * starvation.
 */
const HEAD_START_MS: Readonly<Record<OwnLoad, number>> = { idle: 50, busy: 50, saturated: 1_000 }
/** Stealing stops after this long even if it keeps finding jobs, so that owners get their partitions back. */
const STEAL_MAX_MS = 1_000

type Phase =
  | { readonly kind: 'own'; readonly since: number }
  | { readonly kind: 'stealing'; readonly since: number; readonly topics: readonly string[]; claims: number }

class WorkStealing {
  /** Null if the next claim begins a new head start. */
  private phase: Phase | null = null
  private ownLoad: OwnLoad = 'idle'

  constructor(
    private readonly clock: Clock,
    /** The first position in a claim rotates, so it takes one claim per queue to be sure of reaching every topic. */
    private readonly claimsPerRound: number,
  ) {}

  /** The topic fields of the next claim. */
  next(partitions: TopicPartitions | undefined): TopicFields | undefined {
    if (partitions === undefined) return undefined
    const { all, own, shared } = partitions
    if (shared.length === 0) {
      this.phase = null
      return { partitions: all }
    }
    const { phase } = this
    const now = this.clock.monotonic()
    const hasStolenEnough =
      phase?.kind === 'stealing' && phase.claims >= this.claimsPerRound && now - phase.since >= STEAL_MAX_MS
    if (phase === null || hasStolenEnough) this.phase = { kind: 'own', since: now }
    else if (this.dueInMs === 0) this.phase = { kind: 'stealing', since: now, topics: shared, claims: 0 }
    return { partitions: this.phase?.kind === 'own' ? own : all, sharedTopics: shared }
  }

  /**
   * An idle worker keeps stealing while it finds jobs. Other workers steal for only one round: that keeps every
   * partition from starving, and more would make busy workers compete for the same rows.
   */
  recordReply({ jobs, more }: ClaimResult): void {
    const { phase } = this
    if (phase?.kind !== 'stealing') {
      if (more) this.ownLoad = 'saturated'
      else this.ownLoad = jobs.length > 0 ? 'busy' : 'idle'
      return
    }
    phase.claims += 1
    if (more && phase.claims < this.claimsPerRound) return
    if (this.ownLoad !== 'idle' || !jobs.some(({ queue }) => phase.topics.includes(queue))) this.phase = null
  }

  /** Time until a claim for all partitions is due. Null if none is pending. */
  get dueInMs(): number | null {
    if (this.phase?.kind !== 'own') return null
    return Math.max(0, Math.ceil(this.phase.since + HEAD_START_MS[this.ownLoad] - this.clock.monotonic()))
  }
}

// Limits the input bytes of one claim, so that the jobs arrive long before their leases expire. The limit starts at a
// size that a slow disk can handle. A slow reply halves the limit, and a fast reply doubles it again.

/** Assumes 4 MB per second. SQLite rewrites a job's input when it writes the lease. */
const BYTES_PER_MS = 4_096
/** A larger claim is no faster, because the next claim is sent while these jobs run. */
const BYTES_MAX = 32 * 1024 * 1024
/**
 * PostgreSQL counts compressed JSON, which can be a hundredth of the input. A claim for more than `jobs` jobs therefore
 * allows only twice the size that recent inputs suggest, and at least `bytesMin`.
 */
const WIDE_CLAIM = { jobs: 8, bytesMin: 512 * 1024 } as const
const PREFETCH_BYTES_MAX = 8 * 1024 * 1024
/** Below this size, a slow reply is not caused by the inputs. */
const BYTES_MIN = 64 * 1024
/** A reply counts as slow if it takes more than this fraction of the lease duration. */
const SLOW_FRACTION = 0.25

const describeSlowInput = ({ id, payload }: ClaimedJob, durationMs: number, leaseMs: number): string =>
  `the input of job ${id} (${(payload.length / 1e6).toFixed(1)} MB) took ${Math.round(durationMs)} ms to load, which is too long for a lease of ${leaseMs} ms. Increase the worker's 'lease' option`

export class ClaimSizeLimiter {
  private readonly maxBytes: number
  private byteLimit: number
  /** The average input size in the last claim result. */
  private averageInputBytes = 0
  /** A warning if a single input took so long to load that its lease may expire before the job starts, else null. */
  slowInputWarning: string | null = null

  constructor(private readonly leaseMs: number) {
    this.maxBytes = Math.max(BYTES_MIN, Math.min(BYTES_MAX, leaseMs * BYTES_PER_MS))
    this.byteLimit = this.maxBytes
  }

  /**
   * Asks for fewer jobs than `requested` if recent inputs were large, because a store may have to read or lock every
   * job that the claim asks for.
   */
  next(requested: number): Pick<Claim, 'limit' | 'bytes'> {
    const { averageInputBytes, byteLimit } = this
    const exceedsLimit = averageInputBytes * requested > byteLimit
    const limit = exceedsLimit ? Math.max(1, Math.floor(byteLimit / averageInputBytes)) : requested
    const expectedBytes = Math.max(WIDE_CLAIM.bytesMin, Math.ceil(2 * averageInputBytes * limit))
    return { limit, bytes: limit > WIDE_CLAIM.jobs ? Math.min(byteLimit, expectedBytes) : byteLimit }
  }

  /** How many jobs like the recent ones may wait in the prefetch buffer. */
  get prefetchMax(): number {
    return Math.floor(PREFETCH_BYTES_MAX / (this.averageInputBytes + 1))
  }

  /** Adjusts the limit from the jobs in a reply and the time that the reply took. */
  recordReply(jobs: readonly ClaimedJob[], durationMs: number): void {
    const [first] = jobs
    this.slowInputWarning = null
    if (first === undefined) return
    let totalBytes = 0
    for (const { payload } of jobs) totalBytes += payload.length
    this.averageInputBytes = totalBytes / jobs.length
    const isSlow = totalBytes > BYTES_MIN && durationMs > SLOW_FRACTION * this.leaseMs
    if (isSlow) this.byteLimit = Math.max(BYTES_MIN, Math.min(this.byteLimit, totalBytes) / 2)
    else this.byteLimit = Math.min(this.maxBytes, this.byteLimit * 2)
    if (isSlow && jobs.length === 1 && durationMs > this.leaseMs / 2)
      this.slowInputWarning = describeSlowInput(first, durationMs, this.leaseMs)
  }
}
