/**
 * Owns the lease of one claimed job. It enforces the timeout and the deadline, handles aborts, and turns the outcome of
 * the attempt into one ack. `HandlerCall` runs the handler.
 *
 * The phases are `claimed` (waiting for a slot), `validating` (the input is being checked) and `running` (the handler
 * was called, or is on its way to a thread). An abort while running fires the signal and starts the grace period. An
 * attempt that is aborted earlier ends without calling the handler, and no handler starts after the timeout or
 * deadline. Once `isOver` is set, nothing that the handler does changes the outcome. The actor never throws, and calls
 * `onOver` exactly once.
 */

import { decodeValue } from '../../backends/codec.ts'
import type { Ack, ClaimedJob, CompletionEffects } from '../../backends/protocol/index.ts'
import { isBlobRef } from '../../backends/value/blob-ref.ts'
import { isUnreadableError, isWrapped, unreadableError } from '../../backends/value/envelope.ts'
import type { TimerHandle } from '../../core/clock.ts'
import { HoldfastError } from '../../core/errors.ts'
import type { Member } from '../../core/in-flight-set.ts'
import type { Failure, JobId, Payload } from '../../core/job.ts'
import { caughtCode } from '../../core/telemetry.ts'
import { withoutProperties, withProperties } from '../../core/values/failure-properties.ts'
import type { Handler } from '../../definitions/handler.ts'
import type { Resources } from '../../definitions/resources.ts'
import { isStartMarker, type StartMarker } from '../../entities/task.ts'
import { EntityCall } from '../entities/entity-call.ts'
import type { RecordRead } from '../entities/entity-service.ts'
import { loadField } from '../kernel/blobs.ts'
import { OutputBuffer } from '../live-output/output-buffer.ts'
import { abortReason, earliestTimeLimit, progressTimedOut } from './abort-reason.ts'
import {
  type AttemptEnvironment,
  ackFailure,
  ackRelease,
  ackSuccess,
  ackSuspension,
  exhaustedFailure,
  type Suspension,
  withUpdate,
} from './attempt.ts'
import { AttemptBlobs, type SlotLender } from './attempt-blobs.ts'
import { isSubJob, warnIfHookMayOverlap } from './attempt-owner.ts'
import type { AttemptUpdates } from './attempt-updates.ts'
import { warnIfKeyMissing, withDefaults } from './definition-defaults.ts'
import { type CallOwner, HandlerCall } from './handler-call.ts'
import { createLifecycle, type Lifecycle } from './lifecycle.ts'
import { ProgressWatch } from './progress-watch.ts'
import { TempDir } from './temp-dirs.ts'
import { failureOf } from './user-values.ts'

/** Threads and batches hold a report back for up to this long, and a thread that then blocks never sends it. */
const REPORT_DELAY_MS = 250

/** How long a job is postponed if its hooks could not be stored, or its progress could not be read. */
const POSTPONE_MS = 1_000

/** Called once with the ack for the store, or with null if the lease is lost and no ack may be sent. */
export type OverListener = (actor: JobActor, ack: Ack | null) => void

/** Creates the call of an attempt. A batch passes its own, so that its jobs share one handler call. */
export type CreateCall = (owner: CallOwner, handler: Handler<unknown>) => HandlerCall

const singleCall: CreateCall = (owner, handler) =>
  handler.entity === undefined ? new HandlerCall(owner, handler) : new EntityCall(owner, handler, handler.entity)

export interface JobHooks {
  readonly claimedAt: number
  readonly onOver: OverListener
  /** Frees the slot and the resources of a finished attempt whose upload fails. `onOver` follows later. */
  readonly leaveSlot?: (actor: JobActor) => void
  readonly slots?: SlotLender | undefined
  /** Called if the job is aborted before it has started. */
  readonly onAbortedEarly?: (actor: JobActor) => void
  /**
   * A replay of a scheduled job may have to wait for other jobs of its schedule, and a unique job for the job that it
   * replaces. Resolves to that delay in milliseconds, or to 0 if the job can start now. Returns null for all other jobs.
   */
  readonly startDelay: (job: ClaimedJob) => Promise<number> | null
  /** Decides the ack of a run that a shutdown has interrupted before it made progress. Never rejects. */
  readonly ackInterruption: (actor: JobActor, release: Extract<Ack, { kind: 'release' }>) => Promise<Ack>
  /**
   * The lease keeper. `limit` sets the monotonic time at which renewals stop, which is the end of the attempt's grace
   * period. `afterGap` renews the leases if the event loop has stalled, and returns null otherwise.
   */
  readonly keeper: {
    limit(actor: JobActor, untilMs: number | null): void
    afterGap(): Promise<void> | null
  }
}

export class JobActor implements CallOwner, Member {
  /** Replaced when the input has been loaded from the blob store. */
  job: ClaimedJob
  declare readonly blobs?: AttemptBlobs
  readonly env: AttemptEnvironment
  readonly recordRead: RecordRead | null
  private startedAt: number
  private phase: 'claimed' | 'validating' | 'running' = 'claimed'
  readonly lifecycle: Lifecycle
  /** The monotonic time just before the last successful claim or renewal was sent. The lease keeper maintains it. */
  leaseConfirmedAt: number
  /**
   * The monotonic time after which the lease is not renewed. The lease keeper maintains it. Most attempts have no
   * limit, and null avoids allocating a number for them.
   */
  renewUntil: number | null = null
  /** The position of this lease in the lease keeper's table, or -1 if it has none. */
  tableSlot = -1
  /** The index of this actor in its `InFlightSet`, or -1 if it is in none. */
  setIndex = -1
  /** The named devices that an inline handler holds, by resource. The dispatcher sets them before the start. */
  devices: Resources | null = null
  isOver = false
  private readonly hooks: JobHooks
  abortedBy: HoldfastError | null = null
  lastProgress: unknown
  declare startMarker?: StartMarker
  /** The encoded form of `lastProgress`, which the handler may modify. */
  private storedProgress: Payload | null = null
  activity: ProgressWatch | null = null
  /** True if the handler failed because the signal of a shutdown ended its program. */
  private wasSignalled = false
  private controller: AbortController | null = null
  private timer: TimerHandle = null
  /** The timeout or the deadline, whichever comes first. `expiresAt` is monotonic. */
  private timeLimit: { readonly reason: HoldfastError; readonly expiresAt: number } | null = null
  private call: HandlerCall | null = null
  private finalDurationMs: number | null = null
  private updateBuffer: AttemptUpdates | null = null
  private folder: TempDir | null = null

  constructor(job: ClaimedJob, env: AttemptEnvironment, hooks: JobHooks) {
    const handler = env.handlers.get(job)
    this.job = withDefaults(job, handler?.contract)
    this.recordRead = handler?.entity === undefined ? null : env.entities.read(job)
    this.env = env
    this.hooks = hooks
    if (env.backend.blobs)
      this.blobs = new AttemptBlobs(env.backend.blobs, this, () => hooks.leaveSlot?.(this), hooks.slots)
    this.startedAt = hooks.claimedAt
    this.leaseConfirmedAt = hooks.claimedAt
    this.lifecycle = createLifecycle(job.id, 'queued', env.inspect)
    this.lifecycle.send('claim')
  }

  /** True from the start of the attempt until it is over. */
  get isActive(): boolean {
    return this.phase !== 'claimed' && !this.isOver
  }

  /** True if the handler was called, but has not changed the job's progress, finished a step or emitted a value. */
  get lacksProgress(): boolean {
    if (this.phase !== 'running' || this.updateBuffer?.hasAdvanced === true) return false
    const reported = this.updateBuffer?.reported ?? null
    if (reported === null) return true
    return this.storedProgress !== null && Buffer.from(reported).equals(Buffer.from(this.storedProgress))
  }

  get isInThread(): boolean {
    return this.call !== null && this.call.thread !== null
  }

  /** Settles when an asynchronous inline handler has finished. Null for other handlers. */
  get inlineResult(): PromiseLike<unknown> | null {
    if (this.call === null || this.isInThread) return null
    return this.call.middleware?.handlerFinished ?? this.call.inlineResult
  }

  get deadlineInMs(): number | null {
    const { deadlineInMs } = this.job
    return deadlineInMs === null ? null : deadlineInMs - (this.env.clock.monotonic() - this.hooks.claimedAt)
  }

  /** Created on first use, because most handlers report nothing. */
  get updates(): AttemptUpdates {
    this.updateBuffer ??= this.env.updates.open(this.job.id, this.job.token, (error) => this.abort(error), this.blobs)
    return this.updateBuffer
  }

  /** How long the attempt has been running, or its final duration once it is over. */
  get durationMs(): number {
    return this.finalDurationMs ?? this.elapsedMs()
  }

  start(startedAt: number, createCall = singleCall): void {
    this.phase = 'validating'
    this.startedAt = startedAt
    // @guard cancelled-prefetched-job-never-starts
    if (this.abortedBy !== null) {
      this.endWithError(this.abortedBy)
      return
    }
    const handler = this.env.handlers.get(this.job)
    if (handler === undefined) {
      const message = `worker ${this.env.workerId} has no handler for the job type '${this.job.type}'`
      this.fail({ code: 'UNKNOWN_JOB_TYPE', message })
      return
    }
    const { hooks } = handler.contract
    const attaching = hooks === undefined ? null : this.env.attachHooks(this.job, hooks)
    if (attaching === null) this.startWith(handler, createCall)
    else void attaching.then((mayStart) => this.startOrRelease(handler, createCall, mayStart))
  }

  private async startOrRelease(handler: Handler<unknown>, createCall: CreateCall, mayStart: boolean): Promise<void> {
    await this.renewIfStalled()
    if (this.isOver) return
    if (mayStart) this.startWith(handler, createCall)
    else this.end({ ...ackRelease(this.env, this.job, null), delayMs: POSTPONE_MS })
  }

  private startWith(handler: Handler<unknown>, createCall: CreateCall): void {
    const exhausted = exhaustedFailure(this.env, this.job)
    // @guard crash-respects-inherited-attempts
    if (exhausted !== null) {
      this.fail(exhausted)
      return
    }
    if (this.blobs !== undefined && isBlobRef(this.job.payload)) {
      void this.loadAndStart(handler, createCall)
      return
    }
    // A payload is still wrapped only if this worker cannot decode it.
    if (isWrapped(this.job.payload)) {
      // Deferred like a failure, because a batch does not expect a job to end while it is being started.
      queueMicrotask(() => this.isOver || this.end(this.postponeAck(unreadableError(this.job.payload), null)))
      return
    }
    warnIfKeyMissing(this.job, handler.contract, this.env.warn)
    this.env.deduplication.check(this.job, handler.contract)
    let delay = this.hooks.startDelay(this.job)
    // This read precedes `prepare`, so that a slow store does not use up the attempt's timeout.
    if (this.job.crashes > 0 && handler.batch === undefined)
      delay = Promise.all([delay, OutputBuffer.withdrawAfterCrash(this)]).then(([delayMs]) => delayMs ?? 0)
    if (this.job.hasProgress === true)
      delay = Promise.all([delay, this.readLastProgress()]).then(([delayMs]) => delayMs ?? 0)
    if (delay === null) this.prepare(handler, createCall)
    else void delay.then((delayMs) => this.prepareOrSuspend(handler, createCall, delayMs))
  }

  /** The input is loaded in the job's slot, so memory follows the slots and not the prefetched jobs. */
  private async loadAndStart(handler: Handler<unknown>, createCall: CreateCall): Promise<void> {
    const job = await loadField(this.env.backend, this.job, 'payload')
    await this.renewIfStalled()
    if (this.isOver) return
    this.job = job
    if (isWrapped(job.payload)) this.end(this.postponeAck(unreadableError(job.payload), null))
    else this.startWith(handler, createCall)
  }

  /** Postpones the job if the read fails, because a handler without its progress would start over. Never rejects. */
  private async readLastProgress(): Promise<void> {
    const { env, job } = this
    let progress: Payload | null
    try {
      progress = await env.lastProgress.read(job.id)
    } catch (error) {
      const failure = failureOf(error, env.clock)
      env.warn(
        { code: caughtCode(failure), err: failure.message, job_id: job.id },
        'postponed a job, because its progress could not be read',
      )
      if (!this.isOver) this.end({ ...ackRelease(env, job, null), delayMs: POSTPONE_MS })
      return
    }
    if (progress === null || this.isOver) return
    this.storedProgress = progress
    try {
      const value = decodeValue(progress)
      if (this.recordRead && isStartMarker(value)) this.startMarker = value
      else this.lastProgress = value
    } catch (error) {
      if (isUnreadableError(error)) this.end(this.postponeAck(error, null))
      else
        this.fail({
          code: 'BAD_PAYLOAD',
          message: `the stored progress is corrupt: ${failureOf(error, env.clock).message}`,
        })
    }
  }

  /** Releases a job whose values this worker cannot decode. `durationMs` is null if the handler was not called. */
  private postponeAck(error: HoldfastError, durationMs: number | null): Ack {
    return { ...ackRelease(this.env, this.job, durationMs), delayMs: this.env.unreadableJobs.report(this.job, error) }
  }

  private async prepareOrSuspend(handler: Handler<unknown>, createCall: CreateCall, delayMs: number): Promise<void> {
    // The event loop may have been blocked during the check, so the lease may need a renewal.
    await this.renewIfStalled()
    if (this.isOver) return
    if (delayMs === 0) this.prepare(handler, createCall)
    else
      this.end(
        ackSuspension(this.env, this.job, { kind: 'wait', delayMs, awaits: [], signalsSeen: 0 }, this.elapsedMs()),
      )
  }

  private prepare(handler: Handler<unknown>, createCall: CreateCall): void {
    // A thread may have to load its module first, and gets a second try. After that, the timeout runs anyway.
    this.armTimeout(handler.kind === 'thread' ? 2 * handler.isolation.setupTimeoutMs : 0)
    if (this.isOver) return
    const { progressTimeoutMs } = handler.contract
    if (progressTimeoutMs !== undefined) this.activity = this.watchProgress(handler, progressTimeoutMs)
    this.call = createCall(this, handler)
    this.call.start()
  }

  /**
   * The lease keeper gets no limit until the watch has fired. A limit would end the lease of a working thread while the
   * event loop is stalled and cannot receive its reports. `maxBlocked` covers an inline handler that never yields.
   */
  private watchProgress({ kind, batch }: Handler<unknown>, progressTimeoutMs: number): ProgressWatch {
    const { clock, timers, killGraceMs } = this.env
    const limitMs = progressTimeoutMs + (kind === 'thread' || batch !== undefined ? REPORT_DELAY_MS : 0)
    const isWaiting = (): boolean => this.updateBuffer?.steps?.isWaiting === true
    const onTimeout = (): void => {
      if (this.abortedBy !== null) return
      const graceEndsAt = clock.monotonic() + killGraceMs
      this.hooks.keeper.limit(this, Math.min(graceEndsAt, this.renewUntil ?? graceEndsAt))
      this.abort(progressTimedOut(this.job, progressTimeoutMs))
    }
    return new ProgressWatch({ clock, timers, limitMs, isWaiting, onTimeout })
  }

  renewIfStalled(): Promise<void> | null {
    return this.hooks.keeper.afterGap()
  }

  begin(): boolean {
    if (this.isOver) return false
    // The timer is late if earlier work has blocked the event loop.
    if (this.timeLimit !== null && this.env.clock.monotonic() >= this.timeLimit.expiresAt) {
      this.abort(this.timeLimit.reason)
      return false
    }
    if (this.phase === 'running') return true
    this.phase = 'running'
    // A thread calls `restartTimeout` once it has loaded its module.
    if (this.activity !== null && this.env.handlers.get(this.job)?.kind === 'inline') this.activity.start()
    this.env.onActive(this.job)
    return true
  }

  /**
   * Releases the job without using an attempt if its input is still being validated, so that its handler is not called.
   */
  releaseIfValidating(): void {
    if (this.phase === 'validating' && !this.isOver) this.end(ackRelease(this.env, this.job, null))
  }

  signal(): AbortSignal {
    if (this.controller === null) {
      this.controller = new AbortController()
      if (this.abortedBy !== null) this.controller.abort(this.abortedBy)
    }
    return this.controller.signal
  }

  tempDir(): Promise<string> {
    this.folder ??= new TempDir(this.env.tempDirs)
    return this.folder.path()
  }

  /**
   * Fires the abort signal. A handler that does not finish within the grace period is abandoned (inline) or terminated
   * (thread). With `suspension`, the attempt ends immediately, whatever the handler still does.
   */
  abort(reason: HoldfastError, suspension?: Suspension): void {
    this.blobs?.onAbort(reason)
    const isFirstAbort = this.abortedBy === null
    // Only a lost lease or a suspension replaces an earlier abort reason.
    const takesEffect = isFirstAbort || reason.code === 'LEASE_LOST' || suspension !== undefined
    if (this.isOver || !takesEffect) return
    // A wait that the handler has left behind must not suspend the job while its middleware is still finishing.
    if (suspension !== undefined && this.call?.middleware?.isInHandler === false) return
    this.abortedBy = reason
    if (suspension !== undefined) {
      this.end(ackSuspension(this.env, this.job, suspension, this.elapsedMs()))
      this.controller?.abort(reason)
      this.call?.middleware?.suspend()
      // A thread accepts only one abort reason, so a thread that was already aborted has to be killed.
      if (isFirstAbort) this.call?.thread?.abort({ code: 'SUSPENDED', message: reason.message })
      else this.call?.thread?.kill()
      return
    }
    // A job that has not started yet fails as soon as `start` is called.
    if (this.phase === 'claimed') {
      this.hooks.onAbortedEarly?.(this)
      return
    }
    // @guard aborted-attempt-never-starts
    if (this.phase === 'validating') {
      this.endWithError(reason)
      return
    }
    if (reason.code === 'LEASE_LOST') warnIfHookMayOverlap(this, 'a handler was still running when it lost its lease')
    this.controller?.abort(reason)
    this.call?.abort(reason)
    this.env.timers.clear(this.timer)
    this.timer = this.env.timers.set(() => this.isOver || this.terminate(reason), this.env.killGraceMs)
  }

  private terminate(reason: HoldfastError): void {
    // This includes threads: a native call, or a request that was already sent, survives the termination.
    warnIfHookMayOverlap(this, 'a handler was still running after killGrace')
    this.call?.terminate(reason)
  }

  restartTimeout(): void {
    this.armTimeout(0)
    this.activity?.start()
  }

  /**
   * Starts the timer for the timeout or deadline. The timeout counts from the start of the handler, and
   * `startupAllowanceMs` is the extra time that a thread gets to reach it.
   */
  private armTimeout(startupAllowanceMs: number): void {
    const limit = earliestTimeLimit(this.job, startupAllowanceMs, this.deadlineInMs)
    if (limit === null || this.isOver || this.abortedBy !== null) return
    this.setTimeLimit(limit.reason, limit.waitMs)
  }

  /** Time spent waiting for the blob store or a named limit is added to the timeout. A deadline does not move. */
  private onTimeLimit(reason: HoldfastError): void {
    const creditMs =
      reason.code === 'TIMEOUT' ? (this.blobs?.takeCredit() ?? 0) + (this.updates.steps?.takeCredit() ?? 0) : 0
    const limit = creditMs > 0 && earliestTimeLimit(this.job, creditMs - (this.job.timeoutMs ?? 0), this.deadlineInMs)
    if (limit) this.setTimeLimit(limit.reason, Math.max(1, limit.waitMs))
    else this.abort(reason)
  }

  private setTimeLimit(reason: HoldfastError, waitMs: number): void {
    this.env.timers.clear(this.timer)
    if (waitMs <= 0) {
      this.abortedBy = reason
      this.endWithError(reason)
      return
    }
    const expiresAt = this.env.clock.monotonic() + waitMs
    this.timeLimit = { reason, expiresAt }
    this.timer = this.env.timers.set(() => this.onTimeLimit(reason), waitMs)
    this.hooks.keeper.limit(this, expiresAt + this.env.killGraceMs)
  }

  complete(output: Payload | null, effects?: CompletionEffects): void {
    if (this.isOver) return
    const detachedStored = this.updateBuffer?.steps?.storeDetached() ?? null
    if (detachedStored === null) this.endWithOutput(output, effects)
    else
      detachedStored.then(
        () => this.endWithOutput(output, effects),
        (error: unknown) => this.endWithError(error),
      )
  }

  private endWithOutput(output: Payload | null, effects: CompletionEffects | undefined): void {
    if (this.isOver) return
    const ack = ackSuccess(this.env, this.job, { output, durationMs: this.elapsedMs() })
    this.end(effects === undefined ? ack : Object.assign(ack, { effects }))
  }

  yieldTo(ids: readonly JobId[]): void {
    if (!this.isOver) this.end({ ...ackRelease(this.env, this.job, null), yieldTo: ids })
  }

  /** Lets running steps finish first, so that their results are stored. An aborted attempt does not wait for them. */
  endWithError(error: unknown): void {
    if (this.isOver) return
    const plain = failureOf(error, this.env.clock)
    const failure = isSubJob(this) ? withProperties(plain, error) : plain
    const stepsDrained = this.abortedBy === null ? (this.updateBuffer?.steps?.drainSteps(failure) ?? null) : null
    if (stepsDrained === null) this.endWithFailure(failure)
    else void stepsDrained.then(() => this.endWithFailure(failure))
  }

  abortIfSignalled(): Promise<void> | null {
    // The grace period of an aborted handler is running, and its error is not stored anyway.
    if (this.abortedBy !== null && this.abortedBy.code !== 'SHUTTING_DOWN') return null
    const isExplained = this.env.shutdownSignal.explains(this.call?.programSignalledAt ?? null)
    if (isExplained === null) return null
    return isExplained.then((isShutdown) => {
      if (!isShutdown) return
      this.wasSignalled = true
      this.abort(
        abortReason('SHUTTING_DOWN', "the signal that stops the worker has ended the job's program", this.job.id),
      )
    })
  }

  endWithFailure(failure: Failure, isUnloaded = false): void {
    if (this.isOver) return
    const signalCheck = failure.snoozeScope === undefined ? this.abortIfSignalled() : null
    if (signalCheck === null) this.endUnsuccessfully(failure, isUnloaded)
    else void signalCheck.then(() => this.endUnsuccessfully(failure, isUnloaded))
  }

  /** If the attempt was aborted, the abort reason takes precedence over the handler's error. */
  private endUnsuccessfully(failure: Failure, isUnloaded: boolean): void {
    if (this.isOver) return
    const reason = this.abortedBy
    // A timeout or shutdown that only cut off the remaining steps must not hide the error that the handler had thrown.
    const isCutOff = reason?.code === 'TIMEOUT' || reason?.code === 'SHUTTING_DOWN'
    const handlerFailure = isCutOff && !this.wasSignalled ? (this.updateBuffer?.steps?.failure ?? null) : null
    // A shutdown, or a handler module that did not load, is not the job's fault. Both release the job.
    const shouldRelease = reason === null ? isUnloaded : reason.code === 'SHUTTING_DOWN'
    if (reason?.code === 'LEASE_LOST') this.end(null)
    else if (handlerFailure !== null) this.fail(handlerFailure)
    else if (shouldRelease) this.end(ackRelease(this.env, this.job, this.elapsedMs()))
    else if (reason === null) this.fail(failure)
    else this.fail({ code: reason.code === 'JOB_CANCELLED' ? 'CANCELLED' : reason.code, message: reason.message })
  }

  fail(failure: Failure): void {
    if (this.isOver) return
    this.close(this.elapsedMs())
    if (failure.code === 'BLOB_UNAVAILABLE' && this.blobs !== undefined)
      this.acknowledge(this.postponeAck(new HoldfastError(failure.code, failure.message), this.durationMs))
    else this.acknowledgeFailure(isSubJob(this) ? failure : withoutProperties(failure))
  }

  private acknowledgeFailure(failure: Failure): void {
    ackFailure(this.env, this.job, { failure, durationMs: this.durationMs }).then(
      (ack) => this.acknowledge(ack),
      (error: unknown) => {
        this.env.logger.error({ err: error, job_id: this.job.id }, 'could not determine the outcome of an attempt')
        this.finish(null)
      },
    )
  }

  private end(ack: Ack | null): void {
    this.close(ack?.durationMs ?? this.elapsedMs())
    if (ack?.kind === 'release' && !ack.yieldTo && this.abortedBy?.code === 'SHUTTING_DOWN' && this.lacksProgress)
      void this.hooks.ackInterruption(this, ack).then((decided) => this.acknowledge(decided))
    else this.acknowledge(ack)
  }

  private close(durationMs: number): void {
    this.isOver = true
    this.blobs?.takeSlotBack()
    this.finalDurationMs = durationMs
    this.env.timers.clear(this.timer)
    this.activity?.stop()
    this.folder?.remove()
  }

  /** Live output that does not fit in the ack is stored first. */
  private acknowledge(ack: Ack | null): void {
    // The lease must last until the remaining values are uploaded, however long the blob store is unavailable.
    if (this.blobs !== undefined) this.hooks.keeper.limit(this, null)
    const drained = ack === null ? null : (this.updateBuffer?.output?.drain(ack) ?? null)
    if (drained === null) this.sendAck(ack)
    else if (this.blobs === undefined) void drained.then(() => this.sendAck(ack))
    else void this.blobs.waitForOutput(drained).then((isStored) => (isStored ? this.sendAck(ack) : this.abandon()))
  }

  /** Releases the job without its pending updates, because a checkpoint must not be stored without its live output. */
  private abandon(): void {
    this.updateBuffer?.end()
    this.finish(ackRelease(this.env, this.job, this.durationMs))
  }

  private sendAck(ack: Ack | null): void {
    const outputError = this.updateBuffer?.output?.error ?? null
    const hasSucceeded = ack?.kind === 'complete' || ack?.kind === 'wait'
    if (outputError === null || !hasSucceeded)
      this.handOver(withUpdate(ack, this.updateBuffer?.end(ack?.kind === 'complete') ?? null))
    else if (outputError.code === 'LEASE_LOST') this.sendAck(null)
    else if (outputError.code === 'VALUE_UNREADABLE' || outputError.code === 'BLOB_UNAVAILABLE')
      this.sendAck(this.postponeAck(outputError, this.durationMs))
    // The handler did not await `ctx.emit`, or ignored its error. Viewers must not take partial output for all of it.
    else this.acknowledgeFailure({ code: outputError.code, message: outputError.message })
  }

  private handOver(ack: Ack | null): void {
    const uploading = ack && this.blobs?.upload(ack)
    if (!uploading) this.finish(ack)
    else
      uploading.then(
        (uploaded) => this.finish(uploaded ?? ackRelease(this.env, this.job, this.durationMs)),
        // The codec has failed, or the client is closed. The dispatcher handles both as it does for a small value.
        () => this.finish(ack),
      )
  }

  private finish(ack: Ack | null): void {
    if (this.blobs !== undefined) this.env.failedUploads.remove(this)
    this.hooks.onOver(this, ack)
  }

  private elapsedMs(): number {
    return this.env.clock.monotonic() - this.startedAt
  }
}
