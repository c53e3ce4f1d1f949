/**
 * Plans make an operation independent of the database. A plan is a generator that yields steps and receives their
 * results. Each step names a statement and the rows of parameters to run it with. SQLite runs a step row by row inside
 * a transaction. PostgreSQL runs it as one atomic statement for all rows.
 */
import { HoldfastError } from '../../core/errors.ts'
import { batchesOf } from '../../core/values/chunks.ts'
import type { StatementName } from './statement-name.ts'

/** A nested plan that runs in one transaction. Rows that it locks do not change until it has finished. */
export interface AtomicStep {
  readonly kind: 'atomic'
  /** Creates the plan. It is a factory because a transaction that hits a conflict is run again from the start. */
  readonly plan: () => Plan<unknown>
  /** True if the plan claims jobs. The runner then treats it like a statement that is marked as claiming. */
  readonly isClaiming: boolean
  /** If set, the plan needs no transaction, and a runner may split it by item. See `skip-locked.ts`. */
  readonly batch?: Batch<unknown, unknown>
  /** If set, the plan only runs these plans in turn, and a runner may run them at once instead. See `concurrently`. */
  readonly parts?: readonly (() => Plan<unknown>)[]
}

/** Work for several items, any of which may be skipped. */
export interface Batch<Item, Value> {
  /** Names the work. An item can be locked for one task and free for another. */
  readonly task: string
  readonly items: readonly Item[]
  /** Items with the same key are skipped together, and keep their order. */
  keyOf(item: NoInfer<Item>): string
  /** It runs again for fewer items after a lock timeout, so it must write in one step, or be safe to repeat. */
  plan(items: readonly Item[]): Plan<Value>
  /** Shortens the first wait for a lock. */
  readonly waitMs?: number
  /** Makes the first wait as long as that of any other statement, for items that fail if they are skipped. */
  readonly isPatient?: true
}

export interface BatchResult<Item, Value> {
  /** The runs of the plan that succeeded. */
  readonly parts: readonly { readonly items: readonly Item[]; readonly value: Value }[]
  readonly locked: readonly Item[]
}

/** The named parameters of one row of a step. The runner adds the namespace and the store's time. */
export type Row = Readonly<Record<string, unknown>>

/**
 * One statement to run. `write` returns whether each row was written, `change` returns the number of changed rows, and
 * `read` returns the selected rows.
 */
export interface Step {
  readonly kind: 'write' | 'change' | 'read'
  readonly name: StatementName
  readonly rows: readonly Row[]
  /** Parameters that are the same for all rows. */
  readonly args?: Row
  /** Allows the runner to return a `PendingResult`. See `defer`. */
  readonly isDeferred?: true
}

export interface Written {
  /** For each row of the step, whether the statement wrote it. */
  readonly written: readonly boolean[]
  /** For each row, whether a limit stopped it before any conflict could. Only PostgreSQL's `job_enqueue` reports this. */
  readonly declined?: readonly boolean[]
  /** The store's time of the write. It is 0 if nothing was written or the statement does not report the time. */
  readonly now: number
}

/** The result of a step that the runner has not sent yet. */
export interface PendingResult {
  readonly pending: Plan<StepResult>
}

export type StepResult = Written | number | readonly Row[] | { readonly value: unknown } | PendingResult

export type Plan<T> = Generator<Step | AtomicStep, T, StepResult>

const NOTHING_WRITTEN: Written = { written: [], now: 0 }

export function* write(name: StatementName, rows: readonly Row[]): Plan<Written> {
  if (rows.length === 0) return NOTHING_WRITTEN
  const result = yield { kind: 'write', name, rows }
  if (typeof result === 'object' && 'written' in result) return result
  throw wrongResultError(name)
}

/** Runs a statement and returns the number of table rows that it changed. */
export function* change(name: StatementName, rows: readonly Row[]): Plan<number> {
  if (rows.length === 0) return 0
  const result = yield { kind: 'change', name, rows }
  if (typeof result === 'number') return result
  throw wrongResultError(name)
}

/** Runs a query. `Selected` describes its columns, and a test checks that both dialects select the same ones. */
export function* read<Selected extends object>(
  name: StatementName,
  rows: readonly Row[],
  args?: Row,
): Plan<readonly Selected[]> {
  if (rows.length === 0) return []
  const result = yield args === undefined ? { kind: 'read', name, rows } : { kind: 'read', name, rows, args }
  if (typeof result === 'object' && 'length' in result) return result as readonly object[] as readonly Selected[]
  throw wrongResultError(name)
}

/**
 * Starts a plan of at most one statement without waiting for its result. Returns a plan that waits for the result,
 * which the caller may run once or ignore. Statements still run in order, and a failure still fails the operation.
 *
 * This saves a round trip on PostgreSQL. In a transaction, the statement is sent with the next one or with COMMIT.
 * Outside a transaction, only deferred reads are sent together.
 */
export function* defer<T>(plan: Plan<T>): Plan<Plan<T>> {
  const first = plan.next()
  if (first.done === true) return resolved(first.value)
  return resume(plan, yield { ...(first.value as Step), isDeferred: true })
}

function* resolved<T>(value: T): Plan<T> {
  yield* []
  return value
}

function* resume<T>(plan: Plan<T>, result: StepResult): Plan<T> {
  const last = plan.next(typeof result === 'object' && 'pending' in result ? yield* result.pending : result)
  if (last.done === true) return last.value
  throw new HoldfastError('INTERNAL', 'a deferred plan has more than one statement')
}

/** Runs independent plans that only read. They advance side by side, so they share their round trips. */
export function* together<T>(plans: readonly Plan<T>[]): Plan<readonly T[]> {
  const runs = plans.map((plan) => ({ plan, current: plan.next() }))
  while (runs.some(({ current }) => current.done !== true)) {
    const results: Plan<StepResult>[] = []
    for (const { current } of runs) results.push(current.done === true ? resolved(0) : yield* start(current.value))
    for (const [index, run] of runs.entries())
      if (run.current.done !== true) run.current = run.plan.next(yield* results[index] as Plan<StepResult>)
  }
  return runs.map(({ current }) => current.value as T)
}

/** Starts a step, and returns a plan that waits for its result. */
function* start(step: Step | AtomicStep): Plan<Plan<StepResult>> {
  if (step.kind === 'atomic' || step.isDeferred === true) return resolved(yield step)
  const result = yield { ...step, isDeferred: true }
  return typeof result === 'object' && 'pending' in result ? result.pending : resolved(result)
}

const wrongResultError = (name: StatementName): HoldfastError =>
  new HoldfastError('INTERNAL', `statement ${name} returned the wrong kind of result`)

/** Runs a plan in a transaction. If a transaction is already open, the plan joins it. */
export function* atomically<T>(plan: () => Plan<T>, isClaiming = false): Plan<T> {
  const result = yield { kind: 'atomic', plan, isClaiming }
  if (typeof result === 'object' && 'value' in result) return result.value as T
  throw new HoldfastError('INTERNAL', 'a nested plan returned the wrong kind of result')
}

/** Each of these plans takes a connection, and the others of the pool must remain for claims and acks. */
const PLANS_AT_ONCE = 4

/**
 * Runs an independent plan for each item. Outside a transaction, PostgreSQL runs a few at once. Unlike one statement
 * for all items, each plan commits by itself, so it holds no lock while another plan works or waits.
 */
export function* concurrently<Item, T>(items: readonly Item[], planOf: (item: Item) => Plan<T>): Plan<readonly T[]> {
  const values: T[] = []
  for (const batch of batchesOf(items, PLANS_AT_ONCE)) {
    const parts = batch.map((item) => () => planOf(item))
    const plan = function* (): Plan<readonly T[]> {
      const results: T[] = []
      for (const part of parts) results.push(yield* part())
      return results
    }
    const result = yield { kind: 'atomic', plan, isClaiming: false, parts }
    values.push(...(result as { readonly value: readonly T[] }).value)
  }
  return values
}

/** Returns the items whose row was written. */
export const writtenItems = <T>(items: readonly T[], { written }: Pick<Written, 'written'>): readonly T[] =>
  items.filter((_, index) => written[index] === true)

/** Returns the items whose row was not written. */
export function unwrittenItems<T>(items: readonly T[], { written }: Written): readonly T[] {
  return items.filter((_, index) => written[index] !== true)
}

/** Returns one parameter row per id. */
export const byId = (ids: readonly string[]): readonly Row[] => ids.map((id) => ({ id }))

/** Returns one parameter row per queue, each with the `shared` parameters. */
export const byQueue = (queues: readonly string[], shared?: Row): readonly Row[] =>
  queues.map((queue) => ({ queue, ...shared }))

export { groupBy } from '../../core/values/chunks.ts'
