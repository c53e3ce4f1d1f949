/** Tests the order and the wake-ups of a named limit's waiters, with several processes in virtual time. */
import { defineJob, defineLimit, handle, type JobContext } from 'holdfast'
import { expect, test } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import { MemoryBackend } from '#dist/src/backends/memory/backend.js'
import { connectWith } from '#dist/src/client/client.js'
import { over } from '../../support/faulty-backend.ts'
import { seeds } from '../../support/seeds.ts'
import { silent } from '../../support/silent.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { World } from '../../support/simulation/virtual-time.ts'
import { settledAt } from '../../support/virtual-client.ts'

const api = defineLimit('api', [{ limit: 2, per: '5s' }])
const daily = (limit: number) => defineLimit('daily', [{ limit, per: '1d' }])

type Sleep = (ms: number) => Promise<void>
type Run = (ctx: JobContext, input: string, sleep: Sleep) => Promise<unknown>

function newFleet(run: Run = (ctx) => ctx.take(api), seed = 1) {
  const [world, random] = [new World(), new SeededRandom(seed)]
  const store = new MemoryBackend('', {
    clock: world.process('store'),
    random,
    namespace: 'n',
    warn: () => {},
    openDeadlineMs: 1_000,
  })
  const done: string[] = []
  const counts = { runs: 0, limitCalls: 0 }
  /** The time that each type of message needs to reach the store. */
  const delays = new Map<string, number>()
  const wait = <T>(work: Promise<T>): Promise<T> => settledAt(world, work).then(() => work)
  function connect() {
    const process = world.process('client')
    const sleep: Sleep = (ms) => new Promise((resolve) => process.set(resolve, ms))
    const call: Backend['call'] = async (type, request) => {
      await sleep(delays.get(type) ?? random.integer(1, 5))
      if (type === 'limit.change') counts.limitCalls += 1
      return store.call(type, request)
    }
    const platform = { clock: process, timers: process, random, backend: over(store, { call }) }
    return { process, sleep, hf: connectWith({ ...platform, options: { logger: silent } }) }
  }
  function deploy(queue = 'default') {
    const { hf, process, sleep } = connect()
    const handler = handle(defineJob<string>('call', { queue }), async (input, ctx) => {
      counts.runs += 1
      await run(ctx, input, sleep)
      done.push(input)
    })
    return { hf, process, handlers: [handler] }
  }
  async function start(queue = 'default', concurrency = 4) {
    const { hf, process, handlers } = deploy(queue)
    return { process, worker: await wait(hf.worker({ handlers, concurrency })) }
  }
  const { hf } = connect()
  const pass = (ms: number) => world.run(world.time + ms)
  /** Enqueues jobs, and lets them reach their take. */
  async function add(input: string, count = 1, options = {}): Promise<string[]> {
    const jobs = await wait(hf.enqueueMany(Array.from({ length: count }, () => ({ job: 'call', input, options }))))
    await pass(1_000)
    return jobs.map(({ id }) => id)
  }
  async function addTenants(tenants: number, jobsEach: number): Promise<void> {
    await wait(hf.setPolicy('default', { fair: true }))
    const keys = Array.from({ length: tenants * jobsEach }, (_, index) => `tenant ${index % tenants}`)
    await wait(hf.enqueueMany(keys.map((input) => ({ job: 'call', input, options: { concurrencyKey: input } }))))
    await pass(3_000)
  }
  const countOf = (input: string): number => done.filter((each) => each === input).length
  return { world, random, hf, done, counts, delays, wait, pass, add, addTenants, deploy, start, connect, countOf }
}

test('serves a higher priority first, and estimates the start of the others', async () => {
  const { hf, start, add, pass, wait, done } = newFleet()
  await start()
  const id = (await add('newsletter', 12)).at(-1) as string
  await add('reset', 4, { priority: 100 })
  const { limit, blockers } = await wait(hf.explain(id))
  expect(blockers).toMatchObject([{ at: limit?.estimatedStartAt, text: expect.stringContaining("limit 'api'") }])
  await pass(45_000)
  expect(done.slice(2, 6)).toEqual(Array(4).fill('reset'))
  expect(Math.abs(Number((await wait(hf.get(id)))?.finishedAt) - Number(limit?.estimatedStartAt))).toBeLessThan(2_000)
})

test('alternates between the keys of a fair queue and all other waiters', async () => {
  const { hf, start, add, pass, wait, done } = newFleet()
  await wait(hf.setPolicy('default', { fair: true }))
  await start()
  await start('plain')
  await add('big', 30, { concurrencyKey: 'big' })
  await add('plain', 30, { queue: 'plain' })
  await add('small', 2, { concurrencyKey: 'small' })
  await pass(25_000)
  expect(done.slice(4, 10).sort()).toEqual(['big', 'big', 'plain', 'plain', 'small', 'small'])
})

test.each(['is paused', 'has no worker'])('skips a queue that %s, which keeps its place', async (fault) => {
  const { hf, start, add, pass, wait, countOf } = newFleet()
  const { worker } = await start()
  await start('other')
  await add('blocked', 40)
  await wait<unknown>(fault === 'is paused' ? hf.pause('default') : worker.stop())
  await add('other', 40, { queue: 'other' })
  await pass(30_000)
  expect([countOf('blocked'), countOf('other')]).toEqual([2, 10])
  await (fault === 'is paused' ? wait(hf.resume('default')) : start())
  await pass(21_000)
  expect([countOf('blocked'), countOf('other')]).toEqual([10, 10])
})

test('does not wake more jobs than fit while all slots are busy', async () => {
  const slow = defineLimit('slow', [{ limit: 6, per: '1m' }])
  const { start, add, pass, counts, done } = newFleet((ctx, _, sleep) => ctx.take(slow).then(() => sleep(15_000)))
  await start('default', 2)
  await add('call', 30)
  await pass(310_000)
  expect([done.length, counts.runs]).toEqual([30, 54])
})

test('drops a cancelled backlog in batches', async () => {
  const { hf, start, add, pass, wait, done, counts } = newFleet()
  await start('default', 50)
  await add('campaign', 300)
  await wait(hf.cancelMany({ type: 'call' }))
  counts.limitCalls = 0
  await add('receipt')
  await pass(4_000)
  expect(done.at(-1)).toBe('receipt')
  expect(counts.limitCalls).toBeLessThan(15)
})

test('does not wait for a cancelled job whose cost does not fit', async () => {
  const { hf, start, add, pass, wait, done } = newFleet((ctx, cost) => ctx.take(daily(10), { cost: Number(cost) }))
  await start()
  await add('5')
  const [large = ''] = await add('10')
  await add('1')
  await wait(hf.cancel(large))
  await pass(3_000)
  expect(done).toEqual(['5', '1'])
})

test.each(['before its ack', 'by a process that crashes'])('continues a job that is woken %s', async (when) => {
  const { start, add, pass, wait, done, delays, connect, counts } = newFleet()
  const { hf, process } = connect()
  await wait(hf.pauseLimit(api, { for: '1h' }))
  await start()
  delays.set(when === 'before its ack' ? 'job.ackAndClaim' : 'job.promote', 900)
  await add('call')
  expect(counts.runs).toBe(1)
  void hf.resumeLimit(api)
  await pass(50)
  if (when !== 'before its ack') process.kill()
  await pass(10_000)
  expect(done).toEqual(['call'])
})

test('finds a raised limit without a new job', async () => {
  let limit = 1
  const { start, add, pass, done } = newFleet((ctx) => ctx.take(daily(limit)))
  await start()
  await add('call', 5)
  limit = 100
  await pass(340_000)
  expect(done).toHaveLength(5)
})

test('finds a raised limit within 45 minutes, also after a long wait', async () => {
  let limit = 1
  const { start, add, pass, wait, done } = newFleet((ctx) => ctx.take(daily(limit)))
  const { worker } = await start()
  await add('call', 3)
  await wait(worker.stop())
  await pass(11 * 3_600_000)
  await start()
  await pass(30_000)
  expect(done).toHaveLength(1)
  limit = 100
  await pass(45 * 60_000)
  expect(done).toHaveLength(3)
})

test('gives a refund to a caller in another process, after one that has crashed', async () => {
  const { hf, connect, pass, wait, world } = newFleet()
  const grant = await wait(hf.take(daily(1)))
  const crashing = connect()
  for (let count = 0; count < 20; count += 1) void crashing.hf.take(daily(1), { timeout: '30d' })
  await pass(100)
  crashing.process.kill()
  const take = connect().hf.take(daily(1), { timeout: '30d' })
  await pass(100)
  await wait(grant.settle(0))
  const settled = world.time
  await wait(take)
  expect(world.time - settled).toBeLessThan(6_000)
})

test('does not repeat a call while it waits for a second limit', async () => {
  let mails = 0
  const { start, add, pass, done } = newFleet(async (ctx) => {
    await ctx.take(daily(100))
    mails += 1
    await ctx.take(api)
  })
  await start()
  await add('sign-up', 10)
  await pass(25_000)
  expect([mails, done.length]).toEqual([10, 10])
})

test('frees the slots during a long wait for a second limit, and runs those jobs only when they have units', async () => {
  const { start, add, pass, done, counts } = newFleet(async (ctx, key) => {
    await ctx.take(defineLimit('mail', [{ limit: 100, per: '1s' }]))
    await ctx.take(daily(1), { key })
  })
  await start()
  await add('spent', 6)
  await add('other')
  await pass(400_000)
  expect([done, counts.runs]).toEqual([['spent', 'other'], 7])
})

const perSecond: Run = (ctx) => ctx.take(defineLimit('api', [{ limit: 1, per: '1s' }]))

test('does not keep holding units for the tenants of a paused queue', async () => {
  const { hf, start, add, addTenants, pass, wait, countOf } = newFleet(perSecond)
  await start()
  await start('other')
  await addTenants(20, 4)
  await wait(hf.pause('default'))
  await add('other', 80, { queue: 'other' })
  await pass(150_000)
  expect(countOf('other')).toBe(80)
})

test('does not let a paused tenant stop the many that share its group', async () => {
  const { hf, start, addTenants, pass, wait, done } = newFleet(perSecond)
  await start()
  await addTenants(40, 2)
  await wait(hf.pause('default', { key: 'tenant 30' }))
  await pass(95_000)
  expect(done).toHaveLength(78)
})

test('makes few calls and runs for a key that waits long', async () => {
  const { start, add, pass, counts } = newFleet((ctx) => ctx.take(daily(1)))
  await start()
  await add('call', 2)
  await pass(900_000)
  expect(counts.runs).toBe(6)
  expect(counts.limitCalls).toBeLessThan(15)
})

/** Eleven of these jobs fit into a window, although the estimates suggest two. */
const overestimate: Run = async (ctx, _, sleep) => {
  const grant = await ctx.take(defineLimit('tokens', [{ limit: 20, per: '1h' }]), { cost: 10 })
  await sleep(500)
  await grant.settle(1)
}

test('uses each window with runUntilEmpty alone', async () => {
  const { deploy, add, pass, wait, done } = newFleet(overestimate)
  await add('call', 40)
  for (const expected of [11, 22, 33]) {
    const { hf, process, handlers } = deploy()
    await wait(hf.runUntilEmpty({ handlers }))
    process.kill()
    expect(done).toHaveLength(expected)
    await pass(3_610_000)
  }
})

test('leaves a job that is due in the next window before the fleet scales to zero', async () => {
  const { hf, world, start, add, pass, wait } = newFleet(overestimate)
  await start()
  await add('call', 20)
  await pass(90_000)
  const { jobs } = await wait(hf.list({ state: 'scheduled' }))
  expect(Math.min(...jobs.map(({ runAt }) => runAt)) - world.startMs).toBeLessThan(3_610_000)
})

test('uses 85 % of the quota with estimates that are 20 times too high', async () => {
  const tokens = defineLimit('tokens', [{ limit: 200_000, per: '1m' }])
  const { start, add, pass, done } = newFleet(async (ctx, _, sleep) => {
    const grant = await ctx.take(tokens, { cost: 16_000 })
    await sleep(500)
    await grant.settle(800)
  })
  await start('default', 20)
  await add('call', 750)
  // Three windows, with their margins.
  await pass(188_000)
  expect((done.length * 800) / ((200_000 * 189) / 60)).toBeGreaterThan(0.85)
})

test.each(seeds(4))('never overfills a window or leaves it unused, under random faults (seed %i)', async (seed) => {
  const [PER_MS, COST_MAX] = [20_000, 60]
  let limit = 100
  const tokens = () => defineLimit('tokens', [{ limit, per: PER_MS }])
  const calls: { at: number; actual: number; allowed: number }[] = []
  const fleet = newFleet(async (ctx, _, sleep) => {
    const [actual, allowed] = [random.integer(1, 3), limit]
    const grant = await ctx.take(tokens(), { cost: actual * random.integer(1, 20) })
    calls.push({ at: world.time, actual, allowed })
    await sleep(random.integer(10, 800))
    await grant.settle(actual)
  }, seed)
  const { hf, world, random, start, add, pass, wait } = fleet
  await wait(hf.setPolicy('default', { fair: true }))
  const workers = [await start(), await start(), await start()]
  const ids = await add('backlog', 120)
  const faults = [
    async () => {
      workers.splice(random.integer(0, 2), 1)[0]?.process.kill()
      workers.push(await start())
    },
    () => wait(Promise.all(ids.splice(random.integer(0, ids.length), 8).map((id) => hf.cancel(id)))),
    () => wait(hf.pauseLimit(tokens(), { for: random.integer(1, 15_000) })),
    () => {
      limit = random.integer(70, 160)
      return wait(hf.resumeLimit(tokens()))
    },
    async () =>
      ids.push(
        ...(await add('more', 10, { priority: random.integer(0, 2), concurrencyKey: `k${random.integer(0, 3)}` })),
      ),
  ]
  let busyAt = world.time
  for (let second = 0; second < 420; second += 1) {
    if (second < 120 && random.chance(0.25)) await faults[random.integer(0, faults.length - 1)]?.()
    await pass(1_000)
    const { windows: [window] = [], pausedUntil } = (await wait(hf.limitUsage(tokens()))) ?? {}
    const hasRoom = !pausedUntil && (window === undefined || window.limit - window.used >= COST_MAX)
    if (!hasRoom || (await wait(hf.stats())).counts.scheduled === 0) busyAt = world.time
    expect(world.time - Math.max(busyAt, calls.at(-1)?.at ?? 0)).toBeLessThan(8_000)
  }
  calls.forEach(({ at, allowed }, index) => {
    const recent = calls.slice(0, index + 1).filter((call) => call.at > at - PER_MS)
    expect(recent.reduce((sum, { actual }) => sum + actual, 0)).toBeLessThanOrEqual(allowed)
  })
  expect((await wait(hf.stats())).counts).toMatchObject({ scheduled: 0, queued: 0, running: 0 })
  expect((await wait(hf.limitUsage(tokens())))?.waiting ?? 0).toBe(0)
})
