/** The `transaction` option of a worker, for every supported library. */
import { drizzle } from 'drizzle-orm/node-postgres'
import type { WorkerOptions } from 'holdfast'
import createKnex from 'knex'
import { Kysely, PostgresDialect } from 'kysely'
import { Pool } from 'pg'
import postgres from 'postgres'
import { firstValue } from '#dist/src/backends/transactional.js'
import { recogniseTransaction } from '#dist/src/transactions/recognise.js'
import type { Stage } from '../../../support/stage.ts'
import { prismaOnPostgres } from '../../../support/transactional/prisma-client.ts'

export type Opener = NonNullable<WorkerOptions['transaction']>

export function openersOn(stage: Stage) {
  function poolAt(connectionString: string): Pool {
    const pool = new Pool({ connectionString, max: 1 })
    stage.defer(() => pool.end())
    return pool
  }

  function onPg(
    url: string,
    toTransaction = (client: { query: Pool['query'] }): unknown => client,
    pool = poolAt(url),
  ): Opener {
    return async (work) => {
      const client = await pool.connect()
      try {
        await client.query('BEGIN')
        await work(toTransaction(client) as never)
        await client.query('COMMIT')
      } catch (error) {
        await client.query('ROLLBACK')
        throw error
      } finally {
        client.release()
      }
    }
  }

  /** Each library has one connection, and sends nothing between BEGIN and the step. */
  const libraries: Readonly<Record<string, (url: string) => Opener>> = {
    pg: onPg,
    postgres: (url) => {
      const sql = postgres(url, { max: 1 })
      stage.defer(() => sql.end())
      return (work) => sql.begin(work)
    },
    Knex: (connection) => {
      const db = createKnex({ client: 'pg', connection, pool: { min: 0, max: 1 } })
      stage.defer(() => db.destroy())
      return (work) => db.transaction(work)
    },
    Kysely: (url) => {
      const db = new Kysely({ dialect: new PostgresDialect({ pool: listening(poolAt(url)) }) })
      return (work) => db.transaction().execute(work)
    },
    Drizzle: (url) => {
      const db = drizzle(poolAt(url))
      return (work) => db.transaction(work)
    },
    Prisma: (url) => {
      const db = prismaOnPostgres(url)
      stage.defer(() => db.$disconnect())
      return (work) => db.$transaction(work)
    },
    'a custom handle': (url) =>
      onPg(url, (client) => ({
        dialect: 'postgres',
        execute: async (text: string, values: unknown[]) => (await client.query(text, values)).rows,
      })),
  }

  return { poolAt, onPg, libraries }
}

/** For the libraries that hide their client from Holdfast. */
const listening = (pool: Pool): Pool => pool.on('connect', (client) => client.on('error', () => {}))

export const ask = async (transaction: unknown, text: string): Promise<unknown> =>
  firstValue(await recogniseTransaction(transaction).execute(text, []))
