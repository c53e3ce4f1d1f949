/**
 * Enqueues jobs inside a caller's own transaction. This file defines the handle that wraps a transaction of any
 * library, the store's side of the operation, and the runner that connects them. The runner stays synchronous if the
 * library is, because a synchronous transaction needs the job to be written before the call returns.
 */

import { type HoldfastError, invalidArgument } from '../core/errors.ts'
import type { JobDefinition } from '../core/job.ts'
import type { Codec } from '../core/values/codec.ts'
import type { EnqueueResult, LeaseRef, NewEvent } from './protocol/index.ts'

/** The SQL databases whose transactions Holdfast can join. */
export type Dialect = 'postgres' | 'sqlite'

/**
 * The parameter types that every database library passes to the database unchanged. `Uint8Array` is supported only on
 * SQLite.
 */
export type TransactionValue = string | number | bigint | Uint8Array | null

/** Result rows, as objects or arrays. Holdfast always selects a single column, because plugins may rename columns. */
export type TransactionRows = readonly object[]

/** An open transaction. Implement this interface to use a database library that Holdfast has no adapter for. */
export interface TransactionHandle {
  /** The database that the transaction runs on, which determines the SQL that Holdfast sends. */
  readonly dialect: Dialect
  /**
   * Set this to true if `execute` returns its rows synchronously and the transaction cannot stay open across an
   * `await`.
   */
  readonly isSynchronous?: boolean
  /**
   * Runs one statement in the transaction and returns its rows. Placeholders are `$1`, `$2`... in PostgreSQL and `?` in
   * SQLite.
   */
  execute(text: string, values: TransactionValue[]): TransactionRows | PromiseLike<TransactionRows>
}

/** One statement for the caller's transaction. */
export interface TransactionStep {
  readonly text: string
  readonly values: TransactionValue[]
}

export type TransactionSteps<T> = Generator<TransactionStep, T, TransactionRows>

/** An event for an existing stream. The stream's partition count is only known inside the transaction. */
export interface TransactionalEvent extends Omit<NewEvent, 'partition'> {
  readonly stream: string
  /**
   * The `hashOfKey` of the key, or any non-negative integer without a key. The partition is this modulo the partition
   * count.
   */
  readonly hash: number
}

export interface TransactionalPublished {
  readonly partition: number
  /**
   * Null if the offset is assigned after the commit, because other clients may publish to the partition in the
   * meantime.
   */
  readonly offset: number | null
}

/** Parses the result of the statement that wrote an event: its partition and, if already assigned, its offset. */
export function parsePublished(text: string): TransactionalPublished {
  const [partition, offset] = JSON.parse(text) as readonly [number, number | null]
  return { partition, offset }
}

/** Identifies the copy of SQLite that the store uses in the application's process. */
export interface CopyMark {
  readonly pid: number
  readonly softHeapLimit: number
}

/** Throws if the transaction belongs to a second copy of SQLite in the store's process. It would ignore the locks. */
export function* requireSameCopy({ pid, softHeapLimit }: CopyMark): TransactionSteps<void> {
  if (pid !== process.pid) return
  const limit = firstValue(
    yield { text: 'SELECT CAST(soft_heap_limit AS TEXT) FROM pragma_soft_heap_limit', values: [] },
  )
  if (Number(limit) === softHeapLimit) return
  const problem =
    'it uses a second copy of SQLite, which would corrupt the file, because Holdfast cannot start a child process for the store here. Use the better-sqlite3 package that Holdfast uses, or allow child processes (--allow-child-process)'
  throw invalidArgument('transaction', problem, { outcome: 'refused' })
}

/** The statements that write a step's checkpoint, as plain data. A statement returns no row if the lease was lost. */
export interface RecordWrite {
  readonly dialect: Dialect
  /** Each statement lists the names of its parameters, in order. */
  readonly statements: readonly { readonly text: string; readonly names: readonly string[] }[]
  /** All parameter values except those of the checkpoint itself: `number`, `head`, `value` and `duration_ms`. */
  readonly values: Readonly<Record<string, TransactionValue>>
  /** Set if the checkpoint's value must be encoded with the client's codec. */
  readonly needsCodec?: true
  readonly settings?: StepSettings
  /** Set if the transaction must pass `requireSameCopy` before the step's function runs. */
  readonly copyMark?: CopyMark
}

/** Statements to run before a step's function, so that its transaction ends if this process vanishes or gives up. */
export interface StepSettings {
  /** Lets the reaper find and end the session. */
  readonly name: string
  readonly connectionCheck: readonly string[]
  /** These are left out if the step's connection has better settings of its own. */
  readonly keepAlive: readonly string[]
}

/** The part of a backend that writes through a caller's transaction. It does not use the backend's own connections. */
export interface TransactionalEnqueue {
  readonly dialect: Dialect
  /** The client's codec, for the value of a `recordWrite`. Absent if the client has none. */
  readonly codec?: Codec
  /**
   * Yields statements and receives their rows. Throws a HoldfastError if the transaction belongs to another database.
   */
  enqueue(job: JobDefinition): TransactionSteps<EnqueueResult>
  /**
   * Called after a job is written, so that the backend can wake workers when `onEnd` reports the end of the
   * transaction. `onEnd` is null if the library cannot report that.
   */
  written?(job: JobDefinition, result: EnqueueResult, onEnd: ((listener: () => void) => void) | null): void
  /**
   * Publishes events to one stream. Returns null and writes nothing if the stream does not exist. Throws like
   * `enqueue`.
   */
  publish(events: readonly TransactionalEvent[]): TransactionSteps<readonly TransactionalPublished[] | null>
  /** Like `written`, but for published events and the consumers that wait for them. */
  published?(
    stream: string,
    positions: readonly TransactionalPublished[],
    onEnd: ((listener: () => void) => void) | null,
  ): void
  /** `leaseMs` is the duration of the job's lease. */
  recordWrite(lease: LeaseRef, leaseMs: number): RecordWrite
  /** Converts an error from the caller's library to a HoldfastError. */
  toError(cause: unknown): HoldfastError
}

/** Runs the statements synchronously. Errors propagate to the caller. */
export function runSteps<T>(
  steps: TransactionSteps<T>,
  execute: (text: string, values: TransactionValue[]) => TransactionRows,
): T {
  let step = steps.next()
  while (step.done !== true) step = steps.next(execute(step.value.text, step.value.values))
  return step.value
}

/** Runs the statements asynchronously. The first statement is sent before the first `await`. */
export async function awaitSteps<T>(
  steps: TransactionSteps<T>,
  execute: (text: string, values: TransactionValue[]) => TransactionRows | PromiseLike<TransactionRows>,
): Promise<T> {
  let step = steps.next()
  while (step.done !== true) step = steps.next(await execute(step.value.text, step.value.values))
  return step.value
}

/** Returns the first column of the first row, or undefined if there is no row. */
export function firstValue(rows: TransactionRows): unknown {
  const [row] = rows
  return row === undefined ? undefined : Object.values(row)[0]
}

/** The maximum depth at which a library nests the driver's error in its own. */
const CAUSES_MAX = 6
/** Prisma's error codes look like SQLSTATE codes, but are not. */
const PRISMA_CODE = /^P\d{4}$/

/** Extracts the SQLite code or PostgreSQL SQLSTATE, and its message, from a library's error. */
export function driverErrorOf(error: unknown): { readonly code: string; readonly message: string } {
  const message = error instanceof Error ? error.message : String(error)
  let current: unknown = error
  for (let depth = 0; depth < CAUSES_MAX && typeof current === 'object' && current !== null; depth += 1) {
    const code = codeOf(current)
    if (code !== null) {
      const driverMessage: unknown = Reflect.get(current, 'originalMessage') ?? Reflect.get(current, 'message')
      return { code, message: typeof driverMessage === 'string' ? driverMessage : message }
    }
    current =
      Reflect.get(current, 'driverAdapterError') ?? Reflect.get(current, 'meta') ?? Reflect.get(current, 'cause')
  }
  return { code: '', message }
}

function codeOf(error: object): string | null {
  const errcode: unknown = Reflect.get(error, 'errcode')
  if (typeof errcode === 'number') return SQLITE_CODES[errcode & 0xff] ?? 'SQLITE_ERROR'
  for (const name of ['originalCode', 'code']) {
    const code: unknown = Reflect.get(error, name)
    if (typeof code === 'string' && !PRISMA_CODE.test(code)) return code
  }
  return null
}

/** node:sqlite reports numeric codes. See https://www.sqlite.org/rescode.html */
const SQLITE_CODES: Readonly<Record<number, string>> = {
  3: 'SQLITE_PERM',
  5: 'SQLITE_BUSY',
  6: 'SQLITE_LOCKED',
  7: 'SQLITE_NOMEM',
  8: 'SQLITE_READONLY',
  10: 'SQLITE_IOERR',
  11: 'SQLITE_CORRUPT',
  13: 'SQLITE_FULL',
  14: 'SQLITE_CANTOPEN',
  18: 'SQLITE_TOOBIG',
  19: 'SQLITE_CONSTRAINT',
  23: 'SQLITE_AUTH',
  26: 'SQLITE_NOTADB',
}
