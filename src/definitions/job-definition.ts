/**
 * Job definitions, handlers and retry policies. A job definition does not import its handler, so producers and workers
 * can share it.
 */

import type { StandardSchemaV1 } from '@standard-schema/spec'
import { invalidArgument } from '../core/errors.ts'
import type { Failure, JobId, RetryPolicy } from '../core/job.ts'
import type { LaneAlias } from '../core/lane-aliases.ts'
import {
  DEFAULTS,
  LIMITS,
  parseInteger,
  parseJobType,
  parseName,
  parseNumber,
  refuseUnknown,
} from '../core/options/config.ts'
import type { FailureHooks } from '../core/origin.ts'
import { type Duration, parseDuration, parseLease, parseTimeout } from '../core/time/duration.ts'
import type { Instant, LibraryInstant } from '../core/time/instant.ts'
import { type BatchOptions, type BatchSettings, parseBatch } from './batch-options.ts'
import { type ConcurrencyKeyContract, parseConcurrencyKeyContract } from './concurrency-key.ts'
import {
  type DeduplicationChoice,
  type DeduplicationContract,
  type KeyFunction,
  type ParsedDeduplication,
  parseDeduplicationContract,
} from './deduplication.ts'
import type { AfterChoice, ParentJob } from './dependencies.ts'
import { type HookContract, parseHookContract } from './failure-hooks.ts'
import { type Isolation, type IsolationOptions, parseIsolation, parseModule } from './isolation.ts'
import { parseSchema } from './schema.ts'
import type { StepContext } from './step.ts'
import type { EventPlace, PublishOptions } from './stream.ts'
import type { SubJobOptions, SubJobResult } from './sub-jobs.ts'
import { parseTopicContract, type TopicChoice, type TopicContract, type TopicKey } from './topic.ts'

/**
 * Add your own fields to this interface with TypeScript declaration merging to set the type of `ctx.context` in all
 * handlers.
 */
// biome-ignore lint/suspicious/noEmptyInterface: users extend it by declaration merging
export interface AppContext {}

/** The job information that a retry policy function receives when a job fails for the first time. */
export interface RetryPolicyContext<Context = AppContext> extends LaneAlias {
  /** The id of the job. */
  readonly jobId: JobId
  /** The job type. */
  readonly type: string
  /** The queue of the job. */
  readonly queue: string
  /** The number of the attempt that failed, starting at 1. */
  readonly attempt: number
  /** The `metadata` that the job was enqueued with, or null. */
  readonly metadata: Readonly<Record<string, unknown>> | null
  /** The worker's `context` option. */
  readonly context: Context
}

/**
 * A retry policy, or a function that chooses one at the job's first failure. The chosen policy is stored with the job.
 */
export type RetryOption =
  RetryPolicy | ((error: Failure, context: RetryPolicyContext) => RetryPolicy | Promise<RetryPolicy>)

/**
 * Options of a job definition, passed to `defineJob()`. `enqueue()` can override any of these options for a single job,
 * except the schemas, the hooks and `lease`.
 */
export interface ContractOptions<
  InputSchema extends StandardSchemaV1 = StandardSchemaV1,
  OutputSchema extends StandardSchemaV1 = StandardSchemaV1,
> extends TopicContract<StandardSchemaV1.InferInput<InputSchema>>,
    ConcurrencyKeyContract<StandardSchemaV1.InferInput<InputSchema>>,
    DeduplicationContract<StandardSchemaV1.InferInput<InputSchema>>,
    HookContract<StandardSchemaV1.InferInput<InputSchema>> {
  /**
   * Schema of the input: any Standard Schema v1 (https://standardschema.dev). The input is validated at enqueue, and
   * again before the handler runs.
   */
  readonly input?: InputSchema
  /**
   * Schema of the handler's return value. If the value does not match or cannot be stored, the job fails with
   * BAD_OUTPUT and is not retried. Without this schema, a job never fails because of its return value.
   */
  readonly output?: OutputSchema
  /** The queue for jobs of this type. Default `default`. */
  readonly queue?: string
  /**
   * Retry policy, or a function that chooses one. If omitted, the policy of the queue or the worker applies. If they
   * have none, the job gets 7 attempts, with exponential backoff from 2 s to 15 min and ± 20 % jitter.
   */
  readonly retry?: RetryOption
  /** Time limit for one attempt. Default 0, which means no limit. */
  readonly timeout?: Duration
  /** Number of consecutive crashes after which a job is dead-lettered, even if it has attempts left. Default 3. */
  readonly maxCrashes?: number
  /** How long the output of a job is retained. 0 stores no output. Default: as long as the job. */
  readonly keepResult?: Duration
  /**
   * Lease duration for this job type, minimum 100 ms. If the worker does not renew the lease in time, another worker
   * can claim the job. Default: the worker's `lease`. A job is always claimed with the worker's `lease`, and the worker
   * then renews it immediately with this duration. A worker whose own copy of the job definition omits this option
   * keeps using its `lease`.
   */
  readonly lease?: Duration
}

/**
 * A job definition, as returned by `defineJob()`. `Input` is the type that producers enqueue, and `Parsed` is the
 * validated input that the handler receives. `Returned` is the handler's return type, and `Output` is the validated
 * value that `result()` returns.
 */
export interface JobContract<Input = unknown, Parsed = Input, Output = unknown, Returned = Output> {
  /** The name of the job type. */
  readonly type: string
  /** The default queue for jobs of this type. */
  readonly queue: string
  /** The `retry` option, or null to use the policy of the queue or the worker. */
  readonly retry: RetryOption | null
  /** Time limit for one attempt in milliseconds, or null if the definition sets none. */
  readonly timeoutMs: number | null
  /** Number of consecutive crashes after which a job is dead-lettered. */
  readonly maxCrashes: number
  /** How long the output is retained, in milliseconds. Null means that it is retained as long as the job. */
  readonly keepResultMs: number | null
  /** Lease duration in milliseconds, or null to use the worker's `lease`. */
  readonly leaseMs: number | null
  /** The input schema, or null. */
  readonly input: StandardSchemaV1 | null
  /** The output schema, or null. */
  readonly output: StandardSchemaV1 | null
  /** The topic that orders jobs of this type by key, if any. When it is set, `queue` has the same value. */
  readonly topic?: string
  /** Returns the ordering key for an input. Set only with `topic`. */
  readonly key?: (input: never) => TopicKey
  /** Returns the concurrency key for an input, if the definition sets one. */
  readonly concurrencyKey?: (input: never) => string | null
  /** The validated `unique` option, if any. */
  readonly unique?: NonNullable<ParsedDeduplication<KeyFunction>['unique']>
  /** The validated `debounce` option, if any. */
  readonly debounce?: NonNullable<ParsedDeduplication<KeyFunction>['debounce']>
  /** The validated `onDead` and `onCancelled` options, if any. */
  readonly hooks?: FailureHooks
  /** Carries the type parameters for the compiler. Never present at run time. */
  readonly types?: {
    readonly input: Input
    readonly parsed: Parsed
    readonly output: Output
    readonly returned: Returned
    // A method keeps job definitions covariant in `Input`, while `HookJob` compares this parameter strictly.
    accepts(input: Input): void
  }
}

const CONTRACT_OPTIONS = new Set([
  ...['input', 'output', 'queue', 'retry', 'timeout', 'maxCrashes', 'keepResult', 'lease'],
  ...['topic', 'key', 'concurrencyKey', 'unique', 'debounce', 'onDead', 'onCancelled'],
])

/** The options of a job definition whose input type is given as a type parameter and not inferred from a schema. */
type Untyped<Input, Without extends string = never> = Omit<
  ContractOptions,
  'key' | 'concurrencyKey' | 'unique' | 'debounce' | 'onDead' | 'onCancelled' | Without
> &
  TopicContract<Input> &
  ConcurrencyKeyContract<Input> &
  DeduplicationContract<Input> &
  HookContract<Input>

/**
 * Defines a job type. The input and output types are inferred from the schemas. Without schemas, pass them as type
 * parameters. Throws INVALID_NAME, INVALID_DURATION or INVALID_ARGUMENT with a message that names the invalid option.
 */
export function defineJob<
  InputSchema extends StandardSchemaV1,
  OutputSchema extends StandardSchemaV1 = StandardSchemaV1,
>(
  type: string,
  options: ContractOptions<InputSchema, OutputSchema> & { readonly input: InputSchema },
): JobContract<
  StandardSchemaV1.InferInput<InputSchema>,
  StandardSchemaV1.InferOutput<InputSchema>,
  StandardSchemaV1.InferOutput<OutputSchema>,
  StandardSchemaV1.InferInput<OutputSchema>
>
/**
 * Defines a job type with an input schema and an explicit output type: `defineJob<{ to: string }, Receipt>('mail', {
 * input: schema })`.
 */
export function defineJob<Input, Output, Parsed = Input>(
  type: string,
  options: Untyped<Input> & { readonly input: StandardSchemaV1<Input, Parsed>; readonly output?: never },
): JobContract<Input, Parsed, Output>
export function defineJob<OutputSchema extends StandardSchemaV1>(
  type: string,
  options: Omit<ContractOptions<StandardSchemaV1, OutputSchema>, 'input'> & { readonly output: OutputSchema },
): JobContract<unknown, unknown, StandardSchemaV1.InferOutput<OutputSchema>, StandardSchemaV1.InferInput<OutputSchema>>
export function defineJob<Input = unknown, Output = unknown>(
  type: string,
  options?: Untyped<Input, 'input'>,
): JobContract<Input, Input, Output>
export function defineJob(type: string, options: ContractOptions = {}): JobContract {
  parseJobType(type)
  refuseUnknown(options, CONTRACT_OPTIONS, `defineJob('${type}')`)
  const { maxCrashes = DEFAULTS.maxCrashes } = options
  const topic = parseTopicContract(options, type)
  return Object.freeze({
    type,
    queue: options.queue === undefined ? (topic.topic ?? DEFAULTS.queue) : parseName(options.queue, 'queue'),
    retry: options.retry === undefined ? null : parseRetryOption(options.retry),
    timeoutMs: options.timeout === undefined ? null : parseTimeout(options.timeout, 'timeout'),
    maxCrashes: parseInteger(maxCrashes, 'maxCrashes', 1, LIMITS.attempts),
    keepResultMs: options.keepResult === undefined ? null : parseDuration(options.keepResult, 'keepResult'),
    leaseMs: options.lease === undefined ? null : parseLease(options.lease, 'lease'),
    input: options.input === undefined ? null : parseSchema(options.input, 'input'),
    output: options.output === undefined ? null : parseSchema(options.output, 'output'),
    ...topic,
    ...parseConcurrencyKeyContract(options),
    ...parseDeduplicationContract(options, type),
    ...parseHookContract(options, type),
  })
}

const parseRetryOption = (option: RetryOption): RetryOption =>
  typeof option === 'function' ? option : parseRetryPolicy(option, 'retry')

/**
 * The logger of a handler. On the main thread, it is a pino child logger. In a thread, it is an object with the same
 * logging methods. Lines at level `info` and above are also stored with the job. See the worker option `keepLogs` and
 * `hf.logs()`.
 */
export interface JobLogger {
  trace(fields: object | string, message?: string): void
  debug(fields: object | string, message?: string): void
  info(fields: object | string, message?: string): void
  warn(fields: object | string, message?: string): void
  error(fields: object | string, message?: string): void
  fatal(fields: object | string, message?: string): void
}

/** The second argument of a handler. It is the same for inline handlers and handlers in threads. */
export interface JobContext<Context = AppContext> extends LaneAlias, StepContext {
  /** The id of the job. */
  readonly jobId: JobId
  /** The job type. */
  readonly type: string
  /** The queue of the job. */
  readonly queue: string
  /** Attempt number, starting at 1. */
  readonly attempt: number
  /**
   * Maximum number of attempts. The value can change after the first failure, because Holdfast chooses the job's retry
   * policy at that point.
   */
  readonly maxAttempts: number
  /** True if the job will not be retried when this attempt fails. */
  readonly isLastAttempt: boolean
  /**
   * Increases each time the job is claimed. You can use it as a fencing token for external resources, as long as the
   * store's clock does not go backwards.
   */
  readonly leaseEpoch: number
  /** The id of the worker that runs the job. */
  readonly workerId: string
  /**
   * Aborts on a timeout, the deadline, cancellation, a lost lease or shutdown. `signal.reason` is a HoldfastError that
   * says why.
   */
  readonly signal: AbortSignal
  /** The job's `deadline`, or null if it has none. */
  readonly deadlineAt: Date | null
  /** The id of the schedule that created the job, or null. */
  readonly scheduleId: string | null
  /**
   * The time for which a schedule created the job, or null if no schedule created it. Retries and replays keep the same
   * value.
   */
  readonly scheduledFor: Date | null
  /** The `metadata` that the job was enqueued with, or null. */
  readonly metadata: Readonly<Record<string, unknown>> | null
  /** The trace id of the job, or null. */
  readonly traceId: string | null
  /**
   * On the main thread, this is the worker's `context` option. In a thread, it is the value that the module's `setup()`
   * returned.
   */
  readonly context: Context
  /** Writes to the worker's log. Lines at level `info` and above are also stored with the job (see `keepLogs`). */
  readonly log: JobLogger
  /**
   * Reports the job's progress as any serializable value, which replaces the previous value. Resolves when the value is
   * stored. A call within 250 ms of the previous write resolves immediately instead. Its value is stored when the 250
   * ms have passed, or when the attempt ends if that is sooner. Rejects with LEASE_LOST if the lease is lost, and with
   * STORE_UNAVAILABLE or STORE_TIMEOUT if the store is unavailable for longer than `callDeadline`.
   */
  progress(value: unknown): Promise<void>
  /**
   * Appends any serializable value to the job's live output, which `hf.watch()` reads. Viewers receive every value, in
   * order, and all values are stored before the job completes. Awaiting the promise is optional: it provides
   * backpressure, and resolves immediately unless more than 256 KiB are waiting to be stored.
   *
   * Rejects with BAD_EMIT if the value cannot be serialized, is larger than `payloadBytesMax`, or takes the job's output
   * beyond 16 MiB. The job is then dead-lettered, even if you catch the error. Rejects with LEASE_LOST if the lease is
   * lost.
   */
  emit(value: unknown): Promise<void>
  /**
   * Enqueues another job. The enqueue is not rolled back if this attempt fails. Inside a step, the job gets a default
   * `idempotencyKey`, so that repeating the step creates no duplicate. A unique or debounced job uses its own key instead.
   */
  enqueue<Input>(
    job: JobContract<Input, never, unknown, never> | JobContract<Input, unknown, unknown, unknown> | string,
    input: Input,
    options?: EnqueueOptions,
  ): Promise<{ readonly id: JobId; readonly deduplicated: boolean }>
  /**
   * Runs a sub-job and returns its output. The sub-job is enqueued exactly once. This job is suspended meanwhile, as in
   * `sleep`, and holds no worker slot. `name` is a step name. Rejects with INVOKE_FAILED if the sub-job is
   * dead-lettered, cancelled or removed.
   */
  invoke<Input, Output, Settle extends boolean = false>(
    name: string,
    job: JobContract<Input, never, Output, never> | JobContract<Input, unknown, Output, unknown> | string,
    input: Input,
    options?: InvokeOptions<Settle>,
  ): Promise<Settle extends true ? SubJobResult<Output> : Output>
  /**
   * Runs one sub-job for each of up to 10,000 inputs, like `invoke`, and returns their outputs in input order. Rejects
   * with PAYLOAD_TOO_LARGE if the outputs total more than four times the maximum payload size (4 MiB by default).
   */
  invokeMany<Input, Output, Settle extends boolean = false>(
    name: string,
    job: JobContract<Input, never, Output, never> | JobContract<Input, unknown, Output, unknown> | string,
    inputs: readonly Input[],
    options?: InvokeManyOptions<Settle>,
  ): Promise<(Settle extends true ? SubJobResult<Output> : Output)[]>
  /**
   * Publishes an event to a stream, in the same way as `stream.publish()`. The event is not rolled back if this attempt
   * fails.
   */
  publish(stream: string, type: string, value: unknown, options?: PublishOptions): Promise<EventPlace>
  /** Returns the jobs that this job depends on (its parents) with their outputs, in the order of the `after` option. */
  parents(): Promise<readonly ParentJob[]>
}

/**
 * Options of one job. They take precedence over the job definition, the queue's defaults and the worker's defaults, in
 * that order.
 */
export interface EnqueueOptions extends TopicChoice, AfterChoice, DeduplicationChoice {
  /** The queue for this job. Default: the queue of the job definition. */
  readonly queue?: string
  /** Jobs with a higher priority run first. Any 32-bit signed integer. Default 0. */
  readonly priority?: number
  /** Delays the job by this duration, measured on the store's clock. */
  readonly delay?: Duration
  /** The earliest time at which the job runs. A time in the past means now. */
  readonly runAt?: Instant | LibraryInstant
  /**
   * After this time the job is not started, and a running attempt is aborted. The job is then dead-lettered with
   * DEADLINE_EXCEEDED.
   */
  readonly deadline?: Instant | LibraryInstant
  /** Time limit for one attempt. 0 means no limit. Default: the value in the job definition. */
  readonly timeout?: Duration
  /** Retry policy for this job. Policy functions are accepted only by job definitions and workers. */
  readonly retry?: RetryPolicy
  /** Maximum number of attempts, including the first. */
  readonly maxAttempts?: number
  /**
   * Number of consecutive crashes after which the job is dead-lettered, even if it has attempts left. Default: the
   * value in the job definition, or 3.
   */
  readonly maxCrashes?: number
  /**
   * Deduplicates jobs. While a job with this key is stored in the queue, `enqueue()` returns that job instead of
   * creating another.
   */
  readonly idempotencyKey?: string | null
  /**
   * Groups jobs for fairness, limits and pauses, for example by tenant (see `setPolicy` and `setKeyPolicy`). At most 256
   * bytes. Default: the key from the job definition. Null means no key.
   */
  readonly concurrencyKey?: string | null
  /** A JSON object for your own use, included in job lists. At most 16 KiB. */
  readonly metadata?: Readonly<Record<string, unknown>>
  /**
   * A trace id that appears in `ctx`, job records and log lines. Default: the `traceId` property of `metadata` or of
   * the input, if present.
   */
  readonly traceId?: string
  /** How long the output is retained. 0 stores no output. Default: as long as the job. */
  readonly keepResult?: Duration
}

/** Options of `ctx.invoke`. The options of `enqueue()` apply, except those for deduplication and dependencies. */
export interface InvokeOptions<Settle extends boolean = boolean>
  extends SubJobOptions<Settle>,
    Omit<EnqueueOptions, 'idempotencyKey' | keyof DeduplicationChoice | keyof AfterChoice> {
  /** Pass null to invoke a job whose definition sets `unique`. A sub-job is never deduplicated. */
  readonly unique?: null
  /** Pass null to invoke a job whose definition sets `debounce`. */
  readonly debounce?: null
}

/** Options of `ctx.invokeMany`. They apply to every sub-job of the call. */
export interface InvokeManyOptions<Settle extends boolean = boolean> extends InvokeOptions<Settle> {
  /** The maximum number of sub-jobs that have started and not finished. They start in input order. Default: no limit. */
  readonly concurrency?: number
}

/** A handler that runs on the main thread, as returned by `handle()` and `handleBatch()`. */
export interface InlineHandler<Context = AppContext> {
  /** Distinguishes this handler from a `ThreadHandler`. */
  readonly kind: 'inline'
  /** The definition of the job type that it handles. */
  readonly contract: JobContract
  /** The handler function. */
  readonly run: (input: unknown, context: JobContext<Context>) => unknown
  /** Set by `handleBatch()`. `run` then takes the arguments of a batch handler. */
  readonly batch?: BatchSettings
}

/** A handler that runs in a thread or child process, as returned by `inThread()`. */
export interface ThreadHandler {
  /**
   * Distinguishes this handler from an `InlineHandler`. The value is `thread` even if the handler runs in a child
   * process.
   */
  readonly kind: 'thread'
  /** The definition of the job type that it handles. */
  readonly contract: JobContract
  /** The `file:` URL of the handler module. */
  readonly module: URL
  /** Where the module runs, and its resource limits. */
  readonly isolation: Isolation
  /** Set if the module handles jobs in batches. */
  readonly batch?: BatchSettings
}

/** Options of `inThread()`. */
export interface ThreadOptions extends IsolationOptions {
  /** Runs the jobs in batches, like `handleBatch()`. The module's default export then takes `(jobs, ctx)`. */
  readonly batch?: BatchOptions
}

export type Handler<Context = AppContext> = InlineHandler<Context> | ThreadHandler

/**
 * Creates an inline handler for a job definition. The function runs on the main thread, so use `inThread()` for
 * CPU-bound work.
 */
export function handle<Input, Parsed, Output, Context = AppContext, Returned = Output>(
  contract: JobContract<Input, Parsed, Output, Returned>,
  handler: (input: Parsed, context: JobContext<Context>) => Returned | Promise<Returned>,
): InlineHandler<Context>
export function handle(contract: JobContract, handler: unknown, extra?: unknown): InlineHandler {
  requireDefinition(contract, 'handle')
  // Other extra arguments stay ignored, because released programs may pass them.
  if (typeof extra === 'object' && extra !== null && Reflect.get(extra, 'batch') !== undefined) {
    const fix = 'Use handleBatch(job, handler, { size, maxWait }) to receive many jobs in one call'
    throw invalidArgument(`handle('${contract.type}').batch`, `handle() has no options. ${fix}`)
  }
  if (typeof handler !== 'function') throw invalidArgument(`handle('${contract.type}')`, 'expected a function')
  return { kind: 'inline', contract, run: handler as InlineHandler['run'] }
}

/** A job type's name does not identify its queue, so a handler that is registered by name might never receive a job. */
export function requireDefinition(contract: unknown, caller: string): void {
  const isDefinition =
    typeof contract === 'object' && contract !== null && typeof Reflect.get(contract, 'type') === 'string'
  if (!isDefinition)
    throw invalidArgument(`${caller}(job)`, 'expected a job definition from defineJob(), not a job type name')
}

/**
 * Creates a handler that runs a module in a worker thread, or in a child process with `isolation: 'process'`. The
 * handler can be CPU-bound, crash or loop forever without affecting other jobs.
 *
 * The module's default export is the handler, `(input, ctx) => output`. An optional `export async function setup()`
 * runs once per thread or process, and its result becomes `ctx.context`. `module` is a `file:` URL or an absolute path,
 * such as `require.resolve('./handler.js')`.
 *
 * Throws HANDLER_MODULE_INVALID, INVALID_ARGUMENT or INVALID_DURATION.
 */
export function inThread<Input, Parsed, Output, Returned>(
  contract: JobContract<Input, Parsed, Output, Returned>,
  module: URL | string,
  options: ThreadOptions = {},
): ThreadHandler {
  requireDefinition(contract, 'inThread')
  const caller = `inThread('${contract.type}')`
  const isolation = parseIsolation(options, caller)
  const batch = options.batch === undefined ? {} : { batch: parseBatch(options.batch, `${caller}.batch`) }
  return { kind: 'thread', contract: contract as JobContract, module: parseModule(module, caller), isolation, ...batch }
}

/**
 * Builds retry policies. `attempts` includes the first attempt, delays are durations, and `jitter` is a fraction from 0
 * to 1.
 */
export const retry = {
  /**
   * Exponential backoff. The delay starts at `base` and doubles after each failure: `min(cap, base · 2^(n-1))` after
   * the nth failure. `jitter` varies the delay at random in both directions, but never above `cap`. Defaults:
   * `attempts` 7, `base` 2 s, `cap` 15 min, `jitter` 0.2.
   */
  exponential(
    options: {
      readonly attempts?: number
      readonly base?: Duration
      readonly cap?: Duration
      readonly jitter?: number
    } = {},
  ): RetryPolicy {
    refuseUnknown(options, new Set(['attempts', 'base', 'cap', 'jitter']), 'retry.exponential')
    const attempts = options.attempts ?? DEFAULTS.attempts
    const [base, cap] = [options.base ?? DEFAULTS.retryBaseMs, options.cap ?? DEFAULTS.retryCapMs]
    return createPolicy('exponential', attempts, base, cap, options.jitter ?? DEFAULTS.retryJitter)
  },
  /** Retries with the same delay after every failure. */
  fixed: (attempts: number, delay: Duration): RetryPolicy => createPolicy('fixed', attempts, delay, delay, 0),
  /** Retries without a delay. */
  immediate: (attempts: number): RetryPolicy => createPolicy('immediate', attempts, 0, 0, 0),
  /** Runs the job once and never retries it. */
  none: (): RetryPolicy => createPolicy('none', 1, 0, 0, 0),
} as const

function createPolicy(
  kind: RetryPolicy['kind'],
  attempts: number,
  base: Duration,
  cap: Duration,
  jitter: number,
): RetryPolicy {
  return Object.freeze({
    kind,
    attempts: parseInteger(attempts, 'retry.attempts', 1, LIMITS.attempts),
    baseMs: parseDuration(base, 'retry.base'),
    capMs: parseDuration(cap, 'retry.cap'),
    jitter: parseNumber(jitter, 'retry.jitter', 0, 1),
  })
}

const POLICY_KINDS = new Set<unknown>(['exponential', 'fixed', 'immediate', 'none'])

/**
 * Validates a policy from user code, which may not have been built with `retry`. Throws INVALID_ARGUMENT naming
 * `field`.
 */
export function parseRetryPolicy(value: unknown, field: string): RetryPolicy {
  if (typeof value !== 'object' || value === null || !('kind' in value) || !POLICY_KINDS.has(value.kind)) {
    throw invalidArgument(field, 'expected a policy made by retry.exponential, fixed, immediate or none')
  }
  const { kind, attempts, baseMs, capMs, jitter } = value as RetryPolicy
  return createPolicy(kind, attempts, baseMs, capMs, jitter)
}

/** The policy that applies if the job, its definition, the queue and the worker do not set one. */
export const DEFAULT_RETRY: RetryPolicy = retry.exponential()
