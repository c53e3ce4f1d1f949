/** What is kept of a publish, so that it is known when it is sent again: the first offset in each partition, from which all others follow. */
import type { NewEvent } from '../../protocol/index.ts'
import { corrupt } from '../jobs/row.ts'

/** By partition. */
export type Firsts = ReadonlyMap<number, number>

export function firstsIn(text: string, stream: string): Firsts {
  try {
    return new Map(JSON.parse(text) as readonly (readonly [number, number])[])
  } catch (cause) {
    throw corrupt('note of a publish', { stream, column: 'firsts' }, cause)
  }
}

/** In the order of the events: those of a partition have one after the other. */
export function offsetsFrom(firsts: Firsts, events: readonly Pick<NewEvent, 'partition'>[]): readonly number[] {
  const next = new Map(firsts)
  return events.map(({ partition }) => {
    const offset = next.get(partition) ?? 0
    next.set(partition, offset + 1)
    return offset
  })
}
