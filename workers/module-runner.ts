/**
 * Loads handler modules and runs one attempt at a time, in a thread as in a process. Whatever a handler does short of ending its
 * thread or process comes back as data, never as an exception. Owned by `handler-worker.ts` and `handler-process.ts`.
 */
import { setImmediate } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import type { RunRequest } from '../src/actors/pool/run-message.ts'
import { sharedMonotonic, systemClock } from '../src/core/clock.ts'
import { HoldfastError } from '../src/core/errors.ts'
import { toFailure } from '../src/core/failure.ts'
import { importModule } from '../src/core/import-module.ts'
import { retryDelay } from '../src/core/time/retry-delay.ts'
import { type LeftOut, salvage } from '../src/core/values/serializable-output.ts'
import { fromCloneable } from '../src/core/values/structured-clone.ts'
import type { JobContext } from '../src/definitions/job-definition.ts'
import type { OpenTransaction } from '../src/transactions/caller-transaction.ts'
import { sendable } from './clonable.ts'
import type { LoadMessage, LoadReply, RunReply } from './handler-protocol.ts'
import type { MainChannel, TaskScope } from './main-channel.ts'
import { createContext, type ModuleSetup } from './thread-transport.ts'

interface LoadedModule extends ModuleSetup {
  readonly handler: (input: unknown, context: JobContext<unknown>) => unknown
}

const asObject = (value: unknown): object | null =>
  (typeof value === 'object' && value !== null) || typeof value === 'function' ? value : null

/** A CommonJS module arrives as `default`, and one compiled from ES syntax keeps its own `default` inside. */
function member(namespace: object, key: string): unknown {
  const own: unknown = Reflect.get(namespace, key)
  if (typeof own === 'function') return own
  const inner = asObject(Reflect.get(namespace, 'default'))
  return inner === null ? own : Reflect.get(inner, key)
}

/** Its `transaction` is also given what `setup()` returned, where the pool of a module usually is. */
function openerOf(namespace: object, context: unknown): OpenTransaction | null {
  const open = member(namespace, 'transaction')
  return typeof open === 'function' ? (work) => open(work, context) : null
}

function invalid(href: string, problem: string, cause?: unknown): HoldfastError {
  const path = fileURLToPath(href)
  return new HoldfastError('HANDLER_MODULE_INVALID', `handler module ${path}: ${problem}`, { cause, details: { path } })
}

const messageOf = (error: unknown): string => {
  const failure = toFailure(error)
  return failure.name === undefined ? failure.message : `${failure.name}: ${failure.message}`
}

async function load(href: string): Promise<object> {
  try {
    return await importModule(href)
  } catch (error) {
    const isMissing = toFailure(error).code === 'ERR_MODULE_NOT_FOUND' && Reflect.get(Object(error), 'url') === href
    throw invalid(href, isMissing ? 'the file does not exist' : `it does not load: ${messageOf(error)}`, error)
  }
}

/** Nothing begins once its attempt is over, nor after its deadline, of which the main thread may be too busy to tell. */
function requireTime(scope: TaskScope, startBefore: number | null): void {
  // @guard thread-skips-aborted-attempt
  if (scope.reason !== null) throw scope.reason
  if (startBefore !== null && sharedMonotonic() >= startBefore) {
    throw new HoldfastError('DEADLINE_EXCEEDED', 'the deadline of the job passed before its handler began')
  }
}

/** What is sent of an output: whatever it is, the handler has done its work. */
function readOutput(output: unknown): readonly [output: unknown, failure?: undefined, leftOut?: LeftOut | null] {
  try {
    return [sendable(output, 'output')]
  } catch {
    return readSalvaged(output)
  }
}

function readSalvaged(output: unknown): readonly [output: unknown, failure: undefined, leftOut: LeftOut | null] {
  const { value, leftOut } = salvage(output)
  try {
    return [sendable(value, 'output'), undefined, leftOut]
  } catch (error) {
    return [undefined, undefined, { why: toFailure(error).message, isAll: true }]
  }
}

/** What the handler gives; rejects when it is left where it is. */
function outputOf(scope: TaskScope, output: unknown): unknown {
  if (asObject(output) === null) return output
  return new Promise((resolve, reject) => {
    scope.onLeave = reject
    // A promise that was resolved with another one could not be rejected any more.
    Promise.resolve(output).then(resolve, reject)
  })
}

/** Tells what a module failed with from what its handler throws. */
class NotLoaded extends Error {}

/** The same for an input that is damaged. */
class NotDecoded extends HoldfastError {}

/** Not by the codec, which every thread would have to load. */
function inputOf({ input, isEncoded }: RunRequest): unknown {
  if (!isEncoded) return fromCloneable(input)
  try {
    return JSON.parse(input as string)
  } catch (cause) {
    throw new NotDecoded('STORE_CORRUPT', 'a stored value cannot be decoded', { cause })
  }
}

/** The modules of one thread or process. */
export class ModuleRunner {
  readonly #modules: readonly string[]
  readonly #link: MainChannel
  readonly #loaded: LoadedModule[] = []

  constructor(modules: readonly string[], link: MainChannel) {
    this.#modules = modules
    this.#link = link
  }

  async tryLoad(position: LoadMessage): Promise<LoadReply> {
    try {
      if (this.#loaded[position] === undefined) await this.#load(position)
      return null
    } catch (error) {
      return toFailure(error).message
    }
  }

  async run(request: RunRequest): Promise<RunReply> {
    const scope = this.#link.begin(request.task, request.abort)
    try {
      requireTime(scope, request.startBefore)
      const input = inputOf(request)
      const module = this.#loaded[request.module] ?? (await this.#loadFor(scope, request))
      const context = createContext(scope, this.#link, request, module)
      if (request.reportsStart) this.#link.started(scope)
      const outcome = readOutput(await outputOf(scope, module.handler(input, context)))
      this.#link.conclude(scope)
      return [scope.sent, ...outcome]
    } catch (error) {
      // What its steps still bring is kept, unless they were told to end.
      if (scope.lastWords !== null && scope.reason === null)
        await Promise.allSettled([outputOf(scope, scope.lastWords())])
      this.#link.conclude(scope)
      if (error instanceof NotLoaded) return [scope.sent, undefined, toFailure(error.cause), undefined, true]
      if (error instanceof NotDecoded) return [scope.sent, undefined, { ...toFailure(error), code: 'BAD_PAYLOAD' }]
      const failure = toFailure(error, (delay) => retryDelay(delay, systemClock))
      return [scope.sent, undefined, failure]
    } finally {
      this.#link.end(scope)
    }
  }

  /** What came in meanwhile is heard before the handler may begin: a `setup()` can block its thread for long. */
  async #loadFor(scope: TaskScope, request: RunRequest): Promise<LoadedModule> {
    scope.onAbort = () => this.#link.unbegun(scope)
    const module = await this.#load(request.module).catch((cause: unknown) => {
      throw new NotLoaded('the module did not load', { cause })
    })
    // The loop looks for messages between the one and the other.
    await setImmediate()
    await setImmediate()
    requireTime(scope, request.startBefore)
    scope.onAbort = () => undefined
    return module
  }

  /** Node imports a module once: one that has thrown while it loaded does so for as long as this thread or process lives. */
  async #load(position: number): Promise<LoadedModule> {
    const href = this.#modules[position]
    if (href === undefined) throw new HoldfastError('INTERNAL', `no handler module has the position ${position}`)
    const namespace = await load(href)
    const handler = member(namespace, 'default')
    if (typeof handler !== 'function')
      throw invalid(href, 'expected `export default` of a function (input, ctx) => output')
    const setup = member(namespace, 'setup')
    let context: unknown
    try {
      context = typeof setup === 'function' ? await setup() : undefined
    } catch (error) {
      throw invalid(href, `its setup() failed: ${messageOf(error)}`, error)
    }
    const module: LoadedModule = {
      handler: handler as LoadedModule['handler'],
      context,
      transaction: openerOf(namespace, context),
    }
    this.#loaded[position] = module
    return module
  }
}
