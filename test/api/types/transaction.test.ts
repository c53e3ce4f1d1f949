/** `enqueueTx` accepts the transaction types of the supported libraries without a cast, and rejects their pools. */
import type Database from 'better-sqlite3'
import type { BetterSQLite3Database } from 'drizzle-orm/better-sqlite3'
import type { NodePgDatabase } from 'drizzle-orm/node-postgres'
import type { PostgresJsDatabase } from 'drizzle-orm/postgres-js'
import { defineJob, type Holdfast, type OpenTransaction, type Transaction, type TransactionHandle } from 'holdfast'
import type { Knex } from 'knex'
import type { ControlledTransaction, Kysely, Transaction as KyselyTransaction } from 'kysely'
import type { Client, Pool, PoolClient } from 'pg'
import type { ReservedSql, Sql, TransactionSql } from 'postgres'
import { expectTypeOf, test } from 'vitest'
import { z } from 'zod'
import type { PrismaClient } from '../../support/transactional/prisma-client.ts'

interface Tables {
  readonly orders: { readonly id: number; readonly customer: string | null }
}

/** The type of the first parameter of a transaction callback. */
type First<Run> = Run extends (transaction: infer T, ...rest: never) => unknown ? T : never

test('accepts the transaction type of every supported library', () => {
  expectTypeOf<Client>().toExtend<Transaction>()
  expectTypeOf<PoolClient>().toExtend<Transaction>()
  expectTypeOf<TransactionSql>().toExtend<Transaction>()
  expectTypeOf<TransactionSql<{ bigint: bigint }>>().toExtend<Transaction>()
  expectTypeOf<ReservedSql>().toExtend<Transaction>()
  expectTypeOf<KyselyTransaction<Tables>>().toExtend<Transaction>()
  expectTypeOf<ControlledTransaction<Tables>>().toExtend<Transaction>()
  expectTypeOf<Knex.Transaction>().toExtend<Transaction>()
  expectTypeOf<Knex.Transaction<Tables['orders'], Tables['orders'][]>>().toExtend<Transaction>()
  expectTypeOf<First<Parameters<NodePgDatabase<Record<string, never>>['transaction']>[0]>>().toExtend<Transaction>()
  expectTypeOf<First<Parameters<PostgresJsDatabase['transaction']>[0]>>().toExtend<Transaction>()
  expectTypeOf<First<Parameters<BetterSQLite3Database['transaction']>[0]>>().toExtend<Transaction>()
  expectTypeOf<First<Parameters<PrismaClient['$transaction']>[0]>>().toExtend<Transaction>()
  expectTypeOf<Database.Database>().toExtend<Transaction>()
  expectTypeOf<TransactionHandle>().toExtend<Transaction>()
})

test('accepts the documented transaction option for every supported library', () => {
  const opens = <Library>(how: (library: Library) => OpenTransaction) => how
  opens<Kysely<Tables>>((db) => (work) => db.transaction().execute(work))
  opens<NodePgDatabase>((db) => (work) => db.transaction(work))
  opens<BetterSQLite3Database>((db) => (work) => db.transaction(work))
  opens<Knex>((db) => (work) => db.transaction(work))
  opens<PrismaClient>((prisma) => (work) => prisma.$transaction(work))
  opens<Sql>((sql) => (work) => sql.begin(work))
  opens<Database.Database>((db) => (work) => db.transaction(work).immediate(db))
  expectTypeOf<Pool>().not.toExtend<First<First<OpenTransaction>>>()
})

test('rejects pools, database objects and other values that are not transactions', () => {
  expectTypeOf<Pool>().not.toExtend<Transaction>()
  expectTypeOf<Sql>().not.toExtend<Transaction>()
  expectTypeOf<Kysely<Tables>>().not.toExtend<Transaction>()
  expectTypeOf<Knex>().not.toExtend<Transaction>()
  expectTypeOf<NodePgDatabase>().not.toExtend<Transaction>()
  expectTypeOf<BetterSQLite3Database>().not.toExtend<Transaction>()
  expectTypeOf<PrismaClient>().not.toExtend<Transaction>()
  expectTypeOf<string>().not.toExtend<Transaction>()
  expectTypeOf<object>().not.toExtend<Transaction>()
  expectTypeOf<undefined>().not.toExtend<Transaction>()
})

test('infers the input and output of enqueueTx from the job definition', () => {
  const job = defineJob('job', { input: z.object({ to: z.string() }), output: z.string().transform(Number) })
  const never = async (hf: Holdfast, client: Client): Promise<void> => {
    const handle = await hf.enqueueTx(client, job, { to: 'ada' }, { delay: '1m' })
    expectTypeOf(handle.result).returns.resolves.toEqualTypeOf<number>()
    await hf.enqueueTx(client, 'by name', { anything: 1 })
    // @ts-expect-error the schema takes a string
    await hf.enqueueTx(client, job, { to: 1 })
    // @ts-expect-error no such option
    await hf.enqueueTx(client, job, { to: 'ada' }, { priorty: 1 })
  }
  expectTypeOf(never).toBeFunction()
})
