/**
 * The waiting room of batches. It buffers the jobs of batch handlers, sizes the claims that fill batches,
 * starts batches and collects their finished attempts. A worker without batch handlers has no batcher.
 *
 * With one queue, the dispatcher's regular claims are simply larger. With several queues, a large claim could spill over
 * into a queue of single jobs. A regular claim that leaves a batch open is therefore followed by *fill claims*, which
 * name only that queue. They stop when a batch is full or a single job arrives, so that the other queues get their turn.
 */

import type { Ack, ClaimedJob, ClaimResult } from '../../../backends/protocol/index.ts'
import type { TimerHandle } from '../../../core/clock.ts'
import { groupBy } from '../../../core/values/chunks.ts'
import type { Handler } from '../../../definitions/handler.ts'
import type { AttemptEnvironment } from '../../attempt/attempt.ts'
import type { JobActor, JobHooks } from '../../attempt/job-actor.ts'
import type { FinishedAttempts, HandlerRoom } from '../../dispatch/collaborators.ts'
import { BatchBuffer, type BufferAccess } from './batch-buffer.ts'
import { BatchRun } from './batch-run.ts'
import { PauseCheck } from './pause-check.ts'
import { type ListWorkers, SurplusBatches } from './surplus-batches.ts'
import { WaitingLog } from './waiting-log.ts'

/** A worker may gather one batch per slot, and at least this many, so that few slots can serve several types or keys. */
const OPEN_BATCHES_MIN = 8
/** `QueueDemand` covers about this many slots' worth of recent jobs. */
const WINDOW_SLOTS = 4
/** A single job counts double, because claiming too few costs a round trip and claiming too many costs releases. */
const SINGLE_SLOTS = 2

export interface BatcherOptions {
  readonly env: AttemptEnvironment
  /** The most jobs that the store returns for one claim. */
  readonly claimJobs: number
  /** False for a worker that stops when its queues are empty. It ignores `maxWait`. */
  readonly waitsForJobs: boolean
  readonly listWorkers: ListWorkers
  readonly concurrency: () => number
  /** Calls `start` once the jobs of a batch have their resources. */
  readonly begin: (actors: readonly JobActor[], now: number, start: (now: number) => void) => void
  /** Releases jobs that never started, without using an attempt. */
  readonly release: (actors: readonly JobActor[]) => void
  /** Called when a batch may start, or jobs have left the batcher. The dispatcher then calls `takeFinished`. */
  readonly onChange: () => void
}

export class Batcher implements HandlerRoom {
  private readonly buffer = new BatchBuffer()
  private readonly runs = new Map<JobActor, BatchRun>()
  private readonly demands = new Map<string, QueueDemand>()
  /** The queues that are due for fill claims, in order. */
  private readonly queuesToFill = new Set<string>()
  /** The queues that returned batch jobs in the current claim. */
  private readonly claimedQueues = new Set<string>()
  /** True if the current claim filled a batch or returned a job that needs a slot of its own. */
  private usedSlot = false
  private finished: FinishedAttempts = { attempts: [], freedSlots: 0 }
  private readonly abortedEarly = new Set<JobActor>()
  private timer: TimerHandle = null
  private readonly pauseCheck: PauseCheck
  private readonly surplus: SurplusBatches
  private readonly waitingLog: WaitingLog
  /** The jobs of one claim share their hooks. */
  private lastHooks: { readonly base: JobHooks; readonly own: JobHooks } | null = null

  constructor(private readonly options: BatcherOptions) {
    const access: BufferAccess = {
      ...options,
      buffer: this.buffer,
      release: (matches) => options.release(this.takeMatching(matches)),
    }
    this.pauseCheck = new PauseCheck(access)
    this.surplus = new SurplusBatches(access, options.listWorkers)
    this.waitingLog = new WaitingLog(access)
  }

  /** True if no job waits for its batch to start, and the dispatcher has taken all finished attempts. */
  get isEmpty(): boolean {
    return this.buffer.isEmpty && this.finished.attempts.length === 0 && this.runs.size === 0
  }

  /** The number of batches that wait for a slot. */
  get slotsWanted(): number {
    return this.buffer.readyCount
  }

  /** One job of each ready batch, in the order in which the batches will start. */
  get readyJobs(): readonly JobActor[] {
    return this.buffer.ready.flatMap(({ actors }) => actors[0] ?? [])
  }

  /** The unfinished jobs of each running batch. */
  get runningBatches(): readonly (readonly JobActor[])[] {
    return [...groupBy([...this.runs.keys()], (actor) => this.runs.get(actor)).values()]
  }

  handles(job: ClaimedJob): boolean {
    return this.options.env.handlers.get(job)?.batch !== undefined
  }

  /** The hooks for the actors of batch jobs. */
  hooksFrom(hooks: JobHooks): JobHooks {
    if (this.lastHooks?.base === hooks) return this.lastHooks.own
    const own: JobHooks = {
      ...hooks,
      onOver: (actor, ack) => this.onAttemptFinished(actor, ack),
      onAbortedEarly: (actor) => this.onAbortedEarly(actor),
    }
    this.lastHooks = { base: hooks, own }
    return own
  }

  /** Buffers a claimed job. Returns false if there is no room, and the job must be released. */
  add(actor: JobActor, now: number): boolean {
    const { job } = actor
    const { batch } = this.handlerOf(job)
    // One claim can return far more batches than expected, for example 500 retries that must each run alone.
    if (batch === undefined || !this.buffer.hasRoom(2 * this.capacity)) return false
    const { readyCount } = this.buffer
    const demand = this.demandOf(job.queue)
    const settings = this.options.waitsForJobs ? batch : { ...batch, maxWaitMs: 0 }
    demand.add(this.buffer.add(actor, settings, now, this.capacity))
    demand.size = batch.size
    this.claimedQueues.add(job.queue)
    this.usedSlot ||= this.buffer.readyCount > readyCount
    return true
  }

  /** Records a claimed job that does not join a batch. */
  passed({ queue }: ClaimedJob): void {
    this.demandOf(queue).add(SINGLE_SLOTS)
    this.usedSlot = true
  }

  /** Called after the jobs of a claim were added. `fillQueue` is the queue of a fill claim, and null for a regular claim. */
  answered({ more, jobs, throttled = [] }: ClaimResult, queues: readonly string[], fillQueue: string | null): void {
    if (fillQueue !== null && (this.usedSlot || jobs.length === 0)) this.queuesToFill.delete(fillQueue)
    if (more) {
      for (const queue of this.claimedQueues) {
        this.demandOf(queue).hasBacklog = true
        if (fillQueue === null) this.queuesToFill.add(queue)
      }
    } else {
      for (const queue of queues) {
        const demand = this.demands.get(queue)
        if (demand === undefined) continue
        demand.hasBacklog = false
        demand.throttledUntil = Number.POSITIVE_INFINITY
        this.queuesToFill.delete(queue)
      }
    }
    for (const { queue, inMs } of throttled)
      if (inMs !== null) this.demandOf(queue).throttledUntil = this.options.env.clock.monotonic() + inMs
    this.claimedQueues.clear()
    this.usedSlot = false
    this.closeDue()
  }

  /** Closes the batches that wait for a backlog, because no further claim will fill them. */
  stopFilling(): void {
    this.answered({ more: false, jobs: [], dueInMs: null, deadlined: [] }, [...this.demands.keys()], null)
  }

  /** Returns the queue for the next claim if that should be a fill claim, and null otherwise. */
  nextToFill(): string | null {
    for (const queue of this.queuesToFill) {
      if (this.buffer.fullest(queue) !== null) return queue
      this.queuesToFill.delete(queue)
    }
    return null
  }

  /** Returns how many jobs of a queue to claim for this many free slots. */
  claimLimit(queue: string, slots: number): number {
    const demand = this.demandOf(queue)
    const batch = this.buffer.fullest(queue)
    const size = batch?.size ?? demand.size
    const bufferedJobs = batch?.actors.length ?? 0
    const limit = Math.min(slots * demand.jobsPerSlot, slots * size - bufferedJobs, this.options.claimJobs)
    // Jobs beyond the last full batch would open another one, which may not get its turn to fill.
    const surplus = bufferedJobs + limit > size ? (bufferedJobs + limit) % size : 0
    return limit - surplus
  }

  /** Returns true if the next ready batch may start now. Otherwise `onChange` is called after a call to the store. */
  mayStartReady(now: number, freeSlots: number): boolean {
    return this.pauseCheck.allowsNext(now) && this.waitingLog.allowsNext(freeSlots)
  }

  /** Must be called after the batches that could start have started. */
  logWaiting(freeSlots: number): void {
    this.waitingLog.update(freeSlots)
  }

  /** Starts the next ready batch, and returns its number of jobs. */
  startReady(now: number): number {
    const actors = this.buffer.takeReady()
    this.surplus.update()
    this.start(actors, now)
    return actors.length
  }

  /** Starts these jobs as one batch, which uses one slot. */
  start(actors: readonly JobActor[], now: number): void {
    const [first] = actors
    if (first === undefined) return
    const run = new BatchRun(actors, this.handlerOf(first.job))
    for (const actor of actors) this.runs.set(actor, run)
    this.options.begin(actors, now, (startedAt) => run.start(startedAt))
  }

  /** Removes and returns the jobs that match and have not started. */
  takeMatching(matches: (actor: JobActor) => boolean): readonly JobActor[] {
    const taken = this.buffer.takeMatching(matches)
    this.closeDue()
    return taken
  }

  takeFinished(): FinishedAttempts {
    if (this.abortedEarly.size > 0) {
      // Starting an aborted job ends it without a handler call or a slot.
      const now = this.options.env.clock.monotonic()
      for (const actor of this.takeMatching((buffered) => this.abortedEarly.has(buffered))) actor.start(now)
      this.abortedEarly.clear()
    }
    const { finished } = this
    this.finished = { attempts: [], freedSlots: 0 }
    return finished
  }

  /** A job that is cancelled, or loses its lease, does not wait for its batch to start. */
  private onAbortedEarly(actor: JobActor): void {
    if (this.abortedEarly.size === 0) this.options.onChange()
    this.abortedEarly.add(actor)
  }

  /** Removes a finished attempt from its batch. Returns true if that frees the batch's slot. */
  leaveRun(actor: JobActor): boolean {
    const run = this.runs.get(actor)
    this.runs.delete(actor)
    return run?.ended(actor) === true
  }

  private onAttemptFinished(actor: JobActor, ack: Ack | null): void {
    if (this.finished.attempts.length === 0) this.options.onChange()
    this.finished.attempts.push({ actor, ack })
    if (this.leaveRun(actor)) this.finished.freedSlots += 1
  }

  private closeDue(): void {
    const { env, onChange } = this.options
    const now = env.clock.monotonic()
    const nextAt = this.buffer.closeDue(now, this.capacity, (queue) => this.demandOf(queue).nextJobAt)
    this.surplus.update()
    env.timers.clear(this.timer)
    const onDue = (): void => {
      this.closeDue()
      onChange()
    }
    this.timer = nextAt === null ? null : env.timers.set(onDue, Math.ceil(nextAt - now))
  }

  /** How many full batches may be open at once. */
  private get capacity(): number {
    return Math.max(OPEN_BATCHES_MIN, this.options.concurrency())
  }

  private demandOf(queue: string): QueueDemand {
    const demand = this.demands.get(queue) ?? new QueueDemand()
    this.demands.set(queue, demand)
    return demand
  }

  /** Only for jobs that `handles` has accepted. */
  private handlerOf(job: ClaimedJob): Handler<unknown> {
    return this.options.env.handlers.get(job) as Handler<unknown>
  }
}

/**
 * Estimates how many jobs of one queue fill a slot, from the jobs that recent claims returned. The `Batcher` sizes its
 * claims with this estimate. A claim cannot cheaply ask for batch jobs only, because a store has to defer every other
 * job in front of them. A claim is therefore only as large as the recent mix of the queue justifies. The estimate never
 * exceeds the number of jobs seen, so it grows in a few steps at first, and it falls to 1 as soon as single jobs
 * dominate.
 */
class QueueDemand {
  /** True if the last claim that returned batch jobs from this queue left more jobs behind. */
  hasBacklog = false
  /** The monotonic time at which a rate limit allows the next job of a backlog. Infinity if none is waiting. */
  throttledUntil = Number.POSITIVE_INFINITY
  /** The `size` of the batch handler whose job was claimed last. */
  size = 1
  private jobs = 0
  private slots = 0

  /** Records a claimed batch job that needs this fraction of a slot. */
  add(slots: number): void {
    this.jobs += 1
    this.slots += slots
    if (this.slots <= WINDOW_SLOTS) return
    this.jobs *= WINDOW_SLOTS / this.slots
    this.slots = WINDOW_SLOTS
  }

  /** The monotonic time from which the store has another job for this queue. Infinity if none is expected. */
  get nextJobAt(): number {
    return this.hasBacklog ? Number.NEGATIVE_INFINITY : this.throttledUntil
  }

  get jobsPerSlot(): number {
    return Math.max(1, Math.round(this.jobs / Math.max(1, this.slots)))
  }
}
