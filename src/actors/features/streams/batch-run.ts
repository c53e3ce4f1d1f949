/**
 * Runs a consumer's handler on one batch of events. Each attempt gets its own context, and failed attempts are retried
 * by the retry policy. A consumer that cannot wait any longer can abandon the run.
 */

import type { StoredEvent } from '../../../backends/protocol/index.ts'
import { decideFailure } from '../../../backends/rules.ts'
import type { InContext } from '../../../core/async-context.ts'
import type { TimerHandle } from '../../../core/clock.ts'
import { HoldfastError } from '../../../core/errors.ts'
import { toFailure } from '../../../core/failure.ts'
import type { Failure } from '../../../core/job.ts'
import type { TimeAndRandom } from '../../../core/random.ts'
import type { Logger } from '../../../core/telemetry.ts'
import { retryDelay } from '../../../core/time/retry-delay.ts'
import type { ConsumeContext, ConsumeHandler, ConsumeSettings } from '../../../definitions/consumer.ts'
import type { JobLogger } from '../../../definitions/job-context.ts'
import { toStreamEvent } from '../../../definitions/stream.ts'
import type { SpanSwitch } from '../../kernel/spans.ts'
import type { Quarantine } from './quarantine.ts'
import type { Slots } from './slots.ts'

/** Describes a failed attempt at a batch of events. */
export interface BatchFailure {
  /** The partition that the events belong to. */
  readonly partition: number
  /** The offset of the first event in the batch. */
  readonly first: number
  /** The offset of the last event in the batch. */
  readonly last: number
  /** Attempt number, starting at 1. */
  readonly attempt: number
  /** The error that failed the attempt. */
  readonly failure: Failure
  /** Milliseconds until the retry, or null if the batch is not retried. */
  readonly retryInMs: number | null
}

/** The dependencies and settings that all batches of a consumer share. */
export interface BatchEnvironment extends TimeAndRandom {
  readonly stream: string
  readonly group: string
  readonly logger: Logger
  readonly inContext: InContext
  readonly settings: ConsumeSettings
  readonly spans: SpanSwitch
  readonly slots: Slots
  readonly quarantine: Quarantine
  readonly handler: ConsumeHandler
  readonly onFailed: (failure: BatchFailure) => void
}

export interface Batch {
  readonly events: readonly StoredEvent[]
  readonly partition: number
  readonly epoch: number
  /** The number of events before this batch that retention deleted before they were consumed. */
  readonly missed: number
  /** Waits before the next attempt. */
  readonly pause: (ms: number) => Promise<void>
  /** Returns true if no further attempt may start, because the consumer is stopping or the lease is lost. */
  readonly isOver: () => boolean
  /**
   * The inverse of `isOver`. It first renews the lease if the process may have been paused for longer than the lease.
   */
  readonly isStillLeased: () => Promise<boolean>
  /** Sets the monotonic time after which the lease thread stops renewing the lease. */
  readonly limitLease: (until: number) => void
  /** Stores whether the quarantined event is running. Null if the batch is not in quarantine. */
  readonly recordRunning: ((isRunning: boolean) => Promise<void>) | null
}

/** The result of a batch. A failure describes the last attempt. An `interrupted` batch is neither done nor failed. */
export type BatchResult = 'done' | 'interrupted' | BatchFailure

class BatchContext implements ConsumeContext {
  readonly stream: string
  readonly group: string
  readonly partition: number
  readonly isLastAttempt: boolean
  readonly epoch: number
  readonly missed: number
  readonly #logger: Logger
  #reason: HoldfastError | null = null
  #controller: AbortController | null = null

  constructor(
    { stream, group, logger, settings }: BatchEnvironment,
    batch: Batch,
    readonly attempt: number,
  ) {
    this.stream = stream
    this.group = group
    this.partition = batch.partition
    this.isLastAttempt = attempt >= settings.retry.attempts
    this.epoch = batch.epoch
    this.missed = batch.missed
    this.#logger = logger
  }

  get signal(): AbortSignal {
    if (this.#controller === null) {
      this.#controller = new AbortController()
      if (this.#reason !== null) this.#controller.abort(this.#reason)
    }
    return this.#controller.signal
  }

  get log(): JobLogger {
    const { stream, group, partition, attempt } = this
    return this.#logger.child({ stream, group, partition, attempt })
  }

  abort(reason: HoldfastError): void {
    this.#reason ??= reason
    this.#controller?.abort(reason)
  }
}

/** The result of one attempt. Null means that the handler succeeded. */
type AttemptResult = { readonly error: unknown } | 'interrupted' | null

export class BatchRun {
  private context: BatchContext | null = null
  private isAborted = false
  /** Stops waiting for the handler, which may keep running. */
  giveUp: () => void = () => {}
  private readonly abandoned = new Promise<void>((resolve) => {
    this.giveUp = resolve
  })
  /** Stops waiting for the quarantine. A handler that has started is not affected. */
  cancel: () => void = () => {}

  constructor(
    private readonly env: BatchEnvironment,
    private readonly batch: Batch,
  ) {}

  /** Aborts the signal of the running handler. */
  abort(reason: HoldfastError): void {
    this.isAborted = true
    this.context?.abort(reason)
    this.cancel()
  }

  async run(): Promise<BatchResult> {
    const { batch } = this
    for (let attempt = 1; ; attempt += 1) {
      const result = await this.runAttempt(attempt)
      if (result === 'interrupted') return result
      if (result === null) return 'done'
      // An error after an abort is the handler's way of stopping, not a failure.
      if (this.isAborted) return 'interrupted'
      const batchFailure = this.describeFailure(result.error, attempt)
      this.env.onFailed(batchFailure)
      if (batchFailure.retryInMs === null) return batchFailure
      if (batch.isOver()) return 'interrupted'
      await batch.pause(batchFailure.retryInMs)
      if (batch.isOver()) return 'interrupted'
    }
  }

  private async runAttempt(attempt: number): Promise<AttemptResult> {
    const { slots, quarantine } = this.env
    const { isStillLeased, recordRunning } = this.batch
    await slots.acquire()
    // A quarantined event is suspected of crashing the process, so it runs while no other handler does.
    const isQuarantined = recordRunning !== null
    const leaveQuarantine =
      (isQuarantined ? null : quarantine.tryEnter()) ?? (await quarantine.enter(isQuarantined, this.whenCancelled()))
    try {
      // Check the lease after the wait for a slot, because that wait can be long.
      if (leaveQuarantine === null || !(await isStillLeased())) return 'interrupted'
      return await (recordRunning === null ? this.callHandler(attempt) : this.callAsSuspect(attempt, recordRunning))
    } finally {
      leaveQuarantine?.()
      slots.release()
    }
  }

  private whenCancelled(): Promise<void> {
    return new Promise((resolve) => {
      this.cancel = resolve
      if (this.batch.isOver()) resolve()
    })
  }

  private async callAsSuspect(
    attempt: number,
    recordRunning: (isRunning: boolean) => Promise<void>,
  ): Promise<AttemptResult> {
    try {
      await recordRunning(true)
      return this.batch.isOver() ? 'interrupted' : await this.callHandler(attempt)
    } finally {
      await recordRunning(false)
    }
  }

  private async callHandler(attempt: number): Promise<AttemptResult> {
    const { env, batch } = this
    try {
      const context = new BatchContext(env, batch, attempt)
      this.context = context
      const events = batch.events.map((event) => toStreamEvent(event, env.stream))
      const start = (): unknown => env.handler(events, context)
      const { timeoutMs } = env.settings
      const run = timeoutMs === null ? start : () => this.withTimeout(start, context, timeoutMs)
      const work = () =>
        Promise.race([Promise.resolve(run()).then(() => null), this.abandoned.then(() => 'interrupted' as const)])
      const { on } = env.spans
      return await env.inContext(on === null ? work : () => on.consume(batch.events, context, work))
    } catch (error) {
      return { error }
    } finally {
      this.context = null
    }
  }

  /** Rejects with TIMEOUT once the limit has passed, whatever the handler returns later. Jobs follow the same rule. */
  private async withTimeout(start: () => unknown, context: BatchContext, timeoutMs: number): Promise<void> {
    const { clock, timers, settings } = this.env
    const { partition, limitLease } = this.batch
    const deadline = clock.monotonic() + timeoutMs
    let hasTimedOut = false
    const timeOut = (): HoldfastError => {
      const message = `the handler ran longer than its timeout of ${timeoutMs} ms`
      const reason = new HoldfastError('TIMEOUT', message, { details: { partition, timeoutMs } })
      hasTimedOut = true
      context.abort(reason)
      return reason
    }
    let timer: TimerHandle = null
    const graceOver = new Promise<void>((resolve) => {
      timer = timers.set(() => {
        timer = timers.set(resolve, settings.killGraceMs)
        timeOut()
      }, timeoutMs)
    })
    // A handler that blocks the event loop finishes before the timer can fire, so the clock is checked too.
    const isLate = (): boolean => hasTimedOut || clock.monotonic() >= deadline
    limitLease(deadline + settings.killGraceMs)
    try {
      await Promise.race([start(), graceOver, this.abandoned.then(() => Promise.reject(context.signal.reason))])
    } catch (error) {
      if (!isLate()) throw error
    } finally {
      timers.clear(timer)
      limitLease(Number.POSITIVE_INFINITY)
    }
    if (isLate()) throw timeOut()
  }

  private describeFailure(thrown: unknown, attempt: number): BatchFailure {
    const { clock, random, settings } = this.env
    const { events, partition } = this.batch
    const failure = toFailure(thrown, (value) => retryDelay(value, clock))
    const attempts = { attempt, maxAttempts: settings.retry.attempts, crashes: 0, maxCrashes: Number.POSITIVE_INFINITY }
    const decision = decideFailure(failure, attempts, settings.retry, random)
    const first = events[0]?.offset ?? 0
    const last = events.at(-1)?.offset ?? first
    const retryInMs = decision.next === 'retry' ? decision.delayMs : null
    return { partition, first, last, attempt, failure, retryInMs }
  }
}
