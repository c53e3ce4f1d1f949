/** Scrapes of a store that is slow to count: the gauges that they report, and the store time that they use. */
import { type ConnectOptions, connect, HoldfastError } from 'holdfast'
import { expect, it } from 'vitest'
import { valueIn } from '../../support/observe/exposition.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const MINUTE = 60_000
const refuse = () => Promise.reject(new HoldfastError('STORE_DENIED', 'refused'))

/** The store has one connection, on which each call takes `store.costMs(type)`. */
async function stage(queueCount = 1, options: ConnectOptions = {}) {
  const store = {
    costMs: (_type: string) => 0,
    fails: (_type: string) => false,
    latencyMs: 0,
    busyMs: 0,
    calls: [] as string[],
  }
  let freeAt = 0
  const scene = virtualClient(
    (backend) => ({
      async call(type, request) {
        store.calls.push(type)
        if (store.fails(type)) return refuse()
        store.busyMs += store.costMs(type)
        freeAt = Math.max(freeAt, world.time) + store.costMs(type)
        if (freeAt > world.time) await new Promise<void>((resolve) => process.set(resolve, freeAt - world.time))
        if (store.latencyMs > 0) await new Promise<void>((resolve) => process.set(resolve, store.latencyMs))
        return backend.call(type, request)
      },
    }),
    options,
  )
  const { world, process, client: hf } = scene
  const done = <T>(work: Promise<T>): Promise<T> => settledAt(world, work, 1e9).then(() => work)
  const queues = Array.from({ length: queueCount }, (_, n) => `queue${n}`)
  await done(hf.enqueueMany(queues.map((queue) => ({ job: 'task', input: null, options: { queue } }))))
  // The imports of the first scrape take real time.
  await hf.metrics()
  /** Scrapes `ms` after the start of the previous scrape. */
  let scrapedAt = world.time
  const scrapeAfter = async (ms: number) => {
    scrapedAt += ms
    await done(new Promise<void>((resolve) => process.set(resolve, scrapedAt - world.time)))
    return done(hf.metrics())
  }
  return { hf, store, queues, done, scrapeAfter }
}

const slowCount = (type: string) => (type === 'queue.stats' ? 1_500 : 0)
const gaugesIn = (text: string) =>
  ['store_up', 'queue_oldest_ready_seconds', 'queue_demand', 'workers'].filter((name) =>
    new RegExp(`^holdfast_${name}\\{.* ${name === 'store_up' ? '1$' : ''}`, 'm').test(text),
  )

it.each([1, 5])('a slow count removes no gauge from scrapes that are %i minutes apart', async (minutes) => {
  const { store, scrapeAfter } = await stage()
  store.costMs = slowCount
  for (let count = 0; count < 3; count += 1) expect(gaugesIn(await scrapeAfter(minutes * MINUTE))).toHaveLength(4)
})

it('the previous count does not hide an unavailable store', async () => {
  const { store, scrapeAfter } = await stage()
  store.fails = () => true
  expect(gaugesIn(await scrapeAfter(1_000))).toEqual([])
})

it('the previous count is dropped after a minute if counting fails', async () => {
  const { store, scrapeAfter } = await stage()
  store.fails = (type) => type === 'queue.stats'
  expect(gaugesIn(await scrapeAfter(30_000))).toHaveLength(4)
  expect(gaugesIn(await scrapeAfter(30_000))).toEqual(['store_up'])
})

it('a count of ten minutes ago is not reported', async () => {
  const { store, scrapeAfter } = await stage()
  store.costMs = slowCount
  expect(gaugesIn(await scrapeAfter(10 * MINUTE))).toEqual(['store_up'])
})

it('scrapes every 5 s use about 5 % of the time of a store with 200 backlogs, and keep their gauges', async () => {
  const { hf, store, queues, done, scrapeAfter } = await stage(200)
  for (const queue of queues) await done(hf.setPolicy(queue, { maxPerKey: 1 }))
  store.costMs = (type) => ({ 'queue.stats': 400, 'key.list': 4 })[type] ?? 0
  let text = ''
  for (let count = 0; count < 36; count += 1) text = await scrapeAfter(5_000)
  expect(gaugesIn(text)).toHaveLength(4)
  expect(store.busyMs / (3 * MINUTE)).toBeGreaterThan(0.03)
  expect(store.busyMs / (3 * MINUTE)).toBeLessThan(0.06)
})

it('with storeMetrics: false, a scrape only checks that the store responds', async () => {
  const { store, scrapeAfter } = await stage(1, { storeMetrics: false })
  store.calls.length = 0
  expect(gaugesIn(await scrapeAfter(MINUTE))).toEqual(['store_up'])
  expect(store.calls).toEqual(['store.health'])
})

it('rejects a storeMetrics that is not a boolean', async () => {
  await expect(connect('memory:', { storeMetrics: 'no' as never })).rejects.toThrow(/storeMetrics.*true or false/)
})

const EXPECTED_WAIT = 'holdfast_queue_expected_wait_seconds'

it('reports the expected wait although the keys cannot be listed', async () => {
  const { hf, store, done, scrapeAfter } = await stage()
  await done(hf.setPolicy('queue0', { expectedWait: '6h', fair: true }))
  store.fails = (type) => type === 'key.list'
  expect(valueIn(await scrapeAfter(MINUTE), EXPECTED_WAIT, { queue: 'queue0' })).toBe(21_600)
})

it('gives the series other an expected wait only if all of its queues have one', async () => {
  const { hf, done, scrapeAfter } = await stage(200)
  for (const queue of ['y', 'z']) await done(hf.enqueue('task', null, { queue }))
  await done(hf.setPolicy('y', { expectedWait: '2h' }))
  expect(valueIn(await scrapeAfter(MINUTE), EXPECTED_WAIT)).toBeNull()
  await done(hf.setPolicy('z', { expectedWait: '1h' }))
  expect(valueIn(await scrapeAfter(MINUTE), EXPECTED_WAIT, { queue: 'other' })).toBe(3_600)
})

it('reports the oldest ready job under other, and its wait without the intended ones', async () => {
  const { hf, done, scrapeAfter } = await stage(200)
  for (const queue of ['y', 'z']) await done(hf.enqueue('task', null, { queue }))
  await done(hf.pause('y'))
  await done(hf.setPolicy('z', { expectedWait: '90s' }))
  const waitsIn = (text: string) =>
    ['oldest_ready', 'unintended_wait'].map((name) =>
      valueIn(text, `holdfast_queue_${name}_seconds`, { queue: 'other' }),
    )
  expect(waitsIn(await scrapeAfter(MINUTE))).toEqual([60, 0])
  expect(waitsIn(await scrapeAfter(MINUTE))).toEqual([120, 120])
})

it('a distant store has its queue gauges in a scrape that has time for three requests in a row', async () => {
  const { store, scrapeAfter } = await stage()
  store.latencyMs = 280
  expect(gaugesIn(await scrapeAfter(10 * MINUTE))).toContain('queue_oldest_ready_seconds')
})
