/** Selects the adapter for a caller's transaction. Libraries are detected by the shape of their objects. */
import type { TransactionHandle, TransactionRows, TransactionValue } from '../backends/transactional.ts'
import { show } from '../core/options/config.ts'
import { ADAPTED, type Adapter, type CallerTransaction, memberOf, methodOf, refuse } from './caller-transaction.ts'
import { adaptKnex } from './knex.ts'
import { adaptKysely } from './kysely.ts'
import { adaptPg } from './pg.ts'
import { adaptPostgresJs } from './postgres-js.ts'
import { adaptPrisma } from './prisma.ts'
import { adaptBetterSqlite3, adaptNodeSqlite } from './sqlite.ts'

const DRIVER_ADAPTERS: readonly Adapter[] = [adaptPg, adaptPostgresJs, adaptBetterSqlite3, adaptNodeSqlite]
const WRAPPER_ADAPTERS: readonly Adapter[] = [adaptHandle, adaptPrisma, adaptKysely, adaptKnex]

function adaptWithFirst(adapters: readonly Adapter[], value: unknown): CallerTransaction | null {
  for (const adapt of adapters) {
    const adapted = adapt(value)
    if (adapted !== null) return adapted
  }
  return null
}

const adaptClient: Adapter = (value) => adaptWithFirst(DRIVER_ADAPTERS, value)

/** Adapts a caller's transaction. Throws INVALID_ARGUMENT if the value is not a transaction of a supported library. */
export function recogniseTransaction(value: unknown): CallerTransaction {
  if (Object.hasOwn(Object(value), ADAPTED)) return value as CallerTransaction
  const adapted = adaptWithFirst(WRAPPER_ADAPTERS, value) ?? adaptDrizzle(value) ?? adaptClient(value)
  if (adapted !== null) return adapted
  throw refuse(
    'expected an open transaction of pg, postgres, Kysely, Drizzle, Knex, Prisma, better-sqlite3 or node:sqlite, or ' +
      `{ dialect, execute } for another library; got ${show(value)}`,
  )
}

/** Adapts a custom `TransactionHandle`. The caller is responsible for keeping its transaction open. */
function adaptHandle(value: unknown): CallerTransaction | null {
  const dialect = memberOf(value, 'dialect')
  if (typeof dialect !== 'string' || methodOf(value, 'execute') === null) return null
  if (dialect !== 'postgres' && dialect !== 'sqlite')
    throw refuse(`dialect: expected 'postgres' or 'sqlite'; got ${show(dialect)}`)
  const handle = value as TransactionHandle
  const requireOpen = (): void => {}
  if (handle.isSynchronous !== true) {
    const execute: TransactionHandle['execute'] = (text, values) => handle.execute(text, values)
    return { dialect, isSynchronous: false, canOutliveTransaction: true, requireOpen, probe: () => null, execute }
  }
  const execute = (text: string, values: TransactionValue[]) => requireSynchronous(handle.execute(text, values))
  return { dialect, isSynchronous: true, requireOpen, execute }
}

function requireSynchronous(rows: ReturnType<TransactionHandle['execute']>): TransactionRows {
  if (!('then' in rows)) return rows
  throw refuse('isSynchronous is true, but execute returned a promise')
}

/**
 * The adapter for Drizzle transactions. It writes through the underlying driver's transaction in the Drizzle session.
 * `adaptClient` adapts the drivers that Drizzle can run on.
 */
function adaptDrizzle(value: unknown): CallerTransaction | null {
  const session = memberOf(value, 'session')
  if (memberOf(value, 'dialect') === undefined || memberOf(value, '_') === undefined || session === undefined)
    return null
  const adapted = adaptClient(memberOf(session, 'client'))
  if (adapted === null) throw refuse('unsupported Drizzle driver; use pg, postgres or better-sqlite3')
  return adapted
}
