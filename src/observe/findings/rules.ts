/** The rules that findings share with `explain`, the checks of `doctor` and the dashboard's screens. */
import type { BlobError, QueueStats } from '../../backends/protocol/index.ts'
import type { JobRecord } from '../../core/job.ts'
import { mayRun } from '../../core/worker-handlers.ts'
import { slotsFor } from '../../core/worker-usage.ts'
import type { GroupInfo } from '../../definitions/stream.ts'
import type { PartitionInfo } from '../../definitions/topic.ts'
import type { ScheduleInfo } from '../../rules/schedules/schedule-info.ts'
import type { ListedWorker } from '../../worker/worker-list.ts'
import { formatDuration, listNames } from '../explain/wording.ts'
import { type Finding, finding } from './finding.ts'

export type Partition = PartitionInfo
export type PartitionHealth = 'empty' | 'healthy' | 'lagging' | 'retrying' | 'unassigned' | 'blocked'

/** Shorter delays are normal and are not reported. */
export const GRACE_MS = 60_000
/** After this time, even a wait that someone has chosen needs attention. */
export const LONG_WAIT_MS = 3_600_000
/** A limit needs attention if its backlog will take this long. */
export const LONG_BACKLOG_MS = 2 * 3_600_000
/** The first heartbeats of a worker can show free slots that it has filled since. */
const STARTUP_MS = 15_000

export const hasOldJob = ({ paused, oldestReadyMs }: QueueStats): boolean => !paused && (oldestReadyMs ?? 0) >= GRACE_MS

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

export const hasStopped = ({ partitions }: GroupInfo): boolean => partitions.some(({ isStopped }) => isStopped)

export const hasNoConsumer = ({ partitions }: GroupInfo): boolean =>
  partitions.every(({ consumer }) => consumer === null)

type Schedule = Pick<ScheduleInfo, 'isPaused' | 'nextAt'>

export const isOverdue = ({ isPaused, nextAt }: Schedule, nowMs: number): boolean =>
  !isPaused && nextAt !== null && nowMs - nextAt >= GRACE_MS

const SKIPPED_RECENTLY_MS = 3_600_000

/** True for an hour after a skipped tick, and for as long as the schedule has not run since. */
export function isSkipping({ isPaused, nextAt, lastSkippedAt, lastAt }: ScheduleInfo, nowMs: number): boolean {
  if (isPaused || nextAt === null || lastSkippedAt === null) return false
  return nowMs - lastSkippedAt < SKIPPED_RECENTLY_MS || (lastAt ?? 0) <= lastSkippedAt
}

export const isAcceptingJobs = ({ isAlive, isStopping, isLoading, isPaused }: ListedWorker): boolean =>
  isAlive && !isStopping && !isLoading && !isPaused

/** A heartbeat lists a limited number of queues, so a worker with more of them may serve any queue. */
export const serves =
  (queue: string) =>
  (worker: ListedWorker): boolean =>
    worker.queues.includes(queue) || worker.moreQueues > 0

/** The live workers that claim jobs from the queue. */
export const workersServing = (queue: string, workers: readonly ListedWorker[]): readonly ListedWorker[] =>
  workers.filter(isAcceptingJobs).filter(serves(queue))

export const describeLoading = ({ id }: ListedWorker): string => `${id} is still loading its handler modules`

export const pausedWorkers = (workers: readonly ListedWorker[]): readonly ListedWorker[] =>
  workers.filter(({ isAlive, isPaused }) => isAlive && isPaused)

export const describePaused = (paused: readonly ListedWorker[]): string =>
  paused.length === 1 ? `worker ${paused[0]?.id} is paused` : `${paused.length} workers are paused`

export const PAUSED_ADVICE = 'Call worker.resume() in the process of a paused worker, or start another worker.'

export const LOADING_ADVICE =
  "Wait for the worker to start. To run other jobs while a module loads, pass load: 'onDemand' to inThread()."

export const describeBlobError = ({ type, message, isPostponed }: BlobError): string =>
  `some ${type} jobs ${isPostponed ? 'are postponed' : 'are waiting for an upload'}, because ${message}`

/** Reports a ready job without a known blocker, if it has waited long although a worker could start it. */
export function unexplainedWait(job: JobRecord, workers: readonly ListedWorker[], nowMs: number): readonly Finding[] {
  const { id: jobId, queue, type, partition, runAt } = job
  const waitedMs = nowMs - runAt
  const capable = workersServing(queue, workers).filter((worker) => mayRun(worker, job))
  const idle = capable.filter((worker) => slotsFor(worker, job).free > 0 && nowMs - worker.startedAt >= STARTUP_MS)
  // In a topic, any busy worker may be the owner of the partition.
  if (waitedMs < GRACE_MS || idle.length === 0 || (partition !== null && idle.length < capable.length)) return []
  const names = listNames(idle.map(({ id }) => id).sort(), ', ', 3)
  const text = `${type} has waited ${formatDuration(waitedMs)} for no known reason, although ${names} could start it`
  return [{ ...finding('jobs_stalled', 'warn', text, queue), jobId }]
}
