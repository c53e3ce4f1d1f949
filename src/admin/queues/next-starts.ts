/** Finds the queues whose rate limit holds back ready jobs. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { QueuePolicy, QueueStats } from '../../backends/protocol/index.ts'
import { dueCount } from '../../backends/shared/due-counts.ts'
import { readQueueUsage } from '../../observe/findings/queue-usage.ts'

/** Returns the time at which each of those queues may start its next job. */
export async function readNextStarts(
  backend: BackendActor,
  queues: readonly QueueStats[],
  policies: readonly QueuePolicy[],
  nowMs: number,
): Promise<ReadonlyMap<string, number>> {
  const limited = new Set(policies.flatMap(({ queue, rate, paused }) => (rate === null || paused ? [] : queue)))
  const waiting = queues.filter((stats) => limited.has(stats.queue) && stats.counts.queued + dueCount(stats) > 0)
  const usage = await readQueueUsage(
    waiting.map(({ queue }) => queue),
    backend,
  )
  return new Map(usage.flatMap(({ queue, nextStartInMs }) => (nextStartInMs ? [[queue, nowMs + nextStartInMs]] : [])))
}
