/** Reads how much of its rate limit each queue with ready jobs has left. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { QueuePolicy, QueueStats } from '../../backends/protocol/index.ts'
import { dueCount } from '../../backends/shared/due-counts.ts'
import { readQueueUsage } from '../../observe/findings/queue-usage.ts'

export interface RateUsage {
  /** The number of jobs that may start at once. */
  readonly startsLeft: number
  /** When the next job may start. Absent unless the limit is used up. */
  readonly nextStartAt?: number
}

export async function readRateUsage(
  backend: BackendActor,
  queues: readonly QueueStats[],
  policies: readonly QueuePolicy[],
  nowMs: number,
): Promise<ReadonlyMap<string, RateUsage>> {
  const limited = new Set(policies.flatMap(({ queue, rate, paused }) => (rate === null || paused ? [] : queue)))
  const waiting = queues.filter((stats) => limited.has(stats.queue) && stats.counts.queued + dueCount(stats) > 0)
  const usage = await readQueueUsage(
    waiting.map(({ queue }) => queue),
    backend,
  )
  return new Map(
    usage.flatMap(({ queue, tokens, nextStartInMs }) =>
      tokens === null
        ? []
        : [[queue, { startsLeft: tokens, ...(nextStartInMs ? { nextStartAt: nowMs + nextStartInMs } : {}) }]],
    ),
  )
}
