/** Tests that the pages of a list skip the queues that they do not need, and lose no job by that. */
import { randomUUID } from 'node:crypto'
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import type { Reply, Request } from '#dist/src/backends/protocol/index.js'
import type { RedisServers } from '#dist/src/backends/redis/connection/servers.js'
import { job, openBackend } from '../../../support/redis/support.ts'
import { RedisCluster } from '../../../support/servers/redis-cluster.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'

type Query = Partial<Request<'job.list'>>
type Page = Reply<'job.list'>

const QUEUES = Array.from({ length: 200 }, (_, index) => `tenant-${index}`)
const ORDERS: readonly Query[] = [{}, { isOldestFirst: true }]
const idsOf = (pages: readonly Page[]) => pages.flatMap(({ jobs }) => jobs.map(({ id }) => id))
const decode = (cursor: string | null) => Buffer.from(cursor ?? '', 'base64url').toString()
const encode = (value: unknown) => Buffer.from(JSON.stringify(value)).toString('base64url')

const stores = { 'one server': '', 'a Cluster': '' }
const ON_BOTH = (['one server', 'a Cluster'] as const).flatMap((store) =>
  ORDERS.map((order) => [store, order] as const),
)

beforeAll(async () => {
  const [server, cluster] = await Promise.all([RedisServer.start(), RedisCluster.start({ masters: 3, replicas: 0 })])
  stores['one server'] = server.url
  stores['a Cluster'] = cluster.url
  return () => Promise.all([server.stop(), cluster.stop()])
}, 60_000)

async function open(store: keyof typeof stores = 'one server') {
  const backend = await openBackend(stores[store], randomUUID())
  onTestFinished(() => backend.close())
  const { servers } = (backend as unknown as { parts: { servers: RedisServers } }).parts
  const list = (query: Query) =>
    backend.call('job.list', { queue: null, states: null, type: null, limit: 30, cursor: null, ...query })
  /** Returns the IDs. Jobs of a later call are newer. */
  const enqueue = async (queues: readonly string[], type = 'send') => {
    const jobs = queues.map((queue) => job('', { id: `${queue}/${randomUUID()}`, queue, type }))
    await backend.call('job.enqueue', { jobs })
    const enqueuedAt = Date.now()
    while (Date.now() === enqueuedAt) await list({ queue: 'none' })
    return jobs.map(({ id }) => id)
  }
  const pagesOf = async (query: Query, between?: (pages: readonly Page[]) => unknown) => {
    const pages: Page[] = []
    do {
      pages.push(await list({ ...query, cursor: pages.at(-1)?.cursor ?? query.cursor ?? null }))
      await between?.(pages)
    } while (pages.at(-1)?.cursor)
    return pages
  }
  /** Shifts the server's time as the list sees it. Creation times stay as they are. */
  const shiftTime = (seconds: number) => {
    const command = servers.command.bind(servers)
    vi.spyOn(servers, 'command').mockImplementation(async (name, key, args) =>
      name === 'TIME' ? [Math.floor(Date.now() / 1_000) + seconds, 0] : command(name, key, args),
    )
  }
  return { backend, servers, list, enqueue, pagesOf, shiftTime }
}

test.each(ON_BOTH)('a page visits few of 200 queues on %s: %j', async (store, order) => {
  const { servers, enqueue, pagesOf, shiftTime } = await open(store)
  const ids: string[] = []
  for (const queue of QUEUES) ids.push(...(await enqueue(Array(5).fill(queue))))
  shiftTime(3_600)
  const run = vi.spyOn(servers, 'run')
  const visits: number[] = []
  const pages = await pagesOf(order, () => {
    visits.push(new Set(run.mock.calls.flatMap(([, keys]) => keys.map((key) => key.split('}')[0]))).size)
    run.mockClear()
  })
  expect(idsOf(pages)).toEqual(order.isOldestFirst ? ids : ids.toReversed())
  // The last cursors have a position in each remaining queue, and their pages visit those queues.
  const withForecast = visits.filter((_, index) => /^\[\d/.test(decode(pages[index - 1]?.cursor ?? null)))
  expect(withForecast.length).toBeGreaterThan(20)
  // One page reaches the horizon, and visits the queues that the cursor had no room for. The last page of an
  // oldest-first list checks all queues for new jobs.
  expect(withForecast.slice(0, -1).filter((count) => count > 20).length).toBeLessThanOrEqual(1)
  expect(Math.max(...pages.map(({ cursor }) => cursor?.length ?? 0))).toBeLessThanOrEqual(1_000)
})

test.each([{}, { type: 'rare' }, { type: 'rare', timeLimitMs: 0 }, { states: ['queued'] } as const])(
  'pages have the jobs and the order of a single page: %j',
  async (filter) => {
    const { list, enqueue, pagesOf, shiftTime } = await open()
    for (let round = 1; round <= 6; round += 1)
      await enqueue(
        QUEUES.filter((_, index) => index % round === 0),
        round % 2 === 0 ? 'send' : 'rare',
      )
    shiftTime(3_600)
    for (const order of ORDERS) {
      const whole = idsOf([await list({ ...filter, ...order, limit: 500, timeLimitMs: 60_000 })])
      expect(whole.length).toBeGreaterThan(300)
      expect(idsOf(await pagesOf({ ...filter, ...order }))).toEqual(whole)
    }
  },
)

test.each([
  ['a queue that has no further jobs', 'early'],
  ['a new queue', 'new'],
])('an oldest-first list reaches a job that arrives in %s', async (_, queue) => {
  const { enqueue, pagesOf } = await open('a Cluster')
  const ids = [...(await enqueue(['early'])), ...(await enqueue(QUEUES))]
  const pages = await pagesOf({ isOldestFirst: true }, async ({ length }) => {
    if (length === 2) ids.push(...(await enqueue([queue])), ...(await enqueue(QUEUES)))
  })
  expect(idsOf(pages).toSorted()).toEqual(ids.toSorted())
})

test('a list continues when queues appear and its next jobs are removed', async () => {
  const { backend, list, enqueue, pagesOf } = await open()
  await enqueue(QUEUES)
  await enqueue(QUEUES)
  const all = idsOf([await list({ limit: 500 })])
  const removed = all.slice(60, 250)
  const pages = await pagesOf({ states: ['queued'] }, async ({ length }) => {
    if (length === 1) await enqueue(['a-new-queue'])
    if (length === 2) await backend.call('job.cancel', { ids: removed })
  })
  expect(idsOf(pages)).toEqual(all.filter((id) => !removed.includes(id)))
})

test('a cursor continues with another filter', async () => {
  const { list, enqueue, pagesOf } = await open()
  const older = await enqueue(QUEUES.map((queue) => `other-${queue}`))
  await enqueue(QUEUES, 'rare')
  const { cursor } = await list({ type: 'rare' })
  expect(idsOf(await pagesOf({ type: 'send', cursor })).toSorted()).toEqual(older.toSorted())
})

test('an old cursor finds a job that has entered the listed state', async () => {
  const { backend, list, enqueue, pagesOf, shiftTime } = await open()
  const late = await enqueue(['late'])
  await backend.call('job.cancel', { ids: await enqueue(QUEUES) })
  const { cursor } = await list({ states: ['cancelled'] })
  await backend.call('job.cancel', { ids: late })
  shiftTime(62)
  expect(idsOf(await pagesOf({ states: ['cancelled'], cursor })).at(-1)).toBe(late[0])
})

test('a forecast that cannot be read is ignored', async () => {
  const { list, enqueue } = await open()
  await enqueue(QUEUES)
  const { cursor } = await list({})
  const position = JSON.parse(decode(cursor)).slice(0, 3)
  const expected = idsOf([await list({ cursor })])
  for (const forecast of ['', '?', 'a,b,c,d'])
    expect(idsOf([await list({ cursor: encode([...position, forecast]) })])).toEqual(expected)
})
