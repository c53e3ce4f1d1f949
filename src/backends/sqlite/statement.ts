/**
 * Runs plans against SQLite. Each section of the `.sql` files (see `sql-texts.ts`) is parsed once, and prepared
 * per connection on first use. A section may contain several statements, which run in order for each row. The last one
 * determines the result. Every statement can use `:ns` and `:now`, and may have these headers:
 *
 * - `--! positional` binds the named parameters by position, which costs half as much as binding by name.
 * - `--! when: a, b` runs the statement only for rows in which these parameters are neither null nor 0.
 * - `--! arrays` returns rows as arrays, which costs less than half as much as objects.
 *
 * Many statements name their index with `INDEXED BY`. That fixes the query plan, whatever statistics ANALYZE has
 * collected, and SQLite refuses to prepare the statement if it cannot use that index.
 */
import type Database from 'better-sqlite3'
import type { AtomicStep, Plan, Row, Step, StepResult } from '../sql/plan.ts'
import { headerValues, statementBuildersIn } from '../sql/sql-texts.ts'
import type { StatementName } from '../sql/statement-name.ts'
import { feedTriggers } from './streams/feed-triggers.ts'
import { TEXTS } from './texts.js'

/** One statement of a section. */
export interface ParsedStatement {
  readonly text: string
  /** The parameter names in positional order, or null if the statement binds them by name. */
  readonly bind: readonly string[] | null
  readonly when: readonly string[]
  readonly arrays: boolean
}

/**
 * Turns a bound LIMIT into an expression. SQLite replans a statement each time a plain LIMIT parameter is bound, but
 * does not inspect expressions. An empty `ready_list` takes 0.7 µs instead of 12 µs (SQLite 3.53).
 */
const avoidReplanning = (text: string): string => text.replaceAll('LIMIT :limit', 'LIMIT :limit + 0')

const NAMED_PARAMETER = /:(\w+)/g

/** Replaces the named parameters with `?`, and returns their names in order. */
export const toPositional = (text: string): { readonly text: string; readonly names: readonly string[] } => ({
  text: text.replace(NAMED_PARAMETER, '?'),
  names: [...text.matchAll(NAMED_PARAMETER)].map(([, name = '']) => name),
})

function parseStatements(section: string): readonly ParsedStatement[] {
  return section.split(/;[ \t]*\n/).map((source) => {
    const sql = avoidReplanning(source.replace(/^--!.*\n/gm, '').trim())
    const { text, names } = /^--! positional$/m.test(source) ? toPositional(sql) : { text: sql, names: null }
    return { text, bind: names, when: headerValues(source, 'when'), arrays: /^--! arrays$/m.test(source) }
  })
}

const BUILDERS = statementBuildersIn(TEXTS)
const parsed = new Map<StatementName, readonly ParsedStatement[]>()

export function statementsOf(name: StatementName): readonly ParsedStatement[] {
  let statements = parsed.get(name)
  if (statements === undefined) {
    const build = BUILDERS.get(name)
    statements = build === undefined ? [] : parseStatements(build())
    parsed.set(name, statements)
  }
  return statements
}

interface Prepared {
  readonly part: ParsedStatement
  readonly statement: Database.Statement<unknown[], unknown>
  readonly isReading: boolean
}

/** The parameters that every statement receives in addition to its row. */
export interface Scope {
  readonly ns: number
  readonly now: number
}

/** The statements that remove jobs from the hot table. */
const FINISHING_STATEMENTS: ReadonlySet<StatementName> = new Set(['job_delete', 'job_finish'])

/** Runs plans on one connection, inside the open transaction. */
export class Statements {
  private readonly prepared = new Map<StatementName, readonly Prepared[]>()

  constructor(private readonly database: Database.Database) {}

  run<T>(plan: Plan<T>, scope: Scope): T {
    let next = plan.next()
    while (next.done !== true) next = plan.next(this.step(next.value, scope))
    return next.value
  }

  private step(step: Step | AtomicStep, scope: Scope): StepResult {
    if (step.kind === 'atomic') return { value: this.run(step.plan(), scope) }
    const { kind, name, rows } = step
    if (name === 'feed_set_all_changes') this.database.exec(feedTriggers(scope.ns, rows[0]?.has_all_changes === 1))
    const writesFeed = FINISHING_STATEMENTS.has(name) && this.isFeedEnabled(scope)
    // Only `job_finish` writes feed events. Reporting nothing as written makes the caller fall back to it.
    if (writesFeed && name === 'job_delete') return { written: rows.map(() => false), now: 0 }
    const parts = writesFeed ? [...this.prepare('feed_add_finished'), ...this.prepare(name)] : this.prepare(name)
    if (kind === 'read') {
      if (rows.length === 1) return select(parts, rows[0] ?? {}, scope)
      return rows.flatMap((row) => select(parts, row, scope))
    }
    const changes = countChanges(parts, rows, scope)
    if (name === 'job_enqueue') this.indexFairJobs(rows, changes, scope)
    if (kind === 'write') return { written: changes.map((count) => count > 0), now: scope.now }
    return changes.reduce((total, count) => total + count, 0)
  }

  /** Parks the new jobs of fair queues by key. As a separate statement, it costs other queues one lookup per step. */
  private indexFairJobs(rows: readonly Row[], changes: readonly number[], scope: Scope): void {
    const fairQueues = select(this.prepare('fair_queues'), {}, scope)
    if (fairQueues.length === 0) return
    const queues = new Set(fairQueues.map(({ queue }) => queue))
    const added = rows.filter(({ queue }, index) => changes[index] !== 0 && queues.has(queue))
    countChanges(this.prepare('job_park_fair'), added, scope)
  }

  /** Checked once per step, because another process may have enabled the feed since the last transaction. */
  private isFeedEnabled({ ns }: Scope): boolean {
    return this.prepare('feed_find')[0]?.statement.get([ns]) !== undefined
  }

  private prepare(name: StatementName): readonly Prepared[] {
    let parts = this.prepared.get(name)
    if (parts === undefined) {
      parts = statementsOf(name).map((part) => {
        const statement = this.database.prepare<unknown[], unknown>(part.text)
        return { part, statement: part.arrays ? statement.raw(true) : statement, isReading: statement.reader }
      })
      this.prepared.set(name, parts)
    }
    return parts
  }
}

/** Returns, per row, the change count of the last statement that ran. This is a hot path, so it avoids closures. */
function countChanges(parts: readonly Prepared[], rows: readonly Row[], scope: Scope): number[] {
  const changes: number[] = []
  for (const row of rows) {
    let changed = 0
    for (const { part, statement } of parts)
      if (appliesToRow(part, row)) changed = statement.run(valuesFor(part, row, scope)).changes
    changes.push(changed)
  }
  return changes
}

function select(parts: readonly Prepared[], row: Row, scope: Scope): readonly Row[] {
  let rows: readonly Row[] = []
  for (const { part, statement, isReading } of parts) {
    if (!appliesToRow(part, row)) continue
    const values = valuesFor(part, row, scope)
    if (isReading) rows = statement.all(values) as Row[]
    else statement.run(values)
  }
  return rows
}

const appliesToRow = ({ when }: ParsedStatement, row: Row): boolean =>
  when.length === 0 || when.every((name) => row[name] !== null && row[name] !== 0)

function valuesFor({ bind }: ParsedStatement, row: Row, { ns, now }: Scope): unknown {
  if (bind === null) return { ...row, ns, now }
  const values: unknown[] = []
  for (const name of bind) values.push(name === 'ns' ? ns : name === 'now' ? now : row[name])
  return values
}
