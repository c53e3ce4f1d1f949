/** Adapts a client to the interface that the dashboard server uses. */
import { VERSION } from '../core/version.ts'
import { type DashboardClient, dashboards } from '../dashboard/server/dashboard.ts'
import type { ClientMethods, DataSource } from '../dashboard/server/data-source.ts'
import { readHeads } from '../explain/step-summaries.ts'
import { toRecords } from '../steps/checkpoint.ts'
import type { Engine } from '../worker/engine.ts'
import { polledCounts } from './cached-counts.ts'
import { readChildIds, readLinkedJobs, readStates } from './dependencies/linked-jobs.ts'
import { withForeignCalls } from './foreign-calls.ts'
import { replayOnce } from './jobs/replay-once.ts'
import type { ResumeContext } from './subjobs/replay-progress.ts'

/** No job emits this many values, so a query from here returns no chunks. */
const BEYOND_LAST_VALUE = 2 ** 31 - 1

type Context = Pick<Engine, 'clock' | 'logger' | 'middleware'> & ResumeContext

/** Adds `dashboard()` and the stubs for other libraries' methods, and freezes the client. */
export const finalizeClient = <Calls extends ClientMethods>(engine: Context, calls: Calls): Calls & DashboardClient =>
  Object.freeze(withForeignCalls({ ...calls, dashboard: dashboards(dataSourceOf(calls, engine), engine.logger) }))

export const dataSourceOf = (
  calls: ClientMethods,
  { backend, clock, ...resuming }: Omit<Context, 'logger'>,
): DataSource => ({
  ...calls,
  replayOnce: (ids, options) => replayOnce(ids, options, { backend, clock, ...resuming }),
  stepHeads: async (job) => (calls.capabilities.steps ? toRecords((await readHeads(job, backend)).steps) : []),
  linkedJobs: (ids) => readLinkedJobs(ids, backend),
  states: (ids) => readStates(ids, backend),
  childIds: (id, limit) => readChildIds(id, limit, backend),
  hasLiveOutput: async (id) => {
    const { pages } = await backend.ask('job.liveOutput', { queries: [{ id, after: BEYOND_LAST_VALUE }] })
    return (pages[0]?.last ?? 0) > 0
  },
  store: backend.backend.name,
  version: VERSION,
  storeBytes: async () => {
    const { bytes } = (await backend.ask('store.health', { size: true })).details
    return typeof bytes === 'number' ? bytes : null
  },
  now: () => clock.now(),
  stats: polledCounts(backend, clock),
  usage: async (queue) => {
    if (!backend.backend.capabilities.rateLimits) return null
    return (await backend.ask('queue.policy', { changes: [], usage: [queue] })).usage[0] ?? null
  },
  pausedKeys: (query) => backend.ask('key.list', { ...query, keys: null, onlyPaused: true }),
  publishedAfter: async (positions) => {
    if (positions.length === 0) return []
    const reads = positions.map((position) => ({ ...position, limit: 1 }))
    const { pages } = await backend.ask('stream.read', { reads })
    return pages.map((part) => part?.events[0]?.at ?? null)
  },
  series: (request) => backend.ask('store.series', request),
})
