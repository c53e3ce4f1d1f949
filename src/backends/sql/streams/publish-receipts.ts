/**
 * Publish receipts, which make a resent publish idempotent. A receipt stores the first offset in each partition. The
 * other offsets follow from it.
 */
import type { NewEvent } from '../../protocol/index.ts'
import { corrupt } from '../jobs/row.ts'

/** The first offset of a publish, by partition. */
export type FirstOffsets = ReadonlyMap<number, number>

export function parseFirstOffsets(text: string, stream: string): FirstOffsets {
  try {
    return new Map(JSON.parse(text) as readonly (readonly [number, number])[])
  } catch (cause) {
    throw corrupt('publish receipt', { stream, column: 'first_offsets' }, cause)
  }
}

/** Returns the offset of each event. Events in the same partition have consecutive offsets. */
export function offsetsFrom(
  firstOffsets: FirstOffsets,
  events: readonly Pick<NewEvent, 'partition'>[],
): readonly number[] {
  const next = new Map(firstOffsets)
  return events.map(({ partition }) => {
    const offset = next.get(partition) ?? 0
    next.set(partition, offset + 1)
    return offset
  })
}
