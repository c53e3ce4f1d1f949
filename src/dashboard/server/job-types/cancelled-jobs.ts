/** Finds the cancelled jobs. The time series counts only attempts, so it lacks the jobs that were cancelled while pending. */

import type { DashboardCache } from '../../../admin/cache.ts'
import type { QueueType } from '../../../backends/protocol/index.ts'

export interface CancelledJobs {
  readonly jobs: readonly QueueType[]
  readonly isMore: boolean
}

/** Returns the jobs that match and were cancelled at `from` or later. */
export async function loadCancelled(
  cache: DashboardCache,
  from: number,
  matches: (job: QueueType) => boolean,
): Promise<CancelledJobs> {
  const { value: queues } = await cache.queues.latest()
  if (queues.every(({ counts }) => counts.cancelled === 0)) return { jobs: [], isMore: false }
  const { jobs, cursor } = (await cache.cancelled.latest()).value
  return { jobs: jobs.filter((job) => (job.finishedAt ?? 0) >= from && matches(job)), isMore: cursor !== null }
}
