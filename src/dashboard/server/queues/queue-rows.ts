/** What is known of each queue, put together from the looks of the board. Pure. */

import type { QueuePolicy, QueueStats, SeriesBucket } from '../../../backends/protocol/index.ts'
import { dueCount } from '../../../backends/shared/due-counts.ts'
import { NO_LIMITS } from '../../../backends/shared/limits.ts'
import { JOB_STATES } from '../../../core/job.ts'
import type { WorkerInfo } from '../../../worker/worker-list.ts'
import type { Counts, QueueRow } from '../../api.ts'
import type { Count } from '../../job-api.ts'
import { COUNT_MAX } from '../overview/ready-history.ts'
import { byQueue, endedAt, endedIn, rounded, stepsUntil, sumOf } from '../overview/series-sum.ts'

export interface CountedQueue extends QueueStats {
  /** Where its counts end, if that is before `COUNT_MAX`. */
  readonly atMost?: number
}

export interface Situation {
  readonly nowMs: number
  readonly queues: readonly CountedQueue[]
  readonly policies: readonly QueuePolicy[]
  readonly workers: readonly WorkerInfo[]
  /** By the minute, of the last hour at least. */
  readonly minutes: readonly SeriesBucket[]
  /** Ready jobs that a queue gains a second; null: not known yet. */
  readonly growth: (queue: string) => number | null
}

/** Pace is told over this time. */
export const PACE_MS = 300_000
/** Workers tell every 5 s what they run. */
const CROWDED_MS = 15_000
const LAST_HOUR = { everyMs: 300_000, spanMs: 3_600_000 } as const

const countOf = (count: number, atMost = COUNT_MAX): Count =>
  count === atMost + 1 ? { count: atMost, isMore: true } : { count, isMore: false }

export const countsOf = (queues: readonly CountedQueue[]): Counts =>
  Object.fromEntries(
    JOB_STATES.map((state) => {
      const each = queues.map(({ counts, atMost }) => countOf(counts[state], atMost))
      const count = each.reduce((sum, { count: more }) => sum + more, 0)
      return [state, { count, isMore: each.some(({ isMore }) => isMore) }]
    }),
  ) as Counts

export const isTaking = ({ isAlive, isStopping }: WorkerInfo): boolean => isAlive && !isStopping

export const policyOf = (policies: readonly QueuePolicy[], { queue, paused }: Pick<QueueStats, 'queue' | 'paused'>) =>
  policies.find((policy) => policy.queue === queue) ?? { queue, paused, ...NO_LIMITS }

/** Those that need somebody first. */
export function queueRows(situation: Situation): readonly QueueRow[] {
  const series = byQueue(situation.minutes)
  const rows = situation.queues.map((stats) => rowOf(stats, situation, series.get(stats.queue) ?? []))
  return rows.sort((a, b) => needOf(a) - needOf(b) || (a.queue < b.queue ? -1 : 1))
}

function rowOf(stats: CountedQueue, situation: Situation, own: readonly SeriesBucket[]): QueueRow {
  const { nowMs, policies, workers, minutes, growth: growthOf } = situation
  const { queue, oldestReadyMs } = stats
  const taking = workers.filter((worker) => isTaking(worker) && worker.queues.includes(queue))
  const recent = own.filter(({ at }) => at >= nowMs - PACE_MS)
  const perSecond = minutes.length === 0 ? null : rounded((endedIn(sumOf(recent)) * 1_000) / PACE_MS)
  const policy = policyOf(policies, stats)
  const growth = growthOf(queue)
  const counts = countsOf([stats])
  const due = countOf(dueCount(stats), stats.atMost)
  const ready = { count: counts.queued.count + due.count, isMore: counts.queued.isMore || due.isMore }
  return {
    ...{ queue, counts, ready, oldestReadyMs, policy, perSecond },
    workers: taking.length,
    slots: taking.reduce((sum, { concurrency }) => sum + concurrency, 0),
    isCrowdedOut:
      taking.length > 0 &&
      (oldestReadyMs ?? 0) >= CROWDED_MS &&
      counts.running.count === 0 &&
      taking.every(({ running, concurrency }) => running >= concurrency),
    doneInMs: policy.paused ? null : doneIn(ready, growth, perSecond),
    growth: growth === null ? null : rounded(growth),
    lastHour: endedAt({
      buckets: own,
      steps: stepsUntil(nowMs, LAST_HOUR.everyMs, LAST_HOUR.spanMs),
      knownFrom: minutes[0]?.at ?? null,
    }),
  }
}

/** By how fast it shrinks; before that is known, by how fast its jobs end. */
function doneIn({ count, isMore }: Count, growth: number | null, perSecond: number | null): number | null {
  if (count === 0) return 0
  const pace = growth === null ? perSecond : -growth
  return isMore || pace === null || pace <= 0 ? null : Math.round((count * 1_000) / pace)
}

function needOf({ ready, policy, workers, growth }: QueueRow): number {
  if (ready.count === 0) return 3
  if (policy.paused) return 0
  if (workers === 0) return 1
  return growth !== null && growth > 0 ? 2 : 3
}
