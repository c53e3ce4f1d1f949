/** Builds the row of each queue from cached counts, policies, workers and statistics. */

import type { QueuePolicy, QueueStats, SeriesBucket } from '../../../backends/protocol/index.ts'
import { dueCount } from '../../../backends/shared/due-counts.ts'
import { NO_LIMITS } from '../../../backends/shared/limits.ts'
import { JOB_STATES } from '../../../core/job.ts'
import type { WorkerInfo } from '../../../worker/worker-list.ts'
import type { Counts, QueueRow } from '../../api.ts'
import type { Count } from '../../job-api.ts'
import { COUNT_MAX } from '../overview/ready-history.ts'
import { byQueue, finishedIn, finishedPerInterval, rounded, stepsUntil, sumOf } from '../overview/series-sum.ts'

export interface CountedQueue extends QueueStats {
  /** The cap on this queue's counts, if it is lower than `COUNT_MAX`. */
  readonly atMost?: number
}

export interface Snapshot {
  readonly nowMs: number
  readonly queues: readonly CountedQueue[]
  readonly policies: readonly QueuePolicy[]
  readonly workers: readonly WorkerInfo[]
  /** One bucket per minute, for at least the last hour. */
  readonly minutes: readonly SeriesBucket[]
  /** Returns the change in a queue's ready jobs per second, or null if there are too few samples. */
  readonly growth: (queue: string) => number | null
}

/** Throughput is averaged over this window. */
export const THROUGHPUT_WINDOW_MS = 300_000
/** Three heartbeat intervals, because slot usage is only as recent as the last heartbeat. */
const STARVED_MS = 15_000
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

export const isAcceptingJobs = ({ isAlive, isStopping }: WorkerInfo): boolean => isAlive && !isStopping

export const policyOf = (policies: readonly QueuePolicy[], { queue, paused }: Pick<QueueStats, 'queue' | 'paused'>) =>
  policies.find((policy) => policy.queue === queue) ?? { queue, paused, ...NO_LIMITS }

/** Returns the rows with the queues that need attention first. */
export function queueRows(snapshot: Snapshot): readonly QueueRow[] {
  const series = byQueue(snapshot.minutes)
  const rows = snapshot.queues.map((stats) => rowOf(stats, snapshot, series.get(stats.queue) ?? []))
  return rows.sort((a, b) => urgencyOf(a) - urgencyOf(b) || (a.queue < b.queue ? -1 : 1))
}

function rowOf(stats: CountedQueue, snapshot: Snapshot, buckets: readonly SeriesBucket[]): QueueRow {
  const { nowMs, policies, workers, minutes, growth: growthOf } = snapshot
  const { queue, oldestReadyMs } = stats
  const active = workers.filter((worker) => isAcceptingJobs(worker) && worker.queues.includes(queue))
  const recent = buckets.filter(({ at }) => at >= nowMs - THROUGHPUT_WINDOW_MS)
  const perSecond = minutes.length === 0 ? null : rounded((finishedIn(sumOf(recent)) * 1_000) / THROUGHPUT_WINDOW_MS)
  const policy = policyOf(policies, stats)
  const growth = growthOf(queue)
  const counts = countsOf([stats])
  const due = countOf(dueCount(stats), stats.atMost)
  const ready = { count: counts.queued.count + due.count, isMore: counts.queued.isMore || due.isMore }
  return {
    queue,
    counts,
    ready,
    oldestReadyMs,
    policy,
    perSecond,
    workers: active.length,
    slots: active.reduce((sum, { concurrency }) => sum + concurrency, 0),
    isCrowdedOut:
      active.length > 0 &&
      (oldestReadyMs ?? 0) >= STARVED_MS &&
      counts.running.count === 0 &&
      active.every(({ running, concurrency }) => running >= concurrency),
    doneInMs: policy.paused ? null : timeToDrain(ready, growth, perSecond),
    growth: growth === null ? null : rounded(growth),
    lastHour: finishedPerInterval({
      buckets: buckets,
      steps: stepsUntil(nowMs, LAST_HOUR.everyMs, LAST_HOUR.spanMs),
      knownFrom: minutes[0]?.at ?? null,
    }),
  }
}

/**
 * Estimates the time to drain from the rate at which the backlog shrinks, or from throughput until that rate is known.
 */
function timeToDrain({ count, isMore }: Count, growth: number | null, perSecond: number | null): number | null {
  if (count === 0) return 0
  const drainRate = growth === null ? perSecond : -growth
  return isMore || drainRate === null || drainRate <= 0 ? null : Math.round((count * 1_000) / drainRate)
}

function urgencyOf({ ready, policy, workers, growth }: QueueRow): number {
  if (ready.count === 0) return 3
  if (policy.paused) return 0
  if (workers === 0) return 1
  return growth !== null && growth > 0 ? 2 : 3
}
