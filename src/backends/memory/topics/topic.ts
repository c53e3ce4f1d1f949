/**
 * One topic of the memory store, with a queue for each partition. Only the head of a partition, its first unfinished
 * job, can start. No other job in the partition can start until the head has finished.
 */
import { isTerminal, type JobDefinition } from '../../../core/job.ts'
import { partitionOf, partitionsBefore } from '../../../partitions/partition.ts'
import type { PartitionBacklog, Topic } from '../../protocol/index.ts'
import { type DeferredTypes, isBefore, type ReadyRows } from '../jobs/deferred-types.ts'
import { JobRow } from '../jobs/row.ts'
import { type Order, RowQueue } from '../jobs/row-heap.ts'

interface Placement {
  readonly sequence: number
  readonly now: number
  readonly partitionQueue: PartitionQueue
  readonly position: number
}

/** A job in a topic, with its partition and its position there. */
export class TopicRow extends JobRow {
  readonly partitionQueue: PartitionQueue
  readonly position: number

  constructor(definition: JobDefinition, { sequence, now, partitionQueue, position }: Placement) {
    super(definition, sequence, now)
    this.partitionQueue = partitionQueue
    this.position = position
  }
}

const positionOf = (row: JobRow): number => (row instanceof TopicRow ? row.position : row.sequence)
const byPosition: Order = (a, b) => positionOf(a.row) - positionOf(b.row) || a.row.sequence - b.row.sequence

/** The unfinished jobs of one partition, in order. */
class PartitionQueue {
  readonly rows = new RowQueue(byPosition, ({ row }) => !isTerminal(row.state))
  /** A job that has been claimed remains the head until it finishes, even if a replay is inserted before it. */
  started: JobRow | null = null

  constructor(readonly partition: number) {}

  get head(): JobRow | undefined {
    if (this.started !== null && !isTerminal(this.started.state)) return this.started
    this.started = null
    return this.rows.peek()
  }

  hasJobAfter(position: number): boolean {
    return this.rows.some((row) => positionOf(row) > position)
  }
}

export class TopicPartitions {
  private currentPartitions: readonly PartitionQueue[]
  /**
   * The partitions from before a repartition. A new partition opens once the old ones that can have its keys are empty.
   */
  private oldPartitions: readonly PartitionQueue[] = []

  constructor(
    private readonly topic: string,
    partitions: number,
  ) {
    this.currentPartitions = createPartitions(partitions)
  }

  /** Returns false, and changes nothing, while an earlier repartition is still draining. */
  repartition(partitions: number): boolean {
    if (partitions === this.currentPartitions.length) return true
    if (this.isDraining) return false
    this.oldPartitions = this.currentPartitions
    this.currentPartitions = createPartitions(partitions)
    return true
  }

  private get isDraining(): boolean {
    if (this.oldPartitions.some(({ head }) => head !== undefined)) return true
    this.oldPartitions = []
    return false
  }

  /** Adds a job at the end of its partition, or at the position that a replay passes. */
  enter(definition: JobDefinition, sequence: number, now: number): TopicRow {
    const { keyHash = 0, position = sequence } = definition
    const isOld = definition.position !== undefined && this.precedesOldJob(keyHash, position)
    const partitions = isOld ? this.oldPartitions : this.currentPartitions
    const partitionQueue = partitions[partitionOf(keyHash, partitions.length)] as PartitionQueue
    const row = new TopicRow(definition, { sequence, now, partitionQueue, position })
    partitionQueue.rows.push(row)
    return row
  }

  /**
   * Whether the current partition of a key waits for a job with a greater position. That job may wait for the replay, so
   * the replay must join the old partitions.
   */
  private precedesOldJob(keyHash: number, position: number): boolean {
    if (!this.isDraining) return false
    const counts = { before: this.oldPartitions.length, count: this.currentPartitions.length }
    const awaited = partitionsBefore(partitionOf(keyHash, counts.count), counts)
    return awaited.some((old) => this.oldPartitions[old]?.hasJobAfter(position))
  }

  /** Returns the earliest `runAt` of the queued heads, or Infinity if there are none. */
  readyFrom(): number {
    const partitionQueues = [...this.oldPartitions, ...this.currentPartitions]
    return Math.min(...partitionQueues.flatMap(({ head }) => (head?.state === 'queued' ? head.runAt : [])))
  }

  /** Called when a job is claimed. */
  start(row: JobRow): void {
    if (row instanceof TopicRow) row.partitionQueue.started = row
  }

  markStale(): void {
    for (const partitionQueue of [...this.oldPartitions, ...this.currentPartitions]) partitionQueue.rows.markStale()
  }

  /** Returns the heads that can start, in the order in which they became ready. */
  readyFor(partitions: readonly number[], types: ReadonlySet<string> | null, deferred: DeferredTypes): ReadyRows {
    const isAccepted = ({ definition }: JobRow): boolean => types === null || types.has(definition.type)
    const heads: JobRow[] = []
    for (const { head } of this.openPartitions(new Set(partitions))) {
      if (head?.state !== 'queued') continue
      if (isAccepted(head)) heads.push(head)
      else if (head.parkedVersion !== head.version) deferred.add(head)
    }
    heads.sort((a, b) => (isBefore(a, b) ? -1 : 1))
    let next = 0
    return {
      firstReady: () => heads[next],
      takeReady: () => {
        next += 1
        return heads[next - 1]
      },
      preservesOrder: true,
    }
  }

  private openPartitions(partitionNumbers: ReadonlySet<number>): readonly PartitionQueue[] {
    const isRequested = ({ partition }: PartitionQueue): boolean => partitionNumbers.has(partition)
    if (!this.isDraining) return this.currentPartitions.filter(isRequested)
    const counts = { before: this.oldPartitions.length, count: this.currentPartitions.length }
    const isOpen = ({ partition }: PartitionQueue): boolean =>
      partitionsBefore(partition, counts).every((old) => this.oldPartitions[old]?.head === undefined)
    return [...this.oldPartitions.filter(isRequested), ...this.currentPartitions.filter(isRequested).filter(isOpen)]
  }

  describe(now: number, withBacklogs: boolean): Topic {
    const { topic, isDraining } = this
    const counts = {
      partitions: this.currentPartitions.length,
      partitionsBefore: isDraining ? this.oldPartitions.length : null,
    }
    if (!withBacklogs) return { topic, ...counts }
    const backlogs = [...this.oldPartitions, ...this.currentPartitions].flatMap((partitionQueue) =>
      describeBacklog(partitionQueue, this.oldPartitions.includes(partitionQueue), now),
    )
    return { topic, ...counts, backlogs }
  }
}

const createPartitions = (partitions: number): readonly PartitionQueue[] =>
  Array.from({ length: partitions }, (_, partition) => new PartitionQueue(partition))

function describeBacklog(partitionQueue: PartitionQueue, isOld: boolean, now: number): readonly PartitionBacklog[] {
  const { partition, head } = partitionQueue
  if (head === undefined) return []
  const { workerId, leaseEpoch } = head.view
  const lease = { workerId, leaseEpoch: leaseEpoch === 0 ? null : leaseEpoch }
  const headStatus = { id: head.definition.id, state: head.state, ageMs: now - head.createdAt, ...lease }
  return [{ partition, isOld, depth: partitionQueue.rows.size, head: headStatus }]
}
