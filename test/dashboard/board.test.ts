/** What the dashboard says of queues, workers, schedules, topics and streams, over its data API on the memory store. */
import { connect, defineJob, type Holdfast, handle } from 'holdfast'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { MemoryBackend } from '#dist/src/backends/memory/backend.js'
import { connectWith } from '#dist/src/client/client.js'
import { systemClock, systemTimers } from '#dist/src/core/clock.js'
import { HoldfastError } from '#dist/src/core/errors.js'
import { systemRandom } from '#dist/src/core/random.js'
import type { Overview, QueueDetail, Queues, Schedules, Streams, Topics, Workers } from '#dist/src/dashboard/api.js'
import { gate } from '../support/event.ts'
import { over } from '../support/faulty-backend.ts'
import { silent } from '../support/silent.ts'

let hf: Holdfast
beforeEach(async () => {
  hf = await connect('memory:', { topics: { orders: { partitions: 2 } } })
})
afterEach(async () => hf.close())

const WRITE = { 'content-type': 'application/json', 'x-holdfast': '1', 'sec-fetch-site': 'same-origin' }

function asker(options?: Parameters<Holdfast['dashboard']>[0]) {
  const handler = hf.dashboard(options)
  const url = (path: string): string => `http://localhost/api/${path}`
  return {
    get: async <T>(path: string): Promise<T> => (await (await handler(new Request(url(path)))).json()) as T,
    post: async (path: string, body: object): Promise<{ status: number; body: unknown }> => {
      const request = new Request(url(path), { method: 'POST', headers: WRITE, body: JSON.stringify(body) })
      const response = await handler(request)
      return { status: response.status, body: await response.json() }
    },
  }
}

describe('a queue', () => {
  test('is paused with a name and a reason, which the overview says, and resumed', async () => {
    await hf.enqueue('mail.send', {}, { queue: 'mail' })
    const { get, post } = asker({ authorize: () => ({ name: 'anna', can: ['pause'] }) })
    expect(await post('lanes/mail', { requestId: 'a', paused: true, reason: 'provider down' })).toMatchObject({
      status: 200,
    })
    const { verdicts, counts, ready } = await get<Overview>('overview')
    expect([counts.queued, ready]).toEqual([{ count: 1, isMore: false }, 1])
    expect(verdicts).toMatchObject([
      {
        kind: 'paused',
        subject: 'mail',
        acts: [
          { kind: 'resume', queue: 'mail' },
          { kind: 'open', to: '/lanes/mail' },
        ],
      },
    ])
    expect(verdicts[0]?.text).toMatch(/^paused for .* by anna: “provider down”; 1 waits/)
    await post('lanes/mail', { requestId: 'b', paused: false })
    const { queues } = await get<Queues>('lanes')
    expect(queues.find(({ queue }) => queue === 'mail')).toMatchObject({ policy: { paused: false } })
  })

  test('is given limits by who may do that, and by nobody else', async () => {
    const limits = { maxInFlight: 3 }
    const reader = asker({ authorize: () => ({ can: ['pause'] }) })
    expect(await reader.post('lanes/mail', { requestId: 'a', limits })).toMatchObject({
      status: 403,
      body: { error: { code: 'FORBIDDEN' } },
    })
    const { get, post } = asker()
    expect((await post('lanes/mail', { requestId: 'a', limits })).status).toBe(200)
    expect(await get<QueueDetail>('lanes/mail')).toMatchObject({ queue: { policy: limits }, usage: { inFlight: 0 } })
  })
})

test('while the store is away the last figures stay with their age; who opens the page then is told', async () => {
  let isAway = false
  const [clock, ahead] = [systemClock, { ms: 0 }]
  const away = new HoldfastError('STORE_UNAVAILABLE', 'the store is away', { details: { outcome: 'refused' } })
  const options = { namespace: 'away', clock, random: systemRandom, warn: () => {}, openDeadlineMs: 1_000 }
  const memory = new MemoryBackend('away', options)
  const backend = over(memory, {
    call: (type, request) => (isAway ? Promise.reject(away) : memory.call(type, request)),
  })
  const client = connectWith({
    ...{ backend, timers: systemTimers, random: systemRandom, options: { logger: silent, callDeadline: 300 } },
    clock: { now: () => clock.now() + ahead.ms, monotonic: () => clock.monotonic() },
  })
  await client.enqueue('send', {}, { queue: 'mail' })
  const watched = client.dashboard()
  const ask = (): Promise<Response> => watched(new Request('http://localhost/api/overview'))
  isAway = true
  const refused = await ask()
  expect([refused.status, refused.headers.get('retry-after')]).toEqual([503, '2'])
  isAway = false
  ahead.ms += 10_000
  const before = (await (await ask()).json()) as Overview
  isAway = true
  ahead.ms += 60_000
  const after = (await (await ask()).json()) as Overview
  expect(after).toMatchObject({ ready: 1, counts: before.counts })
  expect(after.nowMs - after.lookedAt).toBeGreaterThanOrEqual(60_000)
  isAway = false
  await client.close()
})

test('a worker is shown with what it runs', async () => {
  const [started, over] = [gate(), gate()]
  const job = defineJob('slow', { queue: 'mail' })
  await hf.worker({
    id: 'w-1',
    handlers: [
      handle(job, () => {
        started.open()
        return over.passed
      }),
    ],
  })
  const { id } = await hf.enqueue(job, {})
  await started.passed
  const { workers } = await asker().get<Workers>('workers')
  expect(workers).toMatchObject([{ id: 'w-1', isAlive: true, jobs: [{ id, state: 'running' }] }])
  over.open()
})

test('a schedule runs once for a request that comes twice', async () => {
  await hf.schedule('nightly', 'report', { secret: 1 }, { cron: '0 3 * * *', queue: 'reports' })
  const { get, post } = asker()
  const first = await post('schedules/nightly/run', { requestId: 'x' })
  expect(first).toMatchObject({ status: 200, body: { id: expect.stringMatching(/^reports\//) } })
  expect(await post('schedules/nightly/run', { requestId: 'x' })).toMatchObject({
    body: { id: (first.body as { id: string }).id },
  })
  expect((await hf.list()).jobs).toHaveLength(1)
  await post('schedules/nightly/pause', { requestId: 'y' })
  const { schedules } = await get<Schedules>('schedules')
  expect(schedules).toMatchObject([{ id: 'nightly', isPaused: true, last: { id: (first.body as { id: string }).id } }])
  expect(JSON.stringify(schedules)).not.toContain('secret')
  expect((await post('schedules/none/run', { requestId: 'z' })).status).toBe(404)
})

test('the head of a topic is failed only if it is the one that was seen', async () => {
  const one = await hf.enqueue('order', {}, { topic: 'orders', key: 'a' })
  const two = await hf.enqueue('order', {}, { topic: 'orders', key: 'a' })
  const { get, post } = asker()
  const { topics } = await get<Topics>('topics')
  const partition = topics[0]?.partitions.find(({ depth }) => depth === 2)
  expect(partition).toMatchObject({ head: { id: one.id, state: 'queued' } })
  const wish = { partition: partition?.partition, reason: 'poison' }
  expect((await post('topics/orders/fail-head', { ...wish, requestId: 'a', id: two.id })).status).toBe(409)
  expect((await post('topics/orders/fail-head', { ...wish, requestId: 'b', id: one.id })).status).toBe(200)
  expect(await hf.get(one.id)).toMatchObject({ state: 'dlq', lastFailure: { message: 'poison' } })
})

test('a stream says how far each group is behind, where most, and since when', async () => {
  const stream = hf.stream('orders', { partitions: 2 })
  const before = Date.now()
  const publish = (key: string) => stream.publish('placed', 'S3CRET', { key })
  const { partition } = await publish('a')
  await publish('a')
  await stream.ack('mails', await stream.readNext('mails'))
  await stream.readNext('billing')
  const { streams, nowMs } = await asker().get<Streams>('streams')
  expect(streams[0]?.partitions[partition]).toEqual({ partition, first: 1, end: 2 })
  expect(streams[0]?.groups).toMatchObject([
    { group: 'billing', lag: 2, worst: partition },
    { group: 'mails', lag: 0, worst: null, nextAt: null },
  ])
  const nextAt = streams[0]?.groups[0]?.nextAt ?? 0
  expect(nextAt >= before && nextAt <= nowMs).toBe(true)
  const others = asker({ authorize: () => ({ can: [], queues: ['mail'] }) })
  expect((await others.get<Streams>('streams')).streams).toEqual([])
})
