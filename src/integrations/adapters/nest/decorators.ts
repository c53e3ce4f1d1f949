/** The decorators. They only record declarations, which the module reads when the application starts. */

import { invalidArgument } from '../../../core/errors.ts'
import { refuseUnknown } from '../../../core/options/config.ts'
import type { Unset } from '../../../core/options/unset.ts'
import type { AppContext } from '../../../definitions/app-context.ts'
import { parseBatch } from '../../../definitions/batch-options.ts'
import {
  type AnyEntity,
  type EntityDefinition,
  parseMessageType,
  type ReplyOf,
  requireEntity,
} from '../../../definitions/entity.ts'
import { requireDefinition } from '../../../definitions/handler.ts'
import type { ContextWithSignals } from '../../../definitions/job-context.ts'
import { HANDLER_OPTIONS, type HandlerOptions, parseHandlerOptions } from '../../../definitions/resources.ts'
import type { SignalSchemas } from '../../../definitions/signals.ts'
import type { BatchContext, BatchJob, BatchOptions, IsolationOptions, JobContract } from '../../../index.ts'
import type { EntityContext } from '../../../rules/entities/context.ts'
import { HOLDFAST } from './options.ts'

/** Options of `@JobHandler()` and `@EntityHandler()`. */
export interface JobHandlerOptions extends HandlerOptions {
  /**
   * Runs the method in a worker thread or a child process. `module` is the absolute path or `file:` URL of a file that
   * exports the result of `threadModule()`. The other options are the isolation options of `inThread()`.
   */
  readonly thread?: (IsolationOptions & { readonly module: URL | string }) | Unset
}

/** Options of `@BatchHandler()`. */
export interface BatchHandlerOptions extends BatchOptions, JobHandlerOptions {}

/** A method decorator that compiles only if the method accepts `Input` and `Context`, and returns `Output`. */
export type HandlerDecorator<Input, Context, Output> = <
  Method extends (input: Input, context: Context) => Output | Promise<Output>,
>(
  prototype: object,
  key: string | symbol,
  // The condition also rejects a parameter type that is too narrow in projects without `strictFunctionTypes`.
  descriptor: TypedPropertyDescriptor<Method> &
    (Method extends (input: infer Accepted, context: never) => unknown
      ? [Input] extends [Accepted]
        ? unknown
        : { readonly methodMustAccept: Input }
      : unknown),
) => void

export interface Declaration {
  readonly contract: JobContract
  readonly key: string | symbol
  readonly batch: BatchOptions | undefined
  readonly thread: JobHandlerOptions['thread']
  /** The `concurrency` and `needs` of the handler. */
  readonly limits: HandlerOptions
  /** Set by `@EntityHandler()`. */
  readonly message?: { readonly entity: AnyEntity; readonly type: string }
}

/** Keyed by prototype and not by function, so that other decorators can wrap the method in any order. */
const declarations = new WeakMap<object, readonly Declaration[]>()

/** Returns the declarations of a prototype and its ancestors. A subclass that decorates a method again replaces them. */
export function findDeclarations(prototype: object | null): readonly Declaration[] {
  if (prototype === null) return []
  const own = declarations.get(prototype) ?? []
  const inherited = findDeclarations(Object.getPrototypeOf(prototype))
  return [...own, ...inherited.filter(({ key }) => !own.some((each) => each.key === key))]
}

function createDecorator(
  caller: string,
  options: JobHandlerOptions,
  target: Pick<Declaration, 'contract' | 'batch' | 'message'>,
) {
  const { thread } = options
  if (thread !== undefined && thread?.module === undefined)
    throw invalidArgument(`${caller}.thread`, "expected { module }, such as { module: require.resolve('./thread') }")
  for (const name of HANDLER_OPTIONS)
    if (thread !== undefined && Reflect.get(thread, name) !== undefined)
      throw invalidArgument(`${caller}.thread.${name}`, `set this option next to thread: { ${name}, thread }`)
  const declaration = { ...target, thread, limits: parseHandlerOptions(options, caller) }
  return (prototype: object, key: string | symbol, descriptor?: { readonly value?: unknown }): void => {
    if (typeof prototype === 'function' || typeof descriptor?.value !== 'function')
      throw invalidArgument(caller, 'expected an instance method of a provider, not a class, property or static method')
    declarations.set(prototype, [...(declarations.get(prototype) ?? []), { ...declaration, key }])
  }
}

const OPTIONS = new Set(['thread', ...HANDLER_OPTIONS])

/**
 * Makes a provider method the handler of a job type. The method receives `(input, ctx)`, like a function that is passed
 * to `handle()`. A request-scoped provider is created for each run of the handler, and `REQUEST` is the job's `ctx`.
 * Each job type can have one handler per queue, so list its class in the `providers` of only one module.
 */
export function JobHandler<Input, Parsed, Output, Returned = Output, Signals extends SignalSchemas = SignalSchemas>(
  job: JobContract<Input, Parsed, Output, Returned, Signals>,
  options: JobHandlerOptions = {},
): HandlerDecorator<Parsed, ContextWithSignals<AppContext, Signals>, Returned> {
  requireDefinition(job, '@JobHandler')
  const caller = `@JobHandler('${job.type}')`
  refuseUnknown(options, OPTIONS, caller)
  return createDecorator(caller, options, { contract: job as JobContract, batch: undefined })
}

/** Makes a provider method the batch handler of a job type. The method receives `(jobs, ctx)`, as in `handleBatch()`. */
export function BatchHandler<Input, Parsed, Output, Returned = Output>(
  job: JobContract<Input, Parsed, Output, Returned>,
  options: BatchHandlerOptions,
): HandlerDecorator<BatchJob<Parsed, Returned>[], BatchContext, unknown> {
  requireDefinition(job, '@BatchHandler')
  const caller = `@BatchHandler('${job.type}')`
  if (typeof options !== 'object' || options === null)
    throw invalidArgument(caller, 'expected options with a batch size, such as { size: 100 }')
  const { thread: _thread, concurrency: _concurrency, needs: _needs, ...batch } = options
  parseBatch(options, caller, [...OPTIONS])
  return createDecorator(caller, options, { contract: job as JobContract, batch })
}

/**
 * Makes a provider method the handler of one message type of an entity. The method receives `(message, ctx)`, as in
 * `handleEntity()`. All methods of an entity must have the same options.
 */
export function EntityHandler<State, Messages, Replies, Parsed, Type extends keyof Parsed & string>(
  entity: EntityDefinition<State, Messages, Replies, Parsed>,
  type: Type,
  options: JobHandlerOptions = {},
): HandlerDecorator<Parsed[Type], EntityContext<State, Messages>, ReplyOf<Replies, Type>> {
  const caller = `@EntityHandler('${requireEntity(entity).name}')`
  refuseUnknown(options, OPTIONS, caller)
  const message = { entity, type: parseMessageType(entity, type) }
  return createDecorator(caller, options, { contract: entity.job, batch: undefined, message })
}

/** The functions that `reflect-metadata` adds. Nest loads that package. */
interface MetadataReflect {
  getMetadata(key: string, target: object): readonly object[] | undefined
  defineMetadata(key: string, value: readonly object[], target: object): void
}

/** The metadata keys of Nest's decorators for routes. */
const ENHANCERS = {
  '@UseGuards()': '__guards__',
  '@UseInterceptors()': '__interceptors__',
  '@UsePipes()': '__pipes__',
  '@UseFilters()': '__exceptionFilters__',
}

/** Returns the decorators of this kind on a method or its class. On a controller class, they are meant for routes. */
export function findEnhancers(prototype: object, key: string | symbol, isController: boolean): string[] {
  const reflect = Reflect as unknown as MetadataReflect
  const targets: object[] = [Reflect.get(prototype, key), ...(isController ? [] : [prototype.constructor])]
  return Object.entries(ENHANCERS)
    .filter(([, metadataKey]) => targets.some((target) => reflect.getMetadata(metadataKey, target) !== undefined))
    .map(([name]) => name)
}

/** The decorators that protect a method. Running it without them would skip a check. */
const CHECKS = ['@UseGuards()', '@UsePipes()'] as const

/** The metadata keys of the methods that Nest itself calls: routes, message patterns, gateway messages and resolvers. */
const ENTRY_POINTS = ['path', 'microservices:pattern', 'websockets:message_mapping', 'graphql:resolver_type']

/** Returns a guard or pipe of the method itself, unless Nest also calls the method and applies it there. */
export function findSkippedCheck(prototype: object, key: string | symbol): string | undefined {
  const reflect = Reflect as unknown as MetadataReflect
  const has = (metadataKey: string): boolean =>
    reflect.getMetadata(metadataKey, Reflect.get(prototype, key)) !== undefined
  return ENTRY_POINTS.some(has) ? undefined : CHECKS.find((name) => has(ENHANCERS[name]))
}

/** Injects the `Holdfast` client into a constructor parameter or a property. It is equivalent to `@Inject(HOLDFAST)`. */
export function InjectHoldfast(): (target: object, key: string | symbol | undefined, index?: number) => void {
  // A decorator cannot wait for `import()`, so this function writes the same metadata as Nest's `Inject`.
  const reflect = Reflect as unknown as MetadataReflect
  const append = (key: string, target: object, entry: object): void =>
    reflect.defineMetadata(key, [...(reflect.getMetadata(key, target) ?? []), entry], target)
  return (target, key, index) => {
    if (index === undefined) append('self:properties_metadata', target.constructor, { key, type: HOLDFAST })
    else append('self:paramtypes', target, { index, param: HOLDFAST })
  }
}
