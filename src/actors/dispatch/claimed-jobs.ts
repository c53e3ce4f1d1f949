/**
 * Owns the job actors of one dispatcher from their claim until their attempt ends, and starts them as the capacity allows.
 *
 * Single jobs wait in `Prefetch`. A suspected poison job, which may have crashed a worker before, waits in `Quarantine`.
 * Jobs of batch handlers wait in the `Batcher` until their batch is ready, and a batch then uses one slot. If the
 * promises of machines use up a limit, the `EventSlot` runs their events beyond it.
 */
import { isSuspect, mayPrefetch, prefetchModeOf } from '../../backends/prefetch-rules.ts'
import type { Ack, ClaimedJob, LiftedLimits } from '../../backends/protocol/index.ts'
import { isTask } from '../../entities/task.ts'
import { ackRelease, crashCountsOf } from '../attempt/attempt.ts'
import { JobActor, type JobHooks } from '../attempt/job-actor.ts'
import { Batcher } from '../batches/batcher.ts'
import type { AckQueue } from './ack-queue.ts'
import { Admission } from './admission/admission.ts'
import { Capacity } from './admission/capacity.ts'
import type { DispatcherMessage, DispatcherOptions, DispatcherSize } from './dispatcher-options.ts'
import { appliesTo, EventSlot } from './event-slot/event-slot.ts'
import { LentSlots } from './lent-slots.ts'
import { MAX_WAIT_MS, Prefetch } from './prefetch.ts'
import { Quarantine, type QuarantineHost } from './quarantine.ts'
import type { RecallReason } from './recall.ts'
import { ackInterruption } from './restart-loop.ts'
import { TimeSlice } from './time-slice.ts'

interface Host extends QuarantineHost {
  readonly counts: { started: number }
  tell(message: DispatcherMessage): void
  wake(queue?: string): void
  /** `freesMore` is true if the end of the attempt allows a claim that its ack would not bring about. */
  onAttemptEnded(actor: JobActor, freesMore: boolean): void
}

export class ClaimedJobs {
  readonly capacity: Capacity
  readonly admission: Admission
  readonly prefetch: Prefetch
  readonly quarantine: Quarantine
  readonly batcher: Batcher | null
  readonly eventSlot: EventSlot | null
  /** Attempts that have left their slots, and still wait for the blob store. */
  readonly uploading = new Set<JobActor>()
  private readonly lentSlots: LentSlots | undefined
  /** True if the last attempt finished without waiting for a timer or I/O. */
  wasSynchronous = false
  isDraining = false
  private readonly slice: TimeSlice
  /** Single jobs start first, and could otherwise use up every slice while a batch waits. */
  private readonly batchSlice: TimeSlice
  /** The recalls that arrived while a claim was unanswered. Matching jobs in its reply are released. */
  private pendingRecalls: ((job: ClaimedJob) => boolean)[] = []

  constructor(
    private readonly options: DispatcherOptions,
    private readonly host: Host,
    private readonly ackQueue: AckQueue,
  ) {
    const { env, queues } = options
    const wake = (queue?: string): void => host.wake(queue)
    const capacity = new Capacity(env.handlers.values(), options.size, {
      suspects: () => (this.quarantine.hasWaiting ? 1 : 0),
      singleJobs: () => this.prefetch.size,
      readyBatches: () => this.batcher?.readyCount ?? 0,
    })
    this.capacity = capacity
    this.lentSlots = options.lendsSlots ? new LentSlots(capacity, this.uploading, wake) : undefined
    this.admission = new Admission({
      ...{ env, queues, capacity, wake },
      readyBatches: () => this.batcher?.readyJobs ?? [],
      leased: () => options.keeper.actors,
      groupSize: () => (options.namesAllQueues === true ? 1 : options.wakeUps.groupSize),
      onChecked: () => host.tell({ type: 'modelsChecked' }),
    })
    this.prefetch = new Prefetch(options.prefetch, options.prefetchMode)
    this.slice = new TimeSlice(env, () => host.tell({ type: 'wake' }))
    this.batchSlice = new TimeSlice(env, () => host.tell({ type: 'wake' }))
    this.quarantine = new Quarantine(options, host)
    this.eventSlot = EventSlot.for(options, { capacity, admission: this.admission, wake })
    this.batcher = Batcher.for({
      env,
      claimJobs: options.backend.backend.limits.claimJobs,
      waitsForJobs: options.namesAllQueues !== true,
      concurrency: () => capacity.slots,
      begin: (actors, now, start) => this.admission.begin(actors, now, start),
      release: (actors) => this.releaseUnstarted(actors),
      onChange: () => host.tell({ type: 'batchesChanged' }),
    })
  }

  /** True if no job is running or waiting. */
  get isEmpty(): boolean {
    return (
      this.capacity.freeSlots === this.capacity.slots && this.batcher?.isEmpty !== false && this.uploading.size === 0
    )
  }

  /** Counts the jobs of handlers that had no limit until now, and releases the unstarted jobs that exceed a limit. */
  resize(size: DispatcherSize): void {
    const { capacity, admission } = this
    capacity.resize(size)
    if (capacity.running >= capacity.slots) this.releaseUnstarted(this.quarantine.takeWaiting())
    for (const actors of this.batcher?.runningBatches ?? []) admission.hold(actors)
    for (const actor of this.options.keeper.actors) if (actor.isActive) admission.hold([actor])
    const exceedsLimit = (actor: JobActor): boolean => {
      admission.release(actor)
      return !admission.tryAdmit(actor)
    }
    this.releaseUnstarted([...this.quarantine.takeWaiting(exceedsLimit), ...this.prefetch.takeMatching(exceedsLimit)])
  }

  /** Releases the jobs that have not started, and any that arrive later. */
  drain(): void {
    this.isDraining = true
    this.admission.stop()
    this.eventSlot?.stop()
    this.prefetch.clearTimers(this.options.env.timers)
    this.releaseBuffered(() => true)
  }

  /** See `Dispatcher.recall`. `pendingLimit` is the limit of an unanswered claim, if there is one. */
  recall(isInScope: (job: ClaimedJob) => boolean, reason: RecallReason, pendingLimit: number | undefined): void {
    const { env, keeper } = this.options
    // A release does not refund rate limit tokens. Batch jobs and suspected poison jobs wait in the worker even if
    // their queue has a rate limit, so a policy change treats them as running.
    const matches = (job: ClaimedJob): boolean =>
      isInScope(job) &&
      (reason === 'paused' || !(isSuspect(crashCountsOf(env, job)) || this.batcher?.handles(job) === true))
    const isRecalled = ({ job }: JobActor): boolean => matches(job)
    // A new limit recalls only claims that prefetch. Other claims may have spent rate limit tokens, which a release
    // does not refund.
    if (pendingLimit !== undefined && (reason === 'paused' || pendingLimit > this.capacity.freeSlots))
      this.pendingRecalls.push(matches)
    this.releaseBuffered(isRecalled)
    if (reason === 'paused') for (const actor of keeper.actors.filter(isRecalled)) actor.releaseIfValidating()
  }

  mayPrefetch(job: ClaimedJob): boolean {
    const { env, prefetchMode } = this.options
    // The reaper knows only the stored counts, so the worker must refuse every job that those counts exclude.
    return mayPrefetch(job, prefetchMode) && mayPrefetch(crashCountsOf(env, job), prefetchMode)
  }

  /**
   * Accepts claimed jobs. They all pass through the prefetch buffer, the batcher or the quarantine, even if a slot is
   * free. Only a claim of the event slot has `lifted`.
   */
  admit(jobs: readonly ClaimedJob[], claimedAt: number, lifted?: LiftedLimits): void {
    const { env, keeper, extensions } = this.options
    const onOver: JobHooks['onOver'] = (actor, ack) => this.host.tell({ type: 'attemptFinished', actor, ack })
    const { leaveSlot, lentSlots: slots } = this
    const hooks = { claimedAt, onOver, keeper, extensions, ackInterruption, leaveSlot, slots }
    const now = env.clock.monotonic()
    const batchHooks = this.batcher?.hooksFrom(hooks) ?? hooks
    // The jobs behind a refused job are released too, because they would otherwise overtake it.
    let isRefused = false
    for (const job of jobs) {
      // @guard worker-refuses-unsafe-prefetch
      isRefused ||= !this.mayPrefetch(job) && prefetchModeOf(job.token) !== null
      const actor = new JobActor(job, env, this.batcher?.handles(job) === true ? batchHooks : hooks)
      const isRecalled = this.pendingRecalls.length > 0 && this.pendingRecalls.some((matches) => matches(job))
      if (this.isDraining || isRecalled || isRefused) this.releaseUnstarted([actor])
      else if (lifted !== undefined) this.admitToEventSlot(actor, lifted, now)
      else if (this.tryBuffer(actor, now)) keeper.hold(actor)
      else this.releaseUnstarted([actor])
    }
    if (this.pendingRecalls.length > 0) this.pendingRecalls = []
    if (jobs[0] !== undefined) this.options.onStoreTime?.(Number.parseInt(jobs[0].token, 10) / 1000)
    // @guard late-claim-verifies-lease
    if (jobs.length > 0) keeper.verifyClaim(claimedAt)
  }

  /** A job that fits within all limits takes a regular slot. A task or a suspected poison job must wait for one. */
  private admitToEventSlot(actor: JobActor, lifted: LiftedLimits, now: number): void {
    const { eventSlot, options } = this
    const { env, job } = actor
    if (this.capacity.freeSlots > 0 && !appliesTo(lifted, job.concurrencyKey) && this.tryBuffer(actor, now))
      options.keeper.hold(actor)
    else if (eventSlot === null || eventSlot.isOccupied) this.releaseUnstarted([actor])
    else if (isTask(job) || isSuspect(crashCountsOf(env, job))) {
      this.admission.release(actor)
      this.ackQueue.add({ actor, ack: { ...ackRelease(env, job, null), delayMs: eventSlot.postpone(actor) } })
    } else {
      options.keeper.hold(actor)
      eventSlot.occupy(actor)
      this.capacity.running += 1
      this.host.counts.started += 1
      // The lease of a late claim is verified first.
      void Promise.resolve()
        .then(() => actor.renewIfStalled())
        .then(() => actor.start(env.clock.monotonic()))
    }
  }

  /**
   * Buffers a claimed job. Returns false if there is no room, and the job must be released. The store can return more
   * jobs than requested if a claim was resent and the original also arrived.
   */
  private tryBuffer(actor: JobActor, now: number): boolean {
    const { emptySlots } = this.capacity
    const needsQuarantine = isSuspect(crashCountsOf(actor.env, actor.job))
    if (!needsQuarantine && this.batcher?.handles(actor.job) === true) return this.batcher.add(actor, now)
    this.batcher?.passed(actor.job)
    if (!this.admission.tryAdmit(actor)) return false
    if (needsQuarantine) return emptySlots > 0 && this.quarantine.add(actor)
    if (!this.prefetch.hasRoom(emptySlots)) return false
    // A claim for batches can also return more single jobs than there are slots.
    if (this.prefetch.size >= emptySlots && !this.mayPrefetch(actor.job)) return false
    this.prefetch.add(actor, now)
    return true
  }

  /**
   * Starts buffered jobs while slots are free. A suspected poison job starts only after all acks were delivered and no
   * call is in flight.
   */
  fillSlots(): void {
    this.lentSlots?.serve()
    this.admission.serveWaiting()
    while (this.capacity.running < this.capacity.slots && (this.quarantine.hasWaiting || this.prefetch.size > 0)) {
      const now = this.options.env.clock.monotonic()
      if (this.isCatchingUp(now)) return
      if (!this.slice.mayStart(now)) break
      const suspect = this.quarantine.start()
      const actor =
        suspect ?? (this.capacity.emptySlots > 0 ? this.prefetch.take(this.admission.hasResources) : undefined)
      if (actor === undefined) break
      this.capacity.running += 1
      this.host.counts.started += 1
      this.eventSlot?.onStart(actor)
      if (this.batcher?.handles(actor.job) === true) this.batcher.start([actor], now)
      else this.admission.begin([actor], now, (startedAt) => actor.start(startedAt))
    }
    if (this.batcher !== null) this.startBatches(this.batcher)
  }

  private startBatches(batcher: Batcher): void {
    while (batcher.readyCount > 0 && this.batchSlots > 0 && this.batchSlice.mayStart()) {
      const now = this.options.env.clock.monotonic()
      if (this.isCatchingUp(now) || !batcher.mayStartReady(now, this.batchSlots)) break
      this.capacity.running += 1
      this.host.counts.started += batcher.startReady(now)
    }
    batcher.logWaiting(this.batchSlots)
  }

  /** How many ready batches could start now. */
  private get batchSlots(): number {
    return this.admission.countStartableBatches(this.capacity.emptySlots)
  }

  /**
   * After a long pause of the process, leases must be renewed before any job is started, acknowledged or claimed.
   * Returns true while that renewal is pending, and wakes the dispatcher when it finishes.
   */
  isCatchingUp(now: number): boolean {
    const renewal = this.options.keeper.afterGap(now)
    void renewal?.then(() => this.host.wake())
    return renewal !== null
  }

  /**
   * Releases prefetched jobs that have waited too long for a slot, so that another worker can run them. The later jobs
   * of their queues would overtake them, and are released too. That includes the jobs of an unanswered claim.
   */
  releaseOverdue(hasPendingClaim: boolean): void {
    // Jobs that have a slot only wait for their turn. Claiming them again would spend more rate limit tokens.
    const slots = this.slice.isExhausted ? this.capacity.emptySlots : 0
    const overdue = this.prefetch.takeBufferedUntil(this.options.env.clock.monotonic() - MAX_WAIT_MS, slots)
    if (overdue.length > 0) {
      const queues = new Set(overdue.map(({ job }) => job.queue))
      const isLater = (job: ClaimedJob): boolean => queues.has(job.queue) && this.batcher?.handles(job) !== true
      const later = this.prefetch.takeMatching(({ job }, _bufferedAt, position) => position >= slots && isLater(job))
      this.releaseUnstarted([...overdue, ...later])
      if (hasPendingClaim) this.pendingRecalls.push(isLater)
      // Stop prefetching, or each claim would take the same jobs again while the slow handlers run.
      this.prefetch.markSlow()
    }
    this.watchPrefetched()
  }

  watchPrefetched(): void {
    this.prefetch.armOverdueTimer(this.options.env, () => this.host.tell({ type: 'prefetchOverdue' }))
  }

  private releaseBuffered(matches: (actor: JobActor) => boolean): void {
    this.releaseUnstarted(this.prefetch.takeMatching(matches))
    this.releaseUnstarted(this.quarantine.takeWaiting(matches))
    this.releaseUnstarted(this.batcher?.takeMatching(matches) ?? [])
  }

  /**
   * Releases jobs that never started, without using an attempt. The lease keeper drops them first, so that it cannot
   * abort them and finish them a second time.
   */
  private releaseUnstarted(actors: readonly JobActor[]): void {
    for (const actor of actors) {
      this.options.keeper.drop(actor)
      this.admission.release(actor)
      this.ackQueue.add({ actor, ack: this.quarantine.release(actor), isUnstarted: true })
    }
  }

  private readonly leaveSlot = (actor: JobActor): void => {
    this.uploading.add(actor)
    this.admission.release(actor)
    if (this.batcher?.handles(actor.job) !== true || this.batcher.leaveRun(actor)) this.capacity.running -= 1
    this.host.wake()
  }

  onAttemptFinished(actor: JobActor, attemptAck: Ack | null): void {
    if (!this.uploading.has(actor)) this.capacity.running -= 1
    this.eventSlot?.onFinished(actor)
    this.prefetch.recordDuration(actor.durationMs, actor.isInThread)
    this.wasSynchronous = this.slice.isOpen
    this.queueAck(actor, attemptAck)
    this.fillSlots()
  }

  onBatchesChanged(): void {
    if (this.batcher === null) return
    const { attempts, freedSlots } = this.batcher.takeFinished()
    this.capacity.running -= freedSlots
    for (const { actor, ack } of attempts) this.queueAck(actor, ack)
    this.fillSlots()
  }

  /** Forgets a job once the store has its ack, or its lease is lost. */
  drop(actor: JobActor): void {
    this.options.keeper.drop(actor)
    this.eventSlot?.onDropped(actor)
  }

  /** Queues the ack of a finished attempt, or reports that its lease is lost. */
  private queueAck(actor: JobActor, attemptAck: Ack | null): void {
    this.uploading.delete(actor)
    const ack = attemptAck ?? this.quarantine.releaseIfLeaseLost(actor)
    const hadStoppedClaims = this.quarantine.onAttemptFinished(actor)
    // The last claim may have omitted the jobs that need these resources.
    const hasFreedResources = this.admission.release(actor)
    this.host.onAttemptEnded(actor, hadStoppedClaims || hasFreedResources || ack === null)
    if (ack === null) {
      this.drop(actor)
      this.options.onLost(actor)
    } else {
      this.options.keeper.limit(actor, null)
      this.ackQueue.add({ actor, ack })
    }
  }
}
