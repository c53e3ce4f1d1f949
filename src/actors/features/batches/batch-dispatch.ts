/** Connects the `Batcher` to the dispatcher. It sizes claims for whole batches, and gives slots to the ready batches. */
import { markBatchNonce } from '../../../backends/prefetch-rules.ts'
import type { Claim, ClaimResult } from '../../../backends/protocol/index.ts'
import type { ClaimDraft, Collaborator } from '../../dispatch/collaborators.ts'
import type { Dispatcher } from '../../dispatch/dispatcher.ts'
import { TimeSlice } from '../../dispatch/time-slice.ts'
import { Batcher } from './batcher.ts'
import type { ListWorkers } from './surplus-batches.ts'

interface BatchDemand {
  /** A fill claim only completes batches, so it may ask for fewer jobs than could start. */
  readonly isFill: boolean
  /** Returns how many jobs fill this many slots. */
  readonly jobsFor: (slots: number) => number
}

/** Returns how many jobs to claim from one queue. */
export function wantedJobs({ isFill, jobsFor }: BatchDemand, starts: number, freeSlots: number): number {
  const batchJobs = freeSlots > 0 ? jobsFor(Math.min(starts, freeSlots)) : 0
  return isFill ? batchJobs : Math.max(starts, batchJobs)
}

/**
 * A store reports a limit only if it cut the claim short. After a full claim, the batcher needs another claim to learn
 * whether a backlog is waiting behind a rate limit.
 */
const mayHideBacklog = ({ limit }: Claim, { limited, jobs }: ClaimResult): boolean =>
  limited !== undefined && jobs.length >= Math.max(1, limit)

export class BatchDispatch implements Collaborator {
  readonly gathersJobs = true
  readonly batcher: Batcher
  /** Single jobs start first, and could otherwise use up every slice while a batch waits. */
  private readonly slice: TimeSlice

  /** `countStartable` returns how many ready batches have the resources to start in this many slots. */
  constructor(
    private readonly dispatcher: Dispatcher,
    private readonly countStartable: (slots: number) => number,
    listWorkers: ListWorkers,
  ) {
    const { jobs, slots, options } = dispatcher
    this.slice = new TimeSlice(options.env, () => dispatcher.tell({ type: 'wake' }))
    this.batcher = new Batcher({
      env: options.env,
      listWorkers,
      claimJobs: options.backend.backend.limits.claimJobs,
      waitsForJobs: options.namesAllQueues !== true,
      concurrency: () => slots.total,
      begin: (actors, now, start) => (jobs.limits === null ? start(now) : jobs.limits.begin(actors, now, start)),
      release: (actors) => jobs.releaseUnstarted(actors),
      onChange: () => dispatcher.tell({ type: 'roomChanged', room: this.batcher }),
    })
  }

  /** A prefetched job would start before a ready batch. */
  get stopsPrefetch(): boolean {
    return this.batcher.slotsWanted > 0
  }

  shapeClaim(draft: ClaimDraft): void {
    const { queues } = this.dispatcher.options
    const { free } = this.dispatcher.slots
    draft.nonce = markBatchNonce(draft.nonce)
    const fillQueue = free > 0 && queues.length > 1 ? this.batcher.nextToFill() : null
    if (fillQueue !== null) draft.onlyQueue = fillQueue
    const queue = queues.length === 1 ? queues[0] : draft.onlyQueue
    if (queue === undefined) return
    const jobsFor = (slots: number): number => this.batcher.claimLimit(queue, slots)
    draft.wanted = wantedJobs({ isFill: fillQueue !== null, jobsFor }, draft.starts, free)
  }

  onClaimResult(claim: Claim, result: ClaimResult): boolean {
    return this.dispatcher.claims.onlyQueue !== null || mayHideBacklog(claim, result)
  }

  onJobsBuffered(claim: Claim, result: ClaimResult): void {
    const assumed = mayHideBacklog(claim, result) ? { ...result, more: true } : result
    this.batcher.answered(assumed, claim.queues, this.dispatcher.claims.onlyQueue)
  }

  afterStarts(): void {
    const { batcher } = this
    const { jobs, slots, counts, options } = this.dispatcher
    if (jobs.allowance <= 0) batcher.stopFilling()
    while (batcher.slotsWanted > 0 && this.startable > 0 && this.slice.mayStart()) {
      const now = options.env.clock.monotonic()
      if (jobs.isCatchingUp(now) || !batcher.mayStartReady(now, this.startable)) break
      slots.running += 1
      counts.started += batcher.startReady(now)
    }
    batcher.logWaiting(this.startable)
  }

  /** How many ready batches could start now. */
  private get startable(): number {
    return this.countStartable(Math.max(0, this.dispatcher.slots.empty))
  }
}
