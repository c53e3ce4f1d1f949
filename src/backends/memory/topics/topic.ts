/**
 * One topic of the memory store, with a queue for each partition. Only the head of a partition can start, and no other
 * job in the partition can start until it has finished.
 */
import { isTerminal, type JobDefinition, type JobId } from '../../../core/job.ts'
import { partitionOf, partitionsBefore } from '../../../partitions/partition.ts'
import type { PartitionBacklog, Topic } from '../../protocol/index.ts'
import { queueOf } from '../../shared/retention.ts'
import { type DeferredTypes, isBefore, type ReadyRows } from '../jobs/deferred-types.ts'
import { JobRow } from '../jobs/row.ts'
import { type Order, RowQueue } from '../jobs/row-heap.ts'

interface Placement {
  readonly sequence: number
  readonly now: number
  readonly line: PartitionQueue
  readonly at: number
}

/** A job in a topic, with its partition and its position there. */
export class TopicRow extends JobRow {
  readonly line: PartitionQueue
  readonly at: number

  constructor(definition: JobDefinition, { sequence, now, line, at }: Placement) {
    super(definition, sequence, now)
    this.line = line
    this.at = at
  }
}

const placeOf = (row: JobRow): number => (row instanceof TopicRow ? row.at : row.sequence)
const byPlace: Order = (a, b) => placeOf(a.row) - placeOf(b.row) || a.row.sequence - b.row.sequence

/** The unfinished jobs of one partition, in order. */
class PartitionQueue {
  private readonly rows = new RowQueue(byPlace, ({ row }) => !isTerminal(row.state))
  /** A job that has been claimed remains the head until it finishes, even if a replay is inserted before it. */
  private started: JobRow | null = null

  constructor(readonly partition: number) {}

  get head(): JobRow | undefined {
    if (this.started !== null && !isTerminal(this.started.state)) return this.started
    this.started = null
    return this.rows.peek()
  }

  push(row: JobRow): void {
    this.rows.push(row)
  }

  start(row: JobRow): void {
    this.started = row
  }

  dropped(): void {
    this.rows.markStale()
  }

  get depth(): number {
    return this.rows.size
  }
}

interface Arrival {
  readonly sequence: number
  readonly now: number
  readonly jobs: ReadonlyMap<JobId, JobRow>
}

export class TopicPartitions {
  private lines: readonly PartitionQueue[]
  /**
   * The partitions from before a repartition. A new partition opens once the old ones that can have its keys are empty.
   */
  private oldLines: readonly PartitionQueue[] = []

  constructor(
    private readonly topic: string,
    partitions: number,
  ) {
    this.lines = linesOf(partitions)
  }

  /** Returns false, and changes nothing, while an earlier repartition is still draining. */
  repartition(partitions: number): boolean {
    if (partitions === this.lines.length) return true
    if (this.isDraining) return false
    this.oldLines = this.lines
    this.lines = linesOf(partitions)
    return true
  }

  private get isDraining(): boolean {
    if (this.oldLines.some(({ head }) => head !== undefined)) return true
    this.oldLines = []
    return false
  }

  /** Adds a job at the end of its partition. A replay takes the position of the original job. */
  enter(definition: JobDefinition, { sequence, now, jobs }: Arrival): TopicRow {
    const { keyHash = 0, replayOf } = definition
    const source = replayOf === null ? undefined : jobs.get(replayOf)
    const original = source instanceof TopicRow ? source : null
    const old = this.oldLines.find((each) => each === original?.line && each.head !== undefined)
    const line = old ?? (this.lines[partitionOf(keyHash, this.lines.length)] as PartitionQueue)
    // The original may have been removed by retention. It preceded all waiting jobs, so the replay then goes first.
    const at = replayOf !== null && queueOf(replayOf) === this.topic ? (original?.at ?? 0) : sequence
    const row = new TopicRow(definition, { sequence, now, line, at })
    line.push(row)
    return row
  }

  /** Returns the earliest `runAt` of the queued heads, or Infinity if there are none. */
  readyFrom(): number {
    const lines = [...this.oldLines, ...this.lines]
    return Math.min(...lines.flatMap(({ head }) => (head?.state === 'queued' ? head.runAt : [])))
  }

  /** Called when a job is claimed. */
  start(row: JobRow): void {
    if (row instanceof TopicRow) row.line.start(row)
  }

  dropped(): void {
    for (const line of [...this.oldLines, ...this.lines]) line.dropped()
  }

  /** Returns the heads that can start, in the order in which they became ready. */
  readyFor(partitions: readonly number[], types: ReadonlySet<string> | null, deferred: DeferredTypes): ReadyRows {
    const isFor = ({ definition }: JobRow): boolean => types === null || types.has(definition.type)
    const heads: JobRow[] = []
    for (const { head } of this.open(new Set(partitions))) {
      if (head?.state !== 'queued') continue
      if (isFor(head)) heads.push(head)
      else if (head.parkedTicket !== head.ticket) deferred.add(head)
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

  private open(partitionNumbers: ReadonlySet<number>): readonly PartitionQueue[] {
    const isRequested = ({ partition }: PartitionQueue): boolean => partitionNumbers.has(partition)
    if (!this.isDraining) return this.lines.filter(isRequested)
    const counts = { before: this.oldLines.length, count: this.lines.length }
    const isOpen = ({ partition }: PartitionQueue): boolean =>
      partitionsBefore(partition, counts).every((old) => this.oldLines[old]?.head === undefined)
    return [...this.oldLines.filter(isRequested), ...this.lines.filter(isRequested).filter(isOpen)]
  }

  describe(now: number, isRequested: boolean): Topic {
    const { topic, isDraining } = this
    const counts = { partitions: this.lines.length, partitionsBefore: isDraining ? this.oldLines.length : null }
    if (!isRequested) return { topic, ...counts }
    const lines = [...this.oldLines, ...this.lines].flatMap((line) => lineOf(line, this.oldLines.includes(line), now))
    return { topic, ...counts, lines }
  }
}

const linesOf = (partitions: number): readonly PartitionQueue[] =>
  Array.from({ length: partitions }, (_, partition) => new PartitionQueue(partition))

function lineOf(line: PartitionQueue, isOld: boolean, now: number): readonly PartitionBacklog[] {
  const { partition, head } = line
  if (head === undefined) return []
  const { workerId, leaseEpoch } = head.view
  return [
    {
      partition,
      isOld,
      depth: line.depth,
      head: {
        id: head.definition.id,
        state: head.state,
        ageMs: now - head.createdAt,
        workerId,
        leaseEpoch: leaseEpoch === 0 ? null : leaseEpoch,
      },
    },
  ]
}
