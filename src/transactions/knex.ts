/** The adapter for Knex transactions. Raw Knex statements use `?` placeholders in every dialect. */
import type { Dialect, TransactionValue } from '../backends/transactional.ts'
import { type CallerTransaction, hasMethods, memberOf, methodOf, refuse, rowsOf } from './caller-transaction.ts'

/** Keyed by Knex's dialect name. Some variant clients share these names, and others have their own. */
const DIALECTS: Readonly<Record<string, Dialect>> = { postgresql: 'postgres', sqlite3: 'sqlite' }

export function adaptKnex(value: unknown): CallerTransaction | null {
  const raw = typeof value === 'function' ? methodOf(value, 'raw') : null
  if (raw === null || !hasMethods(value, 'transaction', 'queryBuilder')) return null
  const isCompleted = methodOf(value, 'isCompleted')
  if (memberOf(value, 'isTransaction') !== true || isCompleted === null) {
    throw refuse('got a Knex instance, not a transaction; pass the argument of the knex.transaction callback')
  }
  const name = String(memberOf(memberOf(value, 'client'), 'dialect'))
  const dialect = Object.hasOwn(DIALECTS, name) ? DIALECTS[name] : undefined
  if (dialect === undefined) throw refuse(`unsupported Knex dialect ${name}; use PostgreSQL or SQLite`)
  const isOnPg = memberOf(memberOf(value, 'client'), 'driverName') === 'pg'
  const finished = memberOf(value, 'executionPromise')
  return {
    dialect,
    isSynchronous: false,
    acceptsScripts: isOnPg,
    mayCloseConnection: () => isOnPg,
    requireOpen: () => {
      if (isCompleted() === true) throw refuse('the transaction has already ended')
    },
    probe: () => null,
    execute: async (text, values) => {
      const statement = dialect === 'postgres' ? toPositional(text, values) : { text, values }
      return rowsOf(await raw(statement.text, statement.values))
    },
    ...(finished instanceof Promise && { onEnd: (listener: () => void) => void finished.then(listener, listener) }),
  }
}

/** Rewrites `$n` placeholders as `?` and lists one value for each occurrence. */
function toPositional(text: string, values: readonly TransactionValue[]): { text: string; values: TransactionValue[] } {
  const ordered: TransactionValue[] = []
  const positional = text.replaceAll(/\?|\$(\d+)/g, (match, number?: string) => {
    if (number === undefined) return `\\${match}`
    ordered.push(values[Number(number) - 1] ?? null)
    return '?'
  })
  return { text: positional, values: ordered }
}
