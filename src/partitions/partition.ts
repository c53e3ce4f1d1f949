/**
 * Maps keys to topic partitions, and determines which old partitions must drain after the partition count changes. The
 * results must be identical in every process and release. Otherwise jobs with the same key could run out of order.
 */
import { hash as digest } from 'node:crypto'

export const PARTITIONS_MAX = 256

/**
 * The first 32 bits of the SHA-256 of the UTF-8 key. The hash is stored with the job and works for any partition count.
 */
export const hashOfKey = (key: string): number => Number.parseInt(digest('sha256', key).slice(0, 8), 16)

export const partitionOf = (hash: number, count: number): number => hash % count

/**
 * After the partition count changes from `before` to `count`, returns the old partitions that may hold keys of
 * `partition`. No job in `partition` starts until they are empty. If the count was doubled, there is exactly one.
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
