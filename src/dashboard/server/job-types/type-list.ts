/** `GET types`: the job types with a finished attempt or a cancelled job, mostly from the time series that the overview caches. */

import type { DashboardCache } from '../../../admin/cache.ts'
import type { RouteContext } from '../../../admin/context.ts'
import { HOUR_MS, isShownTo } from '../../../admin/queues/snapshot.ts'
import type { AttemptTotals, JobTypeRow, JobTypes } from '../../../admin/type-api.ts'
import type { QueueType, SeriesPoint } from '../../../backends/protocol/index.ts'
import { attributed, withUnattended } from '../../../backends/shared/unattended-points.ts'
import { outcomeIn, quantileIn, type SeriesNumbers } from '../../../core/series.ts'
import { groupBy } from '../../../core/values/chunks.ts'
import { failedWithSteps, sumBuckets, sumByType } from '../../../observe/findings/series-totals.ts'
import { chartIntervals, parseHours, shortestSpanWithData } from '../overview/overview.ts'
import { type CancelledJobs, loadCancelled } from './cancelled-jobs.ts'

export async function listTypes(cache: DashboardCache, { query, access }: RouteContext): Promise<JobTypes> {
  const hours = parseHours(query)
  const isShown = ({ queue }: QueueType): boolean => isShownTo(access, queue)
  const spanMs =
    hours === 'auto' ? await shortestSpanWithData(cache, (point) => isShown(attributed(point))) : hours * HOUR_MS
  const series = await cache.series(spanMs)
  const nowMs = cache.now()
  const { from } = chartIntervals(nowMs, spanMs)
  const sums = cache.memoized(series, `types ${from}`, () =>
    sumByType(withUnattended(series.filter(({ at }) => at >= from))),
  )
  const cancelled = await loadCancelled(cache, from, isShown)
  const pointsByType = groupBy(sums.filter(isShown), ({ type }) => type)
  const cancelledByType = groupBy(cancelled.jobs, ({ type }) => type)
  const types = [...new Set([...pointsByType.keys(), ...cancelledByType.keys()])].map((type) =>
    toTypeRow(type, pointsByType.get(type) ?? [], { ...cancelled, jobs: cancelledByType.get(type) ?? [] }),
  )
  return { nowMs, hours: spanMs / HOUR_MS, types: types.sort((a, b) => (a.type < b.type ? -1 : 1)) }
}

function toTypeRow(type: string, points: readonly SeriesPoint[], cancelled: CancelledJobs): JobTypeRow {
  const sum = sumBuckets([{ at: 0, points }])
  return {
    type,
    queues: queuesOf([...points, ...cancelled.jobs]),
    totals: totalsIn(sum, cancelled),
    runP95Ms: quantileIn(sum, 'run', 0.95),
    waitP95Ms: quantileIn(sum, 'wait', 0.95),
  }
}

export const queuesOf = (all: readonly QueueType[]): readonly string[] =>
  [...new Set(all.map(({ queue }) => queue))].sort()

export const totalsIn = (sum: SeriesNumbers, cancelled: CancelledJobs): AttemptTotals => ({
  completed: outcomeIn(sum, 'completed'),
  failed: failedWithSteps(sum),
  dead: outcomeIn(sum, 'dlq'),
  // A job that was cancelled while it ran is in both, until retention deletes it.
  cancelled: Math.max(outcomeIn(sum, 'cancelled'), cancelled.jobs.length),
  ...(cancelled.isMore && { hasMoreCancelled: true }),
})
