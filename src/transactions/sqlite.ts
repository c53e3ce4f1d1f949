/** The adapters for the transactions of the two SQLite drivers. */
import { type CallerTransaction, hasMethods, memberOf, methodOf, refuse, rowsOf } from './caller-transaction.ts'

const NO_NODE_TRANSACTION = 'no transaction is open on this DatabaseSync; run BEGIN first'

type RunStatement = (values: readonly unknown[]) => unknown

/** Caches statements per Database, because preparing a statement costs more than running it. */
const statementCaches = new WeakMap<object, Map<string, RunStatement>>()

/** The adapter for a better-sqlite3 `Database` inside a transaction. It writes synchronously. */
export function adaptBetterSqlite3(value: unknown): CallerTransaction | null {
  const prepare = methodOf(value, 'prepare')
  if (
    prepare === null ||
    typeof value !== 'object' ||
    value === null ||
    !hasMethods(value, 'pragma') ||
    typeof memberOf(value, 'inTransaction') !== 'boolean'
  )
    return null
  return {
    dialect: 'sqlite',
    isSynchronous: true,
    requireOpen: () => {
      if (memberOf(value, 'inTransaction') !== true)
        throw refuse('no transaction is open on this Database; pass it inside db.transaction(…), or after BEGIN')
    },
    execute: (text, values) => {
      const statements = statementCaches.get(value) ?? new Map<string, RunStatement>()
      statementCaches.set(value, statements)
      const runStatement = statements.get(text) ?? toRunner(prepare(text))
      statements.set(text, runStatement)
      return rowsOf(runStatement(values))
    },
  }
}

function toRunner(statement: unknown): RunStatement {
  const runStatement = methodOf(statement, 'all')
  if (runStatement === null) throw refuse('prepare() of this Database did not return a statement')
  return runStatement
}

/** The adapter for a node:sqlite `DatabaseSync` inside a transaction. It writes synchronously. */
export function adaptNodeSqlite(value: unknown): CallerTransaction | null {
  const prepare = methodOf(value, 'prepare')
  if (prepare === null || !hasMethods(value, 'exec', 'createSession', 'applyChangeset')) return null
  return {
    dialect: 'sqlite',
    isSynchronous: true,
    requireOpen: () => {
      const isOpen = memberOf(value, 'isTransaction') ?? refusesBegin(value)
      if (isOpen !== true) throw refuse(NO_NODE_TRANSACTION)
    },
    execute: (text, values) => rowsOf(methodOf(prepare(text), 'all')?.(...values)),
  }
}

/**
 * Node before 22.16 has no `isTransaction`. BEGIN fails, without side effects, only if a transaction is already open.
 */
function refusesBegin(database: unknown): boolean {
  const exec = methodOf(database, 'exec')
  try {
    exec?.('BEGIN')
  } catch {
    return true
  }
  exec?.('ROLLBACK')
  return false
}
