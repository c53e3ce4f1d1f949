/**
 * The runtime of one worker. It builds the tree of actors that claim, run and acknowledge jobs, and stops them in
 * order. `start` resolves only when every actor is ready.
 */

import type { CapacityLimits } from '../actors/admission/capacity.ts'
import { cancellationOf } from '../actors/attempt/abort-reason.ts'
import type { AttemptEnvironment } from '../actors/attempt/attempt.ts'
import { newDeferred } from '../actors/attempt/attempt-updates.ts'
import { DeduplicationCheck } from '../actors/attempt/deduplication-check.ts'
import type { JobActor } from '../actors/attempt/job-actor.ts'
import { LastProgressReader } from '../actors/attempt/last-progress.ts'
import { eventOf } from '../actors/attempt/lifecycle.ts'
import { RateLimitPauses } from '../actors/attempt/rate-limit-pauses.ts'
import { resultWaits } from '../actors/attempt/result-waits.ts'
import { ShutdownSignal } from '../actors/attempt/shutdown-signal.ts'
import { TempDirs } from '../actors/attempt/temp-dirs.ts'
import { UnreadableJobs } from '../actors/attempt/unreadable-jobs.ts'
import { UpdateWriter } from '../actors/attempt/update-writer.ts'
import { FailedUploads } from '../actors/blobs/failed-uploads.ts'
import { flushBriefly } from '../actors/dependencies/dependency-resolver.ts'
import type { PendingAck } from '../actors/dispatch/ack-queue.ts'
import { POLL_FACTOR_MAX } from '../actors/dispatch/claim-timer.ts'
import { Dispatcher } from '../actors/dispatch/dispatcher.ts'
import { Notifier } from '../actors/dispatch/notifier.ts'
import { CLAIM_PAUSE_MS } from '../actors/dispatch/quarantine.ts'
import { recallJobs } from '../actors/dispatch/recall.ts'
import { Shutdown } from '../actors/dispatch/shutdown.ts'
import type { HeldMessages } from '../actors/entities/held-messages.ts'
import { warnIfHookMayOverlap } from '../actors/hooks/worker-hooks.ts'
import { Supervisor } from '../actors/kernel/supervisor.ts'
import { CancelWatch } from '../actors/lease/cancel-watch.ts'
import { type Keeper, makeKeepers } from '../actors/lease/lease-keepers.ts'
import { ClockWatch } from '../actors/maintenance/clock-watch.ts'
import type { HeartbeatOptions, HeartbeatSender } from '../actors/maintenance/heartbeat.ts'
import { type Reaped, Reaper } from '../actors/maintenance/reaper.ts'
import { TypeRetention } from '../actors/maintenance/type-retention.ts'
import { DevicePool } from '../actors/pool/device-pool.ts'
import { type LostSlot, LostSlots } from '../actors/pool/lost-slots.ts'
import { PoolActor, type PoolOptions } from '../actors/pool/pool-actor.ts'
import { Scheduler } from '../actors/schedules/scheduler.ts'
import { CheckpointReader } from '../actors/steps/checkpoint-reader.ts'
import { UnreadSignals } from '../actors/steps/unread-signals.ts'
import { PartitionAssignment, warnOfBlockedPartitions } from '../actors/topics/partition-assignment.ts'
import { watchedPartitions } from '../actors/topics/watched-partitions.ts'
import { decodeValue } from '../backends/codec.ts'
import type { Ack, AckResult, CompletionEffects, Heartbeat } from '../backends/protocol/index.ts'
import { delay } from '../core/clock.ts'
import { HoldfastError } from '../core/errors.ts'
import { toFailure } from '../core/failure.ts'
import type { JobId, JobState } from '../core/job.ts'
import { DEFAULTS } from '../core/options/config.ts'
import { originOf } from '../core/origin.ts'
import { logAttempt } from '../core/telemetry.ts'
import { warnOncePerWorker } from '../core/warnings.ts'
import type { ThreadHandler } from '../definitions/handler.ts'
import type { RetryOption } from '../definitions/retry-policy.ts'
import { DispatchFeatures } from './dispatch-features.ts'
import {
  bindEngine,
  bindMiddleware,
  createEntityService,
  type Engine,
  type WorkerEngine,
  type WorkerSettings,
} from './engine.ts'
import { Fleet } from './fleet.ts'
import { type IdleSweep, idleSweepsOf } from './idle-sweep.ts'
import { WorkerPeerGroup } from './peer-group.ts'
import { publishDefinitions, registerWorker } from './registration.ts'
import { extensionsOf } from './services.ts'
import { DEADLINE_PASSED, UNKNOWN_TYPE, UnattendedEvents } from './unattended-events.ts'
import { UsageReporter } from './usage-reporter.ts'
import { WaitingSlots } from './waiting-slots.ts'
import { attemptFields, runningFields, WorkerListeners } from './worker-events.ts'
import { assessWorkerHealth, type WorkerHealth } from './worker-health.ts'
import { initialSize, maxRunning, type ResizeOptions, resized } from './worker-size.ts'

/**
 * A worker with a free slot is stuck if it has not claimed for this many polls, plus the call deadline and any
 * quarantine.
 */
const QUIET_POLLS = 5
/** With fewer attempts, one crash dead-letters a job or makes it a suspected poison job. */
const PREFETCH_ATTEMPTS_MIN = 3

export class Runtime {
  readonly events = new WorkerListeners((event, error) => {
    this.engine.logger.error({ event, err: toFailure(error) }, 'a worker event listener threw an error')
  })
  private readonly engine: WorkerEngine
  private readonly supervisor: Supervisor
  private readonly dispatcher: Dispatcher
  private readonly features: DispatchFeatures
  readonly keeper: Keeper
  private readonly fleet: Fleet
  private readonly heartbeats: HeartbeatSender
  private readonly partitionAssignment: PartitionAssignment
  private readonly scheduler: Scheduler
  private readonly idleSweeps: readonly IdleSweep[]
  private readonly updates: UpdateWriter
  private readonly tempDirs: TempDirs
  /** Background store calls that a shutdown waits for briefly. None of them rejects. */
  private readonly tasks = new Set<Promise<void>>()
  readonly usage: UsageReporter
  readonly unattended: UnattendedEvents
  readonly published: Pick<Heartbeat, 'queues' | 'definitions'>
  private readonly actors: readonly Parameters<Supervisor['start']>[0][]
  private readonly pool: PoolActor<ThreadHandler> | null
  private readonly heldMessages: HeldMessages
  private readonly devices: DevicePool
  private readonly shutdownSignal: ShutdownSignal
  private size: CapacityLimits
  private readonly stopped = newDeferred()
  private stopping: Promise<void> | null = null
  private stopListening: () => void = () => {}
  private fatalError: HoldfastError | null = null
  private readonly shutdown: Shutdown
  private readonly failedUploads = new FailedUploads(() => this.heartbeats.heartbeatNow())
  private readonly waitingSlots: WaitingSlots
  private readonly lostSlotTracker = new LostSlots((slot, change) => this.onSlotChanged(slot, change))

  constructor(
    shared: Engine,
    readonly settings: WorkerSettings,
  ) {
    const engine = bindEngine(shared)
    this.engine = engine
    this.published = { queues: settings.queues, ...publishDefinitions(settings) }
    this.fleet = new Fleet(engine, settings, {
      published: this.published,
      isClaiming: () => this.isClaiming,
      keepsUp: (task): boolean => reaper.keepsUp(task),
    })
    const { membership, locks } = this.fleet
    this.idleSweeps = idleSweepsOf(engine, settings, this.fleet)
    this.unattended = new UnattendedEvents(engine, this.events, settings.id)
    const { backend, clock, timers, random, logger, warn, inContext, retention, unknownTypeMs } = engine
    const { leaseMs, maxBlockedMs, typeLeases, queues, keepLogs } = settings
    const lingerMs = (jobs: number): number => this.dispatcher.lingerMs(jobs)
    this.updates = new UpdateWriter({ backend, clock, timers, warn, maxLogLines: keepLogs.lines, lingerMs })
    this.tempDirs = new TempDirs(warn, shared.timers)
    this.supervisor = new Supervisor({ clock, logger, onEscalate: (error) => this.onEscalated(error) })
    this.shutdownSignal = new ShutdownSignal(timers)
    this.size = initialSize(settings)
    this.devices = new DevicePool(settings.resources, settings.handlers.values())
    const onRetry = (): void => this.dispatcher.wake()
    this.pool = newPool(engine, settings, {
      ...{ lost: this.lostSlotTracker, devices: this.devices, onRetry },
      onStarted: (models) => this.features.setModels(models),
      maxRunning: (handler) => maxRunning(this.size, handler),
    })
    const { keeper, keepers } = makeKeepers({
      ...{ backend, clock, timers, warn, leaseMs, maxBlockedMs, typeLeases },
      onBlocked: (blockedMs) => this.onBlocked(blockedMs),
    })
    const cancelWatch = new CancelWatch({ timers, keeper, hasReliableHints: () => notifier.receivesCancels })
    const onCancel = (): void => inContext(() => cancelWatch.onHint())
    const wake = (queue: string | null): void => inContext(() => this.partitionAssignment.onHint(queue))
    const group = new WorkerPeerGroup(this.fleet, settings, {
      canStandIn: () => this.dispatcher.canStandIn(),
      hasDemands: () => this.features.hasDemands,
      hasTopics: () => this.partitionAssignment.next() !== undefined,
    })
    const notifier = new Notifier(backend.backend, queues, wake, onCancel, group)
    this.partitionAssignment = new PartitionAssignment({
      ...{ backend, clock, timers, warn, queues },
      fleet: this.fleet,
      declaredTopics: settings.topics,
      claimsAllPartitions: settings.isOneShot,
      onAssigned: (ownership) => {
        const worker = { peers: this.fleet.peers, needsResources: this.features.hasDemands }
        notifier.watchPartitions(ownership.topic, watchedPartitions(ownership, worker))
      },
      status: () => this.currentStatus,
      onPartitions: (partitions) => this.features.setPartitions(partitions),
      onChange: (queue) => this.dispatcher.wake(queue),
    })
    const clockWatch = new ClockWatch(engine, {
      onRepaired: () => {
        this.heartbeats.heartbeatNow()
        this.dispatcher.wake()
      },
      renewLeases: () => void keeper.renewNow(),
    })
    const onStoreTime = (timeMs: number): void => clockWatch.observe(timeMs)
    this.scheduler = new Scheduler({
      ...{ backend, clock, timers, random, warn, isOneShot: settings.isOneShot },
      listeners: engine.schedulers,
      locks,
      workerCount: () => membership.counts.recent,
      onStoreTime,
      onFired: () => this.dispatcher.wake(),
    })
    const { pollMs } = settings
    const prefetch = prefetchLimitOf(settings, backend.backend.limits.prefetchJobs)
    const env = this.environment()
    this.heldMessages = env.entities.heldMessages
    const waits = resultWaits(shared.timers)
    this.dispatcher = new Dispatcher({
      ...{ backend, env, keeper, waits, wakeUps: notifier, queues, leaseMs, prefetch, pollMs },
      concurrency: settings.concurrency,
      prefetchMode: (settings.prefetch ?? 0) > 0 ? 'lastAttempts' : 'safe',
      namespace: this.engine.namespace,
      namesAllQueues: settings.isOneShot,
      isPoller: () => locks.holds('poll'),
      mayClaim: () => this.mayClaim,
      onAcknowledged: (outcome, ackResult) => this.onAcknowledged(outcome, ackResult),
      onStoreTime,
      extensions: extensionsOf(engine, env, this.failedUploads),
      onLost: (actor) => this.onLeaseLost(actor),
      onDeadlined: (ids) => this.onDeadlined(ids),
      onError: (error) => this.onCallFailed(error),
    })
    this.features = new DispatchFeatures(this.dispatcher, {
      size: this.size,
      lendsSlots: settings.lendsSlots,
      postponements: settings.handlers.values().some(({ entity }) => entity) ? env.entities.postponements : null,
    })
    const reaper = new Reaper({
      ...{ backend, clock, leaseMs, timers, random, warn, retention, unknownTypeMs },
      sharedRetention: engine.sharedRetention,
      reapMs: settings.reapMs,
      typeRetention: new TypeRetention(engine, this.published),
      skips: (task) => this.fleet.skips(task),
      dependencyResolver: engine.dependencyResolver,
      checkSpace: engine.checkSpace,
      afterGap: () => this.keeper.afterGap(),
      beforeExpiry: (leases) => engine.lateHooks.beforeExpiry(leases),
      onReaped: (reaped) => this.onReaped(reaped),
      onDependenciesDue: () => engine.dependencyResolver.processDue(),
      onUnknown: (ids) => this.unattended.deadLettered(ids, UNKNOWN_TYPE),
      onOverdue: (ids) => this.onDeadlined(ids),
    })
    this.keeper = keeper
    this.shutdown = new Shutdown({ ...engine, dispatcher: this.dispatcher, keeper, killGraceMs: settings.killGraceMs })
    this.waitingSlots = new WaitingSlots({
      ...{ backend, timers, warn, settings, dispatcher: this.dispatcher, waits },
      admission: () => this.features.admission,
      actors: () => keeper.actors,
      onChange: () => this.heartbeats.heartbeatNow(),
    })
    this.usage = new UsageReporter({
      ...{ clock, timers: shared.timers, handlers: settings.handlers, pool: this.pool },
      admission: () => this.features.admission,
      size: () => this.size,
    })
    // A worker that is not claiming must not offer to own partitions, because they would stall.
    const status = () => ({
      ...this.currentStatus,
      ...this.partitionAssignment.heartbeatFields(this.isClaiming),
      ...this.usage.heartbeatFields(),
      ...env.steps.observer.heartbeatFields(),
      ...env.unreadableJobs.heartbeatFields(this.failedUploads.blobErrors),
      ...(this.waitingSlots.areAllWaiting && { isWaitingForJobs: true }),
    })
    const onHeartbeat: HeartbeatOptions['onHeartbeat'] = (reply) => {
      this.partitionAssignment.onHeartbeat()
      if (reply !== null) reaper.catchUp()
      if (reply !== null) clockWatch.onHeartbeat(reply.membership?.nowMs, locks.holds('clock'))
      if (clockWatch.inFlight !== null) this.track(clockWatch.inFlight)
      if (reply?.scheduleInMs !== undefined) this.scheduler.onNextTick(reply.scheduleInMs)
    }
    this.heartbeats = registerWorker(engine, settings, {
      ...{ status, onHeartbeat, locks },
      ...(!settings.isOneShot && { membership }),
      memberFields: () => ({
        ...this.fleet.memberFields(),
        ...this.partitionAssignment.memberFields(),
        ...group.memberFields(),
      }),
    })
    // Actors stop in reverse order, so the worker keeps sending heartbeats until it has drained.
    // The pool comes first, because its modules must load before the worker registers or claims.
    const pools = this.pool === null ? [] : [this.pool]
    this.actors = [
      ...pools,
      this.scheduler,
      this.heartbeats,
      ...keepers,
      reaper,
      cancelWatch,
      notifier,
      this.dispatcher,
    ]
  }

  private environment(): AttemptEnvironment {
    const { settings, pool, lostSlotTracker: lostSlots, updates } = this
    const { clock, timers, random, logger, warn, inContext, payloadBytesMax, retention, inspect } = this.engine
    const { backend, publish, parents, spans, meter } = this.engine
    const { id: workerId, handlers, killGraceMs, retry: defaultRetry, queueRetry, context, keepLogs } = settings
    const recall = (queue: string, key: string | undefined): void => recallJobs(this.engine, queue, 'paused', key)
    const isStopping = (): boolean => this.stopping !== null
    const steps = new CheckpointReader({ backend, timers, clock, meter, spans, isStopping })
    const warnOnce = warnOncePerWorker({ clock, logger, warn })
    return {
      ...{ backend, clock, timers, random, logger, warn, inContext, payloadBytesMax, retention, inspect },
      ...{ workerId, handlers, killGraceMs, defaultRetry, queueRetry, context, logLevel: keepLogs.level },
      ...{ pool, lostSlots, updates, publish, parents, spans, transaction: settings.transaction },
      ...bindMiddleware(this.engine, settings),
      steps,
      lastProgress: new LastProgressReader(backend, timers),
      devices: this.devices,
      shutdownSignal: this.shutdownSignal,
      tempDirs: this.tempDirs,
      limits: this.engine.limits,
      limitWaiters: { runs: new Set(), max: () => Math.ceil(this.currentStatus.concurrency / 2) },
      callbackUrls: this.engine.callbackUrls,
      eventService: this.engine.eventService,
      onOutlived: (...args) => warnIfHookMayOverlap({ handlers, warn }, ...args),
      warnOnce,
      listBatchWorkers: () => this.fleet.listBatchWorkers(),
      entities: createEntityService(this.engine, settings),
      deduplication: new DeduplicationCheck(backend, clock, warnOnce),
      unreadSignals: new UnreadSignals(steps, meter, warn),
      unreadableJobs: new UnreadableJobs(clock, warn, () => this.heartbeats.heartbeatNow()),
      pauses: new RateLimitPauses({ backend, timers, warn, recall }),
      onActive: (job) => {
        if (this.events.has('active')) this.events.emit('active', runningFields(job, workerId))
      },
      onProgress: (job, progress) => {
        if (this.events.has('progress'))
          this.events.emit('progress', Object.assign(runningFields(job, workerId), { progress: decodeValue(progress) }))
      },
    }
  }

  async start(): Promise<void> {
    this.stopListening = this.engine.backend.backend.onChange(() => this.engine.inContext(() => this.keeper.renewNow()))
    this.waitingSlots.start()
    this.shutdownSignal.start()
    this.tempDirs.start()
    this.track(this.engine.lateHooks.warnOfMissed(this.published))
    try {
      for (const actor of this.actors) {
        this.requireRunning()
        await this.supervisor.start(actor)
      }
      this.requireRunning()
      for (const sweep of this.idleSweeps) sweep.start()
      // Other workers refresh after their first heartbeat, which reuses the same connection.
      if (this.partitionAssignment.isMember) void this.partitionAssignment.refresh()
    } catch (error) {
      this.waitingSlots.stop()
      this.shutdownSignal.stop()
      this.stopListening()
      await this.supervisor.stop()
      this.requireRunning()
      throw error
    }
  }

  /** The client can be closed while the worker is starting. */
  private requireRunning(): void {
    if (this.stopping !== null) throw new HoldfastError('CLOSED', 'the worker was stopped before it had started')
  }

  private get mayClaim(): boolean {
    return !this.hasTooManyLostSlots && this.pool?.moduleFailures.blocksAll(this.settings.handlers) !== true
  }

  private get isClaiming(): boolean {
    return this.stopping === null && this.mayClaim && !this.dispatcher.jobs.quarantine.stopsClaims
  }

  get currentStatus() {
    const { concurrency, active: running } = this.dispatcher
    return { id: this.settings.id, concurrency, running, isStopping: this.stopping !== null }
  }

  /** Reports whether this worker can claim jobs. */
  health(): WorkerHealth {
    const { id: workerId, maxBlockedMs, pollMs, typeLeases } = this.settings
    const leaseMs = Math.min(this.settings.leaseMs, ...typeLeases.values())
    const { running, concurrency: slots, isStopping } = this.currentStatus
    const leaseSurvivalMs = this.keeper.hasBackgroundRenewer ? Math.max(leaseMs, maxBlockedMs) : leaseMs
    const quarantineMs = this.dispatcher.jobs.quarantine.stopsClaims ? CLAIM_PAUSE_MS : 0
    const quietMaxMs =
      (QUIET_POLLS + (this.fleet.peers.length > 0 ? POLL_FACTOR_MAX : 0)) * pollMs +
      this.engine.backend.deadlineMs +
      quarantineMs
    const facts = { workerId, running, slots, isStopping, fatal: this.fatal, leaseSurvivalMs, quietMaxMs }
    return assessWorkerHealth({
      ...this.dispatcher.claimHealth.read(),
      ...facts,
      lostSlots: this.lostSlots,
      isDeadlocked: this.waitingSlots.isDeadlocked,
      moduleProblems: [
        ...(this.pool?.moduleFailures.problems ?? []),
        ...(this.features.admission?.problems ?? []),
        ...this.failedUploads.problems,
      ],
      isOutOfResources: this.features.admission?.isExhausted === true,
      slowInputWarning: this.dispatcher.claims.sizeLimiter.slowInputWarning,
    })
  }

  get startedCount(): number {
    return this.dispatcher.counts.started
  }

  /**
   * Resolves with true when no job in the queues is ready, or with false if the worker stops or fails first. The worker
   * claims no more jobs afterwards.
   */
  async whenIdle(): Promise<boolean> {
    const isOver = (): boolean => this.stopping !== null || this.fatal !== null
    await this.partitionAssignment.refresh()
    await this.scheduler.fireAll()
    const sweeps = [...this.idleSweeps]
    const { dependencyResolver } = this.engine
    let seenRounds = 0
    const makeJobsReady = async (): Promise<boolean> => {
      while (sweeps.length > 0) if (!(await sweeps.pop()?.run())) return true
      if (this.tasks.size > 0) await Promise.all(this.tasks)
      await dependencyResolver.flush()
      // A round that has already ended counts too. It may have released a job after the store answered the last claim.
      if (dependencyResolver.finishedRounds === seenRounds)
        return (await this.scheduler.fireAll()) || this.heldMessages.untilDue()
      seenRounds = dependencyResolver.finishedRounds
      return true
    }
    await untilEmpty({ dispatcher: this.dispatcher, makeJobsReady, isOver })
    if (!isOver()) await warnOfBlockedPartitions(Object.keys(this.partitionAssignment.next()?.all ?? {}), this.engine)
    return !isOver()
  }

  /** Aborts the signal of a job that this worker is running or has prefetched. Does nothing for other jobs. */
  cancel(id: JobId): void {
    const actor = this.keeper.actors.find(({ job, isOver }) => job.id === id && !isOver)
    this.engine.inContext(() => actor?.abort(cancellationOf(id)))
  }

  /** Resolves when the running handlers fit the new limits, or larger limits that were set since, or the worker stops. */
  async resize(options: ResizeOptions): Promise<void> {
    const size = resized(this.size, options, this.settings)
    this.size = size
    this.engine.inContext(() => {
      this.devices.resize(size.resources)
      this.pool?.resize(size.concurrency)
      this.features.resize(size)
      this.heartbeats.heartbeatNow()
    })
    const fits = ({ active, concurrency }: Dispatcher): boolean =>
      active <= Math.max(size.concurrency, concurrency) && !this.features.admission?.capacity.isOverbooked
    await Promise.race([this.dispatcher.until(fits).then(() => this.devices.whenSettled()), this.stopped.promise])
  }

  /**
   * Stops claiming, waits for handlers until the deadline, then aborts and releases the remaining jobs. See `Shutdown`.
   */
  stop(deadlineMs: number = DEFAULTS.stopDeadlineMs): Promise<void> {
    return this.engine.inContext(() => {
      const drained = this.shutdown.drain(deadlineMs)
      if (this.stopping !== null) return this.stopping
      this.stopping = this.shutDown(drained)
      this.leaveTopics()
      return this.stopping
    })
  }

  /**
   * Prompts other workers to reassign this worker's partitions. Called when it stops, and again after its last job
   * finishes.
   */
  private leaveTopics(): void {
    if (this.partitionAssignment.isMember) this.heartbeats.heartbeatNow()
  }

  private async shutDown(drained: Promise<void>): Promise<void> {
    this.waitingSlots.stop()
    for (const sweep of this.idleSweeps) sweep.stop()
    this.shutdownSignal.onShutdown()
    await drained
    this.shutdownSignal.stop()
    if (this.dispatcher.isQuiet) this.leaveTopics()
    else this.heartbeats.giveUpOnStore()
    this.stopListening()
    this.updates.stop()
    await this.supervisor.stop()
    const tempDirsRemoved = this.tempDirs.stop()
    if (tempDirsRemoved !== null) await tempDirsRemoved
    const { dependencyResolver, timers } = this.engine
    if (this.dispatcher.isQuiet && this.tasks.size > 0)
      await Promise.race([Promise.all(this.tasks), delay(DEFAULTS.stopSilenceMs, timers, true)])
    if (this.dispatcher.isQuiet && dependencyResolver.isBusy) await flushBriefly(dependencyResolver, timers)
    this.stopped.resolve()
    await delay(0, timers)
  }

  private track(task: Promise<void>): void {
    this.tasks.add(task)
    void task.then(() => this.tasks.delete(task))
  }

  private onAcknowledged({ actor, ack }: PendingAck, ackResult: AckResult): void {
    // A job that lost its lease in quarantine is released, but must still be reported as lost.
    const wasLost = ack.kind === 'release' && ack.started && actor.abortedBy?.code === 'LEASE_LOST'
    if (ackResult === 'leaseLost' || ackResult === 'gone' || (wasLost && ackResult === 'applied')) {
      this.onLeaseLost(actor)
      return
    }
    const state = actor.lifecycle.send(ackResult === 'cancelled' ? 'cancel' : eventOf(ack))
    this.engine.meter.on?.ended(actor.job, ack, state, this.engine.clock.now())
    this.engine.attemptCounts.ended(actor.job, ack.durationMs, state)
    if (this.isObserved(ack.kind, state)) {
      const fields = attemptFields(actor, ack, state)
      logAttempt(this.engine.logger, fields)
      this.events.emitAttemptEvents(ack.kind, fields, actor.job.payload)
    }
    if (state !== 'completed' && state !== 'dlq' && state !== 'cancelled') return
    if (state === 'completed' && ackResult === 'alreadyApplied') this.track(actor.env.unreadSignals.check(actor.job))
    if (ack.kind === 'complete' && ack.effects !== undefined) this.onEffectsApplied(actor, ack.effects)
    this.engine.onFinished(actor.job.id)
    const schedule = originOf(actor.job.metadata)?.schedule
    if (schedule?.isAwaited === true) this.scheduler.onRunFinished(schedule.id)
  }

  private onEffectsApplied({ env }: JobActor, effects: CompletionEffects): void {
    // The claim in the same call may have run before the new jobs were stored.
    if (effects.jobs.length > 0) this.dispatcher.wake()
    const cleanup = env.entities.afterCommit(effects)
    if (cleanup !== null) this.track(cleanup)
  }

  /** False for a successful attempt that is neither logged nor listened to. Its event fields need not be built. */
  private isObserved(kind: Ack['kind'], state: JobState): boolean {
    if (kind !== 'complete' || state !== 'completed') return true
    return this.events.has('completed') || this.engine.logger.isLevelEnabled('debug')
  }

  private onDeadlined(ids: readonly JobId[]): void {
    this.track(this.engine.lateHooks.afterDeadline(ids))
    this.unattended.deadLettered(ids, DEADLINE_PASSED)
  }

  private onReaped(reaped: Reaped): void {
    const { kind } = reaped.ack
    if (kind === 'requeue' || kind === 'release') this.dispatcher.wake()
    this.unattended.reaped(reaped)
  }

  private onLeaseLost({ job }: JobActor): void {
    this.engine.meter.on?.lost(job)
    this.engine.logger.warn({ job_id: job.id, attempt: job.attempt }, 'a lease was lost; the outcome was not stored')
    this.events.emit('lost', runningFields(job, this.settings.id))
  }

  private onBlocked(blockedMs: number): void {
    this.dispatcher.onBlocked(blockedMs)
    this.engine.meter.on?.blocked(blockedMs)
    this.engine.logger.warn(
      { blocked_ms: Math.round(blockedMs), worker_id: this.settings.id },
      'the event loop was blocked',
    )
    this.events.emit('blocked', { blockedMs, workerId: this.settings.id })
  }

  private onCallFailed(error: HoldfastError): void {
    // A long-lived worker waits for the store to reopen, but `runUntilEmpty` must return.
    if (error.code === 'STORE_MOVED' && this.settings.isOneShot) this.fatalError = error
    this.engine.warn({ code: error.code, err: error.message }, 'the store call to acknowledge and claim jobs failed')
    this.events.emit('error', error)
  }

  /** Number of abandoned handlers that are still running. */
  get lostSlots(): number {
    return this.lostSlotTracker.count
  }

  /** The pool replaces up to `max(2, concurrency)` abandoned threads or processes. More could exhaust memory. */
  private get hasTooManyLostSlots(): boolean {
    return this.lostSlotTracker.isolatedCount >= Math.max(2, this.dispatcher.concurrency)
  }

  private onSlotChanged(slot: LostSlot, change: 'lost' | 'recovered'): void {
    const { jobId, type, attempt, where } = slot
    const fields = { job_id: jobId, type, attempt, where, lost_slots: this.lostSlotTracker.count }
    if (change === 'lost') {
      this.engine.logger.warn(fields, 'a handler could not be stopped; its slot is lost until the handler finishes')
      this.features.admission?.keepFor(slot)
    } else this.features.admission?.release(slot)
    this.dispatcher.wake()
    const event = { ...slot, workerId: this.settings.id, lostSlots: this.lostSlotTracker.count }
    this.events.emit(change === 'lost' ? 'slotLost' : 'slotRecovered', event)
  }

  /** The error that made the worker stop claiming, or null. */
  get fatal(): HoldfastError | null {
    if (this.fatalError !== null || !this.hasTooManyLostSlots) return this.fatalError
    return new HoldfastError(
      'INTERNAL',
      `${this.lostSlotTracker.isolatedCount} handler threads or processes cannot be terminated; restart this process`,
    )
  }

  private onEscalated(cause: unknown): void {
    const message = 'the worker stopped because an internal component failed repeatedly'
    this.fatalError = new HoldfastError('INTERNAL', message, { cause })
    this.engine.logger.warn({ code: this.fatalError.code, err: message }, 'the worker stopped after a fatal error')
    this.events.emit('error', this.fatalError)
    void this.stop(0)
  }
}

/** Creates the pool of threads and processes for the `inThread` handlers. Returns null if all handlers run inline. */
function newPool(
  { timers, logger, warn }: Pick<Engine, 'timers' | 'logger' | 'warn'>,
  { handlers, concurrency: threads }: WorkerSettings,
  hooks: Pick<PoolOptions<ThreadHandler>, 'lost' | 'devices' | 'onRetry' | 'onStarted' | 'maxRunning'>,
): PoolActor<ThreadHandler> | null {
  const modules = handlers.values().filter((handler): handler is ThreadHandler => handler.kind === 'thread')
  if (modules.length === 0) return null
  const onIdleCrash = (error: unknown): void => logger.warn({ err: error }, 'an idle handler thread or process crashed')
  return new PoolActor({ threads, timers, modules, onIdleCrash, warn, ...hooks })
}

interface UntilEmptyOptions {
  readonly dispatcher: Dispatcher
  /** Releases the children of finished jobs and fires due schedules. Returns true if that made any job ready. */
  readonly makeJobsReady: () => Promise<boolean>
  /** True once the worker is stopping or has failed. */
  readonly isOver: () => boolean
}

/** Resolves when `runUntilEmpty()` is done. The dispatcher claims nothing afterwards. */
async function untilEmpty({ dispatcher, makeJobsReady, isOver }: UntilEmptyOptions): Promise<void> {
  await dispatcher.until(({ isIdle }) => isIdle || isOver())
  while (!isOver()) {
    const { started } = dispatcher.counts
    const hasNewJobs = await makeJobsReady()
    const answered = dispatcher.counts.answered + (hasNewJobs ? 1 : 0)
    if (hasNewJobs) dispatcher.wake()
    // A notification may have triggered a claim in the meantime. The claimed jobs must run here, because another
    // `runUntilEmpty` may have seen an empty queue and returned.
    await dispatcher.until(({ isIdle, counts }) => (isIdle && counts.answered >= answered) || isOver())
    if (!hasNewJobs && dispatcher.isIdle && dispatcher.counts.started === started) break
  }
  dispatcher.drain()
}

const hasFewAttempts = (retry: RetryOption | null | undefined): boolean =>
  typeof retry === 'object' && retry !== null && retry.attempts < PREFETCH_ATTEMPTS_MIN

/**
 * Chooses how many jobs a worker may prefetch. By default, a worker does not prefetch if one of its retry policies has
 * few attempts, or a definition has a low `maxCrashes`. A job can inherit these limits without the store knowing, and
 * the reaper would then charge the job for a crash although it had not started.
 */
function prefetchLimitOf(settings: WorkerSettings, storeDefault: number = DEFAULTS.prefetch): number {
  const { prefetch, retry, queueRetry, handlers } = settings
  if (prefetch !== null) return prefetch
  const policies = [retry, ...queueRetry.values(), ...handlers.values().map(({ contract }) => contract.retry)]
  const hasFewCrashes = handlers.values().some(({ contract }) => contract.maxCrashes < DEFAULTS.maxCrashes)
  return policies.some(hasFewAttempts) || hasFewCrashes ? 0 : storeDefault
}
