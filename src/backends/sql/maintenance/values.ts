/** Scans and replaces stored values, table by table. A cursor or a location is a table's name and the key of a row. */
import type { Payload } from '../../../core/job.ts'
import type { Reply, Request } from '../../protocol/index.ts'
import { change, type Plan, type Row, read } from '../plan.ts'

/**
 * The key that sorts before all rows of each table. PostgreSQL moves values between tables: from `job` to `log`, from
 * the first five to `archive`, and from `waiting_event` to `event`. A scan in this order cannot miss a moving value.
 */
const FIRST_KEYS = {
  job: { id: '' },
  attempt: { job_seq: 0, lease_epoch: 0 },
  log: { job_seq: 0, lease_epoch: 0, number: 0 },
  step: { job_seq: 0, number: 0 },
  signal: { job_seq: 0, number: 0 },
  archive: { queue: '', seq: 0, id: '' },
  chunk: { job_seq: 0, job_created_at: 0, last_number: 0 },
  entity: { queue: '', name: '', key: '' },
  waiting_event: { partition_id: 0, seq: 0 },
  event: { partition_id: 0, event_offset: 0 },
} as const

type Table = keyof typeof FIRST_KEYS
type Position = readonly [table: Table, key?: Row]

const TABLES = Object.keys(FIRST_KEYS) as readonly Table[]

export function* scanValues({ cursor, limit }: Request<'value.scan'>): Plan<Reply<'value.scan'>> {
  const [table, after]: Position = cursor === null ? ['job'] : JSON.parse(cursor)
  const keyColumns = Object.keys(FIRST_KEYS[table])
  const locationOf = (row: Row): string =>
    JSON.stringify([table, Object.fromEntries(keyColumns.map((column) => [column, row[column]]))])
  const rows = yield* read<Row>(`value_scan_${table}`, [{ ...(after ?? FIRST_KEYS[table]), limit }])
  const fields = rows.flatMap((row) =>
    Object.entries(row)
      .filter(([column, data]) => data !== null && !keyColumns.includes(column))
      .map(([, data]) => ({ location: locationOf(row), data: data as Payload })),
  )
  const lastOfFullPage = rows[limit - 1]
  if (lastOfFullPage !== undefined) return { fields, cursor: locationOf(lastOfFullPage) }
  const nextTable = TABLES[TABLES.indexOf(table) + 1]
  return { fields, cursor: nextTable === undefined ? null : JSON.stringify([nextTable]) }
}

export function* swapValue({ location, from, to }: Request<'value.swap'>): Plan<Reply<'value.swap'>> {
  const [table, key]: Position = JSON.parse(location)
  const values =
    typeof from === 'string'
      ? { old_text: from, new_text: to, old_bytes: null, new_bytes: null }
      : { old_text: null, new_text: null, old_bytes: Buffer.from(from), new_bytes: Buffer.from(to) }
  return { isSwapped: (yield* change(`value_swap_${table}`, [{ ...key, ...values }])) > 0 }
}
