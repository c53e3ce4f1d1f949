/**
 * The triggers that reject writes to a closed namespace. They exist only while it is closed, and fire on every
 * connection, including the application's own.
 */
import { OFFSET_BITS, STEP_BITS, type Table, tablesOf } from '../../sql/move/tables.ts'
import { CLOSED_BY_MOVE } from '../connection/errors.ts'

function namespaceOf({ name, owner }: Table, row: string): string {
  const lookUp = (table: string, condition: string): string =>
    `(SELECT namespace_id FROM holdfast_${table} WHERE ${condition})`
  if (owner === undefined) return `${row}.namespace_id`
  if (owner === 'stream') return lookUp('stream', `stream_id = ${row}.stream_id`)
  if (owner === 'partition')
    return lookUp(
      'stream JOIN holdfast_stream_partition USING (stream_id)',
      `partition_id = ${row}.seq >> ${OFFSET_BITS}`,
    )
  const isOwner = name === 'job_step' ? `seq = ${row}.seq >> ${STEP_BITS}` : `seq = ${row}.job_seq`
  return `coalesce(${lookUp('job', isOwner)}, ${lookUp('archive', isOwner)})`
}

/** Returns the statements that create or drop the triggers. The move clears `is_closed` inside its own transactions. */
export function guardsSql(ns: number, isClosed: boolean): string {
  const tables = tablesOf('sqlite').filter(({ fate }) => fate === 'moved')
  const statements = tables.flatMap((table) =>
    ['insert', 'update', 'delete'].map((action) => {
      const trigger = `holdfast_closed_${table.name}_${action}_${ns}`
      if (!isClosed) return `DROP TRIGGER IF EXISTS ${trigger};`
      // BEFORE also rejects an insert that finds a duplicate. Readers do that when they declare their stream.
      return `CREATE TRIGGER IF NOT EXISTS ${trigger} ${table.name === 'stream' ? 'AFTER' : 'BEFORE'} ${action} ON holdfast_${table.name}
WHEN ${namespaceOf(table, action === 'insert' ? 'NEW' : 'OLD')} = ${ns}
  AND (SELECT is_closed FROM holdfast_namespace WHERE namespace_id = ${ns})
BEGIN SELECT RAISE(ABORT, '${CLOSED_BY_MOVE}. Connect to the other store of the move'); END;`
    }),
  )
  return statements.join('\n')
}
