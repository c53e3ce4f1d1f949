/** The public types of durable steps: checkpointed steps, sleeps and signal waits, and the records that they leave. */

import type { Failure, RetryPolicy } from '../core/job.ts'
import type { Duration } from '../core/time/duration.ts'

/** The argument of a step function. */
export interface StepInfo {
  /** The name of the step. */
  readonly name: string
  /**
   * An idempotency key for the step's external side effects. It is unique to this step and the same in every attempt.
   * It has 43 characters and is safe to use in an HTTP header.
   */
  readonly key: string
  /**
   * Attempt number of the step within this run of the job, starting at 1. It increases only if the step has `retry`.
   */
  readonly attempt: number
  /** Aborts when the step exceeds its `timeout`, or when `ctx.signal` aborts. */
  readonly signal: AbortSignal
}

export interface StepOptions {
  /**
   * Retries the step without restarting the job, with delays of up to 2 minutes. After the last attempt the failure is
   * stored, and every run of the job throws it as STEP_FAILED.
   */
  readonly retry?: RetryPolicy
  /** Time limit for the step. When it passes, the step fails with TIMEOUT. */
  readonly timeout?: Duration
}

export interface WaitForOptions {
  /** How long to wait, or the time at which to stop waiting. At most 10 years. */
  readonly timeout: Duration | Date
  /** The name of the signal to wait for. Default: the name of the wait. */
  readonly signal?: string
}

/**
 * Durable steps inside a job. A step whose result is stored does not run again after a crash or retry. These methods
 * reject with UNSUPPORTED unless `capabilities.steps` is set.
 */
export interface StepContext {
  /**
   * Calls `run`, stores its result as a checkpoint, and returns it. Later runs of the job return the checkpoint without
   * calling `run`. An error is rethrown and not stored, unless the step has `retry`. `name` has 1 to 200 bytes and must
   * be unique within a run.
   */
  step<T>(name: string, run: (step: StepInfo) => T | Promise<T>, options?: StepOptions): Promise<T>
  /**
   * Runs a step in a transaction on the store's database, so that your writes and the checkpoint commit atomically. The
   * worker's `transaction` option opens the transaction. Rejects with UNSUPPORTED unless
   * `capabilities.transactionalEnqueue` is set.
   */
  transaction<T, Tx = unknown>(name: string, run: (transaction: Tx) => T | Promise<T>): Promise<T>
  /**
   * Sleeps for a duration or until a date, at most 10 years. The job is suspended and holds no worker slot or lease. It
   * then runs again and continues from this point.
   */
  sleep(name: string, until: Duration | Date): Promise<void>
  /** Suspends the job, like `sleep`, until a signal arrives. Returns the signal's value, or `undefined` on timeout. */
  waitFor<T = unknown>(name: string, options: WaitForOptions): Promise<T | undefined>
  /**
   * Calls all functions and settles like the first one that settles. Waits in the other functions then take no signal and do not wake the job.
   * Use it in place of `Promise.race` when a wait is inside an async function or a `Promise.all`. Steps in the losing functions keep running.
   */
  race<const Branches extends readonly (() => unknown)[]>(
    branches: Branches,
  ): Promise<Awaited<ReturnType<Branches[number]>>>
}

export type StepKind = 'step' | 'transaction' | 'sleep' | 'signal'

/**
 * The outcome of a step or wait. `open` is a wait in progress. `lost` is a wait that lost a race and has not been
 * awaited since.
 */
export type StepOutcome = 'done' | 'failed' | 'timed_out' | 'open' | 'lost'

/** The stored record of a step or wait. */
export interface StepRecord {
  /** Sequence number in the order of storage. It starts at 1 and can have gaps. */
  readonly number: number
  /** The name of the step or wait. */
  readonly name: string
  /** `step`, `transaction`, `sleep`, or `signal` for `waitFor`. */
  readonly kind: StepKind
  /** `done`, `failed`, `timed_out`, `open` for a wait in progress, or `lost` for a wait that lost a race. */
  readonly outcome: StepOutcome
  /** When the record was stored, in epoch milliseconds on the store's clock. */
  readonly at: number
  /** Duration in milliseconds, or null for a wait in progress. */
  readonly durationMs: number | null
  /** The lease epoch of the run that stored the record, or 0 if a replay inherited it from the original job. */
  readonly leaseEpoch: number
  /** The result of the step, or the value of the signal. */
  readonly value: unknown
  /** The error of a failed step, or null. */
  readonly failure: Failure | null
}
