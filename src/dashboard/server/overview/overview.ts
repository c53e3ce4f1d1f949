/** `GET overview`: what is wrong, and the figures that show it. */
import { invalidArgument } from '../../../core/errors.ts'
import { outcomeIn, quantileIn } from '../../../core/series.ts'
import type { Overview } from '../../api.ts'
import { type Board, RUNNING_MAX } from '../cache.ts'
import type { Asked, Routes } from '../context.ts'
import { showCauses } from '../dead-letters/cause-scan.ts'
import { HOURS } from '../first-data.ts'
import { rowOf, shownRecord } from '../jobs/job-view.ts'
import { resumeOperations } from '../operations/operations.ts'
import { HOUR_MS, isShownTo, situationOf } from '../queues/queue-routes.ts'
import { countsOf, isTaking, PACE_MS, queueRows } from '../queues/queue-rows.ts'
import { verdictsOf } from './findings.ts'
import { chartsOf, failedIn, rounded, stepsUntil, sumOf, typesIn } from './series-sum.ts'

const VERDICTS = 50
const SHORT_LIST = 5

function hoursIn(query: URLSearchParams): number {
  const hours = Number(query.get('hours') || 1)
  if (HOURS.includes(hours)) return hours
  throw invalidArgument('hours', `expected one of ${HOURS.join(', ')}`)
}

/** New ones first. Without them the rest is still worth seeing. */
async function causesFor(asked: Asked): Promise<Overview['causes']> {
  const { causes, isOver } = await showCauses(asked).catch(() => ({ causes: [], isOver: false }))
  return [...causes]
    .sort((a, b) => Number(b.isNew) - Number(a.isNew))
    .slice(0, SHORT_LIST)
    .map((cause) => ({ ...cause, isMore: !isOver }))
}

async function showOverview(board: Board, asked: Asked): Promise<Overview> {
  const { access, query, redact } = asked
  const spanMs = hoursIn(query) * HOUR_MS
  const [situation, all, topics, schedules] = await Promise.all([
    situationOf(board, access),
    board.series(spanMs),
    board.topics.latest(),
    board.schedules.latest(),
  ])
  const { nowMs, lookedAt, queues, workers, minutes } = situation
  const isShown = ({ queue }: { readonly queue: string }): boolean => isShownTo(access, queue)
  const rows = queueRows(situation)
  const counts = countsOf(queues)
  const running = counts.running.count > 0 ? (await board.running.latest()).value : []
  const isWhole = running.length < RUNNING_MAX
  const verdicts = verdictsOf({
    ...{ nowMs, queues: rows, workers, minutes },
    heldBy: (worker) => (isWhole ? running.filter(({ workerId }) => workerId === worker.id).length : worker.running),
    topics: topics.value.filter(({ topic }) => isShown({ queue: topic })),
    schedules: schedules.value.filter(isShown),
  })
  const recent = sumOf(minutes.filter(({ at }) => at >= nowMs - PACE_MS))
  const aSecond = (count: number): number => rounded((count * 1_000) / PACE_MS)
  const taking = workers.filter(isTaking)
  const steps = stepsUntil(nowMs, spanMs > HOUR_MS ? 600_000 : 60_000, spanMs)
  const key = JSON.stringify([steps.from, access.queues])
  const charts = board.drawn(all, key, () =>
    chartsOf({ buckets: all, steps, knownFrom: all[0]?.at ?? null, isMeant: isShown }, nowMs),
  )
  return {
    ...{ nowMs, lookedAt, counts, verdicts: verdicts.slice(0, VERDICTS) },
    ready: rows.reduce((sum, { ready }) => sum + ready.count, 0),
    slots: {
      used: taking.reduce((sum, worker) => sum + worker.running, 0),
      all: taking.reduce((sum, worker) => sum + worker.concurrency, 0),
    },
    perSecond: { completed: aSecond(outcomeIn(recent, 'completed')), failed: aSecond(failedIn(recent)) },
    waitP95Ms: quantileIn(recent, 'wait', 0.95),
    charts: {
      ...charts,
      ready: board.ready.chart(steps, (queue) => isShown({ queue })),
    },
    releases: board.releases,
    causes: counts.dlq.count > 0 ? await causesFor(asked) : [],
    slowest: slowestIn(minutes),
    longest: running
      .filter(isShown)
      .sort((a, b) => (a.startedAt ?? 0) - (b.startedAt ?? 0))
      .slice(0, SHORT_LIST)
      .map((job) => rowOf(shownRecord(job, redact))),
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

export const overviewRoutes = (board: Board): Routes => ({
  'GET overview': (asked) => {
    // Every screen asks for the overview.
    resumeOperations(asked)
    return showOverview(board, asked)
  },
})
