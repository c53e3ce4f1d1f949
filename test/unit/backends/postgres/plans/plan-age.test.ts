/** Tests when cached plans are discarded: periodically and after a slow statement, with a minimum interval. */
import type { PoolClient } from 'pg'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { PlanAge } from '#dist/src/backends/postgres/connection/plan-age.js'
import { LIMITS, type Limits } from '#dist/src/backends/postgres/connection/wiring.js'
import { retryUntil } from '../../../../support/event.ts'
import { open, statement } from '../../../../support/postgres/opening.ts'
import { PostgresServer } from '../../../../support/servers/postgres-server.ts'

const BUSY_STATEMENTS = 50

let server: PostgresServer
beforeAll(async () => {
  server = await PostgresServer.start({ settings: { log_statement: 'all' } })
})
afterAll(() => server.stop())

/** Records new plans, followed by enough fast statements to make the connection a busy one. */
function renewBusy(plans: PlanAge, client: PoolClient): void {
  plans.renewed(client)
  for (let count = 0; count < BUSY_STATEMENTS; count += 1) plans.took(client, 1)
}

it('plans become stale after ten seconds or after a slow statement', () => {
  let now = 0
  const plans = new PlanAge({ monotonic: () => now })
  const [one, other] = [{}, {}] as PoolClient[]
  if (one === undefined || other === undefined) throw new Error('no clients')
  expect(plans.isOld(one)).toBe(false)
  for (const client of [one, other]) renewBusy(plans, client)
  now = 5000
  plans.took(one, 24)
  expect(plans.isOld(one)).toBe(false)
  plans.took(one, 25)
  expect([plans.isOld(one), plans.isOld(other)]).toEqual([true, true])
  renewBusy(plans, one)
  expect([plans.isOld(one), plans.isOld(other)]).toEqual([false, true])
  now = 5999
  plans.took(one, 1000)
  expect(plans.isOld(one)).toBe(false)
  now = 6000
  plans.took(one, 1000)
  expect(plans.isOld(one)).toBe(true)
  renewBusy(plans, one)
  now = 15_999
  expect(plans.isOld(one)).toBe(false)
  now = 16_000
  expect(plans.isOld(one)).toBe(true)
})

it('doubles the interval between replans while statements stay slow, and resets it after ten fast seconds', () => {
  let now = 0
  const plans = new PlanAge({ monotonic: () => now })
  const client = {} as PoolClient
  const causesReplan = (slowAt: number): boolean => {
    now = slowAt - 1
    renewBusy(plans, client)
    now = slowAt
    plans.took(client, 25)
    return plans.isOld(client)
  }
  const seconds = [1, 2, 3, 4, 5, 6, 7, 8, 9, 19, 20, 21]
  expect(seconds.filter((second) => causesReplan(second * 1000))).toEqual([1, 2, 4, 8, 19, 20])
})

it('keeps the plans of a rarely used connection for 30 seconds, unless a statement is very slow', () => {
  let now = 0
  const plans = new PlanAge({ monotonic: () => now })
  const [rare, stuck, busy] = [{}, {}, {}] as [PoolClient, PoolClient, PoolClient]
  const oldOnes = () => [rare, stuck, busy].map((client) => plans.isOld(client))
  for (const client of [rare, stuck, busy]) plans.renewed(client)
  now = 5000
  for (let count = 1; count < BUSY_STATEMENTS; count += 1) for (const client of [rare, busy]) plans.took(client, 1999)
  expect(oldOnes()).toEqual([false, false, false])
  plans.took(stuck, 2000)
  plans.took(busy, 1)
  expect(oldOnes()).toEqual([false, true, true])
  now = 29_999
  expect(plans.isOld(rare)).toBe(false)
  now = 30_000
  expect(plans.isOld(rare)).toBe(true)
})

const discards = async (): Promise<number> => (await server.log()).split('statement: DISCARD PLANS').length - 1

/** Opens a database whose clock moves only when the test advances it. */
async function openTimed(limits: Partial<Limits> = {}) {
  const clock = { ms: 0, now: () => Date.now(), monotonic: () => clock.ms }
  const db = await open(`${server.url}?connections=2`, { clock, limits })
  const both = (text: string) => Promise.allSettled([1, 2].map(() => db.query(statement(text), [])))
  /** Runs the statement on both connections at once, and advances the clock by `ms` meanwhile. */
  const passWhile = async (text: string, ms: number): Promise<void> => {
    const work = both(text)
    await retryUntil(async (see) => {
      const rows = await server.query(
        "SELECT FROM pg_stat_activity WHERE application_name = 'holdfast' AND wait_event = 'PgSleep'",
      )
      return see(rows.length) === 2
    }, 'both statements are running')
    clock.ms += ms
    await work
  }
  return { both, passWhile }
}

it("discards each connection's plans once after a slow statement", async () => {
  const before = await discards()
  const { both, passWhile } = await openTimed()
  for (let round = 0; round < BUSY_STATEMENTS; round += 1) await both('SELECT 1')
  await passWhile('SELECT pg_sleep(0.3)', 10)
  await both('SELECT 1')
  expect(await discards()).toBe(before)
  await passWhile('SELECT pg_sleep(0.3)', 30)
  for (let round = 0; round < 3; round += 1) await both('SELECT 1')
  expect(await discards()).toBe(before + 2)
})

it('discards plans after a statement times out', async () => {
  const before = await discards()
  const { both, passWhile } = await openTimed({ statementMs: 300, repeatMs: 0 })
  await passWhile('SELECT pg_sleep(60)', LIMITS.statementMs)
  await both('SELECT 1')
  expect(await discards()).toBe(before + 2)
})
