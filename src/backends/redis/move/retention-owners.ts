/** Exports and imports the ages that workers have recorded for their job types. */
import { Key, Meta } from '../../../lua/key-map/keys.ts'
import type { MoveRecords } from '../../protocol/index.ts'
import { formatOwners, parseOwners } from '../maintenance/retention-owners.ts'
import { Slot } from './slot.ts'

export async function* exportOwners(shared: Slot): AsyncGenerator<readonly MoveRecords['retention'][]> {
  for await (const page of shared.members(Key.owner_queues))
    for (const [queue] of page) {
      const [text] = await new Slot(shared.session, queue).texts(Key.meta, [Meta.OWNER_AGES])
      if (text) yield [{ queue, owners: parseOwners(text).sort((a, b) => (a.type < b.type ? -1 : 1)) }]
    }
}

export function importOwners(shared: Slot, slot: Slot, { queue, owners }: MoveRecords['retention']): void {
  shared.add(Key.owner_queues, Math.max(0, ...owners.map(({ expiresAt }) => expiresAt)), queue)
  slot.set(Key.meta, Meta.OWNER_AGES, formatOwners(owners))
}
