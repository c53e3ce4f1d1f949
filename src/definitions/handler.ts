/** Handlers, which bind a job definition to a function (`handle`) or to a module (`inThread`). */

import { invalidArgument } from '../core/errors.ts'
import type { Unset } from '../core/options/unset.ts'
import type { AppContext } from './app-context.ts'
import { type BatchOptions, type BatchSettings, parseBatch } from './batch-options.ts'
import { type EntityDefinition, isEntityDefinition } from './entity.ts'
import type { DefinitionFor, HandlerModule, OptionsFor } from './handler-module.ts'
import { withInlineOptions } from './inline-options.ts'
import { type Isolation, type IsolationOptions, parseIsolation, parseModule } from './isolation.ts'
import type { ContextWithSignals, JobContext } from './job-context.ts'
import { CONTRACT_OPTIONS, type JobContract } from './job-definition.ts'
import type { Argument, ReturnFor } from './job-types.ts'
import { type HandlerOptions, parseHandlerOptions } from './resources.ts'
import type { SignalSchemas } from './signals.ts'
import { workflowInBatch } from './workflow.ts'

/** A handler that runs on the main thread, as returned by `handle()` and `handleBatch()`. */
export interface InlineHandler<Context = AppContext> extends HandlerOptions {
  /** Distinguishes this handler from a `ThreadHandler`. */
  readonly kind: 'inline'
  /** The definition of the job type that it handles. */
  readonly contract: JobContract
  /** The handler function. */
  readonly run: (input: unknown, context: JobContext<Context>) => unknown
  /** Set by `handleBatch()`. `run` then takes the arguments of a batch handler. */
  readonly batch?: BatchSettings
  /** Set by `handleEntity()`. */
  readonly entity?: EntityDefinition<unknown, unknown>
  /** Set by `handleEntity()`: the message types that have a handler. */
  readonly messageTypes?: readonly string[]
}

/** A handler that runs in a thread or child process, as returned by `inThread()`. */
export interface ThreadHandler extends HandlerOptions {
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
  /** Set if the module handles the messages of an entity. */
  readonly entity?: EntityDefinition<unknown, unknown>
}

/** Options of `inThread()`. */
export interface ThreadOptions extends IsolationOptions, HandlerOptions {
  /** Runs the jobs in batches, like `handleBatch()`. The module's default export then takes `(jobs, ctx)`. */
  readonly batch?: BatchOptions | Unset
}

export type Handler<Context = AppContext> = InlineHandler<Context> | ThreadHandler

/**
 * Creates an inline handler for a job definition. The function runs on the main thread, so use `inThread()` for
 * CPU-bound work.
 *
 * @example
 * const handler = handle(sendEmail, ({ to }, ctx) => mailer.send(to, { signal: ctx.signal }))
 */
export function handle<
  Input,
  Parsed,
  Output,
  Context = AppContext,
  Returned = Output,
  Signals extends SignalSchemas = SignalSchemas,
  Job = JobContract<Input, Parsed, Output, Returned>,
>(
  contract: Argument<Job, JobContract<Input, Parsed, Output, Returned, Signals>>,
  handler: (input: Parsed, context: ContextWithSignals<Context, Signals>) => ReturnFor<Job, Returned>,
  options?: HandlerOptions,
): InlineHandler<Context>
export function handle(contract: JobContract, handler: unknown, options?: unknown): InlineHandler {
  requireDefinition(contract, 'handle')
  const caller = `handle('${contract.type}')`
  if (Reflect.get(Object(options), 'batch') !== undefined) {
    const fix = 'Use handleBatch(job, handler, { size, maxWait }) to receive many jobs in one call'
    throw invalidArgument(`${caller}.batch`, `handle() has no such option. ${fix}`)
  }
  if (typeof handler !== 'function') throw invalidArgument(caller, 'expected a function')
  const inline: InlineHandler = { kind: 'inline', contract, run: handler as InlineHandler['run'] }
  return withInlineOptions(inline, options, caller, ['defineJob()', CONTRACT_OPTIONS])
}

/** A job type's name does not identify its queue, so a handler that is registered by name might never receive a job. */
export function requireDefinition(contract: unknown, caller: string): void {
  if (isEntityDefinition(contract))
    throw invalidArgument(`${caller}(job)`, 'use handleEntity() for an entity definition')
  const isDefinition =
    typeof contract === 'object' && contract !== null && typeof Reflect.get(contract, 'type') === 'string'
  if (!isDefinition)
    throw invalidArgument(`${caller}(job)`, 'expected a job definition from defineJob(), not a job type name')
}

/**
 * Like `inThread(definition, module)`, and checks the module's default export against the definition at compile time:
 * `inThread<typeof import("./resize.js")>(resize, url)`. The handler must accept the job's input and return its output.
 * A batch module also requires the `batch` option.
 */
export function inThread<Module extends HandlerModule = never>(
  definition: NoInfer<DefinitionFor<Module>>,
  module: URL | string,
  ...options: OptionsFor<NoInfer<Module>, ThreadOptions>
): ThreadHandler
/**
 * Creates a handler that runs a module in a worker thread, or in a child process with `isolation: 'process'`. The
 * handler can be CPU-bound, crash or loop forever without affecting other jobs.
 *
 * The module's default export is the handler, `(input, ctx) => output`. An optional `export async function setup()`
 * runs once per thread or process, and its result becomes `ctx.context`. An optional `teardown(context)` runs before
 * that thread or process exits. `module` is a `file:` URL or an absolute path, such as
 * `require.resolve('./handler.js')`. For an entity definition, the default export comes from `handleEntity()`.
 *
 * Node's type stripping needs real file extensions in the imports of a `.ts` module. To build such source with `tsc`,
 * set `"module": "nodenext"` and `"rewriteRelativeImportExtensions": true`.
 *
 * Throws HANDLER_MODULE_INVALID, INVALID_ARGUMENT or INVALID_DURATION.
 *
 * @example
 * const resize = defineJob<{ path: string }>('photo.resize')
 * await hf.worker({ handlers: [inThread(resize, new URL('./resize.js', import.meta.url))] })
 */
export function inThread<Input, Parsed, Output, Returned>(
  definition: JobContract<Input, Parsed, Output, Returned> | EntityDefinition<unknown, unknown>,
  module: URL | string,
  options?: ThreadOptions,
): ThreadHandler
export function inThread(definition: unknown, module: URL | string, options: ThreadOptions = {}): ThreadHandler {
  if (isEntityDefinition(definition)) {
    if (options?.batch !== undefined) throw invalidArgument('batch', 'an entity handles one message at a time')
    return { ...inThread(definition.job, module, options), entity: definition }
  }
  const contract = definition as JobContract
  requireDefinition(contract, 'inThread')
  return moduleHandler(contract, module, options, `inThread('${contract.type}')`)
}

/** `caller` names the call in errors. */
export function moduleHandler(
  contract: JobContract,
  module: URL | string,
  options: ThreadOptions,
  caller: string,
): ThreadHandler {
  const isolation = parseIsolation(options, caller)
  if (options.batch !== undefined && contract.workflowSettings !== undefined) throw workflowInBatch(contract)
  const batch = options.batch === undefined ? {} : { batch: parseBatch(options.batch, `${caller}.batch`) }
  const settings = { module: parseModule(module, caller), isolation, ...batch, ...parseHandlerOptions(options, caller) }
  return { kind: 'thread', contract, ...settings }
}
