/** Finds the queues whose `enqueueRate` keeps rejecting jobs. A rejected job is not stored, so no other rule sees it. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { QueuePolicy, QueueStats, RateLimit, SeriesBucket } from '../../backends/protocol/index.ts'
import { isTerminal, JOB_STATES } from '../../core/job.ts'
import { formatDuration, formatNumber, pluralize } from '../explain/wording.ts'
import { type Finding, finding } from './finding.ts'
import { readQueueUsage } from './queue-usage.ts'
import { GRACE_MS } from './rules.ts'
import { byQueue, finishedCount, sumBuckets } from './series-totals.ts'
import type { Workload } from './stalled-jobs.ts'

const WINDOW_MS = 300_000
/** The oldest minute of the window is incomplete, and workers report with a delay. */
const SATURATED_SHARE = 0.7

export async function readRejectedEnqueues(
  backend: BackendActor,
  { nowMs, queues, minutes }: Workload,
  policies: readonly QueuePolicy[],
): Promise<readonly Finding[]> {
  const rates = new Map(policies.map(({ queue, enqueueRate }) => [queue, enqueueRate]))
  const recent = byQueue(minutes.filter(({ at }) => at >= nowMs - WINDOW_MS))
  const saturated = queues.filter((stats) => {
    const rate = rates.get(stats.queue)
    return rate != null && mayBeSaturated(stats, rate, recent.get(stats.queue) ?? [])
  })
  const usage = await readQueueUsage(
    saturated.map(({ queue }) => queue),
    backend,
  )
  return usage.flatMap(({ queue, throttles }) => {
    const rate = rates.get(queue)
    const rejected = throttles.find(({ reason }) => reason === 'ENQUEUE_RATE_EXCEEDED')
    if (rate == null || rejected === undefined) return []
    const { count, firstAt, lastAt } = rejected
    if (nowMs - lastAt >= GRACE_MS || lastAt - firstAt < GRACE_MS) return []
    const text = `the enqueue rate limit of ${formatNumber(rate.limit)} per ${formatDuration(rate.perMs)} is rejecting jobs; ${pluralize(count, 'rejection')} in ${formatDuration(lastAt - firstAt)}`
    return finding('enqueue_rejected', 'warn', text, queue)
  })
}

/**
 * A limit that cuts off a short burst works as intended. The store keeps only a total of the rejections, so the
 * accepted jobs must show that the overload lasts. Each of them is either unfinished or has finished in the window.
 */
function mayBeSaturated({ counts }: QueueStats, { limit, perMs }: RateLimit, recent: readonly SeriesBucket[]): boolean {
  const unfinished = JOB_STATES.reduce((sum, state) => sum + (isTerminal(state) ? 0 : counts[state]), 0)
  return unfinished + finishedCount(sumBuckets(recent)) >= Math.floor((SATURATED_SHARE * limit * WINDOW_MS) / perMs)
}
