/** `GET overview`: findings, metrics and charts. */
import { invalidArgument } from '../../../core/errors.ts'
import { outcomeIn, quantileIn } from '../../../core/series.ts'
import type { Overview } from '../../api.ts'
import { type DashboardCache, RUNNING_MAX } from '../cache.ts'
import type { RouteContext, Routes } from '../context.ts'
import { showCauses } from '../dead-letters/cause-scan.ts'
import { redactRecord, rowOf } from '../jobs/job-view.ts'
import { resumeOperations } from '../operations/operations.ts'
import { HOURS } from '../preload.ts'
import { HOUR_MS, isShownTo, snapshotOf } from '../queues/queue-routes.ts'
import { countsOf, isAcceptingJobs, queueRows, THROUGHPUT_WINDOW_MS } from '../queues/queue-rows.ts'
import { findingsOf } from './findings.ts'
import { chartsOf, failedIn, rounded, stepsUntil, sumOf, typesIn } from './series-sum.ts'

const FINDINGS_MAX = 50
const SHORT_LIST = 5

function hoursIn(query: URLSearchParams): number {
  const hours = Number(query.get('hours') || 1)
  if (HOURS.includes(hours)) return hours
  throw invalidArgument('hours', `expected one of ${HOURS.join(', ')}`)
}

/** Returns the top errors, new ones first. If the scan fails, the overview is returned without them. */
async function topErrors(ctx: RouteContext): Promise<Overview['causes']> {
  const { causes, isOver } = await showCauses(ctx).catch(() => ({ causes: [], isOver: false }))
  return [...causes]
    .sort((a, b) => Number(b.isNew) - Number(a.isNew))
    .slice(0, SHORT_LIST)
    .map((cause) => ({ ...cause, isMore: !isOver }))
}

async function showOverview(cache: DashboardCache, ctx: RouteContext): Promise<Overview> {
  const { access, query, redact } = ctx
  const spanMs = hoursIn(query) * HOUR_MS
  const [snapshot, all, topics, schedules] = await Promise.all([
    snapshotOf(cache, access),
    cache.series(spanMs),
    cache.topics.latest(),
    cache.schedules.latest(),
  ])
  const { nowMs, lookedAt, queues, workers, minutes } = snapshot
  const isShown = ({ queue }: { readonly queue: string }): boolean => isShownTo(access, queue)
  const rows = queueRows(snapshot)
  const counts = countsOf(queues)
  const running = counts.running.count > 0 ? (await cache.running.latest()).value : []
  const hasAllRunning = running.length < RUNNING_MAX
  const findings = findingsOf({
    nowMs,
    queues: rows,
    workers,
    minutes,
    leasedBy: (worker) =>
      hasAllRunning ? running.filter(({ workerId }) => workerId === worker.id).length : worker.running,
    topics: topics.value.filter(({ topic }) => isShown({ queue: topic })),
    schedules: schedules.value.filter(isShown),
  })
  const recent = sumOf(minutes.filter(({ at }) => at >= nowMs - THROUGHPUT_WINDOW_MS))
  const perSecond = (count: number): number => rounded((count * 1_000) / THROUGHPUT_WINDOW_MS)
  const active = workers.filter(isAcceptingJobs)
  const steps = stepsUntil(nowMs, spanMs > HOUR_MS ? 600_000 : 60_000, spanMs)
  const key = JSON.stringify([steps.from, access.queues])
  const charts = cache.memoizedCharts(all, key, () =>
    chartsOf({ buckets: all, steps, knownFrom: all[0]?.at ?? null, matches: isShown }, nowMs),
  )
  return {
    nowMs,
    lookedAt,
    counts,
    verdicts: findings.slice(0, FINDINGS_MAX),
    ready: rows.reduce((sum, { ready }) => sum + ready.count, 0),
    slots: {
      used: active.reduce((sum, worker) => sum + worker.running, 0),
      all: active.reduce((sum, worker) => sum + worker.concurrency, 0),
    },
    perSecond: { completed: perSecond(outcomeIn(recent, 'completed')), failed: perSecond(failedIn(recent)) },
    waitP95Ms: quantileIn(recent, 'wait', 0.95),
    charts: {
      ...charts,
      ready: cache.ready.chart(steps, (queue) => isShown({ queue })),
    },
    releases: cache.releases,
    causes: counts.dlq.count > 0 ? await topErrors(ctx) : [],
    slowest: slowestIn(minutes),
    longest: running
      .filter(isShown)
      .sort((a, b) => (a.startedAt ?? 0) - (b.startedAt ?? 0))
      .slice(0, SHORT_LIST)
      .map((job) => rowOf(redactRecord(job, redact))),
  }
}

const slowestIn = (minutes: Parameters<typeof typesIn>[0]): Overview['slowest'] =>
  typesIn(minutes)
    .flatMap(({ type, queue, numbers }) => {
      const p95Ms = quantileIn(numbers, 'run', 0.95)
      const count = numbers.slice(0, 4).reduce((sum, each) => sum + each, 0)
      return p95Ms === null ? [] : [{ type, queue, p95Ms, count }]
    })
    .sort((a, b) => b.p95Ms - a.p95Ms)
    .slice(0, SHORT_LIST)

export const overviewRoutes = (cache: DashboardCache): Routes => ({
  'GET overview': (ctx) => {
    // Every screen polls the overview, so any open page resumes unfinished operations.
    resumeOperations(ctx)
    return showOverview(cache, ctx)
  },
})
