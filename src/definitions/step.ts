/** What a handler is offered to remember what it has done, to sleep without a slot, and to wait for signals; and what is seen of that later. */

import type { Failure, RetryPolicy } from '../core/job.ts'
import type { Duration } from '../core/time/duration.ts'

/** What the function of a step is told. */
export interface StepInfo {
  readonly name: string
  /** The same in every run of this step, and of no other: an idempotency key for what it does elsewhere. 43 characters that are safe in a header. */
  readonly key: string
  /** 1 for the first call in this run; more only with `retry`. */
  readonly attempt: number
  /** Fires when the step has taken longer than its `timeout`, and with `ctx.signal`. */
  readonly signal: AbortSignal
}

export interface StepOptions {
  /** Repeats the step in place, delays up to 2 minutes. When the budget is used up the failure is stored, and thrown as STEP_FAILED in every run. */
  readonly retry?: RetryPolicy
  /** Fails the step with TIMEOUT. */
  readonly timeout?: Duration
}

export interface WaitForOptions {
  /** How long it waits at most, or until when; up to 10 years. */
  readonly timeout: Duration | Date
  /** Default: the name of the wait. */
  readonly signal?: string
}

/** Steps inside a job: each is done once, whatever ends the run. Only where `capabilities.steps`; elsewhere they reject with UNSUPPORTED. */
export interface StepContext {
  /**
   * Calls `run`, stores what it gives, and resolves with that; a later run gets it without a call. What it throws is thrown and not stored,
   * unless there is a `retry`. A name is used once in a run: 1 to 200 bytes.
   */
  step<T>(name: string, run: (step: StepInfo) => T | Promise<T>, options?: StepOptions): Promise<T>
  /**
   * A step inside a transaction of yours on the database of the store: your rows and its result commit together or not at all. The worker's
   * `transaction` opens it. Only where `capabilities.transactionalEnqueue`; elsewhere UNSUPPORTED.
   */
  transaction<T, Tx = unknown>(name: string, run: (transaction: Tx) => T | Promise<T>): Promise<T>
  /** Waits for so long, or until then; up to 10 years. The job has no slot and no lease meanwhile, and a new run goes on from here. */
  sleep(name: string, until: Duration | Date): Promise<void>
  /** Waits for a signal in the same way and gives its value; `undefined` when the time is over. */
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

/** `open`: a wait that is not over. `lost`: a wait that lost a race and has not been awaited since. */
export type StepOutcome = 'done' | 'failed' | 'timed_out' | 'open' | 'lost'

/** What is stored of a step or a wait. */
export interface StepRecord {
  /** Rises in the order in which they were stored, from 1 and with gaps. */
  readonly number: number
  readonly name: string
  readonly kind: StepKind
  readonly outcome: StepOutcome
  /** When it was stored, by the clock of the store, in epoch milliseconds. */
  readonly at: number
  /** How long it took; null: it is not over. */
  readonly durationMs: number | null
  /** Of the run that stored it; 0: a replay took it over from its source. */
  readonly leaseEpoch: number
  /** What the step gave, or the value of the signal. */
  readonly value: unknown
  readonly failure: Failure | null
}
