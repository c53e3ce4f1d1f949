/**
 * The rule for retention limits that workers publish in their heartbeats. A limit applies only to jobs that a live
 * worker with that limit can run, and the highest limit among the workers concerned wins.
 */
import type { Reply, StoredWorker } from '../../backends/protocol/index.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import type { BackendActor } from '../kernel/backend-actor.ts'
import { listWorkers } from '../kernel/store-reads.ts'

/** Includes silent workers, which still raise a limit: after an outage, every heartbeat is late. */
export async function readPublishers(backend: BackendActor): Promise<Reply<'worker.list'>> {
  const { workers, nowMs } = await listWorkers(backend, DEFAULTS.workerForgetMs)
  // Names that a heartbeat omits are ignored, or a worker with many handlers would count as running every job.
  return { nowMs, workers: workers.map((worker) => ({ ...worker, moreQueues: 0, moreTypes: 0 })) }
}

export const isLive = ({ heartbeatAgoMs, isStopping }: StoredWorker): boolean =>
  heartbeatAgoMs < DEFAULTS.workerLiveMs && !isStopping

/** Returns null, which means no limit, if one of the limits is not set or there are none. */
export function highestLimit(limits: readonly (number | null | undefined)[]): number | null {
  const highest = Math.max(...limits.map((limit) => limit ?? Infinity))
  return Number.isFinite(highest) ? highest : null
}
