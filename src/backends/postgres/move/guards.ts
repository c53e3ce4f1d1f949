/**
 * The triggers that reject writes to a closed namespace. They exist only while it is closed. Unlike a flag in a row, they
 * also stop SQL producers and transactions with an old snapshot.
 */
import { type TableName, tablesOf } from '../../sql/move/tables.ts'

/** Lets the current transaction pass the triggers. */
export const PASS_GUARDS = "SET LOCAL holdfast_move.is_writing = 'on'"
const IS_OTHER_WRITER = "current_setting('holdfast_move.is_writing', true) IS DISTINCT FROM 'on'"

/** Job history and events are added and deleted only with a write to their job or partition, or under a lease. */
const MOVED = tablesOf('postgres').flatMap(({ name, fate, owner }) =>
  fate === 'moved' && owner !== 'job' && owner !== 'partition' ? name : [],
)
export const GUARDED_TABLES: readonly TableName[] = [...MOVED, 'key', 'event_waiting']

/** All namespaces share the daily partitions, so a closed one must not keep the others from deleting an expired day. */
const IS_RETAINED = 'OLD.expiry_day NOT BETWEEN 1 AND floor(extract(epoch FROM clock_timestamp()) / 86400) - 1'

/** Returns the statements that create or drop the triggers. */
export function guardsSql(ns: number, isClosed: boolean): string {
  const inserts = GUARDED_TABLES.map((table) => ({
    table,
    name: `closed_insert_${ns}`,
    // BEFORE also rejects an insert that finds a duplicate. Readers do that when they declare their stream.
    event: table === 'stream' ? 'AFTER INSERT' : 'BEFORE INSERT',
    condition: table === 'event_waiting' ? 'true' : `NEW.namespace_id = ${ns}`,
  }))
  const changes = MOVED.map((table) => ({
    table,
    name: `closed_change_${ns}`,
    // BEFORE would add a row lock to each write of the other namespaces.
    event: 'AFTER UPDATE OR DELETE',
    condition: `OLD.namespace_id = ${ns}${table === 'archive' ? ` AND ${IS_RETAINED}` : ''}`,
  }))
  const statements = [...inserts, ...changes].map(({ table, name, event, condition }) =>
    isClosed
      ? `CREATE TRIGGER ${name} ${event} ON holdfast.${table} FOR EACH ROW WHEN (${condition} AND ${IS_OTHER_WRITER})
        EXECUTE FUNCTION holdfast.reject_closed(${ns})`
      : `DROP TRIGGER IF EXISTS ${name} ON holdfast.${table}`,
  )
  return statements.join(';\n')
}
