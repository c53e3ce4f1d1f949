/** What the page is told when it opens: what this store is, and what its user may do. */
import type { Session } from '../api.ts'
import type { Asked, Routes } from './context.ts'

export function sessionOf({ served, access, traceUrl }: Pick<Asked, 'served' | 'access' | 'traceUrl'>): Session {
  const { capabilities, namespace, store, version } = served
  const { name, can, inputs, queues } = access
  return {
    ...{ namespace, store, version, name, inputs, queues, traceUrl, can: [...can] },
    has: {
      schedules: capabilities.schedules,
      topics: capabilities.partitions,
      streams: capabilities.streams,
      limits: capabilities.rateLimits,
      graphs: capabilities.continuations,
    },
    nowMs: served.now(),
  }
}

export const SESSION_ROUTES: Routes = { 'GET session': async (asked) => sessionOf(asked) }
