/** Creates the request-scoped providers of a handler for one job, as Nest does for one HTTP request. */
import type { ContextId, ModuleRef, ModulesContainer } from '@nestjs/core'
import { HoldfastError } from '../../core/errors.ts'
import type { Nest } from './load-nest.ts'

export type NestModule = NonNullable<ReturnType<ModulesContainer['get']>>
export type Wrapper = ReturnType<NestModule['getProviderByKey']>

/** Returns a function that resolves the provider for a job's `ctx`. */
export function scopedResolver(nest: Nest, module: NestModule, wrapper: Wrapper): (ctx: object) => Promise<unknown> {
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
