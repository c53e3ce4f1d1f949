/**
 * Builds the claims of one dispatcher. It remembers what earlier replies showed, passes that to `scopeOfClaim`, and adds
 * the remaining fields of the protocol.
 *
 * Some jobs need a free slot at the moment they are claimed (see `prefetch-rules.ts`). After one appears, prefetching
 * is off for a number of claims. Otherwise the worker would release and reclaim the job for as long as other jobs
 * occupy all slots.
 */

import { isLastChance, markBatchNonce, markNonce } from '../../backends/prefetch-rules.ts'
import type { Claim, ClaimResult, DeadRetention } from '../../backends/protocol/index.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import { nonce } from '../../core/random.ts'
import type { HandledTypes } from '../../definitions/handler-table.ts'
import { crashCountsOf } from '../attempt/attempt.ts'
import { deadRetentionOf } from '../maintenance/retention-request.ts'
import type { AnyHandler } from './admission/capacity.ts'
import type { PrefetchTarget } from './admission/claim-plan.ts'
import { type ClaimScope, scopeOfClaim } from './claim-scope.ts'
import { ClaimSizeLimiter } from './claim-size.ts'
import type { ClaimTimes } from './claim-timer.ts'
import type { ClaimedJobs } from './claimed-jobs.ts'
import type { DispatcherOptions } from './dispatcher-options.ts'
import { DueBacklogWait } from './due-backlog-wait.ts'
import type { EventClaim } from './event-slot/event-slot.ts'
import { QueueOrder } from './queue-order.ts'
import { WorkStealing } from './work-stealing.ts'

/** Shorter jobs have finished before a peer could help with them. */
const SLOW_JOB_MS = 50

export class ClaimRequests {
  readonly sizeLimiter: ClaimSizeLimiter
  /** A claim can dead-letter jobs whose deadline has passed, so it carries their retention. */
  private readonly deadRetention: DeadRetention
  private readonly types: HandledTypes
  readonly queues: QueueOrder
  private readonly stealing: WorkStealing
  private readonly dueBacklogWait: DueBacklogWait
  /** The claims since the queues were last empty. Null once the worker has filled its slots. */
  private burstClaims: number | null = null
  /** True if the last claim left slots free, so that peers get a share of a burst. */
  isSharing = false
  /** True if a burst has just filled the worker, and the store wakes no peer for the queues that the claim did not reach. */
  hasUnannouncedQueues = false
  /** The number of upcoming claims that must not prefetch. */
  private claimsWithoutPrefetch = 0
  /** The queue of the last claim, if that was a fill claim: one that names a single queue to complete a partial batch. */
  filledQueue: string | null = null
  /** True if the last claim left ready jobs behind, and its queues have no limits. */
  hasBacklog = false
  /** True if the next claim should ask for more jobs than there are free slots. */
  private shouldPrefetch = false
  /** True if more jobs are ready after a last attempt that must not be prefetched. */
  private hasLastAttemptBacklog = false

  constructor(
    private readonly options: DispatcherOptions,
    private readonly jobs: ClaimedJobs,
  ) {
    this.queues = new QueueOrder(options, options.backend.backend.limits.scansBesideClaims === true, options.env.clock)
    this.stealing = new WorkStealing(options.env.clock, options.queues.length)
    this.dueBacklogWait = new DueBacklogWait(options.env.clock, options.env.warn)
    this.sizeLimiter = new ClaimSizeLimiter(options.leaseMs)
    this.deadRetention = deadRetentionOf(options.env.retention)
    this.types = options.env.handlers.handledBy()
  }

  /** Records the result of a claim. Must be called before the next claim is built. */
  recordReply(claim: Claim, result: ClaimResult, hadAcks: boolean, durationMs: number): void {
    const { jobs, more, limited } = result
    this.sizeLimiter.recordReply(jobs, durationMs)
    if (this.sizeLimiter.slowInputWarning !== null)
      this.options.env.warn({ code: 'INPUT_TOO_HEAVY' }, this.sizeLimiter.slowInputWarning)
    if (jobs.some((job) => !this.jobs.mayPrefetch(job))) this.suspendPrefetch()
    else if (this.filledQueue === null && this.claimsWithoutPrefetch > 0) this.claimsWithoutPrefetch -= 1
    const { env, prefetchMode } = this.options
    this.hasLastAttemptBacklog =
      more && prefetchMode === 'safe' && jobs.some((job) => isLastChance(crashCountsOf(env, job)))
    const mayStopEarly = this.options.backend.backend.limits.scansBesideClaims === true && claim.queues.length > 1
    this.hasUnannouncedQueues = mayStopEarly && more && this.burstClaims !== null && !this.isSharing
    // A fill claim does not cover the other queues.
    if (this.filledQueue !== null) return
    this.queues.recordReply(claim, result, hadAcks, durationMs)
    if (!more) this.burstClaims = 0
    else if (this.burstClaims !== null) this.burstClaims = this.isSharing ? this.burstClaims + 1 : null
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

  /** Jobs count as slow until one has finished. */
  get areJobsSlow(): boolean {
    return (this.jobs.prefetch.averageMs ?? SLOW_JOB_MS) >= SLOW_JOB_MS
  }

  /** Jobs beyond a handler's own `concurrency` stay in the store, unless the application has set `prefetch`. */
  private readonly prefetchesFor = (handler: AnyHandler): boolean =>
    this.options.prefetchMode === 'lastAttempts' || !this.jobs.capacity.demandOf(handler).has(handler)

  /** Returns null if the worker has no capacity for another job. */
  next(): Claim | null {
    const { env, queues, partitions, wakeUps } = this.options
    const { capacity, admission, prefetch, batcher, wasSynchronous } = this.jobs
    const { prefetchMax } = this.sizeLimiter
    const target: PrefetchTarget = (handler, ...load) =>
      this.prefetchesFor(handler) ? Math.min(prefetch.targetSize(...load), prefetchMax) : 0
    // A prefetched job would start before a ready batch.
    const mayPrefetch = this.shouldPrefetch && !batcher?.readyCount && env.handlers.values().some(this.prefetchesFor)
    const toPrefetch = mayPrefetch ? Math.min(prefetch.targetSize(capacity.slots), prefetchMax) : 0
    // Synchronous handlers run one after another, so all jobs of a claim but the first are in effect prefetched.
    const starts = capacity.claimable(toPrefetch, this.hasLastAttemptBacklog && wasSynchronous)
    const plan = starts > 0 ? admission.planClaim(starts, toPrefetch > 0 ? target : null) : null
    if (plan === null) return null
    const { freeSlots } = capacity
    const fillQueue = freeSlots > 0 && queues.length > 1 ? (batcher?.nextToFill() ?? null) : null
    const batchQueue = queues.length === 1 ? (queues[0] ?? null) : fillQueue
    const isFill = fillQueue !== null
    this.filledQueue = fillQueue
    const topics = isFill ? undefined : this.stealing.next(partitions?.())
    const { queues: candidates, scan }: Pick<Claim, 'queues' | 'scan'> = isFill
      ? { queues: [fillQueue] }
      : this.queues.next(this.shouldPrefetch, topics !== undefined)
    // A batch handler needs the jobs of a burst in one place.
    const claims = batcher === null && this.areJobsSlow ? this.burstClaims : null
    const scope = scopeOfClaim({
      plan,
      freeSlots,
      candidates,
      burst: claims === null ? null : { workers: wakeUps.groupSize, claims },
      // With demands, only some claims name a given type. In a rotation, those could always start at the same queue.
      offset: capacity.hasDemands ? env.random.next() : 0,
      batches:
        batcher === null || batchQueue === null
          ? null
          : { isFill, jobsFor: (slots) => batcher.claimLimit(batchQueue, slots) },
    })
    this.isSharing = scope.isSharing
    return Object.assign(this.build(scope, plan.handlers, batcher !== null), topics, scan && { scan })
  }

  /** Builds a claim of the event slot. Its reply says nothing about other jobs, and must not be recorded. */
  forEvents({ queue, machines, lifted }: EventClaim): Claim {
    return {
      ...this.build({ queues: [queue], limit: 1, isPrefetching: false }, machines, false),
      omitsHandlers: true,
      lifted,
    }
  }

  private build(
    { queues, limit, isPrefetching }: Omit<ClaimScope, 'isSharing'>,
    handlers: readonly AnyHandler[],
    hasBatches: boolean,
  ): Claim {
    const { backend, env, leaseMs, prefetchMode } = this.options
    const claimNonce = hasBatches ? markBatchNonce(nonce(env.random)) : nonce(env.random)
    const claimable = env.entities.postponements.claimable(handlers)
    const omitsHandlers = claimable.length < env.handlers.values().length
    return {
      workerId: env.workerId,
      nonce: isPrefetching ? markNonce(claimNonce, prefetchMode) : claimNonce,
      queues,
      ...this.sizeLimiter.next(Math.min(limit, backend.backend.limits.claimJobs)),
      leaseMs,
      ...(omitsHandlers ? { ...env.handlers.handledBy(claimable), omitsHandlers } : this.types),
      ...this.deadRetention,
      ...this.dueBacklogWait.nextClaimFields(),
    }
  }

  /** Returns when another claim may find work. */
  timesAfter({ unavailable, throttled }: ClaimResult): ClaimTimes {
    const { nextDueAt, nextScanAt, lastScanAt, waitsForToken } = this.queues
    const retryInMs = unavailable === undefined ? Number.POSITIVE_INFINITY : DEFAULTS.unavailableRetryMs
    const checkAt = this.options.env.clock.monotonic() + Math.min(retryInMs, this.stealing.dueInMs ?? retryInMs)
    const isThrottled = throttled?.filter(({ reason }) => reason === 'RATE_EXCEEDED').length === this.queues.length
    return {
      isThrottled,
      waitsForToken,
      dueAt: nextDueAt,
      checkAt: Math.min(checkAt, nextScanAt),
      scannedAt: lastScanAt,
    }
  }
}
