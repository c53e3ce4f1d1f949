/**
 * Pure functions for numbering partition queues, which the tables call lines (column `line`). Each partition has one
 * line. A repartition starts a new range of lines, so existing jobs do not have to move.
 */
import { PARTITIONS_MAX, partitionsBefore } from '../../../partitions/partition.ts'
import type { EnqueueRateRow } from '../limits/policy-row.ts'

export interface TopicLines {
  readonly queue: string
  readonly partitions: number
  /** The previous partition count, while the old partitions may still have jobs. */
  readonly before: number | null
  readonly firstLine: number
  /** The store's time. */
  readonly now: number
}

/** Returns null if the queue is not a topic. */
export function toTopicLines(enqueueRate: EnqueueRateRow | undefined): TopicLines | null {
  if (enqueueRate === undefined || enqueueRate.partitions === null) return null
  const { lane: queue, partitions, partitions_before: before, first_line, now } = enqueueRate
  return { queue, partitions, before, firstLine: first_line ?? 0, now }
}

export const partitionOfLine = (line: number): number => line % PARTITIONS_MAX

/** Returns the first line that the next repartition will use. */
export const nextFirstLine = ({ firstLine }: TopicLines): number => firstLine + PARTITIONS_MAX

export const isOld = ({ firstLine }: TopicLines, line: number): boolean => line < firstLine

/**
 * Returns true for a line that has already been retired. A job lands there only if the transaction that enqueued it
 * stayed open while the old partitions drained.
 */
export const isLate = ({ firstLine, before }: TopicLines, line: number): boolean =>
  line < (before === null ? firstLine : firstLine - PARTITIONS_MAX)

export const currentLines = (
  { partitions, firstLine }: TopicLines,
  partitionNumbers: readonly number[],
): readonly number[] =>
  partitionNumbers.filter((partition) => partition < partitions).map((partition) => firstLine + partition)

/** Returns the lines of the previous partition count, followed by the current ones. */
export function allLines(topic: TopicLines): readonly number[] {
  const oldPartitions = countTo(topic.before ?? 0).map((partition) => topic.firstLine - PARTITIONS_MAX + partition)
  return [...oldPartitions, ...currentLines(topic, countTo(topic.partitions))]
}

const countTo = (count: number): readonly number[] => Array.from({ length: count }, (_, index) => index)

interface Head {
  readonly line: number
  readonly lease_epoch: number
}

/**
 * Returns the heads that may start during a repartition. A new partition waits until every old partition that can
 * contain its keys is empty. A job that a transaction commits late into an old partition waits for the jobs that have
 * already started in the new ones.
 */
export function openHeads<H extends Head>(topic: TopicLines, heads: readonly H[]): readonly H[] {
  const { partitions: count, before } = topic
  if (before === null) return heads
  const oldPartitions = new Set(heads.filter(({ line }) => isOld(topic, line)).map(({ line }) => partitionOfLine(line)))
  const blockedOldPartitions = new Set(
    heads
      .filter((head) => !isOld(topic, head.line) && head.lease_epoch > 0)
      .flatMap(({ line }) => partitionsBefore(partitionOfLine(line), { before, count })),
  )
  return heads.filter(({ line, lease_epoch }) => {
    if (lease_epoch > 0) return true
    const partition = partitionOfLine(line)
    if (isOld(topic, line)) {
      // @guard sql-new-partition-waits-for-old-jobs
      return !blockedOldPartitions.has(partition)
    }
    return partitionsBefore(partition, { before, count }).every((oldPartition) => !oldPartitions.has(oldPartition))
  })
}
