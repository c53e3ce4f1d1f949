/** Exports and imports the ages that workers have recorded for their job types. */
import { batchesOf } from '../../../core/values/chunks.ts'
import { MOVE_PAGE } from '../../mover.ts'
import type { MoveRecords } from '../../protocol/index.ts'
import { type AgeColumns, ageColumns, storedAges } from '../maintenance/retention-owners.ts'
import type { Reader, Writer } from './tables.ts'

type OwnerRow = AgeColumns & { readonly type: string; readonly expires_at: number }

const OWN_ROWS = 'holdfast.retention_owner WHERE namespace_id = :ns'

export async function* exportOwners(db: Reader): AsyncGenerator<readonly MoveRecords['retention'][]> {
  for (const { queue } of await db.query<{ queue: string }>(`SELECT DISTINCT queue FROM ${OWN_ROWS}`)) {
    const rows = await db.query<OwnerRow>(`SELECT * FROM ${OWN_ROWS} AND queue = ? ORDER BY type`, [queue])
    yield [{ queue, owners: rows.map((row) => ({ type: row.type, expiresAt: row.expires_at, ...storedAges(row) })) }]
  }
}

export async function importOwners(db: Writer, records: readonly MoveRecords['retention'][]): Promise<void> {
  for (const { queue, owners } of records) {
    // A worker may have been started on the target too early.
    await db.query(`DELETE FROM ${OWN_ROWS} AND queue = ?`, [queue])
    const rows = owners.map((owner) => ({ queue, type: owner.type, expires_at: owner.expiresAt, ...ageColumns(owner) }))
    for (const batch of batchesOf(rows, MOVE_PAGE.records)) await db.insert('retention_owner', batch)
  }
}
