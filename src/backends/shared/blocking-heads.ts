/** Finds the jobs that a topic job waits for, from the heads of the partitions. */

import type { JobId } from '../../core/job.ts'
import { partitionsBefore } from '../../partitions/partition.ts'
import type { Topic } from '../protocol/index.ts'

/**
 * Returns the heads that a topic job waits for. `topic` must include its backlogs.
 *
 * During a repartition, a job's partition number can mean the old or the new partition. The head of the old one blocks
 * the jobs of both, so it comes first. The other heads block the job only if it is in the new partition.
 */
export function blockingHeads(id: JobId, partition: number, topic: Topic | undefined): readonly JobId[] {
  if (topic === undefined) return []
  const { backlogs = [], partitions: count, partitionsBefore: before } = topic
  const headOf = (number: number, isOld: boolean): JobId | undefined =>
    backlogs.find((each) => each.partition === number && each.isOld === isOld)?.head.id
  const oldHead = headOf(partition, true)
  if (oldHead === id) return []
  const others = before === null ? [] : partitionsBefore(partition, { before, count })
  const heads = new Set([oldHead, ...others.map((number) => headOf(number, true)), headOf(partition, false)])
  return [...heads].flatMap((head) => (head === undefined || head === id ? [] : head))
}
