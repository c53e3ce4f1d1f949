/** Tests job lists where many jobs could hide the matching jobs, and with more queues than fit in a cursor. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Reply, Request } from '#dist/src/backends/protocol/index.js'
import type { RedisBackend } from '#dist/src/backends/redis/backend.js'
import { claim, job, openBackend } from '../../../support/redis/support.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'

let server: RedisServer
const backends: RedisBackend[] = []

beforeAll(async () => {
  server = await RedisServer.start()
})
afterAll(async () => {
  await Promise.all(backends.map((backend) => backend.close()))
  await server.stop()
})

async function open(namespace: string): Promise<RedisBackend> {
  const backend = await openBackend(server.url, namespace)
  backends.push(backend)
  return backend
}

type Query = Request<'job.list'>
const ALL: Query = { queue: null, states: null, type: null, limit: 100, cursor: null }
const inQueue = (queue: string, name: string, more = {}) => job(name, { id: `${queue}/${name}`, queue, ...more })

async function pagesOf(backend: RedisBackend, query: Partial<Query>): Promise<readonly Reply<'job.list'>[]> {
  const pages: Reply<'job.list'>[] = []
  let cursor: string | null = null
  do {
    const page: Reply<'job.list'> = await backend.call('job.list', { ...ALL, ...query, cursor })
    pages.push(page)
    cursor = page.cursor
  } while (cursor !== null && pages.length < 500)
  return pages
}

const idsOf = (pages: readonly Reply<'job.list'>[]): readonly string[] =>
  pages.flatMap(({ jobs }) => jobs.map(({ id }) => id))

test('returns ready jobs on the first page despite many newer scheduled jobs', async () => {
  const backend = await open('hidden')
  await backend.call('job.enqueue', { jobs: [inQueue('mail', 'plain'), inQueue('mail', 'first', { priority: 5 })] })
  const later = Array.from({ length: 3_000 }, (_, index) => inQueue('mail', `later-${index}`, { delayMs: 3_600_000 }))
  await backend.call('job.enqueue', { jobs: later })
  for (const queue of [null, 'mail']) {
    const page = await backend.call('job.list', { ...ALL, queue, states: ['queued'], limit: 10 })
    expect([page.jobs.map(({ id }) => id), page.cursor]).toEqual([['mail/first', 'mail/plain'], null])
  }
  expect(new Set(idsOf(await pagesOf(backend, { states: ['scheduled'], limit: 500 }))).size).toBe(3_000)
  const scheduled = await pagesOf(backend, { states: ['scheduled'], limit: 500, isOldestFirst: true })
  expect(idsOf(scheduled)).toEqual(later.map(({ id }) => id))
  expect(idsOf(await pagesOf(backend, { states: ['queued', 'scheduled'], limit: 500 }))).toHaveLength(3_002)
})

test('returns each job once, newest first, across more queues than fit in a cursor', async () => {
  const backend = await open('lanes')
  const queues = Array.from({ length: 120 }, (_, index) => `tenant-with-a-long-name-${index}`)
  for (const name of ['a', 'b', 'c']) {
    await backend.call('job.enqueue', {
      jobs: queues.flatMap((queue) => [inQueue(queue, `${name}1`), inQueue(queue, `${name}2`)]),
    })
  }
  await backend.call('job.ackAndClaim', { acks: [], claims: [claim(50, 60_000, queues)], resend: false })
  const pages = await pagesOf(backend, { limit: 50 })
  const ids = idsOf(pages)
  expect([ids.length, new Set(ids).size, pages.length]).toEqual([720, 720, 15])
  const times = pages.flatMap(({ jobs }) => jobs.map(({ createdAt }) => createdAt))
  expect(times).toEqual([...times].sort((a, b) => b - a))
  for (const { cursor } of pages) expect((cursor ?? '').length).toBeLessThanOrEqual(1_000)
  expect(idsOf(await pagesOf(backend, { limit: 50, states: ['running'] }))).toHaveLength(50)
  const oldestFirst = await pagesOf(backend, { limit: 50, isOldestFirst: true })
  expect(idsOf(oldestFirst).toSorted()).toEqual(ids.toSorted())
  expect(oldestFirst.flatMap(({ jobs }) => jobs.map(({ createdAt }) => createdAt))).toEqual(times.toReversed())
})

test('reports how many jobs a timed-out page scanned, and finds the match on later pages', async () => {
  const backend = await open('rare')
  const many = Array.from({ length: 3_000 }, (_, index) => inQueue(`lane-${index % 2}`, `usual-${index}`))
  await backend.call('job.enqueue', { jobs: [inQueue('lane-1', 'rare', { type: 'rare' })] })
  await backend.call('job.enqueue', { jobs: many })
  const pages = await pagesOf(backend, { type: 'rare', timeLimitMs: 0 })
  expect(pages[0]?.jobs).toEqual([])
  expect(pages[0]?.scannedCount).toBe(2_000)
  expect(idsOf(pages)).toEqual(['lane-1/rare'])
  const all = idsOf(await pagesOf(backend, { queue: 'lane-0', limit: 1_100, isOldestFirst: true }))
  expect(all).toEqual(many.filter(({ queue }) => queue === 'lane-0').map(({ id }) => id))
  const whole = await backend.call('job.list', { ...ALL, type: 'rare' })
  expect([whole.jobs.length, whole.cursor]).toEqual([1, null])
})
