/** The rules that findings share with `explain`, the checks of `doctor` and the dashboard's screens. */
import type { BlobError } from '../backends/protocol/index.ts'
import type { PartitionInfo } from '../definitions/topic.ts'
import type { ScheduleInfo } from '../schedules/schedule-info.ts'
import type { ListedWorker } from '../worker/worker-list.ts'

export type Partition = PartitionInfo
export type PartitionHealth = 'empty' | 'healthy' | 'lagging' | 'retrying' | 'unassigned' | 'blocked'

/** Shorter delays are normal and are not reported. */
export const GRACE_MS = 60_000

/**
 * Classifies a topic partition by its head, the oldest unfinished job, which all other jobs wait for. `head.ageMs`
 * counts from the enqueue, so an old head that is not retrying indicates a backlog and not a stuck job.
 */
export function partitionHealth({ depth, head, owner }: Partition): PartitionHealth {
  if (head === null || depth === 0) return 'empty'
  const isOld = head.ageMs >= GRACE_MS
  if (head.state === 'retry_wait') return isOld && depth > 1 ? 'blocked' : 'retrying'
  if (!isOld) return 'healthy'
  return owner === null ? 'unassigned' : 'lagging'
}

type Schedule = Pick<ScheduleInfo, 'isPaused' | 'nextAt'>

export const isOverdue = ({ isPaused, nextAt }: Schedule, nowMs: number): boolean =>
  !isPaused && nextAt !== null && nowMs - nextAt >= GRACE_MS

const SKIPPED_RECENTLY_MS = 3_600_000

/** True for an hour after a skipped tick, and for as long as the schedule has not run since. */
export function isSkipping({ isPaused, nextAt, lastSkippedAt, lastAt }: ScheduleInfo, nowMs: number): boolean {
  if (isPaused || nextAt === null || lastSkippedAt === null) return false
  return nowMs - lastSkippedAt < SKIPPED_RECENTLY_MS || (lastAt ?? 0) <= lastSkippedAt
}

export const isAcceptingJobs = ({ isAlive, isStopping, isLoading }: ListedWorker): boolean =>
  isAlive && !isStopping && !isLoading

/** A heartbeat lists a limited number of queues, so a worker with more of them may serve any queue. */
export const serves =
  (queue: string) =>
  (worker: ListedWorker): boolean =>
    worker.queues.includes(queue) || worker.moreQueues > 0

/** The live workers that claim jobs from the queue. */
export const workersServing = (queue: string, workers: readonly ListedWorker[]): readonly ListedWorker[] =>
  workers.filter(isAcceptingJobs).filter(serves(queue))

export const describeLoading = ({ id }: ListedWorker): string => `${id} is still loading its handler modules`

export const LOADING_ADVICE =
  "Wait for the worker to start. To run other jobs while a module loads, pass load: 'onDemand' to inThread()."

export const describeBlobError = ({ type, message, isPostponed }: BlobError): string =>
  `some ${type} jobs ${isPostponed ? 'are postponed' : 'are waiting for an upload'}, because ${message}`
