/**
 * Which partition of a topic a key belongs to, and what has to be over before a partition opens. Pure, and the same in every process and
 * release: jobs of one key that went to two partitions would overtake each other.
 */
import { hash as digest } from 'node:crypto'

export const PARTITIONS_MAX = 256

/** The first 32 bits of the SHA-256 of the key as UTF-8. Stored with a job, so that it fits any number of partitions. */
export const hashOfKey = (key: string): number => Number.parseInt(digest('sha256', key).slice(0, 8), 16)

export const partitionOf = (hash: number, count: number): number => hash % count

/**
 * The partitions of the number `before` that may hold jobs of the keys of partition `partition` of the number `count`: nothing of it starts
 * until they are empty. A single one where the number was doubled.
 */
export function partitionsBefore(partition: number, { before, count }: Counts): readonly number[] {
  const step = greatestCommonDivisor(before, count)
  return Array.from({ length: before / step }, (_, index) => (partition % step) + index * step)
}

export interface Counts {
  readonly before: number
  readonly count: number
}

const greatestCommonDivisor = (a: number, b: number): number => (b === 0 ? a : greatestCommonDivisor(b, a % b))
