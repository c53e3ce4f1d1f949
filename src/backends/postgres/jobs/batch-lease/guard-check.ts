/** Checks the triggers that protect batch leases. Maintenance scripts and restores sometimes leave triggers disabled. */
import type { Database } from '../../connection/database.ts'

const ENABLED_TRIGGERS = `SELECT count(*) AS enabled
FROM pg_catalog.pg_trigger AS trigger
JOIN pg_catalog.pg_class AS class ON class.oid = trigger.tgrelid
JOIN pg_catalog.pg_namespace AS schema ON schema.oid = class.relnamespace
WHERE schema.nspname = $1 AND trigger.tgname IN ('batch_lease_guard', 'batch_lease_limit') AND trigger.tgenabled IN ('O', 'A')`

export async function batchLeaseTriggers(db: Database, schema: string): Promise<'enabled' | 'disabled'> {
  const { rows } = await db.query({ name: 'batch_lease_triggers', text: ENABLED_TRIGGERS, isOnce: true }, [schema])
  return (rows as readonly { readonly enabled: number }[])[0]?.enabled === 2 ? 'enabled' : 'disabled'
}
