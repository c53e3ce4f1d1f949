/**
 * Enqueues and publishes inside a transaction on the caller's own connection to the same file. It runs the ordinary
 * plans and hands each statement to the caller's database library. That connection's settings determine how durable the
 * commit is and how long it waits for the lock.
 */
import { statSync } from 'node:fs'
import { resolve } from 'node:path'
import type { Clock } from '../../core/clock.ts'
import { HoldfastError, invalidArgument } from '../../core/errors.ts'
import type { JobDefinition } from '../../core/job.ts'
import type { Warn } from '../../core/telemetry.ts'
import { warnOnce } from '../../core/warnings.ts'
import type { EnqueueResult, LeaseRef } from '../protocol/index.ts'
import { enqueue } from '../sql/jobs/enqueue.ts'
import type { AtomicStep, Plan, Row, Step, StepResult } from '../sql/plan.ts'
import type { StatementName } from '../sql/statement-name.ts'
import {
  driverErrorOf,
  firstValue,
  parsePublished,
  type RecordWrite,
  requireSameCopy,
  type TransactionalEnqueue,
  type TransactionalEvent,
  type TransactionalPublished,
  type TransactionRows,
  type TransactionSteps,
  type TransactionValue,
} from '../transactional.ts'
import { storeError } from './connection/errors.ts'
import { sharesLocks } from './connection/mode.ts'
import { markOwnCopy } from './connection/same-copy.ts'
import { type ParsedStatement, type Scope, statementsOf, toPositional } from './statement.ts'

export interface SqliteTransactionalOptions {
  readonly path: string
  readonly namespace: string
  readonly readonly: boolean
  readonly clock: Clock
  readonly warn: Warn
}

/** Not every library reports the number of changed rows, but all of them return the rows of a RETURNING clause. */
const RETURNING_CLAUSE = '\nRETURNING 1 AS written'
const SELECT_MAIN_FILE = "SELECT file FROM pragma_database_list WHERE name = 'main'"
const SELECT_SYNCHRONOUS = 'SELECT synchronous FROM pragma_synchronous'
const SYNCHRONOUS_FULL = 2

export class SqliteTransactional implements TransactionalEnqueue {
  readonly dialect = 'sqlite'
  private readonly path: string
  private readonly sharesLocks: boolean
  private isDurabilityChecked = false

  constructor(private readonly options: SqliteTransactionalOptions) {
    this.path = resolve(options.path)
    this.sharesLocks = sharesLocks(this.path)
  }

  *enqueue(job: JobDefinition): TransactionSteps<EnqueueResult> {
    const scope = yield* this.scope()
    const { results } = yield* runPlan(enqueue({ jobs: [job], resend: false }, { isAdmitted: true }), scope)
    const [result] = results
    if (result === undefined) throw new HoldfastError('INTERNAL', 'the enqueue returned no result')
    return result
  }

  *publish(events: readonly TransactionalEvent[]): TransactionSteps<readonly TransactionalPublished[] | null> {
    const scope = yield* this.scope()
    const published: TransactionalPublished[] = []
    for (const event of events) {
      const position = firstValue(yield* run('event_write', { trace: null, ...event, ...scope }))
      if (position === undefined) return null
      published.push(parsePublished(String(position)))
    }
    return published
  }

  /** Returns the statements that store a step checkpoint in the caller's transaction, if the lease is still valid. */
  recordWrite({ id, token }: LeaseRef): RecordWrite {
    const { namespace, clock } = this.options
    const values = { namespace, id, token, now: Math.floor(clock.now()) }
    const statements = statementsOf('step_add_in_transaction').map(positional)
    return { dialect: this.dialect, statements, values, ...(this.sharesLocks && { copyMark: markOwnCopy() }) }
  }

  /** Throws if the store is read-only, or the transaction is on a different file or ignores the store's locks. */
  private *scope(): TransactionSteps<Scope> {
    const { path } = this
    if (this.options.readonly) {
      const details = { path, outcome: 'refused' }
      throw new HoldfastError('STORE_READONLY', `the SQLite store ${path} is open read-only`, { details })
    }
    // @guard sqlite-transaction-checks-database
    this.requireSameFile(firstValue(yield { text: SELECT_MAIN_FILE, values: [] }))
    if (this.sharesLocks) yield* requireSameCopy(markOwnCopy())
    if (!this.isDurabilityChecked) yield* this.checkDurability()
    // The namespace id is not cached, because the transaction that created the namespace may be rolled back.
    return { ns: yield* this.namespace(), now: Math.floor(this.options.clock.now()) }
  }

  /** Checks only the first transaction, so that the others need no extra statement. */
  private *checkDurability(): TransactionSteps<void> {
    this.isDurabilityChecked = true
    if (Number(firstValue(yield { text: SELECT_SYNCHRONOUS, values: [] })) >= SYNCHRONOUS_FULL) return
    warnOnce(
      this,
      this.options,
      { code: 'ASYNCHRONOUS_COMMIT', path: this.path },
      `your connection to ${this.path} does not sync each commit to disk, so a power failure can lose the latest transactions with their jobs and events; run PRAGMA synchronous = FULL on it`,
    )
  }

  private requireSameFile(file: unknown): void {
    const { path } = this
    if (typeof file === 'string' && file !== '' && isSameFile(file, path)) return
    const actualFile = typeof file === 'string' && file !== '' ? file : 'no file'
    const problem = `it uses ${actualFile}, but the jobs are stored in ${path}`
    throw invalidArgument('transaction', problem, { path, outcome: 'refused' })
  }

  private *namespace(): TransactionSteps<number> {
    const row = { name: this.options.namespace }
    const existing = firstValue(yield* run('namespace_find', row))
    if (existing !== undefined) return Number(existing)
    yield* run('namespace_add', row, RETURNING_CLAUSE)
    return Number(firstValue(yield* run('namespace_find', row)))
  }

  toError(cause: unknown): HoldfastError {
    const { code, message } = driverErrorOf(cause)
    return storeError(Object.assign(new Error(message, { cause }), { code }), this.path, 'run')
  }
}

function isSameFile(left: string, right: string): boolean {
  if (left === right) return true
  const [a, b] = [left, right].map((path) => statSync(path, { throwIfNoEntry: false }))
  return a !== undefined && b !== undefined && a.dev === b.dev && a.ino === b.ino
}

/** Runs a plan in the caller's transaction, row by row. */
function* runPlan<T>(plan: Plan<T>, scope: Scope): TransactionSteps<T> {
  let next = plan.next()
  while (next.done !== true) next = plan.next(yield* runStep(next.value, scope))
  return next.value
}

function* runStep(step: Step | AtomicStep, scope: Scope): TransactionSteps<StepResult> {
  if (step.kind === 'atomic') return { value: yield* runPlan(step.plan(), scope) }
  const { kind, name, rows } = step
  const isRead = kind === 'read'
  const results: TransactionRows[] = []
  for (const row of rows) results.push(yield* run(name, { ...row, ...scope }, isRead ? '' : RETURNING_CLAUSE))
  if (isRead) return results.flat() as readonly Row[]
  if (kind === 'change') return results.flat().length
  return { written: results.map(({ length }) => length > 0), now: scope.now }
}

function* run(name: StatementName, row: Row, suffix = ''): TransactionSteps<TransactionRows> {
  let rows: TransactionRows = []
  for (const part of statementsOf(name)) {
    const { text, names } = positional(part)
    rows = yield { text: text + suffix, values: names.map((each) => toValue(row[each])) }
  }
  return rows
}

/** Every library supports `?` parameters, but not all support named ones. */
const positional = ({ text, bind }: ParsedStatement): ReturnType<typeof toPositional> =>
  bind === null ? toPositional(text) : { text, names: bind }

function toValue(value: unknown): TransactionValue {
  if (value instanceof Uint8Array) return Buffer.from(value.buffer, value.byteOffset, value.byteLength)
  if (typeof value === 'string' || typeof value === 'number' || value === null) return value
  throw new HoldfastError('INTERNAL', `cannot bind a value of type ${typeof value} to a statement`)
}
