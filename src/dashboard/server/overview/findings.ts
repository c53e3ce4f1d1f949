/**
 * Derives findings, the problems that need an operator's attention, from the state of queues, workers, topics and
 * schedules.
 */

import type { SeriesBucket } from '../../../backends/protocol/index.ts'
import { outcomeIn } from '../../../core/series.ts'
import { formatDuration } from '../../../explain/wording.ts'
import type { WorkerInfo } from '../../../worker/worker-list.ts'
import type { Finding, QueueRow } from '../../api.ts'
import { grouped as number } from '../../format-number.ts'
import { isOverdue, partitionHealth } from '../../health.ts'
import type { Count } from '../../job-api.ts'
import type { Schedules, Topics } from '../cache.ts'
import { isAcceptingJobs } from '../queues/queue-rows.ts'
import { byQueue, failedIn, finishedIn, sumOf, typesIn } from './series-sum.ts'

export interface Facts {
  readonly nowMs: number
  readonly queues: readonly QueueRow[]
  readonly workers: readonly WorkerInfo[]
  /** Returns the number of running jobs that a worker has leased. */
  readonly leasedBy: (worker: WorkerInfo) => number
  /** One bucket per minute for the last hour. */
  readonly minutes: readonly SeriesBucket[]
  readonly topics: Topics
  readonly schedules: Schedules
}

/** A grace period, so that a restart or deployment is not reported as a missing worker. */
const NO_WORKER_MS = 10_000
const PAUSED_LONG_MS = 3_600_000
const GROWING = { jobs: 100, aSecond: 0.2, oldestMs: 60_000 } as const
const FAILING = { withinMs: 600_000, attempts: 10, share: 0.5 } as const
const SKIPPED_RECENTLY_MS = 3_600_000

type WeightedFinding = Finding & { readonly weight: number }

export function findingsOf(facts: Facts): readonly Finding[] {
  const series = byQueue(facts.minutes)
  const acrossQueues = failingAcrossQueues(
    facts.queues.map(({ queue }) => attemptsIn(series.get(queue) ?? [], facts.nowMs)),
  )
  const found = [
    ...facts.queues.flatMap((row) => queueFindings(row, { ...facts, minutes: series.get(row.queue) ?? [] })),
    ...(acrossQueues.length > 0
      ? acrossQueues
      : facts.queues.flatMap((row) => deadLettering(row, series.get(row.queue) ?? [], facts.nowMs))),
    ...facts.workers.flatMap((worker) => workerFindings(worker, facts)),
    ...facts.topics.flatMap(topicFindings),
    ...facts.schedules.flatMap((schedule) => overdueSchedule(schedule, facts)),
    ...facts.schedules.flatMap((schedule) => skippedTicks(schedule, facts.nowMs)),
  ]
  const rank = ({ level }: WeightedFinding): number => (level === 'bad' ? 0 : 1)
  return found
    .sort((a, b) => rank(a) - rank(b) || b.weight - a.weight || (a.subject < b.subject ? -1 : 1))
    .map(({ weight: _weight, ...finding }) => finding)
}

const jobCount = ({ count, isMore }: Count): string =>
  `${number(count)}${isMore ? '+' : ''} ${count === 1 ? 'job' : 'jobs'}`
const backlog = ({ ready, oldestReadyMs }: QueueRow): string =>
  `${jobCount(ready)} ready, oldest ${formatDuration(oldestReadyMs ?? 0)}`
const open = (label: string, to: string) => ({ kind: 'open', label, to }) as const
const viewQueue = (queue: string) => open('View queue', `/queues/${encodeURIComponent(queue)}`)
const errorActions = (queue: string) => [
  open('View errors', `/dead?queue=${encodeURIComponent(queue)}`),
  viewQueue(queue),
]

/** `facts.minutes` must contain only this queue. If the queue cannot run at all, that is its only finding. */
function queueFindings(row: QueueRow, facts: Facts): readonly WeightedFinding[] {
  const { queue, counts, ready, policy, oldestReadyMs, workers } = row
  const hasReady = ready.count > 0
  const oldest = oldestReadyMs ?? 0
  if (hasReady && policy.paused) return [paused(row, facts.nowMs)]
  if (hasReady && workers === 0) return oldest < NO_WORKER_MS ? [] : [noWorker(row, facts.workers)]
  if (!hasReady && workers === 0 && counts.retry_wait.count > 0 && !policy.paused) return retrying(row, facts.workers)
  if (hasReady && row.isCrowdedOut) return [starvedFinding(row)]
  const isGrowing = (row.growth ?? 0) >= GROWING.aSecond && ready.count >= GROWING.jobs && oldest >= GROWING.oldestMs
  const growing: WeightedFinding = {
    ...{ level: 'warn', kind: 'growing', subject: queue, weight: ready.count },
    text: `backlog is growing by ${number(Number((row.growth ?? 0).toPrecision(2)))} jobs/s${limitOf(row)}; ${backlog(row)}`,
    acts: [viewQueue(queue)],
  }
  return [...(isGrowing ? [growing] : []), ...(hasReady ? withoutHandler(row, facts) : []), ...failing(row, facts)]
}

function paused(row: QueueRow, nowMs: number): WeightedFinding {
  const { queue, policy, ready, oldestReadyMs } = row
  const { pause } = policy
  const oldest = oldestReadyMs ?? 0
  const since = pause === undefined ? '' : ` for ${formatDuration(nowMs - pause.since)}`
  const by = pause?.by ? ` by ${pause.by}` : ''
  const reason = pause?.reason ? `: “${pause.reason}”` : ''
  const end = pause?.until === undefined ? '' : `; resumes in ${formatDuration(Math.max(0, pause.until - nowMs))}`
  return {
    ...{ level: oldest >= PAUSED_LONG_MS ? 'bad' : 'warn', kind: 'paused', subject: queue, weight: ready.count },
    text: `paused${since}${by}${reason}${end}; ${backlog(row)}`,
    acts: [{ kind: 'resume', queue }, viewQueue(queue)],
  }
}

const starvedFinding = (row: QueueRow): WeightedFinding => ({
  level: 'warn',
  kind: 'crowded_out',
  subject: row.queue,
  weight: row.ready.count,
  text: `other queues are using all ${row.slots} worker slots; ${backlog(row)}`,
  acts: [open('View workers', '/workers'), viewQueue(row.queue)],
})

/** Warns before the retries are due. Once they are due, they count as ready. */
function retrying(row: QueueRow, workers: readonly WorkerInfo[]): readonly WeightedFinding[] {
  const { retry_wait: failed } = row.counts
  const last = workers.find((worker) => worker.queues.includes(row.queue))
  if (last !== undefined && last.lastBeatMs < NO_WORKER_MS) return []
  return [{ ...noWorker(row, workers, `${jobCount(failed)} waiting to retry`), level: 'warn', weight: failed.count }]
}

function noWorker(
  { queue, ready }: QueueRow,
  workers: readonly WorkerInfo[],
  pending = `${jobCount(ready)} ready`,
): WeightedFinding {
  const last = workers.find((worker) => worker.queues.includes(queue))
  const lastWorker =
    last === undefined
      ? ''
      : `; ${last.id} ${last.isAlive ? 'is stopping' : `sent its last heartbeat ${formatDuration(last.lastBeatMs)} ago`}`
  return {
    ...{ level: 'bad', kind: 'no_worker', subject: queue, weight: ready.count },
    text: `no live worker${lastWorker}; ${pending}`,
    acts: [open('View workers', '/workers'), viewQueue(queue)],
  }
}

const limitOf = ({ policy: { maxInFlight }, counts }: QueueRow): string =>
  maxInFlight !== null && counts.running.count >= maxInFlight ? `, at its concurrency limit of ${maxInFlight}` : ''

/**
 * Reports job types that ran within the last hour but that no live worker handles now. The usual cause is a release
 * that lacks the handler.
 */
function withoutHandler({ queue, ready }: QueueRow, { workers, minutes }: Facts): readonly WeightedFinding[] {
  const active = workers.filter((worker) => isAcceptingJobs(worker) && worker.queues.includes(queue))
  if (active.some(({ moreTypes }) => moreTypes > 0)) return []
  const unhandled = typesIn(minutes)
    .filter((each) => !active.some(({ types }) => types.includes(each.type)))
    .map(({ type }) => type)
  if (unhandled.length === 0) return []
  return [
    {
      ...{ level: 'bad', kind: 'no_handler', subject: queue, weight: ready.count },
      text: `no live worker has a handler for ${unhandled.slice(0, 3).join(', ')}${unhandled.length > 3 ? ` and ${unhandled.length - 3} more` : ''}, which ran in the last hour; ${jobCount(ready)} ready`,
      acts: [open('View workers', '/workers'), viewQueue(queue)],
    },
  ]
}

interface Attempts {
  readonly all: number
  readonly failed: number
}

const recentIn = (minutes: readonly SeriesBucket[], nowMs: number) =>
  sumOf(minutes.filter(({ at }) => at >= nowMs - FAILING.withinMs))

function attemptsIn(minutes: readonly SeriesBucket[], nowMs: number): Attempts {
  const sum = recentIn(minutes, nowMs)
  return { all: finishedIn(sum) + outcomeIn(sum, 'failed'), failed: failedIn(sum) }
}

const isFailing = ({ all, failed }: Attempts): boolean => failed >= FAILING.attempts && failed >= FAILING.share * all

const failures = (subject: string, { all, failed }: Attempts, acts: Finding['acts']): WeightedFinding => ({
  ...{ level: 'bad', kind: 'failing', subject, weight: failed, acts },
  text: `${number(failed)} of ${number(all)} attempts failed in the last ${formatDuration(FAILING.withinMs)}`,
})

function failing({ queue }: QueueRow, { minutes, nowMs }: Facts): readonly WeightedFinding[] {
  const attempts = attemptsIn(minutes, nowMs)
  if (!isFailing(attempts)) return []
  return [failures(queue, attempts, errorActions(queue))]
}

/**
 * Reports low-volume queues, which never reach the `FAILING.attempts` threshold. The finding clears when the dead
 * letters are removed or their replays complete.
 */
function deadLettering(
  { queue, counts }: QueueRow,
  minutes: readonly SeriesBucket[],
  nowMs: number,
): readonly WeightedFinding[] {
  if (counts.dlq.count === 0 || isFailing(attemptsIn(minutes, nowMs))) return []
  const sum = recentIn(minutes, nowMs)
  const [dead, all] = [outcomeIn(sum, 'dlq'), finishedIn(sum)]
  if (dead <= FAILING.share * all) return []
  const text = `${dead} of ${all} ${all === 1 ? 'job' : 'jobs'} dead-lettered in the last ${formatDuration(FAILING.withinMs)}`
  return [{ level: 'warn', kind: 'failing', subject: queue, weight: dead, text, acts: errorActions(queue) }]
}

/** Reports failures that are spread over so many queues that no single queue reaches the threshold. */
function failingAcrossQueues(queues: readonly Attempts[]): readonly WeightedFinding[] {
  const rest = queues.filter((each) => each.all > 0 && !isFailing(each))
  const total = (field: keyof Attempts): number => rest.reduce((sum, each) => sum + each[field], 0)
  const attempts = { all: total('all'), failed: total('failed') }
  return isFailing(attempts)
    ? [failures(`Across ${number(rest.length)} queues`, attempts, [open('View errors', '/dead')])]
    : []
}

function workerFindings(worker: WorkerInfo, { workers, leasedBy }: Facts): readonly WeightedFinding[] {
  const { id, isAlive, lastBeatMs } = worker
  const running = isAlive ? 0 : leasedBy(worker)
  if (running === 0) return []
  const when = workers.some(isAcceptingJobs) ? 'after lease expiry' : 'by the next worker that starts'
  return [
    {
      ...{ level: 'warn', kind: 'worker_silent', subject: id, weight: running },
      text: `no heartbeat for ${formatDuration(lastBeatMs)}; ${running} running ${running === 1 ? 'job' : 'jobs'} will be recovered ${when}`,
      acts: [open('View workers', '/workers')],
    },
  ]
}

function topicFindings({ topic, partitions }: Topics[number]): readonly WeightedFinding[] {
  return partitions.flatMap((info): readonly WeightedFinding[] => {
    const { partition, depth, head } = info
    if (head === null || partitionHealth(info) !== 'blocked') return []
    return [
      {
        ...{ level: 'bad', kind: 'head_stuck', subject: topic, weight: depth },
        text: `partition ${partition} is blocked by a job that keeps failing (enqueued ${formatDuration(head.ageMs)} ago); ${jobCount({ count: depth - 1, isMore: false })} behind it`,
        acts: [
          open('View job', `/jobs/${head.id.split('/').map(encodeURIComponent).join('/')}`),
          open('View topics', '/topics'),
        ],
      },
    ]
  })
}

function overdueSchedule(schedule: Schedules[number], { nowMs, workers }: Facts): readonly WeightedFinding[] {
  const { id, nextAt } = schedule
  if (nextAt === null || !isOverdue(schedule, nowMs)) return []
  const reason = workers.some(isAcceptingJobs)
    ? 'the previous run has not finished'
    : 'schedules need a live worker, and there is none'
  return [
    {
      ...{ level: 'warn', kind: 'schedule_held', subject: id, weight: 1 },
      text: `overdue by ${formatDuration(nowMs - nextAt)}; ${reason}`,
      acts: [open('View schedules', '/schedules')],
    },
  ]
}

/** Shown for an hour after a skipped tick, and for as long as the schedule has not run since. */
function skippedTicks(schedule: Schedules[number], nowMs: number): readonly WeightedFinding[] {
  const { id, isPaused, nextAt, skipped, lastSkippedAt, lastAt } = schedule
  if (isPaused || nextAt === null || lastSkippedAt === null) return []
  if (nowMs - lastSkippedAt >= SKIPPED_RECENTLY_MS && (lastAt ?? 0) > lastSkippedAt) return []
  return [
    {
      ...{ level: 'warn', kind: 'schedule_skipping', subject: id, weight: 1 },
      text: `skipped a run ${formatDuration(nowMs - lastSkippedAt)} ago because the previous run had not finished; ${number(skipped)} skipped in total`,
      acts: [open('View schedules', '/schedules')],
    },
  ]
}
