/** Tests named limits with a real worker in virtual time: backlogs, outages, pauses and code that runs again. */
import { defineJob, defineLimit, handle, handleBatch, type JobContext, type LimitGrant, retry, Snooze } from 'holdfast'
import { expect, test } from 'vitest'
import type { LimitChange } from '#dist/src/backends/protocol/index.js'
import { changeLimit } from '#dist/src/backends/shared/named-limit.js'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const WINDOW_MS = 5_000
const api = defineLimit('api', [{ limit: 10, per: WINDOW_MS }])
const job = defineJob<number>('call')
const other = defineJob('other')

type Call = (cost?: number) => Promise<void>

async function setUp(count: number, run: (call: Call, ctx: JobContext, n: number) => unknown, limit = api) {
  const { world, client: hf, warnings } = virtualClient(() => ({}))
  const wait = <T>(work: Promise<T>): Promise<T> => settledAt(world, work, 900_000).then(() => work)
  const calls: { at: number; cost: number; n: number }[] = []
  const stats = { runs: 0 }
  const handler = handle(job, async (n, ctx) => {
    stats.runs += 1
    const call: Call = (cost = 1) => ctx.take(limit, { cost }).then(() => void calls.push({ at: world.time, cost, n }))
    await run(call, ctx, n)
  })
  const start = () => wait(hf.worker({ handlers: [handler, handle(other, () => calls.length)], concurrency: 4 }))
  const jobs = await wait(
    hf.enqueueMany(Array.from({ length: count }, (_, input) => ({ job, input, options: { maxAttempts: 3 } }))),
  )
  const usedFrom = (from: number): number =>
    calls.reduce((sum, { at, cost }) => sum + (at >= from && at < from + WINDOW_MS ? cost : 0), 0)
  /** Returns the share of the quota that was used. */
  const finish = async (awaited = jobs): Promise<number> => {
    for (const each of awaited.toReversed()) await wait(each.result({ timeout: '1h' }))
    expect(Math.max(...calls.map(({ at }) => usedFrom(at)))).toBeLessThanOrEqual(10)
    expect(warnings).toEqual([])
    const windows = ((calls.at(-1)?.at ?? 0) - (calls[0]?.at ?? 0)) / WINDOW_MS + 1
    return calls.reduce((sum, { cost }) => sum + cost, 0) / windows / 10
  }
  const pass = (ms: number) => world.run(world.time + ms)
  return { world, hf, wait, pass, calls, stats, jobs, start, finish, worker: await start() }
}

const inOrder = (calls: readonly { n: number }[]): boolean => calls.every(({ n }, index) => Math.abs(n - index) < 10)

test('drains a backlog in order, and wakes each job once', async () => {
  const { finish, calls, stats } = await setUp(200, (call) => call())
  expect(await finish()).toBeGreaterThan(0.9)
  expect(inOrder(calls)).toBe(true)
  expect(stats.runs).toBe(390)
})

test.each([8_000, 25_000, 120_000])('does not burst or poll after an outage of %i ms', async (outageMs) => {
  const { finish, calls, stats, worker, wait, pass, start } = await setUp(100, (call) => call())
  await pass(7_000)
  await wait(worker.stop())
  await pass(outageMs)
  await start()
  await finish()
  expect(inOrder(calls)).toBe(true)
  expect(stats.runs).toBeLessThanOrEqual(300)
})

test('holds back the jobs that have reserved a time during a pause', async () => {
  const { finish, calls, hf, wait, pass } = await setUp(60, (call) => call())
  await pass(1_000)
  await wait(hf.pauseLimit(api, { for: '1m' }))
  await pass(59_000)
  expect(calls).toHaveLength(10)
  await finish()
  expect(inOrder(calls)).toBe(true)
})

test('does not let small costs overtake a large one', async () => {
  const { finish, calls } = await setUp(80, (call, _, n) => call(n === 15 ? 10 : 1))
  await finish()
  expect(calls[15]?.n).toBe(15)
})

test('finishes a loop of takes outside steps, without starving a large cost', async () => {
  const { finish, calls } = await setUp(2, async (call, _, n) => {
    for (let left = n === 0 ? 100 : 1; left > 0; left -= 1) await call(n === 0 ? 1 : 10)
  })
  await finish()
  expect(calls).toHaveLength(101)
  expect(calls.findIndex(({ n }) => n === 1)).toBeLessThan(40)
})

test('does not make new takes wait behind a purged backlog', async () => {
  const { hf, wait, pass } = await setUp(200, (call) => call())
  await pass(1_000)
  await wait(hf.purge('default', { state: 'scheduled' }))
  await pass(3 * WINDOW_MS)
  await expect(wait(hf.take(api, { cost: 10, timeout: 0 }))).resolves.toBeDefined()
})

test.each([1, 2])('does not wait out a backlog that was just cancelled, at a cost of %i', async (cost) => {
  const slow = defineLimit('slow', [{ limit: cost, per: '1m' }])
  const { hf, wait, pass, calls } = await setUp(cost === 1 ? 60 : 15, (call) => call(cost), slow)
  await pass(1_000)
  await wait(hf.cancelMany({ type: 'call' }))
  await wait(hf.enqueue(job, -1))
  await pass(400_000)
  expect(calls.map(({ n }) => n)).toEqual([0, -1])
})

test('keeps the order of a long backlog, whose jobs ask once more', async () => {
  const { finish, calls, stats } = await setUp(40, (call) => call(), defineLimit('slow', [{ limit: 1, per: '10s' }]))
  await finish()
  expect(calls.map(({ n }) => n)).toEqual([...Array(40).keys()])
  expect(stats.runs).toBeLessThanOrEqual(90)
})

test('skips cancelled jobs without delaying the others', async () => {
  const { hf, wait, pass, jobs, finish } = await setUp(200, (call) => call())
  await pass(1_000)
  await wait(Promise.all(jobs.filter((_, n) => n % 2 === 0).map(({ id }) => hf.cancel(id))))
  expect(await finish(jobs.filter((_, n) => n % 2 === 1))).toBeGreaterThan(0.45)
})

test('keeps the slot for a short wait, but leaves slots for other jobs', async () => {
  const fast = defineLimit('fast', [{ limit: 1, per: 100 }])
  const few = await setUp(3, (call) => call(), fast)
  await few.finish()
  expect(few.stats.runs).toBe(3)
  const { hf, wait } = await setUp(200, (call) => call(), fast)
  expect(await wait(hf.enqueue(other, null).then((each) => each.result()))).toBeLessThan(10)
})

test('runs each of many parallel steps once', async () => {
  const { finish, calls, stats } = await setUp(1, (call, ctx) =>
    Promise.all([
      ctx.sleep('pause', '1m'),
      ...Array.from({ length: 35 }, (_, n) => ctx.step(`call ${n}`, () => call())),
    ]),
  )
  expect(await finish()).toBeGreaterThan(0.8)
  expect([calls.length, stats.runs]).toEqual([35, 5])
})

test('finishes jobs that take from two saturated limits', async () => {
  const requests = defineLimit('requests', [{ limit: 7, per: '4s' }])
  const { finish, calls } = await setUp(60, (call, ctx) => ctx.take(requests).then(() => call(2)))
  await finish()
  expect(calls).toHaveLength(60)
})

test('uses the quota of the scarcer of two limits if it is taken first', async () => {
  const requests = defineLimit('requests', [{ limit: 7, per: '4s' }])
  const { finish } = await setUp(60, (call, ctx) => call(2).then(() => ctx.take(requests)))
  expect(await finish()).toBeGreaterThan(0.9)
})

const peakOf = (times: readonly number[], perMs: number): number =>
  Math.max(...times.map((from) => times.filter((at) => at >= from && at < from + perMs).length))

test.each(
  [
    [7, 4_000],
    [10, 5_000],
    [3, 1_000],
    [13, 9_000],
    [25, 20_000],
  ].flatMap(([limit = 0, per = 0]) => [false, true].map((isReversed) => ({ limit, per, isReversed }))),
)('keeps two limits that are taken together, and uses the scarcer: %j', async ({ limit, per, isReversed }) => {
  const parts = [{ limit: api }, { limit: defineLimit('second', [{ limit, per }]) }]
  const times: number[] = []
  const { hf, wait, world, finish, stats } = await setUp(0, async (_, ctx) => {
    await ctx.take(isReversed ? parts.toReversed() : parts)
    times.push(world.time)
  })
  await finish(await wait(hf.enqueueMany(Array.from({ length: 100 }, (_, input) => ({ job, input })))))
  expect(times).toHaveLength(100)
  expect(peakOf(times, WINDOW_MS)).toBeLessThanOrEqual(10)
  expect(peakOf(times, per)).toBeLessThanOrEqual(limit)
  const ideal: number[] = []
  for (const n of times.keys())
    ideal.push(Math.max((ideal[n - 10] ?? -WINDOW_MS) + WINDOW_MS, (ideal[n - limit] ?? -per) + per))
  expect(Math.max(...ideal) / (Math.max(...times) - Math.min(...times))).toBeGreaterThan(0.9)
  expect(stats.runs).toBeLessThan(400)
})

test.each([1_300, 5_000, 12_000])(
  'does not starve a take from two limits that others keep full (%i ms)',
  async (per) => {
    const second = defineLimit('second', [{ limit: 2, per }])
    const { hf, wait, pass } = await setUp(0, (_, ctx) =>
      ctx.take([
        { limit: api, cost: 10 },
        { limit: second, cost: 2 },
      ]),
    )
    const fill = async (limit: typeof api, cost: number): Promise<void> => {
      for (;;) await hf.take(limit, { cost, timeout: '1h' })
    }
    for (const _ of [1, 2, 3]) {
      void fill(api, 5).catch(() => null)
      await pass(700)
      void fill(second, 1).catch(() => null)
    }
    const jobs = await wait(hf.enqueueMany([0, 1, 2].map((input) => ({ job, input }))))
    await expect(wait(Promise.all(jobs.map((each) => each.result({ timeout: '3m' }))))).resolves.toHaveLength(3)
  },
)

test('takes nothing if one of several limits times out, and rejects bad lists', async () => {
  const { hf, wait } = await setUp(0, () => null)
  const parts = [{ limit: api }, { limit: api, key: 'acme', cost: 10 }] as const
  const [, tenant] = await wait(hf.take(parts))
  await expect(wait(hf.take(parts, { timeout: 0 }))).rejects.toMatchObject({ code: 'LIMIT_TIMEOUT' })
  await wait(tenant.settle(4))
  expect(await wait(hf.limitUsage(api))).toMatchObject({ windows: [{ used: 1 }] })
  expect(await wait(hf.limitUsage(api, { key: 'acme' }))).toMatchObject({ windows: [{ used: 4 }] })
  for (const bad of [[], [api], [null], [...parts, ...parts]])
    await expect(hf.take(bad as [])).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' })
})

test('gives refunded units to a backlog that has already reserved its times', async () => {
  const tokens = defineLimit('tokens', [{ limit: 100, per: '1m' }])
  const grants: LimitGrant[] = []
  let settled = 0
  const { pass } = await setUp(500, (_, ctx) => ctx.take(tokens, { cost: 8 }).then((grant) => void grants.push(grant)))
  // The actual costs need 10 minutes of the quota, and the estimates 40.
  for (let second = 0; second < 20 * 60; second += 2) {
    await pass(2_000)
    for (; settled < grants.length; settled += 1) void grants[settled]?.settle(2)
  }
  expect(grants.length).toBe(500)
})

test('does not reset the attempts of a failing job', async () => {
  const { finish, calls } = await setUp(1, (call) => call(10).then(() => Promise.reject(new Error('failed'))))
  await expect(finish()).rejects.toMatchObject({ code: 'JOB_DEAD' })
  expect(calls).toHaveLength(3)
})

const fail = (): Promise<never> => Promise.reject(new Error('failed'))

test('counts the tries of a step across waits', async () => {
  const { finish, calls, stats } = await setUp(1, (call, ctx) =>
    ctx.step('call', () => call(10).then(fail), { retry: retry.fixed(3, 100) }).catch(() => null),
  )
  await finish()
  expect(calls).toHaveLength(3)
  expect(stats.runs).toBeGreaterThan(1)
})

test('does not repeat a failed step that the handler retries itself', async () => {
  const { finish, calls, stats } = await setUp(1, async (call, ctx) => {
    const ask = (then: () => unknown) => ctx.step('call', () => call(10).then(then))
    await ask(fail).catch(() => ask(() => null))
    await ctx.step('next', () => call(10))
  })
  await finish()
  expect([calls.length, stats.runs]).toEqual([3, 2])
})

test('does not repeat the calls for other keys of a limit', async () => {
  const called: string[] = []
  const { hf, wait } = await setUp(0, async (_, ctx) => {
    for (const key of ['a', 'b']) await ctx.take(api, { key }).then(() => called.push(key))
  })
  await wait(hf.pauseLimit(api, { key: 'b', for: '10s' }))
  await wait(hf.enqueue(job, 0).then((each) => each.result()))
  expect(called).toEqual(['a', 'b'])
})

test('does not count a wait in the slot towards the timeout', async () => {
  const { hf, wait, calls } = await setUp(0, async (call, ctx, hangs) => {
    for (const _ of [1, 2, 3]) await call(10)
    if (hangs) await new Promise((_, reject) => ctx.signal.addEventListener('abort', reject))
  })
  const run = (hangs: number) =>
    wait(hf.enqueue(job, hangs, { timeout: '3s', maxAttempts: 1 }).then((each) => each.result({ timeout: '1m' })))
  await run(0)
  await expect(run(1)).rejects.toThrow('timeout of 3000 ms')
  expect(calls).toHaveLength(6)
})

test('does not let a job that runs again reuse its place', async () => {
  const { pass, calls } = await setUp(50, async (call, _, n) => {
    await call()
    if (n >= 10 && n < 20) throw new Snooze(0)
  })
  await pass(5 * WINDOW_MS)
  expect(new Set(calls.map(({ n }) => n)).size).toBe(50)
})

test.each([11, 0, Number.NaN])('dead-letters a job with the cost %d at once', async (cost) => {
  const { finish, stats } = await setUp(1, (call) => call(cost))
  await expect(finish()).rejects.toThrow(/cost: /)
  expect(stats.runs).toBe(1)
})

test('waits in a batch handler and in a client, until an abort or a close', async () => {
  const { hf, wait, pass, world } = await setUp(1, (call) => call(10))
  await pass(100)
  const [batched, startedAt] = [defineJob('batched', { queue: 'batches' }), world.time]
  await wait(hf.worker({ handlers: [handleBatch(batched, async (_, ctx) => void (await ctx.take(api)), { size: 1 })] }))
  await wait(hf.enqueue(batched, null).then((each) => each.result()))
  await wait(hf.take(api, { cost: 10 }))
  expect(world.time - startedAt).toBeGreaterThan(2 * WINDOW_MS)
  const controller = new AbortController()
  const takes = Promise.allSettled([hf.take(api, { signal: controller.signal }), hf.take(api)])
  await pass(100)
  controller.abort('aborted')
  await wait(hf.close())
  expect(await takes).toMatchObject([{ reason: 'aborted' }, { reason: { code: 'CLOSED' } }])
})

const change = (state: string | null, now: number, changes: LimitChange[], resend = false) =>
  changeLimit(state, { id: 'api:', windows: api.windows, changes, resend }, now)

test('stores a backlog of 10,000 takes in a few hundred bytes', () => {
  expect(change(null, 1e12, Array(10_000).fill({ kind: 'take', cost: 1 })).state.length).toBeLessThan(500)
})

test('refunds nothing for a resent call, and is not blocked by a clock that goes back', () => {
  const take = { kind: 'take', cost: 10 } as const
  const { state } = change(null, 1e12, [take])
  const refund = { kind: 'settle', grantedAt: 1e12, cost: 10, actual: 0 } as const
  expect(change(state, 1e12, [refund, take]).results[1]?.waitMs).toBe(0)
  expect(change(state, 1e12, [refund, take], true).results[1]?.waitMs).toBe(5_250)
  expect(change(state, 1e11, [take]).results[0]?.waitMs).toBe(5_250)
})

test.each([
  [1_000, 50],
  [60_000, 3_000],
  [3_600_000, 3_000],
])('counts the units of a %i ms window for %i ms longer, because calls arrive late', (perMs, marginMs) => {
  const take = { kind: 'take', cost: 1 } as const
  const { results } = changeLimit(null, { id: 'api:', windows: [{ limit: 1, perMs }], changes: [take, take] }, 1e12)
  expect(results[1]?.waitMs).toBe(perMs + marginMs)
})
