/**
 * Polls the data API as open pages do, in virtual time. The store serves one call at a time, and each call has a cost
 * that the test chooses, so the share of the store's time is a count and not a measurement.
 */
import { defineEntity, defineJob, handle, handleEntity } from 'holdfast'
import { describe, expect, test } from 'vitest'
import type { Overview } from '#dist/src/admin/api.js'
import { createRoutes } from '#dist/src/dashboard/server/server.js'
import { createFixture } from '../../support/dashboard.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const MINUTE = 60_000
const QUEUES = 200
/** 5 % for the pages, and 1 % for the background count. */
const SHARE_MAX = 0.06

interface Reply extends Partial<Overview> {
  readonly error?: { readonly message: string }
}
type Cost = (type: string, request: { readonly atMost?: number }) => number

/** A store with an old backlog in each queue. Calls are free until `charge` is called. */
async function scene({ queues = QUEUES, latencyMs = 0 } = {}) {
  const meter = { busyMs: 0, freeAt: 0, isDown: false, calls: [] as string[] }
  let costOf: Cost | null = null
  const {
    world,
    process,
    client: hf,
  } = virtualClient((store) => ({
    call: async (type, request) => {
      if (costOf === null) return store.call(type, request)
      if (meter.isDown) return new Promise(() => {})
      const costMs = costOf(type, request as never)
      meter.calls.push(type)
      meter.busyMs += costMs
      meter.freeAt = Math.max(meter.freeAt, world.time) + costMs
      const delayMs = meter.freeAt - world.time + latencyMs
      if (delayMs > 0) await wait(delayMs)
      return store.call(type, request)
    },
  }))
  const wait = (ms: number) => new Promise<void>((resolve) => process.set(resolve, ms))
  const finish = <T>(work: Promise<T>) => settledAt(world, work, 60 * MINUTE).then(() => work)
  const handler = hf.dashboard({ authorize: () => 'act' })
  const get = async (path: string, headers = {}) =>
    (await (await handler(new Request(`http://localhost/api/${path}`, { headers }))).json()) as Reply
  // Loads the server's code, which takes real time.
  await get('session')
  const jobs = Array.from({ length: queues }, (_, index) => defineJob('sync', { queue: `tenant-${index}` }))
  await finish(hf.enqueueMany(jobs.map((job) => ({ job, input: null }))))
  await finish(wait(15 * MINUTE))

  /** Polls like a tab until the virtual time `untilMs`, and returns the replies. */
  async function watch(path: string, everyMs: number, untilMs: number): Promise<Reply[]> {
    const replies = [await get(path)]
    while (world.time < untilMs) {
      await wait(Math.min(Math.max(everyMs, replies.at(-1)?.pauseMs ?? 0), untilMs - world.time))
      if (world.time < untilMs) replies.push(await get(path, { 'x-holdfast-poll': '1' }))
    }
    return replies
  }

  /** Opens one tab per path. The share omits the first third of the time, in which the allowance is used up. */
  async function poll(paths: readonly string[], { everyMs = 2_000, forMs = 6 * MINUTE } = {}) {
    const untilMs = world.time + forMs
    const tabs = paths.map((path, tab) => wait(tab * 700).then(() => watch(path, everyMs, untilMs)))
    const busyBefore = await finish(wait(forMs / 3).then(() => meter.busyMs))
    const replies = await finish(Promise.all(tabs))
    return { replies, share: (meter.busyMs - busyBefore) / ((forMs * 2) / 3) }
  }
  const charge = (cost: Cost): void => {
    costOf = cost
  }
  return { hf, meter, get, wait, finish, poll, charge }
}

describe('with three tabs open on a slow store', () => {
  /** A new route fails the first test until it has a path here. */
  const PATHS: Readonly<Record<string, string>> = {
    'GET session': 'session',
    'GET overview': 'overview?hours=auto',
    'GET queues': 'queues',
    'GET queues/:queue': 'queues/tenant-{tab}',
    'GET queues/:queue/keys': 'queues/tenant-{tab}/keys',
    'GET workers': 'workers',
    'GET types': 'types?hours=168',
    'GET types/:type': 'types/sync?queue=tenant-{tab}',
    'GET schedules': 'schedules?limit=50',
    'GET topics': 'topics',
    'GET streams': 'streams',
    'GET entities': 'entities',
    'GET entities/:queue/:name': 'entities/default/cart',
    'GET entities/:queue/:name/machine': 'entities/default/cart/machine',
    'GET entities/:queue/:name/entity': 'entities/default/cart/entity?key=a',
    'GET entities/:queue/:name/state': 'entities/default/cart/state?key=a',
    'GET jobs': 'jobs?text=absent-{tab}&watched',
    'GET causes': 'causes',
    'GET jobs/:queue/:id': 'jobs/{job}',
    'GET jobs/:queue/:id/values': 'jobs/{job}/values',
    'GET jobs/:queue/:id/logs': 'jobs/{job}/logs',
    'GET jobs/:queue/:id/output': 'jobs/{job}/output',
    'GET jobs/:queue/:id/steps': 'jobs/{job}/steps',
    'GET jobs/:queue/:id/steps/:number': 'jobs/{job}/steps/1',
    'GET jobs/:queue/:id/graph': 'jobs/{job}/graph',
    'GET jobs/:queue/:id/graph/members': 'jobs/{job}/graph/members?group=children',
    'GET operations/:id': 'operations/{operation}',
  }

  test('every GET route is covered', () => {
    const routes = Object.keys(createRoutes(createFixture().source)).filter((route) => route.startsWith('GET '))
    expect(Object.keys(PATHS).sort()).toEqual(routes.sort())
  })

  test.each(Object.entries(PATHS))('%s stays within the budget', async (_route, template) => {
    const { hf, finish, poll, charge } = await scene()
    const flow = defineJob('flow')
    const cart = defineEntity<number, { add: null }>('cart', { initial: () => 0 })
    const handlers = [handle(flow, (_, ctx) => ctx.step('one', () => 1)), handleEntity(cart, { add: () => {} })]
    const job = await finish(hf.enqueue(flow, null))
    await finish(hf.enqueueMany(Array(10).fill({ job: defineJob('child'), input: null, options: { after: job.id } })))
    const message = await finish(hf.entity(cart, 'a').send('add', null))
    const input = { action: 'cancel', filter: {}, total: 0, by: null, queues: null }
    const operation = await finish(hf.enqueue('holdfast.operation', input, { queue: 'holdfast.operations' }))
    await finish(hf.cancel(operation.id))
    const worker = await finish(hf.worker({ handlers }))
    await finish(Promise.all([job.result(), message.result()]))
    await finish(worker.stop())
    charge((type) => (type === 'store.health' ? 0 : 50))
    const path = template.replace('{job}', job.id).replace('{operation}', operation.id)
    const { replies, share } = await poll(
      [0, 1, 2].map((tab) => path.replace('{tab}', String(tab))),
      { forMs: 3 * MINUTE },
    )
    expect(replies.flat().flatMap(({ error }) => error ?? [])).toEqual([])
    expect(share).toBeLessThan(SHARE_MAX)
  })
})

/** As on PostgreSQL with a million jobs, where only the counts are expensive. */
const slowCounts =
  (fullMs: number): Cost =>
  (type, { atMost = 0 }) =>
    type === 'queue.stats' ? (atMost > 1_000 ? fullMs : fullMs / 8) : Number(type !== 'store.health')

test('expensive reads share one budget, and none of them starves', async () => {
  const { meter, poll, charge } = await scene({ queues: 3 })
  const expensive = ['queue.stats', 'worker.list', 'schedule.list', 'stream.describe']
  charge((type) => (expensive.includes(type) ? 200 : 0))
  const { share } = await poll(['overview', 'workers', 'schedules', 'streams'])
  expect(share).toBeLessThan(SHARE_MAX)
  for (const type of expensive) expect(meter.calls.filter((each) => each === type).length).toBeGreaterThan(15)
})

test('pages, a search and scrapes share one budget, and none of them starves', async () => {
  const { hf, meter, get, wait, poll, charge } = await scene({ queues: 3 })
  // Loads their code, which takes real time.
  await Promise.all([hf.metrics(), get('jobs?input=absent')])
  const expensive = ['schedule.list', 'job.get', 'queue.stats']
  charge((type) => (expensive.includes(type) ? 200 : 0))
  const repeat = async (read: () => Promise<unknown>): Promise<void> => {
    for (;;) await read().then(() => wait(2_000))
  }
  void repeat(() => hf.metrics())
  void repeat(() => get('jobs?input=absent'))
  const { share } = await poll(['schedules'])
  expect(share).toBeLessThan(SHARE_MAX)
  for (const type of expensive) expect(meter.calls.filter((each) => each === type).length).toBeGreaterThan(5)
})

test('a cheap page keeps its interval beside an expensive one', async () => {
  const { poll, charge } = await scene({ queues: 3 })
  charge((type) => (type === 'job.list' ? 200 : 0))
  const { replies } = await poll(['jobs?text=absent', 'jobs?text=missing', 'topics'])
  const [search = [], , topics = []] = replies
  expect(search.at(-1)?.pauseMs).toBeGreaterThan(5_000)
  expect(topics.length).toBeGreaterThan(150)
})

test('the latency of a distant store does not slow its pages', async () => {
  const { hf, poll, charge } = await scene({ queues: 3, latencyMs: 40 })
  const [job] = (await hf.list({ limit: 1 })).jobs
  charge(() => 0)
  const { replies } = await poll(['overview', 'queues', `jobs/${job?.id}`])
  expect(new Set(replies[0]?.map(({ lookedAt }) => lookedAt)).size).toBeGreaterThan(120)
  expect(replies[2]?.length).toBeGreaterThan(120)
})

describe('the overview', () => {
  test('does not report a store as silent while a count takes a second', async () => {
    const { poll, charge } = await scene({ queues: 3 })
    charge(slowCounts(1_000))
    const [replies = []] = (await poll(['overview'], { everyMs: 5_000 })).replies
    expect(Math.max(...replies.map(({ nowMs = 0, lookedAt = 0 }) => nowMs - lookedAt))).toBeGreaterThan(10_000)
    expect(replies.filter(({ silentSince }) => silentSince !== undefined)).toEqual([])
  })

  test.each([
    ['fast', 0],
    ['slow', 1_000],
  ])('reports a silent store within three polls, and then its recovery (%s counts)', async (_name, countMs) => {
    const { meter, get, wait, finish, poll, charge } = await scene({ queues: 3 })
    charge(slowCounts(countMs))
    await poll(['overview'], { everyMs: 5_000, forMs: MINUTE })
    const afterThreePolls = async (): Promise<Reply> => {
      for (let polls = 0; polls < 2; polls += 1) await finish(Promise.all([get('overview'), wait(5_000)]))
      return finish(get('overview'))
    }
    meter.isDown = true
    const { nowMs = 0, silentSince = nowMs } = await afterThreePolls()
    expect(nowMs - silentSince).toBeGreaterThanOrEqual(10_000)
    meter.isDown = false
    expect(await afterThreePolls()).not.toHaveProperty('silentSince')
  })
})
