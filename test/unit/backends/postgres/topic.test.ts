/** Tests topic jobs from overlapping transactions. A late commit must never let two jobs of a partition run at once. */
import { randomBytes } from 'node:crypto'
import { setImmediate } from 'node:timers/promises'
import type { Client } from 'pg'
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest'
import type { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import { Statements, valuesFor } from '#dist/src/backends/postgres/statement.js'
import type { ClaimedJob } from '#dist/src/backends/protocol/index.js'
import { awaitSteps } from '#dist/src/backends/transactional.js'
import { eventually } from '../../../support/event.ts'
import { openBackend } from '../../../support/postgres/support.ts'
import { claim, complete, definition, put, sendAck } from '../../../support/protocol.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'

// Guarantees: K1.

const TOPIC = { queue: 'orders', keyHash: 0 }

let server: PostgresServer
let late: Client
let backend: PostgresBackend
let ns: number

beforeAll(async () => {
  server = await PostgresServer.start({ settings: { fsync: 'off' } })
  late = await server.connect()
})
afterAll(async () => {
  await late.end()
  await server.stop()
})
beforeEach(async () => {
  const namespace = `topic-${randomBytes(6).toString('hex')}`
  backend = await openBackend(server.url, namespace)
  ns = Number(
    (await late.query('SELECT namespace_id FROM holdfast.namespace WHERE name = $1', [namespace])).rows[0].namespace_id,
  )
  await change('register', 2)
  return () => backend.close()
})

const change = (kind: 'register' | 'repartition', partitions: number) =>
  backend.call('topic.describe', { changes: [{ topic: 'orders', partitions, kind }], backlogs: null })

const heads = (from = backend) => claim(from, { queues: ['orders'], partitions: { orders: [0, 1, 2, 3] }, limit: 10 })
const idsOf = (jobs: readonly ClaimedJob[]): readonly string[] => jobs.map(({ id }) => id)

/** Enqueues in the client's open transaction. */
async function putIn(client: Client, job = definition(TOPIC)): Promise<string> {
  await awaitSteps(backend.transactional.enqueue(job), async (text, values) => (await client.query(text, values)).rows)
  return job.id
}

/** Claims and completes the jobs in order, and checks that each is the only head. */
async function expectNext(...ids: readonly string[]): Promise<void> {
  for (const id of ids) {
    const jobs = await heads()
    expect(idsOf(jobs)).toEqual([id])
    for (const job of jobs) expect(await sendAck(backend, complete(job))).toBe('applied')
  }
}

it('a job committed late runs after the started job and before the other waiting jobs', async () => {
  await late.query('BEGIN')
  const first = await putIn(late)
  const [, third] = [await put(backend, TOPIC), await put(backend, TOPIC)]
  const [second] = (await heads()) as [ClaimedJob]
  await late.query('COMMIT')
  expect(await heads()).toEqual([])
  await sendAck(backend, complete(second))
  await expectNext(first, third.id)
})

it('if two claims see different heads around a late commit, one retries', async () => {
  await late.query('BEGIN')
  const first = await putIn(late)
  const second = await put(backend, TOPIC)
  const other = await server.connect()
  await other.query('BEGIN')
  const statement = new Statements('holdfast').get('partition_head_claim')
  const asked = { queue: 'orders', partitions: [0], limit: 1, worker_id: 'w', nonce: 'n', lease_ms: 60_000, ordinal: 0 }
  const { rows } = await other.query(statement.text, valuesFor(statement, ns, { rows: [asked] }))
  expect(rows[0]).toMatchObject({ kind: 1, id: second.id })
  await late.query('COMMIT')
  const claimed = heads()
  const isWaiting = async () => (await server.query('SELECT 1 FROM pg_locks WHERE NOT granted')).length > 0
  await eventually(isWaiting, 'the claim to wait for the other')
  await other.query('COMMIT')
  expect(await claimed).toEqual([])
  await sendAck(backend, complete({ id: second.id, token: rows[0].token }))
  await expectNext(first)
  await other.end()
})

it.each([true, false])(
  'a job committed late from before a repartition does not overlap another (drained: %s)',
  async (isDrained) => {
    const moved = { ...TOPIC, keyHash: 1 }
    const left = isDrained ? null : await put(backend, { ...TOPIC, delayMs: 3_600_000 })
    await late.query('BEGIN')
    const first = await putIn(late, definition(moved))
    await change('repartition', 4)
    await put(backend, moved)
    const [second] = (await heads()) as [ClaimedJob]
    await late.query('COMMIT')
    await backend.call('store.maintain', { limit: 10, deadRetentionMs: null })
    expect(await heads()).toEqual([])
    await sendAck(backend, complete(second))
    await expectNext(first)
    expect((await change('register', 4)).topics[0]?.partitionsBefore).toBe(left === null ? null : 2)
  },
)

it('concurrent producers and workers never overlap jobs or overtake an earlier commit', async () => {
  const WRITERS = 4
  const EACH = 25
  let time = 0
  const begun = new Map<string, number>()
  const committed = new Map<string, number>()
  const started: string[] = []
  let running: string | null = null
  const write = async (): Promise<void> => {
    const client = await server.connect()
    for (let n = 0; n < EACH; n += 1) {
      await client.query('BEGIN')
      const job = definition(TOPIC)
      begun.set(job.id, time++)
      await putIn(client, job)
      for (let turns = n % 5; turns > 0; turns -= 1) await setImmediate()
      await client.query('COMMIT')
      committed.set(job.id, time++)
    }
    await client.end()
  }
  const work = async (): Promise<void> => {
    while (started.length < WRITERS * EACH) {
      for (const job of await heads()) {
        expect(running).toBeNull()
        running = job.id
        started.push(job.id)
        await setImmediate()
        running = null
        expect(await sendAck(backend, complete(job))).toBe('applied')
      }
    }
  }
  await Promise.all([...Array.from({ length: WRITERS }, write), work(), work(), work()])
  expect(new Set(started).size).toBe(WRITERS * EACH)
  started.forEach((id, place) => {
    const since = begun.get(id) ?? 0
    const later = started.slice(place + 1).filter((other) => (committed.get(other) ?? 0) < since)
    expect(later).toEqual([])
  })
})
