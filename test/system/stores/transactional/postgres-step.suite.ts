/** Tests transactional steps against PostgreSQL locks and snapshots, using Kysely as the docs do. */
import { defineJob, handle, type JobContext, retry } from 'holdfast'
import { Kysely, PostgresDialect, sql } from 'kysely'
import { Pool } from 'pg'
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { eventually } from '../../../support/event.ts'
import { stepRemovalTests } from '../../../support/sql/step-removal.ts'
import type { PostgresFixture } from './postgres-fixture.ts'

// Guarantees: M8.

type Shop = Kysely<{ orders: { id: number } }>
const task = defineJob('task')
const SIGNAL = `WITH counted AS (UPDATE holdfast.job SET signals = 1 WHERE id = $1 RETURNING seq)
  INSERT INTO holdfast.job_signal (job_seq, at, number, key, name, value) SELECT seq, 0, 1, 'key', 'go', '1' FROM counted`
const STRAYS = 'holdfast.job_step WHERE job_seq NOT IN (SELECT seq FROM holdfast.job)'
const order = async (shop: Shop, id = 1): Promise<void> =>
  void (await shop.insertInto('orders').values({ id }).execute())

export function describeSteps(open: () => Promise<PostgresFixture>): void {
  describe('steps on PostgreSQL', () => {
    let fixture: PostgresFixture
    beforeEach(async () => {
      fixture = await open()
    })
    const count = async (from: string): Promise<number> =>
      (await fixture.client.query(`SELECT 1 FROM ${from}`)).rows.length

    async function stepsAfter(
      level: 'read committed' | 'repeatable read',
      run: (ctx: JobContext) => unknown,
    ): Promise<string[]> {
      const db: Shop = new Kysely({
        dialect: new PostgresDialect({ pool: new Pool({ connectionString: fixture.location }) }),
      })
      const hf = await fixture.connect()
      onTestFinished(() => hf.close().then(() => db.destroy()))
      const { id } = await hf.enqueue(task, 1, { maxAttempts: 1 })
      await hf.runUntilEmpty({
        handlers: [handle(task, (_, ctx) => run(ctx))],
        transaction: (work) => db.transaction().setIsolationLevel(level).execute(work),
      })
      return (await hf.steps(id)).map(({ name }) => name)
    }

    it.each(['step', 'transaction'])(
      'a %s waits for an uncommitted lease takeover and then stores nothing',
      async (kind) => {
        let code: unknown
        const steps = await stepsAfter('read committed', async (ctx) => {
          await ctx.step('before', () => 1)
          await fixture.client.query('BEGIN')
          await fixture.client.query("UPDATE holdfast.job SET token = '9:other:1' WHERE id = $1", [ctx.jobId])
          const stale = kind === 'step' ? ctx.step('stale', () => 1) : ctx.transaction('stale', order)
          const ended = stale
            .then(
              () => 'stored',
              (error) => error.code,
            )
            .then((output) => {
              code = output
            })
          await eventually(
            async () => code !== undefined || (await count('pg_locks WHERE NOT granted')) > 0,
            'the write',
          )
          await fixture.client.query('COMMIT')
          await ended
        })
        expect([code, steps, await fixture.orders()]).toEqual(['LEASE_LOST', ['before'], []])
      },
    )

    it('wakes a job that suspends while its signal is still uncommitted', async () => {
      let committed: Promise<unknown> | undefined
      const steps = await stepsAfter('read committed', async (ctx) => {
        const answer = ctx.waitFor('go', { timeout: '1d' })
        // This step also stores the start of the wait, so that only the suspension blocks on the row lock.
        await ctx.step('before', () => 1)
        if (committed === undefined) {
          await fixture.client.query('BEGIN')
          await fixture.client.query(SIGNAL, [ctx.jobId])
          const blocked = eventually(async () => (await count('pg_locks WHERE NOT granted')) > 0, 'the sleep')
          committed = blocked.then(() => fixture.client.query('COMMIT'))
        }
        await answer
        await ctx.step('woken', () => 1)
      })
      await committed
      expect(steps).toEqual(['before', 'go', 'woken'])
    })

    it('keeps the checkpoint of a job that finishes while its transaction commits', async () => {
      const hf = await fixture.connect()
      const { id } = await hf.enqueue(task, 1)
      let cancelled: Promise<unknown> | undefined
      await hf.runUntilEmpty({
        handlers: [handle(task, (_, ctx) => ctx.transaction('book', () => 1))],
        transaction: async (work) => {
          await fixture.client.query('BEGIN')
          const result = await work(fixture.client)
          cancelled = hf.cancel(id, { force: true })
          await eventually(async () => (await count('pg_locks WHERE NOT granted')) > 0, 'the end of the job')
          await fixture.client.query('COMMIT')
          await cancelled
          return result
        },
      })
      expect(await cancelled).toBe('cancelled')
      expect([(await hf.steps(id)).map(({ name }) => name), await count(STRAYS)]).toEqual([['book'], 0])
    })

    it.each(['read committed', 'repeatable read'] as const)(
      'commits the first step of a job after an earlier transaction rolled back, in %s',
      async (level) => {
        const steps = await stepsAfter(level, async (ctx) => {
          const refused = ctx.transaction('refused', (shop: Shop) => order(shop, 1).then(() => order(shop, 1)))
          await refused.catch(() => {})
          await ctx.transaction('book', (shop: Shop) => order(shop, 2))
        })
        expect([steps.at(-1), await fixture.orders()]).toEqual(['book', [2]])
      },
    )

    it('needs only the documented privileges', async () => {
      const role = 'shop_steps'
      await fixture.client.query(`CREATE ROLE ${role}; GRANT USAGE ON SCHEMA holdfast TO ${role};
        GRANT SELECT ON holdfast.namespace TO ${role}; GRANT SELECT, UPDATE ON holdfast.job TO ${role};
        GRANT INSERT ON holdfast.job_step TO ${role}`)
      const asShop = async (shop: Shop) => void (await sql`SET LOCAL ROLE ${sql.id(role)}`.execute(shop))
      expect(await stepsAfter('read committed', (ctx) => ctx.transaction('book', asShop))).toEqual(['book'])
      let failure: unknown
      await stepsAfter('read committed', async (ctx) => {
        const enqueues = (shop: Shop) => asShop(shop).then(() => void ctx.enqueue('ship', 1))
        failure = await ctx.transaction('book', enqueues).catch((error: unknown) => error)
      })
      expect(failure).toMatchObject({
        permanent: true,
        message: expect.stringContaining('the privileges of enqueueTx'),
      })
    })

    it('retries a REPEATABLE READ transaction when the job changes concurrently', async () => {
      let calls = 0
      const steps = await stepsAfter('repeatable read', (ctx) =>
        ctx.transaction('book', async (shop: Shop) => {
          calls += 1
          await order(shop, calls)
          if (calls === 1) await ctx.progress(1)
        }),
      )
      expect(calls).toBeGreaterThan(1)
      expect([steps, await fixture.orders()]).toEqual([['book'], [calls]])
    })

    it('a workflow commits each transaction once despite real serialization failures', async () => {
      const pool = new Pool({ connectionString: fixture.location })
      const db: Shop = new Kysely({ dialect: new PostgresDialect({ pool }) })
      const hf = await fixture.connect()
      onTestFinished(() => hf.close().then(() => db.destroy()))
      const flow = defineJob('flow', { workflow: { stepRetry: retry.immediate(2) } })
      await fixture.client.query('INSERT INTO orders VALUES (0)')
      let calls = 0
      const book = async (shop: Shop) => {
        calls += 1
        await order(shop, calls)
        if (calls <= 6) await fixture.client.query('UPDATE orders SET id = 0 WHERE id = 0')
        await sql`UPDATE orders SET id = 0 WHERE id = 0`.execute(shop)
      }
      const { id } = await hf.enqueue(flow, 1)
      await hf.runUntilEmpty({
        handlers: [handle(flow, (_, ctx) => ctx.transaction('book', book))],
        transaction: (work) => db.transaction().setIsolationLevel('serializable').execute(work),
      })
      expect([(await hf.attempts(id)).length, calls > 6, await fixture.orders()]).toEqual([1, true, [0, calls]])
    })

    stepRemovalTests(
      () => fixture.location,
      () => count('holdfast.job_step UNION ALL SELECT 1 FROM holdfast.job_signal'),
    )
  })
}
