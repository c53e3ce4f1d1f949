/** `GET session`: describes the store and the current user's permissions. */
import type { Session } from '../api.ts'
import type { RouteContext, Routes } from './context.ts'

export function buildSession(ctx: Pick<RouteContext, 'source' | 'access' | 'traceUrl'>): Session {
  const { source, access, traceUrl } = ctx
  const { capabilities, namespace, store, version } = source
  const { name, can, inputs, queues } = access
  return {
    namespace,
    store,
    version,
    name,
    inputs,
    queues,
    traceUrl,
    can: [...can],
    has: {
      schedules: capabilities.schedules,
      topics: capabilities.partitions,
      streams: capabilities.streams,
      limits: capabilities.rateLimits,
      graphs: capabilities.continuations,
    },
    nowMs: source.now(),
  }
}

export const SESSION_ROUTES: Routes = { 'GET session': async (ctx) => buildSession(ctx) }
