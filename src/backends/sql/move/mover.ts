/**
 * The `Mover` of both SQL backends. It reads and writes whole rows with SQL that both dialects accept, so it needs no
 * named statements, and a process that never moves a store does not load it.
 */

import { batchesOf } from '../../../core/values/chunks.ts'
import { MOVE_PAGE, type Mover } from '../../mover.ts'
import type { ExportedKind, MoveKind, MoveRecords } from '../../protocol/index.ts'
import { hasWaiters, parseLimitState } from '../../shared/limit-record.ts'
import type { Row } from '../plan.ts'
import { clear } from './clear.ts'
import { exportJobs } from './export-jobs.ts'
import { importChunks, importJobs } from './import-jobs.ts'
import { exportKeys, exportQueues, type ImportedQueues, importKeys, importQueues } from './queues.ts'
import {
  areRemovalsDelivered,
  deduplicationRow,
  exportDeduplications,
  exportDependencies,
  importDependencies,
} from './relations.ts'
import { exportOwners, importOwners, importTypes } from './retention-owners.ts'
import { exportStreams, importEvents, importStreams } from './streams.ts'
import { type MoveAccess, type Reader, readMark, scan, type TableName, type Writer } from './tables.ts'

/** The state of a named limit can be far larger than other rows. */
const LIMITS_PER_PAGE = 100

async function* exportLimits(db: Reader): AsyncGenerator<readonly MoveRecords['limit'][]> {
  const pages = scan<{ id: string; state: string; expires_at: number }>(db, 'named_limit', ['id'], LIMITS_PER_PAGE)
  for await (const rows of pages) {
    const limits: MoveRecords['limit'][] = []
    for (const { id, state, expires_at: expiresAt } of rows)
      limits.push({
        id,
        state,
        expiresAt,
        ...(hasWaiters(parseLimitState(state)) && { entries: await readEntries(db, id) }),
      })
    yield limits
  }
}

async function readEntries(db: Reader, id: string): Promise<readonly string[]> {
  const text = `SELECT entry FROM holdfast.limit_waiter
    WHERE namespace_id = :ns AND id = ? AND entry > ? ORDER BY entry LIMIT ${MOVE_PAGE.records}`
  const entries: string[] = []
  for (;;) {
    const rows = await db.query<{ entry: string }>(text, [id, entries.at(-1) ?? ''])
    entries.push(...rows.map(({ entry }) => entry))
    if (rows.length < MOVE_PAGE.records) return entries
  }
}

async function importLimits(db: Writer, limits: readonly MoveRecords['limit'][]): Promise<void> {
  await db.insert(
    'named_limit',
    limits.map(({ id, state, expiresAt }) => ({ id, state, expires_at: expiresAt })),
  )
  const rows = limits.flatMap(({ id, entries = [] }) => entries.map((entry) => ({ id, entry })))
  for (const batch of batchesOf(rows, MOVE_PAGE.records)) await db.insert('limit_waiter', batch)
}

const EXPORTS: { readonly [Kind in ExportedKind]: (db: Reader) => AsyncIterable<readonly MoveRecords[Kind][]> } = {
  limit: exportLimits,
  queue: exportQueues,
  key: exportKeys,
  retention: exportOwners,
  job: exportJobs,
  dependency: exportDependencies,
  deduplication: exportDeduplications,
  stream: exportStreams,
}

type Import<Moved> = (db: Writer, records: readonly Moved[], queues: ImportedQueues) => Promise<void>

const into =
  <Moved>(table: TableName, toRow: (record: Moved) => Row): Import<Moved> =>
  (db, records) =>
    db.insert(table, records.map(toRow))

const IMPORTS: { readonly [Kind in MoveKind]: Import<MoveRecords[Kind]> } = {
  limit: importLimits,
  queue: importQueues,
  key: importKeys,
  retention: importOwners,
  type: importTypes,
  job: importJobs,
  chunk: importChunks,
  dependency: importDependencies,
  deduplication: into('deduplication', deduplicationRow),
  entity: into('entity', (entity) => ({ ...entity, written_by: entity.writtenBy, updated_at: entity.updatedAt })),
  schedule: into('schedule', (schedule) => ({ ...schedule, check_at: schedule.checkAt })),
  stream: importStreams,
  event: importEvents,
}

export function sqlMover(db: MoveAccess): Mover {
  const queues: ImportedQueues = new Map()
  return {
    mark: () => readMark(db),
    setMark: (from, to) => db.setMark(from, to),
    flush: async () => (await db.flush()) && areRemovalsDelivered(db),
    export: (kind) => EXPORTS[kind](db),
    import: (fence, kind, records) => db.write(fence, (writer) => IMPORTS[kind](writer, records, queues)),
    finishImport: (fence) => db.finishImport(fence),
    clear(fence) {
      queues.clear()
      return clear(db, fence)
    },
  }
}
