/** Exports and imports the records that connect jobs: dependencies and deduplication keys. */
import { HoldfastError } from '../../../core/errors.ts'
import type { Dependency, MovedDeduplication, MovedDependency } from '../../protocol/index.ts'
import { type KeyRow, keyName } from '../deduplication/key.ts'
import { readObject, type StoredDeduplication } from '../jobs/row.ts'
import type { Row } from '../plan.ts'
import { findJobs, indexById, queryList, type Reader, readMark, scan, type Writer } from './tables.ts'

const parentsOf = (dependencies: readonly Dependency[]): readonly string[] => dependencies.map(({ parent }) => parent)

async function readOutcomeVersions(db: Reader, ids: readonly string[]): Promise<ReadonlyMap<string, number>> {
  const text = 'SELECT id, outcome_version FROM holdfast.parent WHERE namespace_id = :ns AND id IN (:list)'
  const rows = await queryList<{ id: string; outcome_version: number }>(db, text, ids)
  return new Map(rows.map(({ id, outcome_version }) => [id, outcome_version]))
}

export async function* exportDependencies(db: Reader): AsyncGenerator<readonly MovedDependency[]> {
  for await (const rows of scan<Dependency & { notified_version: number }>(db, 'dependency', ['parent', 'child'])) {
    const versions = await readOutcomeVersions(db, [...(await findJobs(db, parentsOf(rows))).keys()])
    yield rows.flatMap(({ parent, child, notified_version }) => {
      const version = versions.get(parent)
      return version === undefined ? [] : { parent, child, isNotified: version > 0 && notified_version >= version }
    })
  }
}

export async function importDependencies(db: Writer, dependencies: readonly MovedDependency[]): Promise<void> {
  const versions = await readOutcomeVersions(db, parentsOf(dependencies))
  const rows = dependencies.map((each) => ({
    ...each,
    notified_version: each.isNotified ? versions.get(each.parent) : 0,
  }))
  await db.insert('dependency', rows)
  await queryList(
    db,
    'UPDATE holdfast.parent SET is_notifying = true WHERE namespace_id = :ns AND id IN (:list)',
    parentsOf(dependencies.filter(({ parent, isNotified }) => !isNotified && versions.get(parent) !== 0)),
  )
}

/**
 * No record describes the pending notifications of a removed job. The command delivers them while the store is open, so
 * this throws if one remains then.
 */
export async function areRemovalsDelivered(db: Reader): Promise<boolean> {
  const isMissingIn = (table: string): string =>
    `NOT EXISTS (SELECT 1 FROM holdfast.${table} WHERE namespace_id = :ns AND id = parent.id)`
  const [removed] = await db.query<{ id: string }>(
    `SELECT id FROM holdfast.parent AS parent
    WHERE namespace_id = :ns AND is_notifying AND ${isMissingIn('job')} AND ${isMissingIn('archive')} LIMIT 1`,
  )
  if (removed === undefined) return true
  if ((await readMark(db))?.isClosed) return false
  throw new HoldfastError(
    'INVALID_STATE',
    `the removed job ${removed.id} has not notified its dependent jobs yet; run a worker until it has, and try again`,
  )
}

export async function* exportDeduplications(db: Reader): AsyncGenerator<readonly MovedDeduplication[]> {
  for await (const rows of scan<KeyRow & { owner_id: string }>(db, 'deduplication', ['name'])) {
    const holders = await queryList<{ id: string; deduplication: string | null }>(
      db,
      'SELECT id, deduplication FROM holdfast.job WHERE namespace_id = :ns AND id IN (:list)',
      rows.flatMap(({ owner_id, follow_up_id }) => [owner_id, follow_up_id ?? owner_id]),
    )
    const unfinished = indexById(holders)
    yield rows.flatMap(({ name, owner_id: owner, follow_up_id, expires_at: expiresAt }): MovedDeduplication[] => {
      const [queue, type, key] = JSON.parse(name.slice(name.indexOf('['))) as [string, string, string]
      if (expiresAt !== null) return [{ queue, type, key, kind: 'throttle', owner, expiresAt }]
      const rule = readObject<StoredDeduplication>(unfinished.get(owner)?.deduplication ?? null, owner, 'deduplication')
      if (rule === null || rule.kind === 'throttle') return []
      return [{ queue, type, key, kind: rule.kind, owner, followUp: unfinished.get(follow_up_id ?? '')?.id ?? null }]
    })
  }
}

export function deduplicationRow(record: MovedDeduplication): Row {
  const followUp = record.kind === 'throttle' ? null : record.followUp
  return {
    name: keyName(record, record.kind),
    owner_id: record.owner,
    follow_up_id: followUp,
    debounced_id: followUp ?? (record.kind === 'debounce' ? record.owner : null),
    expires_at: record.kind === 'throttle' ? record.expiresAt : null,
  }
}
