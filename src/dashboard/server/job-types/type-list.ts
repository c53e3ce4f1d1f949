/** `GET types`: the job types with a finished attempt, from the time series that the overview caches. */

import type { DashboardCache } from '../../../admin/cache.ts'
import type { RouteContext } from '../../../admin/context.ts'
import { HOUR_MS, isShownTo } from '../../../admin/queues/snapshot.ts'
import type { AttemptTotals, JobTypeRow, JobTypes } from '../../../admin/type-api.ts'
import type { SeriesPoint } from '../../../backends/protocol/index.ts'
import { attributed, withUnattended } from '../../../backends/shared/unattended-points.ts'
import { outcomeIn, quantileIn, type SeriesNumbers } from '../../../core/series.ts'
import { groupBy } from '../../../core/values/chunks.ts'
import { failedCount, sumBuckets, sumByType } from '../../../observe/findings/series-totals.ts'
import { chartIntervals, parseHours, shortestSpanWithData } from '../overview/overview.ts'

export async function listTypes(cache: DashboardCache, { query, access }: RouteContext): Promise<JobTypes> {
  const hours = parseHours(query)
  const isShown = (point: SeriesPoint): boolean => isShownTo(access, attributed(point).queue)
  const spanMs = hours === 'auto' ? await shortestSpanWithData(cache, isShown) : hours * HOUR_MS
  const series = await cache.series(spanMs)
  const nowMs = cache.now()
  const { from } = chartIntervals(nowMs, spanMs)
  const sums = cache.memoized(series, `types ${from}`, () =>
    sumByType(withUnattended(series.filter(({ at }) => at >= from))),
  )
  const types = [...groupBy(sums.filter(isShown), ({ type }) => type)].map(([type, points]) => toTypeRow(type, points))
  return { nowMs, hours: spanMs / HOUR_MS, types: types.sort((a, b) => (a.type < b.type ? -1 : 1)) }
}

function toTypeRow(type: string, points: readonly SeriesPoint[]): JobTypeRow {
  const sum = sumBuckets([{ at: 0, points }])
  return {
    type,
    queues: points.map(({ queue }) => queue).sort(),
    totals: totalsIn(sum),
    runP95Ms: quantileIn(sum, 'run', 0.95),
    waitP95Ms: quantileIn(sum, 'wait', 0.95),
  }
}

export const totalsIn = (sum: SeriesNumbers): AttemptTotals => ({
  completed: outcomeIn(sum, 'completed'),
  failed: failedCount(sum),
  dead: outcomeIn(sum, 'dlq'),
  cancelled: outcomeIn(sum, 'cancelled'),
})
