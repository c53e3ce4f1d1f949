/** The adapter for a node:sqlite `DatabaseSync` inside a transaction. It writes synchronously. */
import { type CallerTransaction, hasMethods, memberOf, methodOf, refuse, rowsOf } from './caller-transaction.ts'

const NONE_IS_OPEN = 'no transaction is open on this DatabaseSync; run BEGIN first'

export function adaptNodeSqlite(value: unknown): CallerTransaction | null {
  const prepare = methodOf(value, 'prepare')
  if (prepare === null || !hasMethods(value, 'exec', 'createSession', 'applyChangeset')) return null
  return {
    dialect: 'sqlite',
    isSynchronous: true,
    requireOpen: () => {
      const isOpen = memberOf(value, 'isTransaction') ?? refusesBegin(value)
      if (isOpen !== true) throw refuse(NONE_IS_OPEN)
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
