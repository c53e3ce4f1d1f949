/**
 * Completes the primary key and the later indexes of a large archive, whose existing partitions the migrations did not
 * index. The indexes are built concurrently, so workers keep running. An interrupted run can be repeated.
 */
import type { Database } from '../connection/database.ts'
import { quoted } from '../statement.ts'
import { SchemaChange, type SchemaChangeOptions } from './schema-change.ts'
import { NO_TRANSACTION_TIMEOUT, unprepared } from './statements.ts'

/**
 * The partitions that have no primary key, if the archive has one. The archive's key becomes valid with the last of
 * them, so the last must be one that retention never drops.
 */
const UNKEYED = `SELECT child.relname AS name FROM pg_catalog.pg_inherits AS part
JOIN pg_catalog.pg_class AS child ON child.oid = part.inhrelid
WHERE part.inhparent = to_regclass('holdfast.archive')
  AND EXISTS (SELECT FROM pg_catalog.pg_index WHERE indrelid = part.inhparent AND indisprimary)
  AND NOT EXISTS (SELECT FROM pg_catalog.pg_index WHERE indrelid = child.oid AND indisprimary)
  AND pg_has_role(child.relowner, 'USAGE')
ORDER BY child.relname = 'archive_rest', child.relname`

/** `suffix` gives a partition's index the name that PostgreSQL would choose. */
const INDEXES = [
  { name: 'archive_sequence', suffix: 'sequence_seq_idx', definition: '(sequence, seq) WHERE sequence IS NOT NULL' },
  {
    name: 'archive_replayed',
    suffix: 'namespace_id_queue_idx',
    definition: `(namespace_id, queue)
      WHERE state = 'dlq' AND steps::text LIKE ANY (ARRAY['%"key":">%', '%"key": ">%', '%"key" : ">%'])`,
  },
] as const

type Index = (typeof INDEXES)[number]

/** The partitions that lack their part of an index, in the same order as `UNKEYED`. */
const unindexed = ({ name }: Index): string => `SELECT relname AS name FROM pg_catalog.pg_class
WHERE oid IN (SELECT inhrelid FROM pg_catalog.pg_inherits WHERE inhparent = to_regclass('holdfast.archive'))
  AND to_regclass('holdfast.${name}') IS NOT NULL
  AND oid NOT IN (SELECT indrelid FROM pg_catalog.pg_index JOIN pg_catalog.pg_inherits ON inhrelid = indexrelid
    WHERE inhparent = to_regclass('holdfast.${name}'))
  AND pg_has_role(relowner, 'USAGE')
ORDER BY relname = 'archive_rest', relname`

/** The transaction that holds this lock is idle while the indexes are built. */
const TRY_LOCK = `SELECT pg_try_advisory_xact_lock('holdfast.archive'::regclass::oid::integer, 0) AS "isLocked",
  set_config('idle_in_transaction_session_timeout', '0', true)`

const NO_SESSION_TIMEOUTS = `SELECT set_config(name, '0', false) FROM pg_catalog.pg_settings
WHERE name IN ('transaction_timeout', 'idle_session_timeout')`

const VALID_KEY = `SELECT FROM pg_catalog.pg_index
WHERE indrelid = to_regclass('holdfast.archive') AND indisprimary AND indisvalid`

/** The key is complete once every partition has it. Any role may check this. */
export async function archiveKeyStatus(db: Database, schema: string): Promise<'complete' | 'incomplete'> {
  const { rows } = await db.query(unprepared(VALID_KEY, schema), [])
  return rows.length > 0 ? 'complete' : 'incomplete'
}

const INVALID_REPLAY_INDEX = `SELECT FROM pg_catalog.pg_index
WHERE indexrelid = to_regclass('holdfast.archive_replayed') AND NOT indisvalid`

export async function replayIndexStatus(db: Database, schema: string): Promise<{ replayIndex?: 'incomplete' }> {
  const { rows } = await db.query(unprepared(INVALID_REPLAY_INDEX, schema), [])
  return rows.length > 0 ? { replayIndex: 'incomplete' } : {}
}

export async function hasDeferredIndexes(db: Database, schema: string): Promise<boolean> {
  for (const sql of [UNKEYED, ...INDEXES.map(unindexed)])
    if ((await listPartitions(db, schema, sql)).length > 0) return true
  return false
}

async function listPartitions(db: Database, schema: string, sql: string): Promise<readonly string[]> {
  const { rows } = await db.query(unprepared(sql, schema), [])
  return (rows as readonly { readonly name: string }[]).map(({ name }) => name)
}

/**
 * Does nothing while another process is doing the work. Needs a pool of exactly two connections that Holdfast owns: one
 * holds the advisory lock, so the session settings and the index builds all use the other.
 */
export async function completeArchiveKey(options: SchemaChangeOptions): Promise<void> {
  const { db, schema } = options
  const work = async (query: Database['query']): Promise<void> => {
    await query(unprepared(NO_TRANSACTION_TIMEOUT), [])
    const [lock] = (await query(unprepared(TRY_LOCK, schema), [])).rows as readonly { readonly isLocked: boolean }[]
    if (lock?.isLocked !== true) return
    // A concurrent build cannot run in a transaction. A transaction pooler would pass the settings on to other clients.
    if (!db.facts.isPooled) await db.query(unprepared(NO_SESSION_TIMEOUTS), [])
    const partitions = await listPartitions(db, schema, UNKEYED)
    for (const name of partitions) await addKey(options, name, name === partitions.at(-1))
    for (const index of INDEXES)
      for (const name of await listPartitions(db, schema, unindexed(index))) await addIndex(options, name, index)
  }
  await db.transaction(work, { isRepeated: false })
}

async function addKey(options: SchemaChangeOptions, partition: string, isLast: boolean): Promise<void> {
  const { db, schema } = options
  const [table, index] = [`holdfast.${quoted(partition)}`, quoted(`${partition}_pkey`)]
  // An interrupted build leaves an invalid index.
  await db.query(unprepared(`DROP INDEX CONCURRENTLY IF EXISTS holdfast.${index}`, schema), [])
  await db.query(unprepared(`CREATE UNIQUE INDEX CONCURRENTLY ${index} ON ${table} (id, seq, expiry_day)`, schema), [])
  const statements = [
    `ALTER TABLE ${table} ADD PRIMARY KEY USING INDEX ${index}, REPLICA IDENTITY DEFAULT`,
    `ALTER INDEX holdfast.archive_pkey ATTACH PARTITION holdfast.${index}`,
    ...(isLast ? ['DROP INDEX IF EXISTS holdfast.archive_by_id'] : []),
  ]
  await changeArchive(options, statements)
}

async function addIndex(
  options: SchemaChangeOptions,
  partition: string,
  { name, suffix, definition }: Index,
): Promise<void> {
  const index = quoted(`${partition}_${suffix}`)
  for (const sql of [
    `DROP INDEX CONCURRENTLY IF EXISTS holdfast.${index}`,
    `CREATE INDEX CONCURRENTLY ${index} ON holdfast.${quoted(partition)} ${definition}`,
  ])
    await options.db.query(unprepared(sql, options.schema), [])
  await changeArchive(options, [`ALTER INDEX holdfast.${name} ATTACH PARTITION holdfast.${index}`])
}

async function changeArchive(options: SchemaChangeOptions, statements: readonly string[]): Promise<void> {
  const change = new SchemaChange(options)
  await change.run(async (query) => {
    await change.lock(query, ['archive'])
    await query(unprepared(statements.join('; '), options.schema), [])
  })
}
