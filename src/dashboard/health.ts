/** Health rules that the overview's findings and the individual screens share, so that they agree with each other. */
import type { Schedules, Topics } from './api.ts'

export type Partition = Topics['topics'][number]['partitions'][number]
export type PartitionHealth = 'empty' | 'healthy' | 'lagging' | 'retrying' | 'unassigned' | 'blocked'

/** Shorter delays are normal and are not reported. */
const GRACE_MS = 60_000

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

type Schedule = Pick<Schedules['schedules'][number], 'isPaused' | 'nextAt'>

export const isOverdue = ({ isPaused, nextAt }: Schedule, nowMs: number): boolean =>
  !isPaused && nextAt !== null && nowMs - nextAt >= GRACE_MS
