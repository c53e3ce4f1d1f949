/**
 * One lease: runs the handler once, inline or in a thread, and turns whatever happens into one settlement.
 * States: `held` (granted), `checking` (its input is), `begun` (the handler was called, or is on its way to a thread), `aborting` (its signal
 * fired, the grace is running), `over` (the settlement is decided; what the handler still does changes nothing). What is aborted before
 * its handler begins is over at once, and no handler begins after the attempt's time. It never throws and calls `onOver` exactly once.
 */
import { decodeValue } from '../../backends/codec.ts'
import type { Ack, ClaimedJob } from '../../backends/protocol/index.ts'
import type { TimerHandle } from '../../core/clock.ts'
import { HoldfastError } from '../../core/errors.ts'
import type { Member } from '../../core/in-flight-set.ts'
import type { Failure } from '../../core/job.ts'
import type { LeftOut, Salvaged } from '../../core/values/serializable-output.ts'
import type { Handler, InlineHandler, ThreadHandler } from '../../definitions/job-definition.ts'
import type { ThreadRun } from '../pool/thread-run.ts'
import { limitOf } from './abort-reason.ts'
import {
  type AttemptEnvironment,
  ackFailure,
  ackRelease,
  ackSuccess,
  ackSuspension,
  type Leaving,
  withUpdate,
} from './attempt.ts'
import type { AttemptOwner } from './attempt-owner.ts'
import type { AttemptUpdates } from './attempt-updates.ts'
import { callHandler } from './handler-context.ts'
import { createLifecycle, type Lifecycle } from './lifecycle.ts'
import { keepOutput, tellLeftOut } from './output.ts'
import { AttemptServices } from './thread-services.ts'
import { crossesEncoded, threadTask } from './thread-task.ts'
import { check, failureOf, isThenable, type Schema } from './user-values.ts'

/** What a thread may take to start and to load its module before the timeout of an attempt counts anyway. */
const THREAD_START_MS = 30_000

/** Called once, with what the store is to be told; null when the lease is lost and nothing may be. */
export type OverListener = (actor: JobActor, ack: Ack | null) => void

export interface JobHooks {
  readonly claimedAt: number
  readonly onOver: OverListener
  /** Resolves to the time for which the job must be suspended instead of started, or to 0. Returns null if it needs no check. */
  readonly startDelay: (job: ClaimedJob) => Promise<number> | null
  /** Told the monotonic time at which the attempt's own time is over, grace included; asked before a handler begins late. */
  readonly keeper: {
    limit(actor: JobActor, untilMs: number): void
    afterGap(): Promise<void> | null
  }
}

export class JobActor implements AttemptOwner, Member {
  readonly job: ClaimedJob
  readonly env: AttemptEnvironment
  private startedAt: number
  private readonly claimedAt: number
  private phase: 'held' | 'checking' | 'begun' = 'held'
  readonly lifecycle: Lifecycle
  /** Monotonic time before the request that last granted or renewed the lease was sent; kept by the lease keeper. */
  leaseConfirmedAt: number
  /** Monotonic time beyond which nobody renews, kept by the lease keeper; null: none, and no number is made for most attempts. */
  renewUntil: number | null = null
  /** Where the lease keeper has noted the lease; -1: nowhere. */
  tableSlot = -1
  place = -1
  isOver = false
  private readonly hooks: JobHooks
  private abortReason: HoldfastError | null = null
  private controller: AbortController | null = null
  private timer: TimerHandle = null
  private limit: { readonly reason: HoldfastError; readonly at: number } | null = null
  private thread: ThreadRun | null = null
  private ranMs: number | null = null
  /** Settles when an inline handler that awaits has ended. */
  private pending: unknown = null
  private said: AttemptUpdates | null = null

  constructor(job: ClaimedJob, env: AttemptEnvironment, hooks: JobHooks) {
    this.job = job
    this.env = env
    this.hooks = hooks
    this.startedAt = hooks.claimedAt
    this.leaseConfirmedAt = hooks.claimedAt
    this.claimedAt = hooks.claimedAt
    this.lifecycle = createLifecycle(job.id, 'queued', env.inspect)
    this.lifecycle.send('claim')
  }

  get isInThread(): boolean {
    return this.thread !== null
  }

  get abortedBy(): HoldfastError | null {
    return this.abortReason
  }

  /** Made when the handler says something. */
  get notes(): AttemptUpdates {
    this.said ??= this.env.notes.open(this.job.id, this.job.token, (error) => this.abort(error))
    return this.said
  }

  /** How long the handler has run so far, or ran. */
  get durationMs(): number {
    return this.ranMs ?? this.elapsed()
  }

  start(startedAt: number): void {
    this.phase = 'checking'
    this.startedAt = startedAt
    // @guard cancelled-prefetched-job-never-starts
    if (this.abortReason !== null) {
      this.failed(this.abortReason)
      return
    }
    const handler = this.env.handlers.get(this.job.type)
    if (handler === undefined) {
      const message = `no handler for the job type '${this.job.type}' in ${this.env.workerId}`
      this.fail({ code: 'UNKNOWN_JOB_TYPE', message })
      return
    }
    const delay = this.hooks.startDelay(this.job)
    if (delay === null) this.prepare(handler)
    else void delay.then((delayMs) => this.prepareOrSuspend(handler, delayMs))
  }

  private async prepareOrSuspend(handler: Handler<unknown>, delayMs: number): Promise<void> {
    // The event loop may have been blocked during the check, so the lease may need a renewal.
    await this.hooks.keeper.afterGap()
    if (this.isOver) return
    if (delayMs === 0) this.prepare(handler)
    else this.end(ackSuspension(this.env, this.job, { kind: 'wait', delayMs, awaits: [], seen: 0 }, this.elapsed()))
  }

  private prepare(handler: Handler<unknown>): void {
    this.armTimeout(handler.kind === 'thread' ? THREAD_START_MS : 0)
    if (this.isOver) return
    let input: unknown
    try {
      input = crossesEncoded(handler, this.job) ? this.job.payload : decodeValue(this.job.payload)
    } catch (error) {
      this.fail({ ...failureOf(error, this.env.clock), code: 'BAD_PAYLOAD' })
      return
    }
    const { input: schema } = handler.contract
    if (schema === null) this.run(handler, input)
    else this.validate(schema, handler, input)
  }

  /** Releases the job without using an attempt if its input is still being validated, so that its handler is not called. */
  releaseIfValidating(): void {
    if (this.phase === 'checking' && !this.isOver) this.end(ackRelease(this.env, this.job, null))
  }

  signal(): AbortSignal {
    if (this.controller === null) {
      this.controller = new AbortController()
      if (this.abortReason !== null) this.controller.abort(this.abortReason)
    }
    return this.controller.signal
  }

  /** Fires the signal; with `leaving` the attempt is over, whatever its handler still does. What does not end within the grace is given up (inline) or terminated (thread). */
  abort(reason: HoldfastError, leaving?: Leaving): void {
    const isFirst = this.abortReason === null
    if (this.isOver || (!isFirst && reason.code !== 'LEASE_LOST' && leaving === undefined)) return
    this.abortReason = reason
    if (leaving !== undefined) {
      this.end(ackSuspension(this.env, this.job, leaving, this.elapsed()))
      this.controller?.abort(reason)
      // One that was told to end before hears no second reason.
      if (isFirst) this.thread?.abort({ code: 'SUSPENDED', message: reason.message })
      else this.thread?.kill()
      return
    }
    // A job that is held without having been started ends the moment it is.
    if (this.phase === 'held') return
    // @guard aborted-attempt-never-starts
    if (this.phase === 'checking') {
      this.failed(reason)
      return
    }
    this.controller?.abort(reason)
    this.thread?.abort({ code: reason.code, message: reason.message })
    this.env.timers.clear(this.timer)
    this.timer = this.env.timers.set(() => this.graceIsOver(reason), this.env.killGraceMs)
  }

  /** Its thread will not call the handler: nobody waits until the module is loaded, which has its grace all the same. */
  private unbegun(): void {
    const { thread, env } = this
    if (thread === null || this.isOver || this.abortReason === null) return
    const grace = env.timers.set(() => thread.kill(), env.killGraceMs, true)
    void thread.outcome.then(() => env.timers.clear(grace))
    this.failed(this.abortReason)
  }

  private graceIsOver(reason: HoldfastError): void {
    if (this.isOver) return
    if (this.thread === null) this.giveUp(reason)
    else this.thread.kill()
  }

  private giveUp(reason: HoldfastError): void {
    const { id: jobId, type, attempt } = this.job
    if (isThenable(this.pending)) this.env.lost.add({ jobId, type, attempt, where: 'inline' }, this.pending)
    this.failed(reason)
  }

  /** The timeout runs from the start of the handler; `startMs` is what its thread may take to get there. */
  private armTimeout(startMs: number): void {
    const limit = limitOf(this.job, startMs, () => this.env.clock.monotonic() - this.claimedAt)
    if (limit === null || this.isOver || this.abortReason !== null) return
    const { reason, waitMs } = limit
    this.env.timers.clear(this.timer)
    if (waitMs <= 0) {
      this.abortReason = reason
      this.failed(reason)
      return
    }
    const at = this.env.clock.monotonic() + waitMs
    this.limit = { reason, at }
    this.timer = this.env.timers.set(() => this.abort(reason), waitMs)
    this.hooks.keeper.limit(this, at + this.env.killGraceMs)
  }

  private validate(schema: Schema, handler: Handler<unknown>, input: unknown): void {
    check(schema, input).then(
      (checked) => {
        if (this.isOver) return
        if ('value' in checked) {
          // The loop may have stood still meanwhile.
          const renewal = this.hooks.keeper.afterGap()
          if (renewal === null) this.run(handler, checked.value)
          else void renewal.then(() => this.run(handler, checked.value))
        } else {
          const message = `the input does not satisfy the schema of '${this.job.type}': ${checked.problem}`
          this.fail({ code: 'BAD_PAYLOAD', message })
        }
      },
      (error: unknown) => this.fail({ ...failureOf(error, this.env.clock), code: 'BAD_PAYLOAD' }),
    )
  }

  private run(handler: Handler<unknown>, input: unknown): void {
    if (this.isOver) return
    // Its timer may be late: what came before has taken the loop for itself.
    if (this.limit !== null && this.env.clock.monotonic() >= this.limit.at) {
      this.abort(this.limit.reason)
      return
    }
    this.phase = 'begun'
    if (handler.kind === 'thread') this.runInThread(handler, input)
    else this.runInline(handler, input)
  }

  private runInline(handler: InlineHandler<unknown>, input: unknown): void {
    try {
      const output = callHandler(this, handler, input)
      if (isThenable(output)) {
        this.pending = output.then(
          (value) => this.succeeded(value),
          (error: unknown) => this.failed(error),
        )
      } else this.succeeded(output)
    } catch (error) {
      this.failed(error)
    }
  }

  private runInThread(handler: ThreadHandler, input: unknown): void {
    const { job, env } = this
    if (env.pool === null) {
      this.failed(new HoldfastError('INTERNAL', 'a thread handler without a pool'))
      return
    }
    const calls = {
      onStart: job.timeoutMs === null ? null : () => this.armTimeout(0),
      onUnbegun: () => this.unbegun(),
    }
    const parts = { job, env, claimedAt: this.claimedAt, calls }
    this.thread = env.pool.run(threadTask(handler, input, parts), new AttemptServices(this))
    void this.thread.outcome.then((outcome) => {
      if (outcome.kind === 'succeeded') this.succeeded(outcome.output, outcome.leftOut)
      else this.ended(outcome.failure, outcome.kind === 'unloaded')
    })
  }

  private succeeded(output: unknown, leftOut: LeftOut | null = null): void {
    if (this.isOver) return
    const code = this.abortReason?.code
    if (code === 'TIMEOUT' || code === 'DEADLINE_EXCEEDED' || code === 'LEASE_LOST') {
      this.failed(this.abortReason)
      return
    }
    const schema = this.env.handlers.get(this.job.type)?.contract.output ?? null
    if (schema === null) {
      this.complete({ value: output, leftOut }, false)
      return
    }
    if (leftOut !== null) {
      this.fail({ code: 'BAD_OUTPUT', message: leftOut.why })
      return
    }
    check(schema, output).then(
      (checked) => {
        if ('value' in checked) this.complete({ value: checked.value, leftOut: null }, true)
        else
          this.fail({
            code: 'BAD_OUTPUT',
            message: `the output does not satisfy the schema of '${this.job.type}': ${checked.problem}`,
          })
      },
      (error: unknown) => this.fail({ ...failureOf(error, this.env.clock), code: 'BAD_OUTPUT' }),
    )
  }

  /** A promised output must be there whole; any other is no reason to fail when the work is done. */
  private complete(returned: Salvaged, isPromised: boolean): void {
    if (this.isOver) return
    const { payload: output, leftOut } = keepOutput(this.env, this.job, returned)
    if (leftOut !== null && isPromised) {
      this.fail({ code: 'BAD_OUTPUT', message: leftOut.why })
      return
    }
    if (leftOut !== null) tellLeftOut(this, leftOut)
    this.end(ackSuccess(this.env, this.job, { output, durationMs: this.elapsed() }))
  }

  /** What its steps still bring is kept, unless they were told to end and had their time. */
  private failed(error: unknown): void {
    const steps = this.abortReason === null ? (this.said?.steps?.lastWords() ?? null) : null
    if (steps !== null) void steps.then(() => this.ended(failureOf(error, this.env.clock)))
    else if (!this.isOver) this.ended(failureOf(error, this.env.clock))
  }

  /** An attempt that did not succeed: why it was stopped, if it was, outweighs what the handler threw. */
  private ended(failure: Failure, isUnloaded = false): void {
    if (this.isOver) return
    const reason = this.abortReason
    if (reason?.code === 'LEASE_LOST') this.end(null)
    else if (reason === null ? isUnloaded : reason.code === 'SHUTTING_DOWN')
      this.end(ackRelease(this.env, this.job, this.elapsed()))
    else if (reason === null) this.fail(failure)
    else this.fail({ code: reason.code === 'JOB_CANCELLED' ? 'CANCELLED' : reason.code, message: reason.message })
  }

  private fail(failure: Failure): void {
    if (this.isOver) return
    this.isOver = true
    this.ranMs = this.elapsed()
    this.env.timers.clear(this.timer)
    ackFailure(this.env, this.job, { failure, durationMs: this.ranMs }).then(
      (ack) => this.hooks.onOver(this, withUpdate(ack, this.said?.end() ?? null)),
      (error: unknown) => {
        this.env.logger.error({ err: error, job_id: this.job.id }, 'the outcome of an attempt could not be decided')
        this.hooks.onOver(this, null)
      },
    )
  }

  private end(ack: Ack | null): void {
    this.isOver = true
    this.ranMs = ack?.durationMs ?? this.elapsed()
    this.env.timers.clear(this.timer)
    this.hooks.onOver(this, withUpdate(ack, this.said?.end(ack?.kind === 'complete') ?? null))
  }

  private elapsed(): number {
    return this.env.clock.monotonic() - this.startedAt
  }
}
