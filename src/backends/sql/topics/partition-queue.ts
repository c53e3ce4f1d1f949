/**
 * Pure functions for numbering partition queues. A partition queue holds the jobs of one topic partition, and its first
 * job is the *head*. Its number is `firstPartitionQueue + partition`. A repartition raises `firstPartitionQueue` by
 * `PARTITIONS_MAX`, so existing jobs stay in the *old* partition queues and do not have to move.
 */
import { PARTITIONS_MAX, partitionsBefore } from '../../../partitions/partition.ts'
import type { EnqueueRateRow } from '../limits/policy-row.ts'

export interface TopicLayout {
  readonly queue: string
  readonly partitions: number
  /** The previous partition count, while the old partitions may still have jobs. */
  readonly before: number | null
  readonly firstPartitionQueue: number
  /** The store's time. */
  readonly now: number
}

/** Returns null if the queue is not a topic. */
export function toTopicLayout(limiterRow: EnqueueRateRow | undefined): TopicLayout | null {
  if (limiterRow === undefined || limiterRow.partitions === null) return null
  const { queue, partitions, partitions_before: before, first_partition_queue, now } = limiterRow
  return { queue, partitions, before, firstPartitionQueue: first_partition_queue ?? 0, now }
}

export const partitionOfQueue = (partitionQueue: number): number => partitionQueue % PARTITIONS_MAX

/** Returns the first partition queue that the next repartition will use. */
export const nextFirstPartitionQueue = ({ firstPartitionQueue }: TopicLayout): number =>
  firstPartitionQueue + PARTITIONS_MAX

export const isOld = ({ firstPartitionQueue }: TopicLayout, partitionQueue: number): boolean =>
  partitionQueue < firstPartitionQueue

/**
 * Returns true for a partition queue that has already been retired. A job lands there only if the transaction that
 * enqueued it stayed open while the old partitions drained.
 */
export const isLate = ({ firstPartitionQueue, before }: TopicLayout, partitionQueue: number): boolean =>
  partitionQueue < (before === null ? firstPartitionQueue : firstPartitionQueue - PARTITIONS_MAX)

export const currentPartitionQueues = (
  { partitions, firstPartitionQueue }: TopicLayout,
  partitionNumbers: readonly number[],
): readonly number[] =>
  partitionNumbers.filter((partition) => partition < partitions).map((partition) => firstPartitionQueue + partition)

/** Returns the partition queues of the previous partition count, followed by the current ones. */
export function allPartitionQueues(topic: TopicLayout): readonly number[] {
  const oldPartitions = countTo(topic.before ?? 0).map(
    (partition) => topic.firstPartitionQueue - PARTITIONS_MAX + partition,
  )
  return [...oldPartitions, ...currentPartitionQueues(topic, countTo(topic.partitions))]
}

const countTo = (count: number): readonly number[] => Array.from({ length: count }, (_, index) => index)

interface Head {
  readonly partition_queue: number
  /** Above 0 once the job has been claimed. */
  readonly lease_epoch: number
}

/**
 * Returns the heads that may start during a repartition. A new partition waits until every old partition that can
 * contain its keys is empty. A job that a transaction commits late into an old partition waits for the jobs that have
 * already started in the new ones.
 */
export function openHeads<H extends Head>(topic: TopicLayout, heads: readonly H[]): readonly H[] {
  const { partitions: count, before } = topic
  if (before === null) return heads
  const oldPartitions = new Set(
    heads
      .filter(({ partition_queue }) => isOld(topic, partition_queue))
      .map(({ partition_queue }) => partitionOfQueue(partition_queue)),
  )
  const blockedOldPartitions = new Set(
    heads
      .filter((head) => !isOld(topic, head.partition_queue) && head.lease_epoch > 0)
      .flatMap(({ partition_queue }) => partitionsBefore(partitionOfQueue(partition_queue), { before, count })),
  )
  return heads.filter(({ partition_queue, lease_epoch }) => {
    if (lease_epoch > 0) return true
    const partition = partitionOfQueue(partition_queue)
    if (isOld(topic, partition_queue)) return !blockedOldPartitions.has(partition)
    return partitionsBefore(partition, { before, count }).every((oldPartition) => !oldPartitions.has(oldPartition))
  })
}
