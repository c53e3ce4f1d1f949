/**
 * The claims of one dispatcher: each has a name of its own, and names the queues whose turn it is. A dangerous job
 * needs a slot when it comes: after one as many claims as there are queues ask for no job beyond the free slots, or it would go back, and be
 * the first of the next claim, for as long as fast jobs or one slow one take all slots.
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
  /** Claims yet to be answered that ask for nothing beyond the free slots. */
  private bareClaims = 0
  /** True while a job is worth having before a slot is free for it. */
  isMoreWorthHolding = false

  constructor(options: DispatcherOptions) {
    this.options = options
    this.queues = new QueueOrder(options, options.env.clock)
    this.stealing = new WorkStealing(options.env.clock, options.queues.length)
    this.load = new ClaimLoad(options.leaseMs)
    this.keepDead = keepDeadOf(options.env.retention)
    this.types = [...options.env.handlers.keys()]
  }

  /** Told of each answer before the next claim is made. */
  answered(grant: ClaimResult, tookMs: number): void {
    const { jobs, more, limited } = grant
    this.othersInMs = this.queues.answered(grant)
    this.stealing.answered(grant)
    this.load.answered(jobs, tookMs)
    if (this.load.tooHeavy !== null) this.options.env.warn({ code: 'INPUT_TOO_HEAVY' }, this.load.tooHeavy)
    this.bareClaims = jobs.some(isSuspect) ? this.queues.length : Math.max(0, this.bareClaims - 1)
    // Under limits a job that is held but does not run would take the place of one that could.
    this.isMoreWorthHolding = more && limited === undefined && this.bareClaims === 0 && !this.queues.isLimitedInLine
  }

  /** For as many jobs as wanted, as far as the store gives them in one go. */
  next(wanted: number): Claim {
    const { backend, env, leaseMs } = this.options
    const topics = this.stealing.next(this.options.partitions?.())
    return {
      workerId: env.workerId,
      nonce: nonce(env.random),
      queues: this.queues.next(this.isMoreWorthHolding, topics !== undefined),
      ...this.load.next(Math.min(wanted, backend.backend.limits.claimJobs)),
      leaseMs,
      types: env.pool?.trouble.startable(this.types) ?? this.types,
      ...this.keepDead,
      ...topics,
    }
  }

  /** When a job is due, a rate permits the next start, work stealing is due, or queues that were left out are to be looked at, whichever comes first. */
  nextChanceInMs({ dueInMs, throttled = [] }: ClaimResult): number | null {
    const times = [dueInMs, this.othersInMs, this.stealing.dueInMs, ...throttled.map(({ inMs }) => inMs)].filter(
      (inMs) => inMs !== null,
    )
    return times.length === 0 ? null : Math.min(...times)
  }
}
