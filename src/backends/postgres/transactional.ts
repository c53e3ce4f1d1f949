/**
 * Enqueues jobs and publishes events inside the application's open transaction. It runs the ordinary plans, and hands
 * each statement to the application's database library. Libraries differ in how they encode parameters and decode
 * columns, so every parameter is sent as text with a cast, and results are read as text.
 */

import { HoldfastError, invalidArgument } from '../../core/errors.ts'
import type { JobDefinition } from '../../core/job.ts'
import { chunksOf } from '../../core/values/chunks.ts'
import { type EnqueueResult, type LeaseRef, streamHint } from '../protocol/index.ts'
import { isDueLater } from '../sql/jobs/deferred-wakes.ts'
import { enqueue } from '../sql/jobs/enqueue.ts'
import { wakesWorkers } from '../sql/jobs/wake-hints.ts'
import type { AtomicStep, Plan, Row, Step, StepResult } from '../sql/plan.ts'
import {
  driverErrorOf,
  firstValue,
  parsePublished,
  type RecordWrite,
  type StepSettings,
  type TransactionalEnqueue,
  type TransactionalEvent,
  type TransactionalPublished,
  type TransactionRows,
  type TransactionSteps,
  type TransactionValue,
} from '../transactional.ts'
import type { Database } from './connection/database.ts'
import { classifyError } from './connection/errors.ts'
import type { Placement } from './notify/owner-wake.ts'
import { inSchema, type Statement, type Statements, valuesFor } from './statement.ts'

export interface PostgresTransactionalOptions {
  readonly statements: Statements
  /** The UUID that identifies this namespace across all stores. */
  readonly mark: string
  /** The server's name in messages. */
  readonly server: string
  readonly settingsOfStep: (lease: LeaseRef, leaseMs: number) => StepSettings
  /** Wakes an idle worker in this process or another. */
  readonly notify: (queue: string, jobs?: readonly Placement[]) => void
  /** Tells the workers of a job that is not due soon. */
  readonly notifyLater: (queue: string) => void
  /** Wakes waiting consumers in this process or another. */
  readonly notifyPublished: (hint: string, partitions: readonly number[]) => void
  /** Called when a transaction that locked deduplication keys or deferred a sequence has ended. */
  readonly releaseDeferred: () => void
}

export class PostgresTransactional implements TransactionalEnqueue {
  readonly dialect = 'postgres'
  /** SQL text by statement name. A statement always has the same step kind, so its name is a sufficient key. */
  private readonly texts = new Map<string, string>()
  private readonly notifiers = new Map<string, () => void>()

  constructor(private readonly options: PostgresTransactionalOptions) {}

  *enqueue(job: JobDefinition): TransactionSteps<EnqueueResult> {
    const { results } = yield* this.execute(enqueue({ jobs: [job], resend: false }, { isAdmitted: true }))
    const [result] = results
    if (result === undefined) throw new HoldfastError('INTERNAL', 'the enqueue returned no result')
    return result
  }

  *publish(events: readonly TransactionalEvent[]): TransactionSteps<readonly TransactionalPublished[] | null> {
    const { statements, mark } = this.options
    const statement = statements.get('event_write')
    const published: TransactionalPublished[] = []
    for (const chunk of chunksOf(events, ({ payload }) => payload.length, EVENT_CHUNK_LIMITS)) {
      const [, ...values] = valuesFor(statement, 0, { rows: chunk.map((event) => ({ ...event })) })
      const rows = yield { text: this.textOf(statement, false), values: [mark, ...values.map(toText)] }
      if (rows.length === 0) return null
      for (const row of rows) published.push(parsePublished(String(firstValue([row]))))
    }
    return published
  }

  /** Returns the statement that checks the lease and stores a step checkpoint in the application's transaction. */
  recordWrite({ id, token }: LeaseRef, leaseMs: number): RecordWrite {
    const { statements, mark, settingsOfStep } = this.options
    const statement = statements.get('step_add_in_transaction')
    const names = ['mark', ...statement.args.map(({ name }) => name)]
    return {
      dialect: this.dialect,
      statements: [{ text: this.textOf(statement, false), names }],
      values: { mark, id, token },
      settings: settingsOfStep({ id, token }, leaseMs),
    }
  }

  /**
   * Arranges to wake a worker after the transaction ends. NOTIFY inside the transaction would serialize commits on a
   * server-wide lock and would prevent PREPARE TRANSACTION. If the library cannot report the end of the transaction,
   * workers find the job by polling.
   */
  written(job: JobDefinition, result: EnqueueResult, onEnd: ((listener: () => void) => void) | null): void {
    if (job.deduplication !== undefined || job.sequence !== undefined) onEnd?.(this.options.releaseDeferred)
    if (isDueLater(job, result))
      onEnd?.(this.notifierFor(`${job.queue}/later`, () => this.options.notifyLater(job.queue)))
    if (!wakesWorkers(job, result)) return
    const { queue, keyHash } = job
    const { notify } = this.options
    onEnd?.(keyHash === undefined ? this.notifierFor(queue, notify) : () => notify(queue, [{ queue, keyHash }]))
  }

  published(
    stream: string,
    positions: readonly TransactionalPublished[],
    onEnd: ((listener: () => void) => void) | null,
  ): void {
    const hint = streamHint(stream)
    for (const partition of new Set(positions.map((position) => position.partition)))
      onEnd?.(this.notifierFor(`${hint}/${partition}`, () => this.options.notifyPublished(hint, [partition])))
  }

  /** Returns the same callback for all jobs of a queue, so that a transaction with many jobs notifies once. */
  private notifierFor(name: string, notify: (name: string) => void): () => void {
    const existing = this.notifiers.get(name)
    if (existing !== undefined) return existing
    const notifier = (): void => {
      this.notifiers.delete(name)
      notify(name)
    }
    this.notifiers.set(name, notifier)
    return notifier
  }

  private *execute<T>(plan: Plan<T>): TransactionSteps<T> {
    let current = plan.next()
    while (current.done !== true) current = plan.next(yield* this.step(current.value))
    return current.value
  }

  private *step(step: Step | AtomicStep): TransactionSteps<StepResult> {
    if (step.kind === 'atomic') return { value: yield* this.execute(step.plan()) }
    // Acks would wait for this transaction if it locked a sequence. `job_enqueue_tx` has deferred the sequence instead.
    if (step.name === 'sequence_join') return []
    const { statements, mark } = this.options
    const statement = statements.get(isSingleInsert(step) ? 'job_enqueue_one' : step.name)
    const [, ...values] = valuesFor(statement, 0, step)
    const isRead = step.kind === 'read'
    const rows = yield { text: this.textOf(statement, isRead), values: [mark, ...values.map(toText)] }
    if (step.kind === 'change') return rows.length
    return isRead ? rows.map((row) => readRow([row])) : writtenOf(step, rows)
  }

  private textOf({ name, text }: Statement, isRead: boolean): string {
    let cached = this.texts.get(name)
    if (cached === undefined) {
      const textWithCasts = castToText(text, inSchema(NAMESPACE, this.options.statements.schema))
      cached = isRead ? asJson(textWithCasts) : textWithCasts
      this.texts.set(name, cached)
    }
    return cached
  }

  toError(cause: unknown): HoldfastError {
    const { server } = this.options
    const { code, message } = driverErrorOf(cause)
    const refusal = REFUSALS[code]
    if (refusal !== undefined) {
      const problem = refusal.replace('SERVER', server)
      return invalidArgument('transaction', problem, { outcome: 'refused', sqlState: code })
    }
    // The `transaction` stage applies, because an error before COMMIT rolls the work back.
    if (!SQL_STATE.test(code)) return classifyError(cause, server, 'transaction').error
    return classifyError(Object.assign(new Error(message), { code, severity: 'ERROR' }), server, 'transaction').error
  }
}

/** Statements in the application's transaction are planned on every call, and `job_enqueue_one` is cheaper to plan. */
const isSingleInsert = ({ name, rows }: Step): boolean => name === 'job_enqueue' && rows.length === 1

const EVENT_CHUNK_LIMITS = { count: 1_000, size: 4 * 1024 * 1024 }
const SQL_STATE = /^[0-9A-Z]{5}$/
const WRONG_DATABASE = 'it is on a different database than the store at SERVER'

/** SQLSTATEs that indicate a problem with the application's transaction rather than with the store. */
const REFUSALS: Readonly<Record<string, string>> = {
  '25P01': 'no transaction is open on it; run BEGIN first',
  '25P02': 'it has failed and can only be rolled back',
  '25006': 'it is read-only',
  '23502': WRONG_DATABASE,
  '3F000': WRONG_DATABASE,
  '42P01': WRONG_DATABASE,
  '42703': WRONG_DATABASE,
  '42883': WRONG_DATABASE,
}

const NAMESPACE = '(SELECT namespace_id FROM holdfast.namespace WHERE mark = $1::text::uuid)'
const MARK = 'SELECT mark::text FROM holdfast.namespace WHERE namespace_id = $1'

/** Reads the UUID that identifies this namespace across all stores. */
export async function markOf(db: Database, schema: string, ns: number): Promise<string> {
  const { rows } = await db.query({ name: 'namespace_mark', text: inSchema(MARK, schema) }, [ns], 'array')
  const [row] = rows as readonly (readonly string[])[]
  if (row?.[0] === undefined) throw new HoldfastError('INTERNAL', 'the namespace no longer exists in the store')
  return row[0]
}

/**
 * Casts every parameter from text. `$1` is the namespace's UUID, so `:ns` becomes a lookup, which finds nothing in the
 * wrong database.
 */
function castToText(text: string, namespace: string): string {
  return text.replaceAll(/\$\d+(?=(::[\w[\]]+)?)/g, (parameter, cast) => {
    if (parameter === '$1' && cast !== '::uuid') return namespace
    // The server parses the statement on every call, so a redundant cast costs time.
    return cast === '::text' ? parameter : `${parameter}::text`
  })
}

const asJson = (text: string): string => `SELECT row_to_json(answer)::text AS answer FROM (\n${text}\n) AS answer`

const toText = (value: unknown): TransactionValue => (value === null || value === undefined ? null : String(value))

const readRow = (rows: TransactionRows): Row => JSON.parse(String(firstValue(rows)))

/**
 * Reads each result row as the position of a written row and the store's time. Some libraries return them as strings.
 */
function writtenOf({ rows }: Step, results: TransactionRows): StepResult {
  const written = rows.map(() => false)
  let now = 0
  for (const result of results) {
    const [position, writtenAt] = Object.values(result).map(Number)
    written[(position ?? 0) - 1] = true
    now = writtenAt ?? 0
  }
  return { written, now }
}
