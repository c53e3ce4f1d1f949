/**
 * Builds the claims of one dispatcher. Each claim has its own nonce and lists the queues in the order to serve them.
 *
 * A suspected poison job needs a free slot at the moment it is claimed. After one appears, prefetching is therefore off
 * for as many claims as there are queues. Otherwise the worker would release and reclaim the job for as long as other
 * jobs occupy all slots.
 */
import type { Claim, ClaimResult, KeepDead } from '../../backends/protocol/index.ts'
import { nonce } from '../../core/random.ts'
import { keepDeadOf } from '../maintenance/retention-request.ts'
import { ClaimLoad } from './claim-size.ts'
import type { DispatcherOptions } from './dispatcher-options.ts'
import { isSuspect } from './quarantine.ts'
import { QueueOrder } from './queue-order.ts'
import { WorkStealing } from './work-stealing.ts'

export class ClaimRequests {
  private readonly options: Pick<DispatcherOptions, 'backend' | 'env' | 'leaseMs' | 'partitions'>
  readonly load: ClaimLoad
  private readonly keepDead: KeepDead
  private readonly types: readonly string[]
  readonly queues: QueueOrder
  private readonly stealing: WorkStealing
  private othersInMs: number | null = null
  /** The number of upcoming claims that must not prefetch. */
  private claimsWithoutPrefetch = 0
  /** True if the next claim should ask for more jobs than there are free slots. */
  shouldPrefetch = false

  constructor(options: DispatcherOptions) {
    this.options = options
    this.queues = new QueueOrder(options, options.env.clock)
    this.stealing = new WorkStealing(options.env.clock, options.queues.length)
    this.load = new ClaimLoad(options.leaseMs)
    this.keepDead = keepDeadOf(options.env.retention)
    this.types = [...options.env.handlers.keys()]
  }

  /** Records the result of a claim. Must be called before the next claim is built. */
  answered(result: ClaimResult, tookMs: number): void {
    const { jobs, more, limited } = result
    this.othersInMs = this.queues.answered(result)
    this.stealing.answered(result)
    this.load.answered(jobs, tookMs)
    if (this.load.slowInputWarning !== null)
      this.options.env.warn({ code: 'INPUT_TOO_HEAVY' }, this.load.slowInputWarning)
    this.claimsWithoutPrefetch = jobs.some(isSuspect) ? this.queues.length : Math.max(0, this.claimsWithoutPrefetch - 1)
    // In a queue with limits, a prefetched job would use up capacity that another worker could use to run a job.
    this.shouldPrefetch =
      more && limited === undefined && this.claimsWithoutPrefetch === 0 && !this.queues.hasLimitedCandidate
  }

  /** Builds a claim for `wanted` jobs, capped at the store's limit for one claim. */
  next(wanted: number): Claim {
    const { backend, env, leaseMs } = this.options
    const topics = this.stealing.next(this.options.partitions?.())
    return {
      workerId: env.workerId,
      nonce: nonce(env.random),
      queues: this.queues.next(this.shouldPrefetch, topics !== undefined),
      ...this.load.next(Math.min(wanted, backend.backend.limits.claimJobs)),
      leaseMs,
      types: env.pool?.moduleFailures.startable(this.types) ?? this.types,
      ...this.keepDead,
      ...topics,
    }
  }

  /**
   * Returns the time until another claim may find work, or null if no such time is known. This is the earliest of: a
   * job becoming due, a rate limit allowing a start, work stealing, and the next check of the omitted queues.
   */
  nextChanceInMs({ dueInMs, throttled = [] }: ClaimResult): number | null {
    const times = [dueInMs, this.othersInMs, this.stealing.dueInMs, ...throttled.map(({ inMs }) => inMs)].filter(
      (inMs) => inMs !== null,
    )
    return times.length === 0 ? null : Math.min(...times)
  }
}
