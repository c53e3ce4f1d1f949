/** Adapts a client to the interface that the dashboard server uses. */
import { VERSION } from '../core/version.ts'
import { type DashboardClient, dashboards } from '../dashboard/server/dashboard.ts'
import type { ClientMethods, DataSource } from '../dashboard/server/data-source.ts'
import { readHeads } from '../explain/step-summaries.ts'
import { toRecords } from '../steps/checkpoint.ts'
import type { Engine } from '../worker/engine.ts'
import { polledCounts } from './cached-counts.ts'
import { withForeignCalls } from './foreign-calls.ts'
import { replayOnce } from './jobs/replay-once.ts'

type Context = Pick<Engine, 'backend' | 'clock' | 'logger' | 'payloadBytesMax'>

/** Adds `dashboard()` and the stubs for other libraries' methods, and freezes the client. */
export const finalizeClient = <Calls extends ClientMethods>(engine: Context, calls: Calls): Calls & DashboardClient =>
  Object.freeze(withForeignCalls({ ...calls, dashboard: dashboards(dataSourceOf(calls, engine), engine.logger) }))

export const dataSourceOf = (
  calls: ClientMethods,
  { backend, clock, payloadBytesMax }: Omit<Context, 'logger'>,
): DataSource => ({
  ...calls,
  replayOnce: (ids, options) => replayOnce(ids, options, { backend, clock, payloadBytesMax }),
  stepHeads: async (job) => (calls.capabilities.steps ? toRecords((await readHeads(job, backend)).steps) : []),
  store: backend.backend.name,
  version: VERSION,
  now: () => clock.now(),
  stats: polledCounts(backend, clock),
  usage: async (queue) => {
    if (!backend.backend.capabilities.rateLimits) return null
    return (await backend.ask('queue.policy', { changes: [], usage: [queue] })).usage[0] ?? null
  },
  publishedAfter: async (positions) => {
    if (positions.length === 0) return []
    const reads = positions.map((position) => ({ ...position, limit: 1 }))
    const { pages } = await backend.ask('stream.read', { reads })
    return pages.map((part) => part?.events[0]?.at ?? null)
  },
  series: (request) => backend.ask('store.series', request),
})
