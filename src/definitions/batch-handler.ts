/** `handleBatch()`, and the arguments of a batch handler. */
import { invalidArgument } from '../core/errors.ts'
import type { JobId } from '../core/job.ts'
import type { AppContext } from './app-context.ts'
import { type BatchOptions, parseBatch } from './batch-options.ts'
import { type InlineHandler, requireDefinition } from './handler.ts'
import type { JobContext, JobLogger } from './job-context.ts'
import type { JobContract } from './job-definition.ts'
import { HANDLER_OPTIONS, type HandlerOptions, parseHandlerOptions } from './resources.ts'
import { workflowInBatch } from './workflow.ts'

/**
 * One job of a batch. Its outcome is stored when the handler finishes, so do not change an output after you pass it to
 * `complete()`.
 */
export interface BatchJob<Input = unknown, Output = unknown> {
  /** The id of the job. Like `ctx.jobId`, it stays the same in a redrive. */
  readonly id: JobId
  /** The id of the job's record, as in `ctx.recordId`. */
  readonly recordId: JobId
  /** The validated input. */
  readonly input: Input
  /** Attempt number, starting at 1. */
  readonly attempt: number
  /** The `metadata` that the job was enqueued with, or null. */
  readonly metadata: Readonly<Record<string, unknown>> | null
  /** The `concurrencyKey` that the job was enqueued with, or null. */
  readonly concurrencyKey: string | null
  /** The last progress that an earlier attempt of this job has stored, or undefined. */
  readonly lastProgress: unknown
  /** Writes to the worker's log, and stores the line with this job (see `keepLogs`). */
  readonly log: JobLogger
  /**
   * Marks the job as completed. `output` is serialized when the handler finishes, so do not change it before then.
   * Throws INVALID_STATE if you have already called `complete()` or `fail()` for this job.
   */
  complete(...output: undefined extends Output ? [output?: Output] : [output: Output]): void
  /**
   * Marks this job as failed, with the same effect as throwing `error` from a single-job handler. Throws INVALID_STATE
   * if you have already called `complete()` or `fail()` for this job.
   */
  fail(error: unknown): void
}

/** The second argument of a batch handler. It is the same for inline handlers and handlers in threads. */
export interface BatchContext<Context = AppContext>
  extends Pick<
    JobContext<Context>,
    | 'type'
    | 'queue'
    | 'workerId'
    | 'resources'
    | 'context'
    | 'enqueue'
    | 'enqueueMany'
    | 'publish'
    | 'sendEvent'
    | 'take'
  > {
  /**
   * Aborts once all jobs in the batch have been aborted, for example by a timeout or a shutdown. `signal.reason` is a
   * HoldfastError that says why. If one job is cancelled, passes its deadline or loses its lease, the batch keeps
   * running.
   */
  readonly signal: AbortSignal
  /** Writes to the worker's log only. Use `job.log` to store a line with a job. */
  readonly log: JobLogger
  /** Sets the progress of every job in the batch. It also restarts their `progressTimeout`. */
  progress(value: unknown): Promise<void>
  /** Returns a private temporary folder for this call of the handler. It is removed when the call ends. */
  tempDir(): Promise<string>
}

/** A batch handler, such as the default export of a module for `inThread(job, module, { batch })`. */
export type BatchFunction<Input = unknown, Output = unknown, Context = AppContext> = (
  jobs: readonly BatchJob<Input, Output>[],
  context: BatchContext<Context>,
) => unknown

/**
 * Creates a handler that runs on the main thread and receives many jobs in one call. Each call uses one worker slot.
 * Throws INVALID_ARGUMENT or INVALID_DURATION if an option is invalid. All jobs of a call have the same type, queue,
 * timeout and attempt number. An input or output that does not match its schema fails only its own job.
 *
 * The handler can mark each job with `job.complete()` or `job.fail()`. If the handler returns, Holdfast completes every
 * unmarked job without an output, and ignores the return value. If the handler throws, the unmarked jobs fail and are
 * retried in smaller batches.
 */
export function handleBatch<Input, Parsed, Output, Context = AppContext, Returned = Output>(
  contract: JobContract<Input, Parsed, Output, Returned>,
  handler: BatchFunction<NoInfer<Parsed>, NoInfer<Returned>, Context>,
  options: BatchOptions & HandlerOptions,
): InlineHandler<Context> {
  requireDefinition(contract, 'handleBatch')
  const caller = `handleBatch('${contract.type}')`
  if (typeof handler !== 'function') throw invalidArgument(caller, 'expected a function')
  if (contract.workflowSettings !== undefined) throw workflowInBatch(contract)
  const run = handler as unknown as InlineHandler<Context>['run']
  const batch = parseBatch(options, caller, HANDLER_OPTIONS)
  return { kind: 'inline', contract: contract as JobContract, run, batch, ...parseHandlerOptions(options, caller) }
}
