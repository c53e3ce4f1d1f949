/**
 * The lines in which the jobs of a topic stand: one for each partition, and others for each number of partitions that the topic has had, so that
 * nothing moves when that changes. Pure.
 */
import { PARTITIONS_MAX, partitionsBefore } from '../../../partitions/partition.ts'
import type { GateRow } from '../limits/policy-row.ts'

export interface TopicLines {
  readonly queue: string
  readonly partitions: number
  /** The number before, as long as something may be left of it. */
  readonly before: number | null
  readonly firstLine: number
  /** The store's time. */
  readonly now: number
}

/** null: it is no topic. */
export function linesIn(gate: GateRow | undefined): TopicLines | null {
  if (gate === undefined || gate.partitions === null) return null
  const { lane: queue, partitions, partitions_before: before, first_line, now } = gate
  return { queue, partitions, before, firstLine: first_line ?? 0, now }
}

export const partitionIn = (line: number): number => line % PARTITIONS_MAX

/** The lines after the next change of the number. */
export const nextLines = ({ firstLine }: TopicLines): number => firstLine + PARTITIONS_MAX

export const isOld = ({ firstLine }: TopicLines, line: number): boolean => line < firstLine

/** Of a number before the last, or of the last though nothing was left of it: a transaction was open for that long. */
export const isLate = ({ firstLine, before }: TopicLines, line: number): boolean =>
  line < (before === null ? firstLine : firstLine - PARTITIONS_MAX)

export const linesOf = ({ partitions, firstLine }: TopicLines, wanted: readonly number[]): readonly number[] =>
  wanted.filter((partition) => partition < partitions).map((partition) => firstLine + partition)

/** Those of the number before, and those of now. */
export function allLines(topic: TopicLines): readonly number[] {
  const old = countTo(topic.before ?? 0).map((partition) => topic.firstLine - PARTITIONS_MAX + partition)
  return [...old, ...linesOf(topic, countTo(topic.partitions))]
}

const countTo = (count: number): readonly number[] => Array.from({ length: count }, (_, index) => index)

interface Head {
  readonly line: number
  readonly lease_epoch: number
}

/**
 * The heads of all lines that may start while the number of partitions changes: a new line waits until those that can have its keys are empty, and
 * what a transaction puts late into an old one, for what has been started in the new.
 */
export function openHeads<H extends Head>(topic: TopicLines, heads: readonly H[]): readonly H[] {
  const { partitions: count, before } = topic
  if (before === null) return heads
  const old = new Set(heads.filter(({ line }) => isOld(topic, line)).map(({ line }) => partitionIn(line)))
  const held = new Set(
    heads
      .filter((head) => !isOld(topic, head.line) && head.lease_epoch > 0)
      .flatMap(({ line }) => partitionsBefore(partitionIn(line), { before, count })),
  )
  return heads.filter(({ line, lease_epoch }) => {
    if (lease_epoch > 0) return true
    const partition = partitionIn(line)
    if (isOld(topic, line)) {
      // @guard sql-new-partition-waits-for-old-jobs
      return !held.has(partition)
    }
    return partitionsBefore(partition, { before, count }).every((each) => !old.has(each))
  })
}
