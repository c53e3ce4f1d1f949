/** The handle that `enqueue()` returns. It has the job's id, and gives access to its result, progress and live output. */

import type { JobId, JobState } from '../../core/job.ts'
import { refuseUnknown } from '../../core/options/config.ts'
import type { Unset } from '../../core/options/unset.ts'
import { type Duration, parseDuration } from '../../core/time/duration.ts'
import type { JobContract } from '../../definitions/job-definition.ts'
import type { SentValue, SignalSchemas } from '../../definitions/signals.ts'
import { addForeignJobCalls } from '../foreign-calls.ts'
import type { OutputReader } from '../live-output/output-reader.ts'
import { type OutputWatch, Watch, type WatchOptions } from '../live-output/output-watch.ts'
import type { Followed, ProgressFeed, ProgressFeeds } from '../results/progress-feed.ts'
import type { ResultWaiters } from '../results/result-waiters.ts'
import type { SignalOptions, SignalResult, StepClient } from '../steps/step-operations.ts'

const RESULT_TIMEOUT_MS = 60_000
const RESULT_OPTIONS = new Set(['timeout'])
const SIGNAL_OPTIONS = new Set(['key'])

/** Options of `result()`. */
export interface ResultOptions {
  /** How long to wait for the job to finish. 0 checks once without waiting, and `'forever'` sets no limit. Default 60 s. */
  readonly timeout?: Duration | 'forever' | Unset
}

export interface JobHandle<Output = unknown> {
  /** The id of the job. */
  readonly id: JobId
  /**
   * True if no job was created, because another job has the same `idempotencyKey`, `unique` key or `debounce` key. `id`
   * is then the id of that job, and `result()` returns its output.
   */
  readonly deduplicated: boolean
  /** The job's state at the time of the enqueue. Use `hf.get()` for its current state. */
  readonly state: JobState
  /**
   * Waits for the job to finish and returns its output. `timeout` defaults to 60 s. Any number of callers can wait, in
   * any process. Callers that use the same client share their requests to the store. After a redrive, it waits for the
   * new job.
   *
   * Rejects with JOB_DEAD or JOB_CANCELLED if the job did not complete, and `details.failure` then contains the
   * failure. Rejects with RESULT_TIMEOUT if the timeout passes, and `details.state` then contains the job's state.
   * Rejects with RESULT_NOT_KEPT if the output was not retained, and with JOB_NOT_FOUND if the job does not exist.
   * Reading a part of the output that could not be stored, such as a promise, throws RESULT_NOT_KEPT.
   * The error has the stack of this call, `details.jobId`, and `details.jobType` if the client knows the type.
   *
   * For a job from `enqueueTx()`, `result()` also waits for the commit, so do not await it inside the transaction. If
   * the transaction is rolled back, `result()` rejects with RESULT_TIMEOUT, so do not pass `'forever'`.
   *
   * @example
   * const job = await hf.enqueue(sendEmail, { to: 'ada@example.org' })
   * const { messageId } = await job.result({ timeout: '30s' })
   */
  result(options?: ResultOptions): Promise<Output>
  /**
   * Iterates over the values that the job reports with `ctx.progress`, as in
   * `for await (const done of job.progress())`. The loop starts with the latest value and ends when the job finishes.
   * The job can run in any process. Use `result()` to get the outcome. Rejects with JOB_NOT_FOUND if the job does not
   * exist.
   */
  progress<Value = unknown>(): ProgressFeed<Value>
  /** Iterates over the values that the job passes to `ctx.emit`. See `hf.watch()`. */
  watch<Value = unknown>(options?: WatchOptions): OutputWatch<Value>
  /** Sends a signal to the job, after checking it against the `signals` of the job definition. See `hf.signal()`. */
  signal(name: string, value?: unknown, options?: Pick<SignalOptions, 'key'>): Promise<SignalResult>
}

type SignalArguments<Signals> = {
  [Name in keyof Signals & string]: undefined extends SentValue<Signals[Name]>
    ? [name: Name, value?: SentValue<Signals[Name]>, options?: Pick<SignalOptions, 'key'>]
    : [name: Name, value: SentValue<Signals[Name]>, options?: Pick<SignalOptions, 'key'>]
}[keyof Signals & string]

/** The `JobHandle` of a job whose definition has the `signals` option. */
export interface TypedJobHandle<Output, Signals extends SignalSchemas> extends Omit<JobHandle<Output>, 'signal'> {
  /** Sends one of the listed signals. Rejects with INVALID_ARGUMENT or VALIDATION_FAILED, and like `hf.signal()`. */
  signal(...args: SignalArguments<Signals>): Promise<SignalResult>
}

export type JobHandleFor<Output, Signals extends SignalSchemas> = string extends keyof Signals
  ? JobHandle<Output>
  : TypedJobHandle<Output, Signals>

/**
 * The enqueued job that a handle refers to. `isCommitted` is false if the job becomes visible only when its transaction
 * commits.
 */
export interface Enqueued extends Pick<JobHandle, 'id' | 'deduplicated' | 'state'> {
  readonly isCommitted: boolean
  readonly job?: JobContract | string | undefined
}

/** The client's services for awaiting results, progress and live output, and for sending signals. */
export interface Waiters {
  readonly results: ResultWaiters
  readonly feeds: ProgressFeeds
  readonly outputs: OutputReader
  readonly steps: StepClient
}

class Handle<Output> implements JobHandle<Output> {
  readonly id: JobId
  readonly deduplicated: boolean
  readonly state: JobState
  readonly #isCommitted: boolean
  readonly #waiters: Waiters
  readonly #job: Enqueued['job']
  readonly #serverChanges: number

  constructor({ id, deduplicated, state, isCommitted, job }: Enqueued, waiters: Waiters) {
    this.id = id
    this.deduplicated = deduplicated
    this.state = state
    this.#isCommitted = isCommitted
    this.#waiters = waiters
    this.#job = job
    this.#serverChanges = waiters.results.serverChanges
  }

  async result(options: ResultOptions = {}): Promise<Output> {
    const type = typeof this.#job === 'object' ? this.#job.type : this.#job
    const timeoutMs = parseResultTimeout(options)
    return (await this.#waiters.results.wait({
      ...this.#followed,
      type,
      timeoutMs,
      serverChanges: this.#serverChanges,
    })) as Output
  }

  progress<Value>(): ProgressFeed<Value> {
    return this.#waiters.feeds.open(this.#followed) as ProgressFeed<Value>
  }

  watch<Value>(options: WatchOptions = {}): OutputWatch<Value> {
    return new Watch(this.#waiters.outputs, this.#followed, options) as OutputWatch<Value>
  }

  async signal(name: string, value?: unknown, options: Pick<SignalOptions, 'key'> = {}): Promise<SignalResult> {
    refuseUnknown(options, SIGNAL_OPTIONS, 'options')
    const job = this.#job
    return await this.#waiters.steps.signal(
      this.id,
      name,
      value,
      typeof job === 'object' ? { ...options, job } : options,
    )
  }

  get #followed(): Followed {
    return { id: this.id, mayAppear: !this.#isCommitted, wasSeen: this.#isCommitted }
  }
}

addForeignJobCalls(Handle.prototype)

export function createHandle<Output>(enqueued: Enqueued, waiters: Waiters): JobHandle<Output> {
  return new Handle(enqueued, waiters)
}

/** Throws INVALID_ARGUMENT or INVALID_DURATION. */
export function parseResultTimeout(options: ResultOptions): number {
  refuseUnknown(options, RESULT_OPTIONS, 'options')
  const { timeout = RESULT_TIMEOUT_MS } = options
  return timeout === 'forever' ? Number.POSITIVE_INFINITY : parseDuration(timeout, 'timeout', 'forever')
}
