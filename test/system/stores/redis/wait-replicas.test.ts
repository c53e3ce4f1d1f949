/**
 * Tests `waitReplicas`. An accepted write is on a replica, and a write that no replica confirms has an unknown outcome.
 */
import { randomBytes } from 'node:crypto'
import { defineJob } from 'holdfast'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { RedisBackend } from '#dist/src/backends/redis/backend.js'
import { parseRedisUrl } from '#dist/src/backends/redis/connection/url.js'
import { QueueKeys } from '#dist/src/backends/redis/key.js'
import { systemClock } from '#dist/src/core/clock.js'
import { systemRandom } from '#dist/src/core/random.js'
import { rejection, retryUntil } from '../../../support/event.ts'
import { failureOf } from '../../../support/failure-of.ts'
import { definition, put } from '../../../support/protocol.ts'
import { ECHO, INCREMENT, open } from '../../../support/redis/opening.ts'
import { RedisStage } from '../../../support/redis/stage.ts'
import type { RedisServer } from '../../../support/servers/redis-server.ts'

// Guarantees: D1.

const task = defineJob('task')
const stage = new RedisStage()
let primary: RedisServer
let replica: RedisServer
let url: string

beforeEach(async () => {
  primary = await stage.server()
  replica = await stage.server({ replicaOf: primary })
  url = `${primary.url}?waitReplicas=1`
  await retryUntil(async () => (await primary.command('WAIT', 1, 100)) === 1, 'the replica follows')
  // A primary counts a new replica before it forwards writes to it. On a busy machine, forwarding can start a second
  // later, which is longer than a write waits for its confirmation.
  await primary.command('SET', 'forwarded', 1)
  await retryUntil(async () => (await replica.command('GET', 'forwarded')) ?? undefined, 'the replica receives writes')
})
afterEach(() => stage.clear())

const jobsOn = async (server: RedisServer, namespace = stage.namespace): Promise<number> =>
  Number(await server.command('HLEN', new QueueKeys(namespace, 'default').key('defs')))

test("declares the durability 'replicated'", async () => {
  const hf = await stage.client(url)
  expect(hf.capabilities).toMatchObject({ durability: 'replicated', durableJobs: true })
  expect((await hf.health()).store.details).toMatchObject({ waitReplicas: 1 })
})

test('resolves an enqueue only once the replica has the job', async () => {
  const hf = await stage.client(url)
  for (let count = 1; count <= 20; count += 1) {
    await hf.enqueue(task, {})
    expect(await jobsOn(replica)).toBe(count)
  }
  await replica.pause()
  let isAccepted = false
  const accepted = hf.enqueue(task, {}).then(({ id }) => {
    isAccepted = true
    return id
  })
  await retryUntil(async (see) => see(await jobsOn(primary)) === 21, 'the primary has it')
  expect(isAccepted).toBe(false)
  await replica.resume()
  expect((await hf.get(await accepted))?.state).toBe('queued')
  expect(await jobsOn(replica)).toBe(21)
  expect((await hf.stats()).total).toBe(21)
})

test("fails an enqueue with outcome 'unknown' while the replica is frozen", async () => {
  const hf = await stage.client(url, { callDeadline: 3000 })
  await hf.enqueue(task, {})
  await replica.pause()
  const failure = await rejection(hf.enqueue(task, {}, { idempotencyKey: 'k' }))
  expect(failure).toMatchObject({ details: { outcome: 'unknown' } })
  expect(['STORE_UNAVAILABLE', 'STORE_TIMEOUT']).toContain(failure.code)
  await replica.resume()
  const { id } = await hf.enqueue(task, {}, { idempotencyKey: 'k' })
  expect((await hf.list({})).jobs.filter(({ idempotencyKey }) => idempotencyKey === 'k').map((job) => job.id)).toEqual([
    id,
  ])
  expect(await jobsOn(replica)).toBe(2)
})

test("answers a resent unconfirmed enqueue with 'created' and stores the job once", async () => {
  const namespace = `t${randomBytes(5).toString('hex')}`
  const platform = { clock: systemClock, random: systemRandom, warn: () => {}, openDeadlineMs: 10_000 }
  const backend = await RedisBackend.open({ ...platform, namespace, location: parseRedisUrl(url) })
  stage.defer(() => backend.close())
  await put(backend)
  await replica.pause()
  const job = definition()
  const failure = await rejection(backend.call('job.enqueue', { jobs: [job] }))
  expect(failure).toMatchObject({ code: 'STORE_UNAVAILABLE', details: { outcome: 'unknown', reply: 'WAIT', count: 0 } })
  expect(await jobsOn(primary, namespace)).toBe(2)
  // A resend must wait for the replica too, because a successful reply promises replication.
  expect(await rejection(backend.call('job.enqueue', { jobs: [job] }))).toMatchObject({ details: { reply: 'WAIT' } })
  await replica.resume()
  const { results } = await backend.call('job.enqueue', { jobs: [job] })
  expect(results).toEqual([{ outcome: 'created', id: job.id, state: 'queued' }])
  expect([await jobsOn(primary, namespace), await jobsOn(replica, namespace)]).toEqual([2, 2])
})

test('fails concurrent writes in time while the replica is frozen, without affecting reads or the connection', async () => {
  const callTimeoutMs = 1500
  const store = await open(url, { callTimeoutMs })
  const idOf = async (): Promise<number> => Number(await store.command('CLIENT', '', ['ID']))
  const before = await idOf()
  // On a busy machine, a replica that has just started or resumed confirms late. Wait until it is responsive.
  const inTouch = (): Promise<unknown> => retryUntil(() => store.run(INCREMENT, ['touch'], []), 'the replica confirms')
  await inTouch()
  expect(await store.run(INCREMENT, ['n'], [])).toBe(1)
  await replica.pause()
  const startedMs = performance.now()
  const first = failureOf(store.run(INCREMENT, ['n'], []))
  await retryUntil(async (see) => see(await primary.command('GET', 'n')) === '2', 'it waits for the replica')
  const others = Array.from({ length: 50 }, () => failureOf(store.run(INCREMENT, ['n'], [])))
  const read = store.run(ECHO, ['n'], ['x'])
  for (const failure of await Promise.all([first, ...others]))
    expect(failure).toMatchObject({ code: 'STORE_UNAVAILABLE', outcome: 'unknown', reply: 'WAIT' })
  expect(performance.now() - startedMs).toBeLessThan(callTimeoutMs)
  expect(String(await read)).toBe('x')
  expect(await idOf()).toBe(before)
  await replica.resume()
  await inTouch()
  expect(await store.run(INCREMENT, ['n'], [])).toBe(53)
  expect(await replica.command('GET', 'n')).toBe('53')
})

test('shares one WAIT among all writes sent while another WAIT is pending', async () => {
  const store = await open(url, { callTimeoutMs: 15_000 })
  await primary.command('CONFIG', 'RESETSTAT')
  await Promise.all(Array.from({ length: 200 }, () => store.run(INCREMENT, ['n'], [])))
  expect(await replica.command('GET', 'n')).toBe('200')
  const stats = String(await primary.command('INFO', 'commandstats'))
  const waits = Number(/cmdstat_wait:calls=(\d+)/.exec(stats)?.[1])
  expect(waits).toBeGreaterThan(0)
  expect(waits).toBeLessThan(20)
})
