/** Tests that namespaces on one server are isolated, even with similar names. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { RedisBackend } from '#dist/src/backends/redis/backend.js'
import { claim, job, openBackend, wholeLife } from '../../../../support/redis/support.ts'
import { RedisServer } from '../../../../support/servers/redis-server.ts'

const NAMESPACES = ['a', 'a.b', 'a_', 'a-', 'A', 'aa', 'lanes', 'a.lanes']
const QUEUES = ['mail', 'lanes', 'keyspace', 'wake', 'a', 'mail.2', 'meta']

let server: RedisServer
const backends = new Map<string, RedisBackend>()

beforeAll(async () => {
  server = await RedisServer.start()
  for (const namespace of NAMESPACES) backends.set(namespace, await openBackend(server.url, namespace))
})
afterAll(async () => {
  await Promise.all([...backends.values()].map((backend) => backend.close()))
  await server.stop()
})

const of = (namespace: string): RedisBackend => {
  const backend = backends.get(namespace)
  if (backend === undefined) throw new Error(`no namespace ${namespace}`)
  return backend
}

/** Returns the keys of a namespace with their contents. */
async function contents(namespace: string): Promise<ReadonlyMap<string, string>> {
  const found = (await server.command('EVAL', CONTENTS, 0, `hf:{${namespace}[:}]*`)) as (readonly [string, string])[]
  return new Map(found)
}

/** Reads everything in one script, because each `server.command` opens a new connection. */
const CONTENTS = `
  local ways = {
    hash = function(key) return redis.call('HGETALL', key) end,
    list = function(key) return redis.call('LRANGE', key, 0, -1) end,
    zset = function(key) return redis.call('ZRANGE', key, 0, -1, 'WITHSCORES') end,
    stream = function(key) return redis.call('XRANGE', key, '-', '+') end,
    string = function(key) return redis.call('GET', key) end,
  }
  local found = {}
  for index, key in ipairs(redis.call('KEYS', ARGV[1])) do
    found[index] = { key, cjson.encode(ways[redis.call('TYPE', key).ok](key)) }
  end
  return found`

/** Creates completed, dead-lettered, running and queued jobs, with the same ids and keys in every namespace. */
async function fill(backend: RedisBackend): Promise<void> {
  for (const queue of QUEUES) {
    const jobs = ['done', 'dead', 'held', 'waits'].map((id) =>
      job(id, { id: `${queue}/${id}`, queue, idempotencyKey: id }),
    )
    await backend.call('job.enqueue', { jobs })
    const { claimResults } = await backend.call('job.ackAndClaim', {
      acks: [],
      claims: [claim(3, 1, [queue])],
      resend: false,
    })
    const [done, dead] = claimResults[0]?.jobs ?? []
    if (!done || !dead) throw new Error('nothing was claimed')
    await backend.call('job.ackAndClaim', {
      acks: [
        {
          kind: 'complete',
          id: done.id,
          token: done.token,
          durationMs: 1,
          retentionMs: 1,
          output: '1',
          outputRetentionMs: 1,
        },
        {
          ...{ kind: 'dead', id: dead.id, token: dead.token, durationMs: 1, retentionMs: null, crashes: 0 },
          ...{ code: 'X', failure: { code: 'X', message: 'x' } },
        },
      ],
      claims: [],
      resend: false,
    })
  }
}

test('stores the same ids and keys independently in each namespace', async () => {
  for (const namespace of NAMESPACES) await fill(of(namespace))
  for (const namespace of NAMESPACES) {
    const { jobs } = await of(namespace).call('job.list', {
      queue: null,
      states: null,
      type: null,
      limit: 100,
      cursor: null,
    })
    expect(jobs).toHaveLength(4 * QUEUES.length)
    expect((await contents(namespace)).size).toBeGreaterThan(QUEUES.length)
  }
})

test.each(NAMESPACES)('leaves all other namespaces unchanged by operations in %s', async (namespace) => {
  const others = NAMESPACES.filter((other) => other !== namespace)
  const before = new Map(await Promise.all(others.map(async (other) => [other, await contents(other)] as const)))
  const backend = of(namespace)
  const ids = QUEUES.flatMap((queue) => ['done', 'dead', 'held', 'waits'].map((id) => `${queue}/${id}`))
  await backend.call('lease.reap', { decisions: [], limit: 100 })
  await backend.call('queue.policy', { changes: QUEUES.map((queue) => ({ queue, paused: true })) })
  await backend.call('queue.policy', { changes: QUEUES.map((queue) => ({ queue, paused: false })) })
  await wholeLife(backend, 'more')
  await backend.call('job.cancel', { ids, force: true, retentionMs: 0 })
  await backend.call('store.maintain', { limit: 1000, deadRetentionMs: 0 })
  await backend.call('job.list', { queue: null, states: null, type: null, limit: 100, cursor: null })
  for (const other of others) expect([other, await contents(other)]).toEqual([other, before.get(other)])
  const left = (await contents(namespace)).get(`hf:{${namespace}:lanes}:defs`)
  expect(left).toContain('"dead"')
  expect(left).not.toMatch(/"(?:done|held|waits)"/)
})
