/** Finds database settings that endanger the store, for `health()` and `doctor`. */
import type { Database } from '../connection/database.ts'
import { unprepared } from './statements.ts'

/** With `publish_via_partition_root`, the view lists the archive instead of its partitions. Any role may read it. */
const BY_PARTITION = `SELECT pubname AS name FROM pg_catalog.pg_publication_tables
WHERE schemaname = $1 AND tablename = 'archive_rest' ORDER BY pubname`

/**
 * Finds the publications that would stop a PostgreSQL subscriber when maintenance creates an archive partition. Returns
 * a health detail with their names, or no detail if there are none.
 */
export async function partitionPublications(
  db: Database,
  schema: string,
): Promise<{ readonly partitionPublications?: string }> {
  const { rows } = await db.query(unprepared(BY_PARTITION), [schema])
  const names = (rows as readonly { readonly name: string }[]).map(({ name }) => name)
  return names.length === 0 ? {} : { partitionPublications: names.join(', ') }
}

const ENABLED_TRIGGERS = `SELECT count(*) AS enabled
FROM pg_catalog.pg_trigger AS trigger
JOIN pg_catalog.pg_class AS class ON class.oid = trigger.tgrelid
JOIN pg_catalog.pg_namespace AS schema ON schema.oid = class.relnamespace
WHERE schema.nspname = $1 AND trigger.tgname IN ('batch_lease_guard', 'batch_lease_limit') AND trigger.tgenabled IN ('O', 'A')`

/**
 * Checks the triggers that protect batch leases. Maintenance scripts and restores sometimes leave triggers disabled.
 */
export async function batchLeaseTriggers(db: Database, schema: string): Promise<'enabled' | 'disabled'> {
  const { rows } = await db.query({ name: 'batch_lease_triggers', text: ENABLED_TRIGGERS, isOnce: true }, [schema])
  return (rows as readonly { readonly enabled: number }[])[0]?.enabled === 2 ? 'enabled' : 'disabled'
}
