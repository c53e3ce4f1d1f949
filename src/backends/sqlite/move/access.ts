/**
 * Gives `holdfast move` its own connection, on the calling thread. The command runs no jobs that a synchronous query could
 * delay, and its pages need no copy between threads.
 */
import type Database from 'better-sqlite3'
import { delay, systemTimers } from '../../../core/clock.ts'
import type { BackendOptions } from '../../backend.ts'
import { type MoveMark, type Mover, moveTakenOver } from '../../mover.ts'
import { sqlMover } from '../../sql/move/mover.ts'
import { type MoveAccess, readMark, swapMark, type TableName, type Writer } from '../../sql/move/tables.ts'
import type { Row } from '../../sql/plan.ts'
import { blockThread, Connection, type ConnectionOptions } from '../connection/connection.ts'
import { isBusy, storeError } from '../connection/errors.ts'
import { feedTriggers } from '../streams/feed-triggers.ts'
import { guardsSql } from './guards.ts'

/** How long, and how often, a write tries to get the lock from an open transaction. */
const LOCK_WAIT = { totalMs: 60_000, pauseMs: 5 }

/** The driver builds wide objects slowly. Copies of one object also share its shape, so they are faster to read. */
function selectAll(statement: Database.Statement, values: readonly unknown[]): readonly Row[] {
  const names = statement.columns().map(({ name }) => name)
  const empty: Row = Object.fromEntries(names.map((name) => [name, null]))
  return (statement.raw(true).all(values) as readonly unknown[][]).map((fields) => {
    const row = { ...empty }
    names.forEach((name, index) => {
      if (fields[index] !== null) row[name] = fields[index]
    })
    return row
  })
}

export class SqliteMoveAccess implements MoveAccess, Writer {
  readonly dialect = 'sqlite'
  readonly mover: Mover = sqlMover(this)
  private readonly connection: Connection
  private readonly ns: number

  constructor(private readonly options: BackendOptions & ConnectionOptions) {
    const { clock, random, namespace } = options
    this.connection = new Connection(options, { clock, random, pause: blockThread })
    const find = 'SELECT namespace_id FROM holdfast_namespace WHERE name = ?'
    this.ns = this.connection.read(() => Number(this.connection.database.prepare(find).pluck().get(namespace) ?? -1))
  }

  async query<Selected>(text: string, values: readonly unknown[] = []): Promise<readonly Selected[]> {
    const { database } = this.connection
    const run = (): readonly Selected[] => {
      const sql = text.replaceAll('holdfast.', 'holdfast_').replaceAll(':ns', String(this.ns))
      const statement = database.prepare(sql)
      if (statement.reader) return selectAll(statement, values) as readonly Selected[]
      statement.run(values)
      return []
    }
    if (database.inTransaction) return run()
    // The other store's replies, signals and the progress bar need the event loop.
    await delay(0, systemTimers)
    return this.connection.read(run)
  }

  async insert(table: TableName, rows: readonly Row[]): Promise<void> {
    const [first] = rows
    if (first === undefined) return
    const columns = this.columnsOf(table).flatMap(({ name }) => (name in first || name === 'namespace_id' ? name : []))
    const statement = this.connection.database.prepare(
      `INSERT INTO holdfast_${table} (${columns.join()}) VALUES (${columns.map(() => '?').join()})`,
    )
    for (const row of rows)
      statement.run(columns.map((name) => (name === 'namespace_id' ? this.ns : (row[name] ?? null))))
  }

  private columnsOf(table: TableName): readonly { readonly name: string; readonly pk: number }[] {
    const text = `SELECT name, pk FROM pragma_table_info('holdfast_${table}')`
    return this.connection.database.prepare<[], { name: string; pk: number }>(text).all()
  }

  someRows(table: TableName, condition: string, limit: number): string {
    const columns = this.columnsOf(table).flatMap(({ name, pk }) => (pk > 0 ? name : []))
    const key = columns.join() || 'rowid'
    return `(${key}) IN (SELECT ${key} FROM holdfast.${table} WHERE ${condition} LIMIT ${limit})`
  }

  /** An enqueue continues after the highest stored `seq`, so no job may have one below its position. */
  async numberJobs(positions: readonly number[]): Promise<readonly number[]> {
    const highest = await this.query<{ seq: number | null }>(
      'SELECT max(seq) AS seq FROM holdfast.job UNION ALL SELECT max(seq) FROM holdfast.archive',
    )
    let last = Math.max(...highest.map(({ seq }) => seq ?? 0))
    return positions.map((position) => {
      last = Math.max(last + 1, position)
      return last
    })
  }

  setFeedTriggers(isOn: boolean): void {
    this.connection.database.exec(feedTriggers(this.ns, isOn))
  }

  setMark(from: string | null, to: MoveMark): Promise<boolean> {
    return this.transaction(async () => {
      const isSwapped = await swapMark(this, from, to)
      if (isSwapped) this.connection.database.exec(guardsSql(this.ns, to.isClosed))
      return isSwapped
    })
  }

  write<T>(fence: string, work: (writer: Writer) => Promise<T>): Promise<T> {
    return this.transaction(async () => {
      const mark = await readMark(this)
      if (mark?.text !== fence || !mark.isClosed) throw moveTakenOver()
      // Only this transaction sees the namespace open.
      await swapMark(this, fence, { ...mark, isClosed: false })
      const result = await work(this)
      await swapMark(this, fence, mark)
      return result
    })
  }

  /** SQLite defers no work. */
  async flush(): Promise<boolean> {
    return true
  }

  async finishImport(fence: string): Promise<void> {
    await this.write(fence, async () => this.connection.database.pragma('optimize'))
  }

  /** `work` must await only this object, so that no other task can run inside the transaction. */
  private async transaction<T>(work: () => Promise<T>): Promise<T> {
    const { database, path } = this.connection
    const { clock } = this.options
    const deadline = clock.monotonic() + LOCK_WAIT.totalMs
    for (;;) {
      try {
        database.exec('BEGIN IMMEDIATE')
        const result = await work()
        database.exec('COMMIT')
        return result
      } catch (error) {
        if (database.inTransaction) database.exec('ROLLBACK')
        if (!isBusy(error) || clock.monotonic() >= deadline) throw storeError(error, path, 'commit')
      }
      await delay(LOCK_WAIT.pauseMs, systemTimers)
    }
  }

  close(): void {
    this.connection.close()
  }
}
