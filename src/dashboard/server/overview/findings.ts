/** What somebody should do something about, said in a sentence each, worst first. Pure. */

import type { SeriesBucket } from '../../../backends/protocol/index.ts'
import { outcomeIn } from '../../../core/series.ts'
import { span } from '../../../explain/blockers.ts'
import type { WorkerInfo } from '../../../worker/worker-list.ts'
import type { QueueRow, Verdict } from '../../api.ts'
import { grouped as number } from '../../format-number.ts'
import type { Count } from '../../job-api.ts'
import type { Schedules, Topics } from '../cache.ts'
import { isTaking } from '../queues/queue-rows.ts'
import { byQueue, endedIn, failedIn, sumOf, typesIn } from './series-sum.ts'

export interface Facts {
  readonly nowMs: number
  readonly queues: readonly QueueRow[]
  readonly workers: readonly WorkerInfo[]
  /** How many running jobs a worker still has. */
  readonly heldBy: (worker: WorkerInfo) => number
  /** By the minute, of the last hour. */
  readonly minutes: readonly SeriesBucket[]
  readonly topics: Topics
  readonly schedules: Schedules
}

/** A worker that starts takes a moment, and so does a deployment. */
const NO_WORKER_MS = 10_000
const PAUSED_LONG_MS = 3_600_000
const GROWING = { jobs: 100, aSecond: 0.2, oldestMs: 60_000 } as const
const FAILING = { withinMs: 600_000, attempts: 10, share: 0.5 } as const
const HEAD_MS = 60_000
const TICK_MS = 60_000
const SKIPPED_RECENTLY_MS = 3_600_000

type Found = Verdict & { readonly weight: number }

export function verdictsOf(facts: Facts): readonly Verdict[] {
  const series = byQueue(facts.minutes)
  const together = failingTogether(facts.queues.map(({ queue }) => attemptsIn(series.get(queue) ?? [], facts.nowMs)))
  const found = [
    ...facts.queues.flatMap((row) => ofQueue(row, { ...facts, minutes: series.get(row.queue) ?? [] })),
    ...(together.length > 0
      ? together
      : facts.queues.flatMap((row) => dying(row, series.get(row.queue) ?? [], facts.nowMs))),
    ...facts.workers.flatMap((worker) => ofWorker(worker, facts)),
    ...facts.topics.flatMap(ofTopic),
    ...facts.schedules.flatMap((schedule) => ofSchedule(schedule, facts)),
    ...facts.schedules.flatMap((schedule) => skippedTicks(schedule, facts.nowMs)),
  ]
  const rank = ({ level }: Found): number => (level === 'bad' ? 0 : 1)
  return found
    .sort((a, b) => rank(a) - rank(b) || b.weight - a.weight || (a.subject < b.subject ? -1 : 1))
    .map(({ weight: _weight, ...verdict }) => verdict)
}

const waiting = ({ count, isMore }: Count): string =>
  `${number(count)}${isMore ? '+' : ''} ${count === 1 ? 'waits' : 'wait'}`
const open = (label: string, to: string) => ({ kind: 'open', label, to }) as const
const queueAct = (queue: string) => open('Open', `/queues/${encodeURIComponent(queue)}`)
const causeActs = (queue: string) => [open('Causes', `/dead?queue=${encodeURIComponent(queue)}`), queueAct(queue)]

/** `minutes` are of this queue. Nothing else is said of one that cannot run at all. */
function ofQueue(row: QueueRow, facts: Facts): readonly Found[] {
  const { queue, counts, ready, policy, oldestReadyMs, workers } = row
  const waits = ready.count > 0
  const oldest = oldestReadyMs ?? 0
  if (waits && policy.paused) return [paused(row, facts.nowMs)]
  if (waits && workers === 0) return oldest < NO_WORKER_MS ? [] : [noWorker(row, facts.workers)]
  if (!waits && workers === 0 && counts.retry_wait.count > 0 && !policy.paused) return retrying(row, facts.workers)
  if (waits && row.isCrowdedOut) return [crowdedOut(row)]
  const isGrowing = (row.growth ?? 0) >= GROWING.aSecond && ready.count >= GROWING.jobs && oldest >= GROWING.oldestMs
  const growing: Found = {
    ...{ level: 'warn', kind: 'growing', subject: queue, weight: ready.count },
    text: `grows by ${number(Number((row.growth ?? 0).toPrecision(2)))} a second${limitOf(row)}; ${waiting(ready)}, the oldest for ${span(oldest)}`,
    acts: [queueAct(queue)],
  }
  return [...(isGrowing ? [growing] : []), ...(waits ? withoutHandler(row, facts) : []), ...failing(row, facts)]
}

function paused({ queue, policy: { pause }, ready, oldestReadyMs }: QueueRow, nowMs: number): Found {
  const oldest = oldestReadyMs ?? 0
  const since = pause === undefined ? '' : ` for ${span(nowMs - pause.since)}`
  const by = pause?.by ? ` by ${pause.by}` : ''
  const reason = pause?.reason ? `: “${pause.reason}”` : ''
  return {
    ...{ level: oldest >= PAUSED_LONG_MS ? 'bad' : 'warn', kind: 'paused', subject: queue, weight: ready.count },
    text: `paused${since}${by}${reason}; ${waiting(ready)}, the oldest for ${span(oldest)}`,
    acts: [{ kind: 'resume', queue }, queueAct(queue)],
  }
}

const crowdedOut = ({ queue, ready, slots, oldestReadyMs }: QueueRow): Found => ({
  ...{ level: 'warn', kind: 'crowded_out', subject: queue, weight: ready.count },
  text: `jobs of other queues hold all ${slots} slots of its workers; ${waiting(ready)}, the oldest for ${span(oldestReadyMs ?? 0)}`,
  acts: [open('Workers', '/workers'), queueAct(queue)],
})

/** Warns before the retries are due. Once they are due, they count as ready. */
function retrying(row: QueueRow, workers: readonly WorkerInfo[]): readonly Found[] {
  const { retry_wait: failed } = row.counts
  const last = workers.find((worker) => worker.queues.includes(row.queue))
  if (last !== undefined && last.lastBeatMs < NO_WORKER_MS) return []
  return [{ ...noWorker(row, workers, `${waiting(failed)} for another attempt`), level: 'warn', weight: failed.count }]
}

function noWorker({ queue, ready }: QueueRow, workers: readonly WorkerInfo[], what = waiting(ready)): Found {
  const last = workers.find((worker) => worker.queues.includes(queue))
  const gone =
    last === undefined
      ? ''
      : `; ${last.id} ${last.isAlive ? 'is stopping' : `was last heard of ${span(last.lastBeatMs)} ago`}`
  return {
    ...{ level: 'bad', kind: 'no_worker', subject: queue, weight: ready.count },
    text: `no live worker${gone}; ${what}`,
    acts: [open('Workers', '/workers'), queueAct(queue)],
  }
}

const limitOf = ({ policy: { maxInFlight }, counts }: QueueRow): string =>
  maxInFlight !== null && counts.running.count >= maxInFlight ? `, at its limit of ${maxInFlight} at once` : ''

/** Types that ran here within the hour, and that nobody takes any more: most often a release that lacks them. */
function withoutHandler({ queue, ready }: QueueRow, { workers, minutes }: Facts): readonly Found[] {
  const taking = workers.filter((worker) => isTaking(worker) && worker.queues.includes(queue))
  if (taking.some(({ moreTypes }) => moreTypes > 0)) return []
  const lost = typesIn(minutes)
    .filter((each) => !taking.some(({ types }) => types.includes(each.type)))
    .map(({ type }) => type)
  if (lost.length === 0) return []
  return [
    {
      ...{ level: 'bad', kind: 'no_handler', subject: queue, weight: ready.count },
      text: `no live worker has a handler for ${lost.slice(0, 3).join(', ')}${lost.length > 3 ? ` and ${lost.length - 3} more` : ''}, which ran here within the hour; ${waiting(ready)}`,
      acts: [open('Workers', '/workers'), queueAct(queue)],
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
  return { all: endedIn(sum) + outcomeIn(sum, 'failed'), failed: failedIn(sum) }
}

const isFailing = ({ all, failed }: Attempts): boolean => failed >= FAILING.attempts && failed >= FAILING.share * all

const failures = (subject: string, { all, failed }: Attempts, acts: Verdict['acts']): Found => ({
  ...{ level: 'bad', kind: 'failing', subject, weight: failed, acts },
  text: `${number(failed)} of ${number(all)} attempts failed within ${span(FAILING.withinMs)}`,
})

function failing({ queue }: QueueRow, { minutes, nowMs }: Facts): readonly Found[] {
  const attempts = attemptsIn(minutes, nowMs)
  if (!isFailing(attempts)) return []
  return [failures(queue, attempts, causeActs(queue))]
}

/** A quiet queue never has attempts enough to be failing. This ends when the dead letters are removed, or their replays complete. */
function dying({ queue, counts }: QueueRow, minutes: readonly SeriesBucket[], nowMs: number): readonly Found[] {
  if (counts.dlq.count === 0 || isFailing(attemptsIn(minutes, nowMs))) return []
  const sum = recentIn(minutes, nowMs)
  const [dead, all] = [outcomeIn(sum, 'dlq'), endedIn(sum)]
  if (dead <= FAILING.share * all) return []
  const text = `${dead} of ${all} ${all === 1 ? 'job' : 'jobs'} failed for good within ${span(FAILING.withinMs)}`
  return [{ level: 'warn', kind: 'failing', subject: queue, weight: dead, text, acts: causeActs(queue) }]
}

/** Failures that are spread so thin that no queue has enough of them. */
function failingTogether(queues: readonly Attempts[]): readonly Found[] {
  const rest = queues.filter((each) => each.all > 0 && !isFailing(each))
  const total = (field: keyof Attempts): number => rest.reduce((sum, each) => sum + each[field], 0)
  const attempts = { all: total('all'), failed: total('failed') }
  return isFailing(attempts)
    ? [failures(`Across ${number(rest.length)} queues`, attempts, [open('Causes', '/dead')])]
    : []
}

function ofWorker(worker: WorkerInfo, { workers, heldBy }: Facts): readonly Found[] {
  const { id, isAlive, lastBeatMs } = worker
  const running = isAlive ? 0 : heldBy(worker)
  if (running === 0) return []
  const [jobs, are] = running === 1 ? ['job', 'is'] : ['jobs', 'are']
  const when = workers.some(isTaking) ? 'when the leases end' : 'by the next worker that starts'
  return [
    {
      ...{ level: 'warn', kind: 'worker_silent', subject: id, weight: running },
      text: `not heard of for ${span(lastBeatMs)}; the ${running} ${jobs} that it ran ${are} taken back ${when}`,
      acts: [open('Workers', '/workers')],
    },
  ]
}

function ofTopic({ topic, partitions }: Topics[number]): readonly Found[] {
  return partitions.flatMap(({ partition, depth, head }): readonly Found[] => {
    if (head === null || head.state !== 'retry_wait' || head.ageMs < HEAD_MS || depth < 2) return []
    return [
      {
        ...{ level: 'bad', kind: 'head_stuck', subject: topic, weight: depth },
        text: `partition ${partition} waits for a job that fails again and again since ${span(head.ageMs)}; ${waiting({ count: depth - 1, isMore: false })} behind it`,
        acts: [open('Job', `/jobs/${head.id.split('/').map(encodeURIComponent).join('/')}`), open('Topics', '/topics')],
      },
    ]
  })
}

function ofSchedule({ id, isPaused, nextAt }: Schedules[number], { nowMs, workers }: Facts): readonly Found[] {
  if (isPaused || nextAt === null || nowMs - nextAt < TICK_MS) return []
  const why = workers.some(isTaking)
    ? 'it waits for its last run to end'
    : 'no live worker is there, and only workers start it'
  return [
    {
      ...{ level: 'warn', kind: 'schedule_held', subject: id, weight: 1 },
      text: `should have run ${span(nowMs - nextAt)} ago; ${why}`,
      acts: [open('Schedules', '/schedules')],
    },
  ]
}

/** Shown for an hour after a skipped tick, and for as long as the schedule has not run since. */
function skippedTicks(schedule: Schedules[number], nowMs: number): readonly Found[] {
  const { id, isPaused, nextAt, skipped, lastSkippedAt, lastAt } = schedule
  if (isPaused || nextAt === null || lastSkippedAt === null) return []
  if (nowMs - lastSkippedAt >= SKIPPED_RECENTLY_MS && (lastAt ?? 0) > lastSkippedAt) return []
  return [
    {
      ...{ level: 'warn', kind: 'schedule_skipping', subject: id, weight: 1 },
      text: `skipped a tick ${span(nowMs - lastSkippedAt)} ago because the previous run had not finished; ${number(skipped)} skipped in total`,
      acts: [open('Schedules', '/schedules')],
    },
  ]
}
