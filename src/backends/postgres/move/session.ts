/** One transaction of `holdfast move`. It converts rows between the shared form and the columns of PostgreSQL. */
import type { TableName, Writer } from '../../sql/move/tables.ts'
import type { Row } from '../../sql/plan.ts'
import type { Database } from '../connection/database.ts'
import { unprepared } from '../maintenance/statements.ts'
import { type Column, columnValues, quoted } from '../statement.ts'

/** The state that the transactions of one move share. */
export interface MoveState {
  readonly schema: string
  readonly ns: number
  /** The columns of each table that has received rows. */
  readonly filledTables: Map<TableName, readonly Column[]>
  highestPosition: number
}

const DAY_MS = 86_400_000
/** The text columns that hold bytes as hex. */
const HEX_COLUMNS: ReadonlySet<string> = new Set(['value', 'body'])
const BYTES_SUFFIX = /_bytes$/

export class Session implements Writer {
  readonly dialect = 'postgres'

  constructor(
    private readonly send: Database['query'],
    private readonly state: MoveState,
  ) {}

  async query<Selected = Row>(text: string, values: readonly unknown[] = []): Promise<readonly Selected[]> {
    let count = 0
    const sql = text.replaceAll('?', () => `$${++count}`).replaceAll(':ns', String(this.state.ns))
    const { rows } = await this.send(unprepared(sql, this.state.schema), values)
    for (const row of rows as readonly Record<string, unknown>[])
      for (const name in row) {
        const value = row[name]
        if (typeof value === 'boolean') row[name] = Number(value)
        else if (value instanceof Uint8Array) row[name.replace(BYTES_SUFFIX, '')] = value.length === 0 ? '' : value
      }
    return rows as readonly Selected[]
  }

  /** Runs statements that have no parameters and no result. */
  async execute(text: string): Promise<void> {
    await this.send(unprepared(text, this.state.schema), [])
  }

  /** The value for a `regclass` parameter. */
  nameOf(table: TableName): string {
    return `${quoted(this.state.schema)}.${table}`
  }

  async insert(table: TableName, rows: readonly Row[]): Promise<void> {
    const [first] = rows
    if (first === undefined) return
    if (table === 'archive') await this.assignPartitions(rows)
    const all = await this.columnsOf(table)
    const has = (column: string): boolean => all.some(({ name }) => name === column)
    const columns = all.filter(({ name }) => name.replace(BYTES_SUFFIX, '') in first)
    const values = columns.map(({ name, type }) => {
      const field = name.replace(BYTES_SUFFIX, '')
      if (type === 'bytea') return columnValues(rows, field, 'value_bytes', true)
      if (type === 'json' || has(`${name}_bytes`)) return columnValues(rows, field, 'value_json', true)
      return columnValues(rows, field, HEX_COLUMNS.has(name) ? 'value' : type, true)
    })
    const names = columns.map(({ name }) => quoted(name)).join()
    const [namespaceColumn, namespace] = has('namespace_id') ? [', namespace_id', ', :ns'] : ['', '']
    await this.query(
      `INSERT INTO holdfast.${table} (${names}${namespaceColumn}) OVERRIDING SYSTEM VALUE
      SELECT ${columns.map(({ name, type }) => `${quoted(name)}::${type}`).join()}${namespace}
      FROM unnest(${columns.map(({ type }) => `?::${type === 'json' ? 'text' : type}[]`).join()}) AS input (${names})`,
      values,
    )
  }

  private async columnsOf(table: TableName): Promise<readonly Column[]> {
    const text = `SELECT attname AS name, atttypid::regtype::text AS type FROM pg_catalog.pg_attribute
      WHERE attrelid = ?::text::regclass AND attnum > 0 AND NOT attisdropped`
    const columns = this.state.filledTables.get(table) ?? (await this.query<Column>(text, [this.nameOf(table)]))
    this.state.filledTables.set(table, columns)
    return columns
  }

  /**
   * Sets `expiry_day` as `job_finish` does, but only to a future day that has a partition. A row in `archive_rest` would
   * prevent the creation of its day's partition, and a past day could be dropped during the move.
   */
  private async assignPartitions(rows: readonly Row[]): Promise<void> {
    const partitions = await this.query<{ name: string; today: number }>(
      `SELECT relname AS name, floor(extract(epoch FROM clock_timestamp()) / 86400)::integer AS today
      FROM pg_catalog.pg_inherits JOIN pg_catalog.pg_class ON oid = inhrelid WHERE inhparent = ?::text::regclass`,
      [this.nameOf('archive')],
    )
    const names = new Set(partitions.map(({ name }) => name))
    const today = partitions[0]?.today ?? 0
    const undated = names.has('archive_undated') ? -1 : 0
    for (const row of rows) {
      const keepUntil = Number(row.keep_until ?? 0)
      const day = Math.floor(keepUntil / DAY_MS)
      const isDated = keepUntil - Number(row.finished_at) >= 2 * DAY_MS && day > today && names.has(`archive_d${day}`)
      Object.assign(row, { expiry_day: isDated ? day : undated })
    }
  }

  /** Partitions have the same addresses, so the condition is repeated. `IS TRUE` keeps it from choosing an index. */
  someRows(table: TableName, condition: string, limit: number): string {
    const addresses = `SELECT ctid FROM holdfast.${table} WHERE ${condition} LIMIT ${limit}`
    return `ctid = ANY (ARRAY(${addresses})) AND (${condition}) IS TRUE`
  }

  async numberJobs(positions: readonly number[]): Promise<readonly number[]> {
    this.state.highestPosition = Math.max(this.state.highestPosition, ...positions)
    const rows = await this.query<{ seq: number }>(
      "SELECT nextval((SELECT pg_get_serial_sequence(?, 'seq')::regclass)) AS seq FROM generate_series(1, ?::integer)",
      [this.nameOf('job'), positions.length],
    )
    return rows.map(({ seq }) => seq)
  }
}
