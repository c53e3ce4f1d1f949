/** Tests that enqueues into a fair queue never block its claims, and that no race with a claim strands a job. */
import { randomBytes } from 'node:crypto'
import type { Client } from 'pg'
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest'
import type { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import { awaitSteps } from '#dist/src/backends/transactional.js'
import { openBackend } from '../../../support/postgres/support.ts'
import { claim, claimOne, complete, definition, put, sendAck } from '../../../support/protocol.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'

let server: PostgresServer
let other: Client
let backend: PostgresBackend

const setFair = (fair: boolean) => backend.call('queue.policy', { changes: [{ queue: 'default', fair }] })
const maintain = () => backend.call('store.maintain', { limit: 1_000, deadRetentionMs: null })

beforeAll(async () => {
  server = await PostgresServer.start({ settings: { fsync: 'off' } })
  other = await server.connect()
})
afterAll(async () => {
  await other.end()
  await server.stop()
})
beforeEach(async () => {
  backend = await openBackend(server.url, `keys-${randomBytes(6).toString('hex')}`)
  await setFair(true)
  return async () => {
    await other.query('ROLLBACK')
    await backend.close()
  }
})

/** Enqueues a job in a transaction that stays open, and returns its id. */
async function enqueueUncommitted(concurrencyKey: string | null): Promise<string> {
  const job = definition({ concurrencyKey })
  await other.query('BEGIN')
  await awaitSteps(backend.transactional.enqueue(job), async (text, values) => (await other.query(text, values)).rows)
  return job.id
}

it.each(['a', null])('finds a job with key %s that commits after its key was removed as empty', async (key) => {
  await put(backend, { concurrencyKey: key })
  const id = await enqueueUncommitted(key)
  expect(await sendAck(backend, complete(await claimOne(backend)))).toBe('applied')
  await maintain()
  expect(await claim(backend)).toEqual([])
  await other.query('COMMIT')
  expect((await claimOne(backend)).id).toBe(id)
})

it('finds a job that commits after its queue has stopped being fair', async () => {
  const id = await enqueueUncommitted('a')
  await setFair(false)
  await maintain()
  await other.query('COMMIT')
  await maintain()
  expect((await claimOne(backend)).id).toBe(id)
})

it('reaches a new key at once, although another key has thousands of hints', async () => {
  await put(backend, { concurrencyKey: 'a' })
  await put(backend, { concurrencyKey: 'a' })
  await other.query(`INSERT INTO holdfast.key_hint (namespace_id, queue, key, seq)
    SELECT max(namespace_id), 'default', 'a', -i FROM holdfast.namespace, generate_series(1, 5000) AS i GROUP BY i`)
  const { id } = await put(backend, { concurrencyKey: 'b' })
  expect((await claim(backend, { limit: 2 })).map((job) => job.id)).toContain(id)
})

it('claims every job exactly once while enqueues race with the removal of their keys', async () => {
  const claimed: string[] = []
  let isProducing = true
  async function consume(): Promise<void> {
    while (isProducing) for (const { id } of await claim(backend, { limit: 3 })) claimed.push(id)
  }
  async function produce(): Promise<string[]> {
    const ids: string[] = []
    for (let index = 0; index < 100; index += 1) ids.push((await put(backend, { concurrencyKey: `k${index}` })).id)
    return ids
  }
  const consumers = Promise.all([consume(), consume()])
  const enqueued = (await Promise.all([produce(), produce(), produce()])).flat()
  isProducing = false
  await consumers
  for (const { id } of await claim(backend, { limit: 300 })) claimed.push(id)
  expect(claimed.sort()).toEqual(enqueued.sort())
})
