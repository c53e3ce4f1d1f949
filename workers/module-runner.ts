/**
 * Loads handler modules and runs one attempt at a time, in a thread or in a process. Every outcome of a handler is
 * returned as data and never thrown, unless the handler ends the thread or process. `handler-worker.ts` and
 * `handler-process.ts` each own one runner.
 */
import { setImmediate } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import type { ItemMessage } from '../src/actors/batches/batch-arguments.ts'
import type { RunRequest } from '../src/actors/pool/run-message.ts'
import { HoldfastError } from '../src/core/errors.ts'
import { toFailure } from '../src/core/failure.ts'
import { importModule } from '../src/core/import-module.ts'
import { callMonitored, requireNoFailure } from '../src/core/steps/failure-monitor.ts'
import type { JobContext } from '../src/definitions/job-context.ts'
import { type Middleware, parseMiddleware, withHook } from '../src/definitions/middleware.ts'
import type { ModuleInput } from '../src/entities/exchange.ts'
import type { OpenTransaction } from '../src/transactions/caller-transaction.ts'
import { runBatch } from './batch-runner.ts'
import {
  type ExportedEntity,
  exportedEntities,
  findExportProblem,
  type ModuleHandler,
  runMessage,
} from './entity-runner.ts'
import type { LoadMessage, LoadReply, ModuleUse, RunReply, ThreadData } from './handler-protocol.ts'
import type { MainChannel, TaskScope } from './main-channel.ts'
import { wrapHandler } from './module-middleware.ts'
import {
  decodeInput,
  type PreparedOutput,
  prepareOutput,
  requireBeforeDeadline,
  toHandlerFailure,
} from './run-values.ts'
import type { StartedPrograms } from './started-programs.ts'
import { createContext, type ModuleSetup } from './thread-transport.ts'

interface LoadedModule extends ModuleSetup {
  /** The default export. It is not a function if it comes from `handleEntity`. */
  readonly handler: ModuleHandler
  readonly entities: readonly ExportedEntity[]
  /** The module's middleware that has a `run` hook. */
  readonly runMiddleware: readonly Middleware[]
}

const asObject = (value: unknown): object | null =>
  (typeof value === 'object' && value !== null) || typeof value === 'function' ? value : null

/**
 * Reads an export. A CommonJS module is imported as `default`, and one compiled from ES syntax nests its own `default`
 * inside.
 */
function readExport(namespace: object, key: string): unknown {
  const directExport: unknown = Reflect.get(namespace, key)
  if (typeof directExport === 'function') return directExport
  const defaultExport = asObject(Reflect.get(namespace, 'default'))
  return defaultExport === null ? directExport : Reflect.get(defaultExport, key)
}

/** The module's `transaction` export also receives the result of `setup()`, which usually holds its connection pool. */
function transactionOpenerOf(namespace: object, context: unknown): OpenTransaction | null {
  const open = readExport(namespace, 'transaction')
  return typeof open === 'function' ? (work) => open(work, context) : null
}

function invalidModule(href: string, problem: string, cause?: unknown): HoldfastError {
  const path = fileURLToPath(href)
  return new HoldfastError('HANDLER_MODULE_INVALID', `handler module ${path}: ${problem}`, { cause, details: { path } })
}

const describeError = (error: unknown): string => {
  const failure = toFailure(error)
  return failure.name === undefined ? failure.message : `${failure.name}: ${failure.message}`
}

function readMiddleware(namespace: object, href: string): readonly Middleware[] {
  try {
    return parseMiddleware(Reflect.get(namespace, 'middleware') ?? readExport(namespace, 'middleware'))
  } catch (error) {
    throw invalidModule(href, `invalid export ${toFailure(error).message}`, error)
  }
}

async function importHandlerModule(href: string): Promise<object> {
  try {
    return await importModule(href)
  } catch (error) {
    const isMissing = toFailure(error).code === 'ERR_MODULE_NOT_FOUND' && Reflect.get(Object(error), 'url') === href
    throw invalidModule(href, isMissing ? 'the file does not exist' : `failed to load: ${describeError(error)}`, error)
  }
}

/** Throws if the attempt was aborted or its deadline has passed. */
function requireStartAllowed(scope: TaskScope, startBefore: number | null): void {
  // @guard thread-skips-aborted-attempt
  if (scope.reason !== null) throw scope.reason
  requireBeforeDeadline(startBefore)
}

/** Resolves with the handler's output, or rejects when the job is suspended. */
function awaitUnlessSuspended(scope: TaskScope, output: unknown): unknown {
  if (asObject(output) === null) return output
  return new Promise((resolve, reject) => {
    scope.onSuspend = reject
    // `resolve(output)` would lock the promise to `output`, and a suspension could no longer reject it.
    Promise.resolve(output).then(resolve, reject)
  })
}

const monitored =
  (handler: ModuleHandler, scope: TaskScope): ModuleHandler =>
  (...args) =>
    callMonitored(
      () => handler(...args),
      () => scope.monitor,
    )

/** Returns undefined if the request is for an ordinary job. */
function entityFor({ handler, entities }: LoadedModule, { job }: RunRequest): ExportedEntity | undefined {
  if (typeof handler !== 'function') return entities[0]
  return entities.find(({ entity }) => entity.name === job.type && entity.job.queue === job.queue)
}

/** Distinguishes a failure to load the module from an error of its handler. */
class ModuleLoadError extends Error {}

/** Runs attempts with the modules of one thread or process. */
export class ModuleRunner {
  readonly #modules: readonly string[]
  readonly #uses: readonly ModuleUse[]
  readonly #channel: MainChannel
  readonly #loaded: LoadedModule[] = []
  /** Null in a thread, whose programs outlive it. */
  readonly #programs: StartedPrograms | null

  constructor({ modules, uses }: ThreadData, channel: MainChannel, programs: StartedPrograms | null = null) {
    this.#programs = programs
    this.#modules = modules
    this.#uses = uses
    this.#channel = channel
  }

  async tryLoad(moduleIndex: LoadMessage): Promise<LoadReply> {
    try {
      if (this.#loaded[moduleIndex] === undefined) await this.#load(moduleIndex)
      return null
    } catch (error) {
      return toFailure(error).message
    }
  }

  async run(request: RunRequest): Promise<RunReply> {
    const scope = this.#channel.begin(request.task, request.abort)
    try {
      requireStartAllowed(scope, request.startBefore)
      const input = decodeInput(request)
      const module = this.#loaded[request.module] ?? (await this.#loadFor(scope, request))
      const context = createContext(scope, this.#channel, request, module)
      if (request.reportsStart) this.#channel.post(scope, { type: 'started', task: scope.task })
      const { runMiddleware } = module
      const withHooks = (inner: ModuleHandler): ModuleHandler =>
        runMiddleware.length === 0 ? inner : wrapHandler(monitored(inner, scope), runMiddleware, request, scope)
      const call = (handler: ModuleHandler, value: unknown): unknown =>
        awaitUnlessSuspended(scope, withHooks(handler)(value, context))
      const entity = entityFor(module, request)
      this.#programs?.begin()
      let outcome: PreparedOutput
      if (request.isBatch) outcome = [await runBatch(withHooks(module.handler), input as ItemMessage[], context)]
      else if (entity === undefined) outcome = prepareOutput(await call(module.handler, input))
      else outcome = await runMessage(entity, input as ModuleInput, module.enqueueMiddleware, call)
      if (runMiddleware.length === 0) requireNoFailure(scope.monitor)
      if (scope.detachedSent !== null) await awaitUnlessSuspended(scope, scope.detachedSent)
      this.#warnOfPrograms(context)
      this.#channel.flushAttempt(scope)
      return [scope.sentMessages, ...outcome]
    } catch (error) {
      const failure = toHandlerFailure(scope.monitor?.afterThrow(error) ?? error)
      // Running steps may finish so that their results are stored, unless the attempt was aborted.
      if (scope.drainSteps !== null && scope.reason === null)
        await Promise.allSettled([awaitUnlessSuspended(scope, scope.drainSteps(failure))])
      this.#channel.flushAttempt(scope)
      if (error instanceof ModuleLoadError)
        return [scope.sentMessages, undefined, toFailure(error.cause), undefined, true]
      return [scope.sentMessages, undefined, failure]
    } finally {
      this.#channel.end(scope)
    }
  }

  #warnOfPrograms({ log }: JobContext<unknown>): void {
    const programs = this.#programs?.end() ?? []
    if (programs.length === 0) return
    log.warn(
      { code: 'PROGRAM_LEFT_RUNNING', programs },
      'the handler left a program running, which is killed when its process ends. Await the program, start it in setup(), or start it with detached: true',
    )
  }

  /**
   * Loads the module, then checks for an abort that arrived during the load. A `setup()` can block its thread for a long
   * time.
   */
  async #loadFor(scope: TaskScope, request: RunRequest): Promise<LoadedModule> {
    scope.onAbort = () => this.#channel.post(scope, { type: 'skipped', task: scope.task })
    const module = await this.#load(request.module).catch((cause: unknown) => {
      throw new ModuleLoadError('the module did not load', { cause })
    })
    // The event loop polls for messages between two immediates.
    await setImmediate()
    await setImmediate()
    requireStartAllowed(scope, request.startBefore)
    scope.onAbort = () => undefined
    return module
  }

  #checkExport(href: string, exported: unknown): void {
    for (const use of this.#uses) {
      const problem = use.href === href ? findExportProblem(exported, use) : null
      if (problem !== null) throw invalidModule(href, problem)
    }
  }

  /**
   * Node caches imports, so a module that has thrown while loading keeps throwing for the life of this thread or
   * process.
   */
  async #load(moduleIndex: number): Promise<LoadedModule> {
    const href = this.#modules[moduleIndex]
    if (href === undefined) throw new HoldfastError('INTERNAL', `no handler module has the index ${moduleIndex}`)
    const namespace = await importHandlerModule(href)
    const handler = readExport(namespace, 'default') ?? Reflect.get(namespace, 'default')
    // A function can be checked only after `setup()`, in which a Nest thread module finds its entities.
    if (typeof handler !== 'function') this.#checkExport(href, handler)
    const middleware = readMiddleware(namespace, href)
    const setup = readExport(namespace, 'setup')
    let context: unknown
    try {
      context = typeof setup === 'function' ? await setup() : undefined
    } catch (error) {
      throw invalidModule(href, `its setup() failed: ${describeError(error)}`, error)
    }
    this.#checkExport(href, handler)
    const module: LoadedModule = {
      handler: handler as ModuleHandler,
      entities: exportedEntities(handler),
      runMiddleware: withHook(middleware, 'run'),
      enqueueMiddleware: withHook(middleware, 'enqueue'),
      context,
      transaction: transactionOpenerOf(namespace, context),
      codec: Reflect.get(namespace, 'codec') ?? readExport(namespace, 'codec'),
    }
    this.#loaded[moduleIndex] = module
    return module
  }
}
