/** Tests which jobs are archived, and the races that the conformance suites cannot produce. */
import { randomBytes } from 'node:crypto'
import * as holdfast from 'holdfast'
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { auditBucket, listBuckets } from '#dist/src/backends/redis/archive/buckets.js'
import type { RedisBackend } from '#dist/src/backends/redis/backend.js'
import { ServerClock } from '../../../../support/clock/server-clock.ts'
import { checkedHealth } from '../../../../support/health.ts'
import { FailedOrders } from '../../../../support/order-recovery.ts'
import {
  archiveAll,
  archiveKeys,
  archiveRecentJobs,
  everyValue,
  miscounts,
  readEverything,
  storeOf,
} from '../../../../support/redis/archive/support.ts'
import { openBackend } from '../../../../support/redis/support.ts'
import { followOrders } from '../../../../support/redriven-orders.ts'
import { RedisServer } from '../../../../support/servers/redis-server.ts'
import { captureWarnings } from '../../../../support/warnings.ts'
import { redisUser } from '../../../servers/documented-grants.ts'

const { connect, defineJob, handle } = holdfast
const DAY_MS = 86_400_000
const handlers = [
  everyValue(holdfast),
  handle(defineJob('echo'), (input) => input),
  handle(defineJob('own', { retention: { completed: { count: 1_000 } } }), () => 1),
]

let clock: ServerClock
let server: RedisServer

beforeAll(async () => {
  clock = await ServerClock.make()
  server = await RedisServer.start({ env: clock.env })
  await server.command('ACL', 'SETUSER', ...redisUser('default').split(' '))
})
afterAll(async () => {
  await server.stop()
  await clock.remove()
})
beforeEach(async () => {
  await server.command('CONFIG', 'SET', 'maxmemory', 0)
  await server.command('FLUSHALL')
})

async function open(options: holdfast.ConnectOptions = {}) {
  const url = `redis://holdfast:secret@127.0.0.1:${server.port}`
  const { logger, withCode } = captureWarnings()
  const [hf, backend] = [await connect(url, { logger, ...options }), await openBackend(url, 'default')]
  onTestFinished(() => hf.close().then(() => backend.close()))
  archiveRecentJobs(hf)
  const work = () => hf.runUntilEmpty({ handlers, concurrency: 100 })
  async function finish(job: string, input: unknown, enqueueOptions: holdfast.EnqueueOptions = {}): Promise<string> {
    const { id } = await hf.enqueue(job, input, enqueueOptions)
    await work()
    return id
  }
  async function fill(length: number, bytes: number): Promise<void> {
    await hf.enqueueMany(Array.from({ length }, () => ({ job: 'echo', input: randomBytes(bytes / 2) })))
    await work()
  }
  return { hf, backend, withCode, work, finish, fill }
}

const isArchived = async (id: string): Promise<boolean> =>
  String(await server.command('HGET', 'hf:{default:default}:run', id.slice('default/'.length))).includes('@')

/** Runs `action` once, just before the backend runs the script. */
function beforeScript(backend: RedisBackend, scriptName: string, action: () => Promise<unknown>): void {
  const { servers } = storeOf(backend).session
  const run = servers.run.bind(servers)
  servers.run = async (script, ...rest) => {
    if (script.name === scriptName) {
      servers.run = run
      await action()
    }
    return run(script, ...rest)
  }
}

describe('maintenance', () => {
  test('archives only a large history, including jobs that finish late, and leaves no key after retention', async () => {
    const { hf, fill, finish, work } = await open()
    const late = await hf.enqueue('every-value', 'late', { delay: '1h' })
    await fill(200, 25_000)
    await hf.maintain()
    expect(await archiveKeys(server)).toEqual([])

    await fill(250, 25_000)
    const newest = await finish('every-value', 'newest')
    await hf.maintain()
    await hf.retryNow(late.id)
    await work()
    const values = await readEverything(hf, late.id)
    await hf.maintain()
    expect([await isArchived(late.id), await isArchived(newest)]).toEqual([true, false])
    expect(await readEverything(hf, late.id)).toEqual(values)
    expect(await miscounts(server)).toEqual([])

    clock.advance(8 * DAY_MS)
    await hf.maintain()
    expect(await archiveKeys(server)).toEqual([])
  })

  test.each(['the running', 'a later'])('of %s client archives after the server has lost its data', async (client) => {
    const running = await open()
    await running.finish('echo', 1)
    await server.command('FLUSHALL')
    const id = await running.finish('echo', randomBytes(1_000))
    const { hf, backend, fill } = client === 'a later' ? await open() : running
    expect((await backend.archive.status()).state).toBe('on')
    await fill(450, 25_000)
    await hf.maintain()
    expect(await isArchived(id)).toBe(true)
    expect(await server.command('GET', 'hf:{default}:keyspace')).toBe('1.1')
  })

  test('deletes the values of a job that was deleted without the trash', async () => {
    const { hf, backend, finish } = await open()
    const [id] = [await finish('echo', 1), await finish('echo', 2)]
    await archiveAll(backend)
    for (const [command, role] of [
      ['HDEL', 'defs'],
      ['HDEL', 'run'],
      ['ZREM', 'completed'],
      ['ZREM', 'keep'],
    ] as const)
      await server.command(command, `hf:{default:default}:${role}`, id.slice('default/'.length))
    expect(await miscounts(server)).toHaveLength(1)
    clock.advance(2 * DAY_MS)
    await hf.maintain()
    expect(await miscounts(server)).toEqual([])
  })

  test('deletes the values of expired jobs while a rollback is interrupted', async () => {
    const { hf, backend, finish } = await open()
    await finish('echo', 1)
    await archiveAll(backend)
    beforeScript(backend, 'archive_restore', () => Promise.reject(new Error('interrupted')))
    await expect(backend.archive.turnOff()).rejects.toThrow('interrupted')
    clock.advance(8 * DAY_MS)
    await hf.maintain()
    expect(await archiveKeys(server)).toEqual([])
  })

  test('keeps the archive of a queue that has become a topic', async () => {
    const [{ hf, backend, finish }, other] = [await open(), await open()]
    const id = await finish('echo', 1)
    await archiveAll(backend)
    await other.backend.call('topic.describe', {
      changes: [{ kind: 'register', topic: 'default', partitions: 2 }],
      backlogs: [],
    })
    const context = { session: storeOf(backend).session, queue: 'default' }
    for (const bucket of await listBuckets(context, '+inf', 9)) await auditBucket(context, bucket)
    expect(await hf.get(id)).toMatchObject({ input: 1, output: 1 })
    expect(await backend.archive.turnOff()).toBe(1)
  })
})

test('reads, restores and deletes the jobs of a namespace with a stored fence and marks', async () => {
  const { hf, backend, finish } = await open()
  const [kept, removed] = [await finish('every-value', 'kept'), await finish('every-value', 'removed')]
  const values = await readEverything(hf, kept)
  const [logs, steps] = ['hf:{default:default}:logs', 'hf:{default:default}:steps']
  const fieldsOf = async (key: string) => (await server.command('HKEYS', key)) as string[]
  const marked = [
    ...(await fieldsOf(logs)).map((field) => [logs, field]),
    ...(await fieldsOf(steps)).filter((field) => field.startsWith('r1 ')).map((field) => [steps, field]),
  ]
  expect(marked).toHaveLength(4)
  await archiveAll(backend)
  for (const [key, field] of marked) await server.command('HSET', key, field, '\n@\n')
  await server.command('SET', 'hf:{default:~archive}:logs', 'The archive is on.')
  await server.command('ZADD', 'hf:{default}:effect_queues', 1, '~archive')

  expect(await readEverything(hf, kept)).toEqual(values)
  expect(await storeOf(backend).registry.readEffectQueues()).toEqual([])
  await hf.remove(removed)
  expect(await backend.archive.turnOff()).toBe(1)
  await hf.maintain()
  expect(await readEverything(hf, kept)).toEqual(values)
  expect(await miscounts(server)).toEqual([])
})

describe('a race', () => {
  test('does not bring back an output that has expired', async () => {
    const { hf, backend, finish } = await open()
    const id = await finish('echo', 1, { keepResult: '1h' })
    clock.advance(DAY_MS)
    beforeScript(backend, 'archive_write', () => hf.maintain())
    expect(await archiveAll(backend)).toBe(0)
    expect((await hf.get(id))?.output).toBeUndefined()
  })

  test('does not bring back a value that was replaced, or a job that was removed', async () => {
    const { hf, backend, finish } = await open()
    const id = await finish('echo', 'old')
    const location = JSON.stringify(['hf:{default:default}:outputs', id.slice('default/'.length)])
    for (const change of [
      () => backend.call('value.swap', { location, from: 'old', to: 'new' }),
      () => hf.remove(id),
    ]) {
      beforeScript(backend, 'archive_write', change)
      expect(await archiveAll(backend)).toBe(0)
    }
  })

  test('does not archive a job after a rollback', async () => {
    const { backend, finish } = await open()
    await finish('echo', 1)
    beforeScript(backend, 'archive_write', () => backend.archive.turnOff())
    expect(await archiveAll(backend)).toBe(0)
  })

  test.each(['into', 'out of'])('does not hide a value that moves %s the archive from a scan', async (direction) => {
    const { backend, finish } = await open()
    await finish('echo', Uint8Array.of(7))
    const moves = [() => backend.archive.turnOff(), () => backend.archive.turnOn().then(() => archiveAll(backend))]
    const [prepare, move] = direction === 'into' ? moves : moves.toReversed()
    for (let movePage = 0; movePage < 12; movePage += 1) {
      await prepare?.()
      const locations: string[] = []
      for (let page = 0, cursor: string | null = null; page === 0 || cursor !== null; page += 1) {
        if (page === movePage) await move?.()
        const reply = await backend.call('value.scan', { cursor, limit: 1 })
        locations.push(...reply.fields.map(({ location }) => location))
        cursor = reply.cursor as string | null
      }
      for (const value of [/:defs"|"i"/, /:outputs"|"o"/]) expect(locations.join(), `page ${movePage}`).toMatch(value)
    }
  })
})

test('a job whose bucket is lost fails to load, and can be removed', async () => {
  const { hf, backend, finish } = await open()
  const id = await finish('echo', 1)
  await archiveAll(backend)
  await server.command('DEL', ...(await archiveKeys(server)).filter((key) => key.includes('archived:')))
  await expect(hf.get(id)).rejects.toMatchObject({
    code: 'STORE_CORRUPT',
    message: expect.stringContaining('archived values'),
  })
  await hf.remove(id)
  expect(await archiveKeys(server)).toEqual([])
  expect(await miscounts(server)).toEqual([])
  expect(await backend.archive.status()).toEqual({ state: 'on', bytes: 0 })
})

describe('a nearly full server', () => {
  const usedBytes = async () => Number(/used_memory:(\d+)/.exec(String(await server.command('INFO', 'memory')))?.[1])
  const limitTo = (bytes: number) => server.command('CONFIG', 'SET', 'maxmemory', Math.round(bytes))

  test('deletes the oldest completed jobs until it is under 80%, and reports that', async () => {
    const { hf, fill, finish, withCode } = await open()
    const oldest = await finish('echo', 1)
    await fill(3_000, 2_000)
    const limit = (await usedBytes()) / 0.99
    await limitTo(limit)
    await hf.maintain()
    expect((await usedBytes()) / limit).toBeLessThan(0.82)
    expect((await hf.stats()).total).toBeGreaterThan(1_500)
    expect(await hf.get(oldest)).toBeNull()
    expect(withCode('HISTORY_SHORTENED')).toHaveLength(1)
    expect((await checkedHealth(hf)).warnings).toContainEqual(expect.objectContaining({ kind: 'history_shortened' }))
  })

  test('keeps protected jobs, the newest 1,000 and idempotency keys', async () => {
    const { hf, backend, fill, finish, work } = await open()
    const [parent, slow] = [await finish('echo', 1), await hf.enqueue('echo', 1, { delay: '1h' })]
    await hf.enqueue('echo', 1, { after: [parent], queue: 'idle' })
    const kept = [
      ...[parent, slow.id, await finish('every-value', 'fail'), await finish('own', 1)],
      await finish('echo', 1, { keepResult: '1d' }),
      await (await open({ keepCompleted: '7d' })).finish('echo', 1),
      await (await open({ keepCompleted: '1d' })).finish('echo', 1),
    ]
    const keyed = await finish('echo', 1, { idempotencyKey: 'once' })
    await fill(300, 2)
    await fill(1_000, 2)
    await hf.retryNow(slow.id)
    await work()
    await archiveAll(backend)
    await expect(hf.enqueue('other', 1, { idempotencyKey: 'once' })).rejects.toMatchObject({
      details: { jobId: keyed },
    })
    await limitTo(1)
    await hf.maintain()
    await expect(backend.archive.turnOff()).rejects.toMatchObject({ code: 'STORE_FULL' })
    await limitTo(0)
    expect((await checkedHealth(hf)).warnings).toContainEqual(expect.objectContaining({ kind: 'archive_restoring' }))
    for (const id of kept) expect(await hf.get(id)).not.toBeNull()
    expect((await hf.stats('default')).total).toBe(1_000 + kept.length)
    expect(await hf.get(keyed)).toBeNull()
    expect((await hf.enqueue('echo', 1, { idempotencyKey: 'once' })).id).toBe(keyed)

    clock.advance(8 * DAY_MS)
    await hf.maintain()
    expect(await miscounts(server)).toEqual([])
    expect((await hf.enqueue('echo', 1, { idempotencyKey: 'once' })).id).not.toBe(keyed)
  })

  test('deletes nothing while the archive is off, or once a retention is set', async () => {
    const { hf, backend, fill } = await open()
    await fill(1_300, 2)
    await limitTo(1)
    await (await open({ keepCompleted: '7d' })).hf.maintain()
    await backend.archive.turnOff()
    await hf.maintain()
    expect((await hf.stats()).total).toBe(1_300)
  })
})

test('failed orders are recovered from the archive', async () => {
  const { hf, backend } = await open()
  const orders = await new FailedOrders().fail(hf)
  expect(await archiveAll(backend)).toBeGreaterThanOrEqual(Object.keys(orders.ids).length)
  await orders.recover(hf)
})

test('the first id reaches a redrive, and needed jobs are spared, although finished jobs are archived', async () => {
  const { hf, backend } = await open()
  let archivedCount = 0
  await followOrders(hf, async () => {
    archivedCount += await archiveAll(backend)
    return hf
  })
  expect(archivedCount).toBeGreaterThan(0)
})
