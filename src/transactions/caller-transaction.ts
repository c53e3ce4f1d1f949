/**
 * The transaction types that callers can pass, and the interface that adapters convert them to. The types are
 * structural, so no database library has to be installed. An adapter returns null for a value from another library, and
 * throws for a value from its own library that is not an open transaction.
 */
import type { Dialect, TransactionHandle, TransactionRows, TransactionValue } from '../backends/transactional.ts'
import { type HoldfastError, invalidArgument } from '../core/errors.ts'

/** A caller's transaction, adapted for `enqueueTx`. */
export type CallerTransaction = SynchronousTransaction | AsynchronousTransaction

/** Marks a `CallerTransaction` that is passed on in place of the library's own transaction. */
export const ADAPTED = Symbol('adapted')

export interface SynchronousTransaction {
  readonly dialect: Dialect
  readonly isSynchronous: true
  /** Throws INVALID_ARGUMENT unless a transaction is open. Called before anything is written. */
  requireOpen(): void
  execute(text: string, values: TransactionValue[]): TransactionRows
}

export interface AsynchronousTransaction {
  readonly [ADAPTED]?: true
  readonly dialect: Dialect
  readonly isSynchronous: false
  /** Throws INVALID_ARGUMENT when the library knows that no transaction is open. */
  requireOpen(): void
  /**
   * Asks the server whether a transaction is open, and rejects with INVALID_ARGUMENT if not. Returns null if no check
   * is needed.
   */
  probe(): Promise<void> | null
  execute(text: string, values: TransactionValue[]): TransactionRows | PromiseLike<TransactionRows>
  /** Set if `execute` still runs a statement after the transaction has ended, which then commits on its own. */
  readonly canOutliveTransaction?: boolean
  /**
   * Returns true if the driver is known to fail every later statement of a transaction that has lost its connection.
   * Only then may the reaper close that connection. `postgres` can commit such a statement on the pool's next connection.
   */
  readonly mayCloseConnection?: () => boolean | PromiseLike<boolean>
  /** Set if the library accepts a statement while another is pending, and runs them in order. */
  readonly isPipelined?: boolean
  /** Set if `execute` accepts several statements in one text, provided that it has no parameters. */
  readonly acceptsScripts?: boolean
  /** Calls `listener` once after commit or rollback. Absent if the library does not report that. */
  readonly onEnd?: (listener: () => void) => void
  /**
   * Keeps a lost connection from ending the process, until the returned function is called. Statements still fail.
   * Absent if the library listens by itself, or hides its client.
   */
  readonly listenForErrors?: () => () => void
}

/**
 * Returns null for a value from another library. Throws INVALID_ARGUMENT if the value is from this adapter's library
 * but is not a transaction.
 */
export type Adapter = (value: unknown) => CallerTransaction | null

/**
 * `pg`: a `Client` or `PoolClient` after BEGIN. A `Pool` is rejected, because each query may use another connection.
 */
export interface PgTransaction {
  query(text: string, values?: unknown[]): PromiseLike<unknown>
  escapeIdentifier(text: string): string
  /** Only a `Pool` has this property. It is declared as `never` so that passing a pool is a type error. */
  readonly totalCount?: never
}

/** `postgres`: the argument of the `sql.begin` callback, or a connection from `sql.reserve` after BEGIN. */
export type PostgresJsTransaction = PostgresJsSql & ({ savepoint(run: never): unknown } | { release(): void })

interface PostgresJsSql {
  unsafe(text: string, values?: (string | number | null)[]): PromiseLike<readonly object[]>
}

/** Kysely: the argument of the `db.transaction().execute` callback, or a controlled transaction. */
export interface KyselyTransaction {
  /** Only a transaction has the value true, so passing the Kysely instance itself is a type error. */
  readonly isTransaction: true
  executeQuery(query: never): PromiseLike<{ readonly rows: readonly unknown[] }>
}

/** Drizzle on `pg`, `postgres` or `better-sqlite3`: the argument of the `db.transaction` callback. */
export interface DrizzleTransaction {
  /** Drizzle's internal state, which identifies the library. */
  readonly _: object
  rollback(): never
}

/** Knex: the argument of the `knex.transaction` callback, or the transaction that it returns. */
export interface KnexTransaction {
  raw(text: string, values: readonly (string | number | null)[]): PromiseLike<unknown>
  isCompleted(): boolean
}

/**
 * Prisma: the argument of an interactive `$transaction` callback. The array form, `$transaction([…])`, cannot contain
 * an enqueue.
 */
export interface PrismaTransaction {
  $queryRawUnsafe<T = unknown>(text: string, ...values: (string | number | null)[]): PromiseLike<T>
  /**
   * Only a `PrismaClient` has this method. It is declared as `never` so that passing the client itself is a type error.
   */
  readonly $connect?: never
}

/** `better-sqlite3`: a `Database` inside `db.transaction(…)` or after BEGIN. */
export interface BetterSqlite3Transaction {
  /** True while a transaction is open. It must be true when Holdfast writes to the database. */
  readonly inTransaction: boolean
  prepare(text: string): object
}

/** `node:sqlite`: a `DatabaseSync` after BEGIN. */
export interface NodeSqliteTransaction {
  prepare(text: string): object
  exec(text: string): void
  createSession(...options: never): object
}

/** A transaction that `enqueueTx` accepts. For any other library, pass a `TransactionHandle`. */
export type Transaction =
  | PgTransaction
  | PostgresJsTransaction
  | KyselyTransaction
  | DrizzleTransaction
  | KnexTransaction
  | PrismaTransaction
  | BetterSqlite3Transaction
  | NodeSqliteTransaction
  | TransactionHandle

/**
 * A function that opens a transaction, passes it to `work` and commits. The function must roll back if `work` throws or
 * rejects. `work` is synchronous or returns a promise, depending on what your database library requires. Its return
 * type is declared as `never` so that it type-checks with every library.
 */
export type OpenTransaction = (work: (transaction: Transaction) => never) => unknown

/** Creates the error for a value that is not a usable transaction. */
export const refuse = (problem: string, details: Readonly<Record<string, unknown>> = {}): HoldfastError =>
  invalidArgument('transaction', problem, { outcome: 'refused', ...details })

export function parseOpenTransaction(value: unknown): OpenTransaction | null {
  if (value === undefined || typeof value === 'function') return (value as OpenTransaction | undefined) ?? null
  throw invalidArgument('transaction', 'expected a function such as (work) => db.transaction().execute(work)')
}

const DIALECT_NAMES = { postgres: 'PostgreSQL', sqlite: 'SQLite' } as const

export function requireDialect({ dialect }: CallerTransaction, storeDialect: Dialect): void {
  if (dialect !== storeDialect)
    throw refuse(`the transaction is on ${DIALECT_NAMES[dialect]}, but the store is ${DIALECT_NAMES[storeDialect]}`)
}

type Method = (...values: readonly unknown[]) => unknown

/** Returns the named method bound to its object, or null if there is no such method. */
export function methodOf(value: unknown, name: string): Method | null {
  const member = memberOf(value, name)
  return typeof member === 'function' ? (...values) => Reflect.apply(member, value, values) : null
}

export function memberOf(value: unknown, name: string): unknown {
  const isObject = (typeof value === 'object' && value !== null) || typeof value === 'function'
  return isObject ? Reflect.get(value, name) : undefined
}

export const hasMethods = (value: unknown, ...names: readonly string[]): boolean =>
  names.every((name) => methodOf(value, name) !== null)

/** Extracts the rows from a query result, which is either an array or an object with `rows`. */
export function rowsOf(result: unknown): readonly object[] {
  const rows: unknown = Array.isArray(result) ? result : memberOf(result, 'rows')
  return Array.isArray(rows) ? rows.filter((row) => typeof row === 'object' && row !== null) : []
}

/** Infers the dialect from the placeholders and quotes of compiled SQL. Returns null if it is not supported. */
export function dialectOf(compiled: unknown): Dialect | null {
  if (typeof compiled !== 'string' || !compiled.includes('"')) return null
  if (compiled.includes('$1')) return 'postgres'
  return compiled.includes('?') ? 'sqlite' : null
}
