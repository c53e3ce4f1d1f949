/**
 * The adapter for `postgres` transactions. The library does not expose whether one has ended, so the server is probed.
 */
import { type CallerTransaction, methodOf, refuse, rowsOf } from './caller-transaction.ts'
import { probe } from './savepoint.ts'

export function adaptPostgresJs(value: unknown): CallerTransaction | null {
  const unsafe = typeof value === 'function' ? methodOf(value, 'unsafe') : null
  if (unsafe === null) return null
  if (methodOf(value, 'savepoint') === null && methodOf(value, 'release') === null) {
    throw refuse('got a postgres pool, not a transaction; pass the argument of the sql.begin callback')
  }
  return {
    dialect: 'postgres',
    isSynchronous: false,
    canOutliveTransaction: true,
    isPipelined: true,
    acceptsScripts: true,
    requireOpen: () => {},
    probe: () => probe(async (text) => unsafe(text)),
    execute: async (text, values) => rowsOf(await unsafe(text, values)),
  }
}
