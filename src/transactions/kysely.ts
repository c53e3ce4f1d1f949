/**
 * The adapter for Kysely transactions. Statements are passed precompiled, so plugins see the rows but not the query.
 */
import type { Dialect } from '../backends/transactional.ts'
import {
  type CallerTransaction,
  dialectOf,
  hasMethods,
  memberOf,
  methodOf,
  refuse,
  rowsOf,
} from './caller-transaction.ts'

export function adaptKysely(value: unknown): CallerTransaction | null {
  const executeQuery = methodOf(value, 'executeQuery')
  if (executeQuery === null || !hasMethods(value, 'selectNoFrom', 'withPlugin')) return null
  if (memberOf(value, 'isTransaction') !== true) {
    throw refuse('got a Kysely instance, not a transaction; pass the argument of the db.transaction().execute callback')
  }
  return {
    dialect: compiledDialect(value),
    isSynchronous: false,
    requireOpen: () => {},
    probe: () => null,
    mayCloseConnection: () => isOnPg(value),
    execute: async (text, values) => {
      try {
        return rowsOf(await executeQuery(compiled(text, values)))
      } catch (cause) {
        if (cause instanceof Error && FINISHED_MESSAGE.test(cause.message))
          throw refuse('the transaction has already ended')
        throw cause
      }
    },
  }
}

/** Kysely does not expose its driver. The class of the connection tells its own dialect for `pg` from all others. */
async function isOnPg(kysely: unknown): Promise<boolean> {
  const provideConnection = methodOf(methodOf(kysely, 'getExecutor')?.(), 'provideConnection')
  return (await provideConnection?.(async (connection: object) => connection.constructor.name)) === 'PostgresConnection'
}

/** Kysely's message for a finished transaction. The error has no code to match on. */
const FINISHED_MESSAGE = /^Transaction is already (committed|rolled back)/

/** Kysely does not expose its dialect, so this infers it from how a parameter and a column are compiled. */
function compiledDialect(kysely: unknown): Dialect {
  const select = methodOf(
    kysely,
    'selectNoFrom',
  )?.((builder: unknown) => methodOf(methodOf(builder, 'val')?.(1), 'as')?.('x'))
  const dialect = dialectOf(memberOf(methodOf(select, 'compile')?.(), 'sql'))
  if (dialect === null) throw refuse('unsupported Kysely dialect; use PostgreSQL or SQLite')
  return dialect
}

/** Builds the same object as Kysely's `CompiledQuery.raw`. */
function compiled(sql: string, parameters: readonly unknown[]): object {
  const query = { kind: 'RawNode', sqlFragments: [sql], parameters: [] }
  return { sql, parameters, query, queryId: { queryId: 'holdfast' } }
}
