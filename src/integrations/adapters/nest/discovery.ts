/** Finds the decorated methods of an application, and turns them into handlers. */

import { isDeepStrictEqual } from 'node:util'
import type { ContextId, ModuleRef, ModulesContainer } from '@nestjs/core'
import { HoldfastError, invalidArgument } from '../../../core/errors.ts'
import { callAtStart } from '../../../core/steps/direct-path.ts'
import { groupBy } from '../../../core/values/chunks.ts'
import { handleBatch } from '../../../definitions/batch-handler.ts'
import { type Handler, handle, inThread } from '../../../definitions/handler.ts'
import { HANDLER_OPTIONS } from '../../../definitions/resources.ts'
import { handleEntity } from '../../../rules/entities/handler.ts'
import { type Declaration, findDeclarations, findEnhancers, findSkippedCheck } from './decorators.ts'
import type { Nest } from './load-nest.ts'

type Methods = Record<string | symbol, (input: unknown, context: object) => unknown>

export interface HandlerMethod extends Declaration {
  /** Identifies the method in error messages, such as `MailJobs.send in MailModule`. */
  readonly label: string
  /** The decorators of the method or its provider that Nest applies only to routes, such as `@UseGuards()`. */
  readonly ignoredDecorators: readonly string[]
  readonly run: (input: unknown, context: object) => unknown
  /** Set on the entry that represents all methods of an entity. */
  readonly entityHandler?: Handler
}

/**
 * Throws DUPLICATE_HANDLER if two methods, or a method and one of `others`, handle the same type and queue. Throws
 * INVALID_ARGUMENT for a method with a guard or pipe.
 */
export function discoverMethods(nest: Nest, modules: ModulesContainer, others: readonly Handler[]): HandlerMethod[] {
  const methods: HandlerMethod[] = []
  // Factories and `useExisting` can expose one instance under several tokens.
  const seen = new Set<unknown>()
  for (const module of modules.values()) {
    for (const wrapper of [...module.providers.values(), ...module.controllers.values()]) {
      const prototype = findPrototype(wrapper)
      if (prototype === null || wrapper.isAlias || seen.has(wrapper.instance ?? wrapper)) continue
      seen.add(wrapper.instance ?? wrapper)
      for (const declaration of findDeclarations(prototype)) {
        const label = `${prototype.constructor.name}.${String(declaration.key)} in ${module.name}`
        const skippedCheck = findSkippedCheck(prototype, declaration.key)
        if (skippedCheck !== undefined)
          throw invalidArgument(
            label,
            `${skippedCheck} has no effect on a job handler. Remove it, and use the middleware option or an input schema`,
          )
        const ignoredDecorators = findEnhancers(prototype, declaration.key, module.controllers.has(wrapper.token))
        methods.push({
          ...declaration,
          label,
          ignoredDecorators,
          run: bindMethod(nest, module, wrapper, declaration.key),
        })
      }
    }
  }
  const merged = [...groupBy(methods, (method) => method.message?.entity ?? method).values()].map(mergeEntityMethods)
  rejectDuplicates([...merged, ...others.map(({ contract }) => ({ contract, label: 'the handlers option' }))])
  return merged
}

/** An entity is one job type, so its methods form one handler. The method of a job is returned unchanged. */
function mergeEntityMethods(methods: readonly [HandlerMethod, ...HandlerMethod[]]): HandlerMethod {
  const [first] = methods
  if (first.message === undefined) return first
  for (const sameType of groupBy(methods, ({ message }) => message?.type).values()) rejectDuplicates(sameType)
  const optionsOf = ({ thread, limits }: HandlerMethod) => ({ thread, ...limits })
  for (const name of ['thread', ...HANDLER_OPTIONS] as const) {
    const other = methods.find((method) => !isDeepStrictEqual(optionsOf(method)[name], optionsOf(first)[name]))
    if (other !== undefined)
      throw invalidArgument(name, `${first.label} and ${other.label} handle one entity. Give both the same option`)
  }
  const byType = Object.fromEntries(methods.map(({ message, run }) => [message?.type, run]))
  return {
    ...first,
    label: methods.map(({ label }) => label).join(', '),
    ignoredDecorators: [...new Set(methods.flatMap(({ ignoredDecorators }) => ignoredDecorators))],
    entityHandler: handleEntity(first.message.entity, byType, first.limits),
  }
}

/** The `metatype` of a factory provider is the factory, and a value provider has none. */
function findPrototype({ metatype, inject, instance }: Wrapper): object | null {
  if (metatype && !inject) return metatype.prototype ?? null
  return typeof instance === 'object' && instance !== null ? Object.getPrototypeOf(instance) : null
}

/** The method is looked up for each job, so that a test can replace it with a spy. */
function bindMethod(nest: Nest, module: NestModule, wrapper: Wrapper, key: string | symbol): HandlerMethod['run'] {
  const call = (instance: unknown, input: unknown, context: object): unknown =>
    Reflect.apply((instance as Methods)[key] as Methods[string], instance, [input, context])
  if (wrapper.isDependencyTreeStatic() && !wrapper.isTransient)
    return (input, context) => call(wrapper.instance, input, context)
  const resolve = scopedResolver(nest, module, wrapper)
  return async (input, context) => {
    const instance = await resolve(context)
    return callAtStart(() => call(instance, input, context))
  }
}

function rejectDuplicates(handlers: readonly Pick<HandlerMethod, 'contract' | 'label'>[]): void {
  const labels = new Map<string, string>()
  for (const { contract, label } of handlers) {
    const { type, queue } = contract
    const key = `${queue}/${type}`
    const first = labels.get(key)
    if (first !== undefined) {
      const fix = 'Keep one handler, and list its class in the providers of only one module'
      const message = `two handlers for the job type '${type}' in the queue '${queue}': ${first} and ${label}. ${fix}`
      throw new HoldfastError('DUPLICATE_HANDLER', message, { details: { field: 'handlers', type, queue } })
    }
    labels.set(key, label)
  }
}

/** Returns a handler that calls the method on this thread, even if the method has the `thread` option. */
export const toInlineHandler = ({ contract, batch, limits, run, entityHandler }: HandlerMethod): Handler =>
  entityHandler ??
  (batch === undefined ? handle(contract, run, limits) : handleBatch(contract, run, { ...batch, ...limits }))

export function toHandler(method: HandlerMethod): Handler {
  if (method.thread === undefined) return toInlineHandler(method)
  const { module, ...isolation } = method.thread
  const definition = method.message?.entity ?? method.contract
  const { limits, batch } = method
  return inThread(definition, module, { ...isolation, ...limits, ...(batch !== undefined && { batch }) })
}

type NestModule = NonNullable<ReturnType<ModulesContainer['get']>>
type Wrapper = ReturnType<NestModule['getProviderByKey']>

/**
 * Creates the request-scoped providers of a handler for one job, as Nest does for one HTTP request. Returns a function
 * that resolves the provider for a job's `ctx`.
 */
function scopedResolver(nest: Nest, module: NestModule, wrapper: Wrapper): (ctx: object) => Promise<unknown> {
  const moduleRef = module.getProviderByKey<ModuleRef>(nest.core.ModuleRef).instance
  return (ctx) => {
    const contextId = contextIdFor(nest, ctx)
    moduleRef.registerRequestByContextId(requestFor(wrapper, contextId, ctx), contextId)
    return moduleRef.resolve(wrapper.token, contextId, { strict: true })
  }
}

/** Applies the application's `ContextIdStrategy`. If it throws, only the jobs that need a durable provider fail. */
function contextIdFor({ core: { ContextIdFactory } }: Nest, ctx: object): ContextId {
  try {
    return ContextIdFactory.getByRequest(ctx)
  } catch (cause) {
    const contextId = ContextIdFactory.create()
    contextId.getParent = ({ isTreeDurable }) => {
      if (isTreeDurable) throw cause instanceof TypeError ? expectsHttpRequest(cause) : cause
      return contextId
    }
    return contextId
  }
}

function expectsHttpRequest(cause: TypeError): HoldfastError {
  const problem = `the handler needs a durable provider, but the ContextIdStrategy failed: ${cause.message}`
  const fix = "For a job, attach() receives the job's ctx as its request. Read the tenant from request.metadata"
  return new HoldfastError('INVALID_STATE', `${problem}. ${fix}`, { cause })
}

/** The value of `REQUEST`. A durable provider outlives the job, so it gets only the payload of the strategy. */
function requestFor(wrapper: Wrapper, { getParent, payload }: ContextId, ctx: object): unknown {
  if (getParent === undefined) return ctx
  if (wrapper.isDependencyTreeDurable()) return payload
  return Object.assign(ctx, Object.fromEntries(Object.entries(payload ?? {}).filter(([key]) => !(key in ctx))))
}
