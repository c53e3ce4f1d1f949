/** Exports and imports what workers have recorded for their job types. */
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

export async function importTypes(db: Writer, records: readonly MoveRecords['type'][]): Promise<void> {
  // A worker may have been started on the target too early.
  for (const { queue, type } of records)
    await db.query('DELETE FROM holdfast.type_record WHERE namespace_id = :ns AND queue = ? AND type = ?', [
      queue,
      type,
    ])
  await db.insert(
    'type_record',
    records.map(({ expiresAt, ...record }) => ({ ...record, expires_at: expiresAt })),
  )
}
