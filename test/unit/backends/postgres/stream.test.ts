/**
 * Tests concurrent publishing: application transactions that commit in any order, and a resend while the first try is
 * running.
 */
import { randomBytes } from 'node:crypto'
import type { Client } from 'pg'
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest'
import type { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import { type NewEvent, streamHint } from '#dist/src/backends/protocol/index.js'
import { awaitSteps, type TransactionalEvent } from '#dist/src/backends/transactional.js'
import { eventually } from '../../../support/event.ts'
import { openBackend } from '../../../support/postgres/support.ts'
import { seed } from '../../../support/seeds.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { SeededRandom } from '../../../support/simulation/random.ts'

// Guarantees: E1.

const STREAM = 'orders'
const WRITERS = 6
const STEPS = 400

let server: PostgresServer
let clients: readonly Client[]
let backends: readonly [PostgresBackend, PostgresBackend]
beforeAll(async () => {
  server = await PostgresServer.start({ settings: { fsync: 'off' } })
  clients = await Promise.all(Array.from({ length: WRITERS }, () => server.connect()))
})
afterAll(async () => {
  await Promise.all(clients.map((client) => client.end()))
  await server.stop()
})
beforeEach(async () => {
  const namespace = `stream-${randomBytes(6).toString('hex')}`
  backends = [await openBackend(server.url, namespace), await openBackend(server.url, namespace)]
  await backends[0].call('stream.describe', { changes: [{ stream: STREAM, partitions: 1, keep: null }], names: [] })
  return () => Promise.all(backends.map((each) => each.close()))
})

const eventOf = (name: string): NewEvent => ({ partition: 0, type: name, key: null, payload: '1' })

/** Publishes in the client's open transaction. */
function publishIn(client: Client, name: string, stream = STREAM, hash = 7) {
  const event: TransactionalEvent = { stream, hash, type: name, key: null, payload: '1' }
  return awaitSteps(
    backends[0].transactional.publish([event]),
    async (text, values) => (await client.query(text, values)).rows,
  ).then((placed) => placed?.[0] ?? null)
}

async function readAfter(raw: PostgresBackend, after: number): Promise<readonly (readonly [number, string])[]> {
  const { pages } = await raw.call('stream.read', { reads: [{ stream: STREAM, partition: 0, after, limit: 7 }] })
  return (pages[0]?.events ?? []).map(({ offset, type }) => [offset, type] as const)
}

/** Reads the stream in order until it has seen `count()` events. */
async function follow(raw: PostgresBackend, count: () => number): Promise<readonly string[]> {
  const seen: string[] = []
  await eventually(
    async () => {
      for (
        let events = await readAfter(raw, seen.length);
        events.length > 0;
        events = await readAfter(raw, seen.length)
      ) {
        expect(events.map(([offset]) => offset)).toEqual(events.map((_, index) => seen.length + 1 + index))
        seen.push(...events.map(([, name]) => name))
      }
      return seen.length >= count()
    },
    'all events',
    { progress: () => seen.length },
  )
  return seen
}

it(`overlapping transactions produce gapless offsets, and readers miss no event, seed ${seed}`, async () => {
  const random = new SeededRandom(seed)
  const open = new Map<Client, string[]>()
  const committed: string[] = []
  /** The step at which each event was written, and the step at which it became visible. */
  const [written, seen] = [new Map<string, number>(), new Map<string, number>()]
  let [names, wanted] = [0, Number.POSITIVE_INFINITY]
  const readers = [...backends, ...backends].map((raw) => follow(raw, () => wanted))
  for (let step = 0; step < STEPS || open.size > 0; step += 1) {
    const client = clients[Math.floor(random.next() * WRITERS)] as Client
    const own = open.get(client)
    const luck = random.next()
    if (own === undefined) {
      if (step >= STEPS) continue
      if (luck < 0.3) {
        const name = `plain-${++names}`
        await backends[1].call('stream.publish', {
          stream: STREAM,
          nonce: name,
          resend: false,
          events: [eventOf(name)],
        })
        committed.push(name)
        written.set(name, step)
        seen.set(name, step)
      } else {
        await client.query('BEGIN')
        open.set(client, [])
      }
    } else if (luck < 0.6 && step < STEPS) {
      const name = `own-${++names}`
      own.push(name)
      written.set(name, step)
      expect(await publishIn(client, name)).toEqual({ partition: 0, offset: null })
    } else {
      const isKept = luck < 0.9
      await client.query(isKept ? 'COMMIT' : 'ROLLBACK')
      if (isKept) committed.push(...own)
      for (const name of own) seen.set(name, step)
      open.delete(client)
    }
  }
  wanted = committed.length
  const [first = [], ...others] = await Promise.all(readers)
  expect(first.toSorted()).toEqual(committed.toSorted())
  for (const other of others) expect(other).toEqual(first)
  // An event that was visible when another was written must have a smaller offset.
  const overtaken = first.filter((name, index) =>
    first.slice(index).some((later) => (seen.get(later) ?? 0) < (written.get(name) ?? 0)),
  )
  expect(overtaken).toEqual([])
  const { streams } = await backends[0].call('stream.describe', { changes: [], names: null })
  expect(streams[0]?.partitions).toEqual([{ first: 1, end: committed.length }])
})

it('events committed in a transaction precede events published afterwards', async () => {
  const [client] = clients as readonly [Client]
  await client.query('BEGIN')
  for (const name of ['a', 'b']) await publishIn(client, name)
  await client.query('COMMIT')
  const events = [eventOf('c')]
  const { offsets } = await backends[1].call('stream.publish', { stream: STREAM, nonce: 'n', resend: false, events })
  expect(offsets).toEqual([3])
  expect(await readAfter(backends[0], 0)).toEqual([
    [1, 'a'],
    [2, 'b'],
    [3, 'c'],
  ])
  const other = { stream: 'other', hash: 0, type: 'x', key: null, payload: '1' }
  await client.query('BEGIN')
  const steps = backends[0].transactional.publish([other])
  expect(await awaitSteps(steps, async (text, values) => (await client.query(text, values)).rows)).toBeNull()
  await client.query('ROLLBACK')
})

it('stores a publish once if it is resent while the first try is running', async () => {
  const [client] = clients as readonly [Client]
  await client.query('BEGIN')
  await client.query('SELECT FROM holdfast.stream_partition FOR UPDATE')
  const request = { stream: STREAM, nonce: 'same', events: [eventOf('a'), eventOf('b')] }
  const waiting = async (count: number) =>
    (await server.query("SELECT FROM pg_stat_activity WHERE wait_event_type = 'Lock'")).length === count
  const first = backends[0].call('stream.publish', { ...request, resend: false })
  await eventually(() => waiting(1), 'the first waits')
  const second = backends[1].call('stream.publish', { ...request, resend: true })
  await eventually(() => waiting(2), 'the second waits')
  await client.query('COMMIT')
  expect(await Promise.all([first, second])).toEqual([{ offsets: [1, 2] }, { offsets: [1, 2] }])
  expect((await readAfter(backends[0], 0)).length).toBe(2)
})

it(`concurrent publishes, prunes and group changes never deadlock or reuse an offset, seed ${seed}`, async () => {
  const random = new SeededRandom(seed)
  const stream = 'wide'
  const partitions = 4
  await backends[0].call('stream.describe', { changes: [{ stream, partitions, keep: null }], names: [] })
  const given: string[] = []
  let committed = 0
  const any = () => random.integer(0, partitions - 1)
  const raw = () => backends[random.integer(0, 1)] as PostgresBackend
  const publish = async () => {
    const events = Array.from({ length: 5 }, () => ({ ...eventOf('plain'), partition: any() }))
    const { offsets } = await raw().call('stream.publish', {
      stream,
      nonce: `${given.length}-${random.bits()}`,
      resend: false,
      events,
    })
    given.push(...events.map(({ partition }, index) => `${partition}/${offsets?.[index]}`))
  }
  const transact = (client: Client) => async () => {
    await client.query('BEGIN')
    for (let count = 0; count < 3; count += 1) await publishIn(client, 'own', stream, any())
    await client.query('COMMIT')
    committed += 3
  }
  const hold = () =>
    raw().call('stream.group', {
      stream,
      group: 'g',
      changes: [{ kind: 'hold', partition: any(), holder: 'h', leaseMs: 1, epoch: null, from: 'end' }],
    })
  const prune = () =>
    raw().call('stream.prune', { stream, through: null, olderThanMs: null, events: 20, force: true, limit: 50 })
  const works = [publish, publish, publish, hold, prune, prune, ...clients.slice(0, 3).map(transact)]
  await Promise.all(
    works.map(async (work) => {
      for (let round = 0; round < 40; round += 1) await work()
    }),
  )
  expect(new Set(given).size).toBe(given.length)
  const { streams } = await backends[0].call('stream.describe', { changes: [], names: [stream] })
  const ends = streams[0]?.partitions.map(({ end }) => end) ?? []
  expect(ends.reduce((sum, end) => sum + end, 0)).toBe(given.length + committed)
  const health = await Promise.all(backends.map((each) => each.call('store.health', {})))
  expect(health.map(({ details }) => details.repeats)).toEqual([0, 0])
})

it('a consumer can renew and acknowledge while a stalled process holds the stream lock', async () => {
  const [client] = clients as readonly [Client]
  const [raw] = backends
  const hold = { kind: 'hold', partition: 0, holder: 'h', leaseMs: 60_000, epoch: null, from: 'start' } as const
  await raw.call('stream.publish', { stream: STREAM, nonce: 'n', resend: false, events: [eventOf('a')] })
  const { positions } = await raw.call('stream.group', { stream: STREAM, group: 'g', changes: [hold] })
  const epoch = positions[0]?.epoch ?? 0
  await client.query('BEGIN')
  await client.query('SELECT FROM holdfast.stream FOR UPDATE')
  const changes = [{ ...hold, epoch }, { kind: 'ack', partition: 0, offset: 1, epoch } as const]
  const { outcomes } = await raw.call('stream.group', { stream: STREAM, group: 'g', changes })
  await client.query('ROLLBACK')
  expect(outcomes).toEqual(['done', 'done'])
})

it('notifies a waiting consumer when the publishing transaction reports its end', async () => {
  const [client] = clients as readonly [Client]
  let hints = 0
  const stop = backends[1].onJobsFinished(streamHint(STREAM), () => {
    hints += 1
  })
  // The first two hints may be caused by the listener connecting.
  for (const wanted of [1, 2, 3])
    await eventually(async (see) => {
      const ends: (() => void)[] = []
      await client.query('BEGIN')
      await publishIn(client, 'a')
      backends[0].transactional.published(STREAM, [{ partition: 0, offset: null }], (listener) => ends.push(listener))
      await client.query('COMMIT')
      for (const end of ends) end()
      return see(hints) >= wanted
    }, 'a hint')
  stop()
})

it('leaves no row of a deleted stream, and stores no publish that waited for the deletion', async () => {
  const [raw] = backends
  const [client, observer] = clients as [Client, Client]
  const publish = (nonce: string) =>
    raw.call('stream.publish', { stream: STREAM, nonce, resend: false, events: [eventOf(nonce)] })
  const tables = ['stream', 'stream_partition', 'stream_group', 'publish_receipt'].map(
    (table) => `${table} WHERE stream_id = $1`,
  )
  const eventTables = ['event', 'event_waiting'].map((table) => `${table} WHERE partition_id = $2`)
  const counts = [...tables, ...eventTables].map((rows) => `(SELECT count(*)::integer FROM holdfast.${rows})`)
  const [ids] = (
    await client.query(
      'SELECT stream_id, partition_id FROM holdfast.stream_partition ORDER BY partition_id DESC LIMIT 1',
    )
  ).rows
  const countRows = async () =>
    (await client.query(`SELECT ARRAY[${counts.join()}] AS counts`, [ids.stream_id, ids.partition_id])).rows[0].counts
  const blocked = (sessions: number) =>
    eventually(async (see) => {
      const { rows } = await observer.query("SELECT FROM pg_stat_activity WHERE wait_event_type = 'Lock'")
      return see(rows.length) >= sessions
    }, `${sessions} blocked sessions`)
  await publish('a')
  await raw.call('stream.group', { stream: STREAM, group: 'billing', changes: [{ kind: 'join', from: 'start' }] })
  // This lock stops the deletion after it has locked the partition.
  await client.query('BEGIN')
  await client.query('SELECT FROM holdfast.stream_group WHERE stream_id = $1 FOR UPDATE', [ids.stream_id])
  await publishIn(observer, 'waiting')
  expect(await countRows()).toEqual([1, 1, 1, 1, 1, 1])
  const deleting = backends[1].call('stream.delete', { stream: STREAM, limit: 100 })
  await blocked(1)
  const late = publish('late')
  await blocked(2)
  await client.query('COMMIT')
  expect([await deleting, await late]).toEqual([{ more: false }, { offsets: null }])
  expect(await countRows()).toEqual([0, 0, 0, 0, 0, 0])
})
