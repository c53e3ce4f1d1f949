/** Tests the rotation table of both SQL stores with more keys and jobs than one batch of a claim handles. */
import { randomBytes } from 'node:crypto'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { ClaimedJob, KeyChange, PolicyChange } from '#dist/src/backends/protocol/index.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import { openBackend } from '../../../support/postgres/support.ts'
import { claimResultOf, complete, definition, release } from '../../../support/protocol.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { openStore } from '../../../support/sqlite/support.ts'

interface Opened {
  readonly backend: Backend
  /** Counts this namespace's rows in a table. */
  count(table: string): Promise<number>
  /** Leaves the parked jobs as releases before 0.7.0 stored them under `maxPerKey`. */
  forgetKeys(): unknown
  close(): unknown
}

let server: PostgresServer
beforeAll(async () => {
  server = await PostgresServer.start({ settings: { fsync: 'off' } })
})
afterAll(() => server.stop())

async function openPostgres(): Promise<Opened> {
  const namespace = `keys-${randomBytes(6).toString('hex')}`
  const backend = await openBackend(server.url, namespace)
  const from = (table: string): string => `holdfast.${table} JOIN holdfast.namespace USING (namespace_id)`
  const count = async (table: string): Promise<number> =>
    Number((await server.query(`SELECT count(*) AS n FROM ${from(table)} WHERE name = '${namespace}'`))[0]?.n)
  const forgetKeys = () =>
    server.query(
      'WITH keys AS (DELETE FROM holdfast.key_state) UPDATE holdfast.queue_policy SET by_key = false, is_rescanning = false',
    )
  return { backend, count, forgetKeys, close: () => backend.close() }
}

async function openSqlite(): Promise<Opened> {
  const store = openStore()
  const call: Backend['call'] = async (type, request) => store.call(type, request)
  const count = async (table: string): Promise<number> =>
    Number(store.connection.database.prepare(`SELECT count(*) FROM holdfast_${table}`).pluck().get())
  const forgetKeys = () =>
    store.connection.database.exec(
      'DELETE FROM holdfast_key_state; UPDATE holdfast_queue_policy SET by_key = 0, is_rescanning = 0',
    )
  return { backend: { call } as Backend, count, forgetKeys, close: () => store.close() }
}

const names = (count: number): string[] => Array.from({ length: count }, (_, index) => `k${index}`)
const times = <T>(count: number, value: T): T[] => Array.from({ length: count }, () => value)

describe.each([
  ['SQLite', openSqlite],
  ['PostgreSQL', openPostgres],
])('%s', (_, open) => {
  let store: Opened
  const keyOf = new Map<string, string | null>()
  beforeEach(async () => {
    store = await open()
    return () => store.close()
  })

  const queue = 'default'
  const setPolicy = (change: Omit<PolicyChange, 'queue'>) =>
    store.backend.call('queue.policy', { changes: [{ queue, ...change }] })
  const setKeys = (changes: readonly KeyChange[]) => store.backend.call('key.change', { queue, changes })
  const keysOf = (jobs: readonly ClaimedJob[]) => jobs.map(({ id }) => keyOf.get(id))
  const ack = (acks: readonly ReturnType<typeof complete>[]) =>
    store.backend.call('job.ackAndClaim', { acks, claims: [], resend: false })

  async function add(keys: readonly (string | null)[], fields = (_: number): Partial<JobDefinition> => ({})) {
    const jobs = keys.map((concurrencyKey, index) => definition({ concurrencyKey, ...fields(index) }))
    for (const { id, concurrencyKey } of jobs) keyOf.set(id, concurrencyKey)
    await store.backend.call('job.enqueue', { jobs, resend: false })
    return jobs
  }

  /** Claims until the store reports that there is nothing more. */
  async function drain(limit: number, types?: readonly string[]): Promise<ClaimedJob[]> {
    const all: ClaimedJob[] = []
    for (let more = true, claims = 0; more; claims += 1) {
      expect(claims).toBeLessThan(200)
      const result = await claimResultOf(store.backend, { limit, ...(types && { types }) })
      all.push(...result.jobs)
      more = result.more && (result.jobs.length > 0 || result.throttled === undefined)
    }
    return all
  }

  async function maintain(): Promise<void> {
    while ((await store.backend.call('store.maintain', { limit: 1_000, deadRetentionMs: null })).more);
  }

  it('serves each of 600 keys once per round', async () => {
    await setPolicy({ fair: true })
    await add(names(600).flatMap((key) => [key, key]))
    const served = keysOf(await drain(70))
    expect(served).toHaveLength(1_200)
    expect(new Set(served.slice(0, 600)).size).toBeGreaterThan(450)
    expect(await store.count('key_state')).toBe(0)
    expect(await store.count('key_hint')).toBe(0)
  })

  it('keeps the order of the rotation across claims while keys run out of jobs', async () => {
    await setPolicy({ fair: true })
    const rounds = [0, 1, 2, 3].flatMap((round) => names(20).filter((_, index) => index % 5 >= round))
    await add(rounds)
    expect(keysOf(await drain(7))).toEqual(rounds)
  })

  it('serves a retry before a backlog of jobs without a key', async () => {
    await setPolicy({ fair: true })
    await add(['a', ...times(3_000, null)])
    const { jobs } = await claimResultOf(store.backend, { limit: 1 })
    expect(keysOf(jobs)).toEqual(['a'])
    await ack(jobs.map(release))
    expect(keysOf((await claimResultOf(store.backend, { limit: 2 })).jobs).sort()).toEqual(['a', null])
  })

  it('indexes a backlog in batches when fair is turned on, and restores run order when it is turned off', async () => {
    const jobs = await add([...times(2_500, 'a'), null, 'b', null, 'b'])
    expect((await setPolicy({ fair: true })).isIndexing).toBe(true)
    while ((await setPolicy({ fair: true })).isIndexing);
    const first = (await claimResultOf(store.backend, { limit: 3 })).jobs
    expect(keysOf(first)).toEqual(['a', null, 'b'])
    await setPolicy({ fair: false })
    const taken = new Set(first.map(({ id }) => id))
    const rest = await drain(500)
    expect(rest.map(({ id }) => id)).toEqual(jobs.map(({ id }) => id).filter((id) => !taken.has(id)))
    await maintain()
    expect([
      await store.count('queue_policy'),
      await store.count('enqueue_limiter'),
      await store.count('key_state'),
    ]).toEqual([0, 0, 0])
  })

  it('starts no job of a paused key, and keeps run order across 400 resumed keys', async () => {
    const keys = names(400)
    await setKeys(keys.map((key) => ({ key, paused: true })))
    const jobs = await add([...keys, ...keys, ...keys, 'free'], (index) => ({ priority: index % 7 }))
    expect(keysOf(await drain(50))).toEqual(['free'])
    const late = await add([null, 'k3'], () => ({ priority: 3 }))
    await setKeys(keys.map((key) => ({ key, paused: false })))
    const expected = [...jobs.slice(0, -1), ...late].sort((a, b) => b.priority - a.priority)
    expect((await drain(90)).map(({ id }) => id)).toEqual(expected.map(({ id }) => id))
  })

  it('finds the jobs that were parked under maxPerKey before a key got an override', async () => {
    await setPolicy({ maxPerKey: 1 })
    await add(names(300).flatMap((key) => [key, key]))
    const first = await drain(300)
    await drain(300)
    expect(first).toHaveLength(300)
    await setKeys([{ key: 'other', weight: 2 }])
    await ack(first.map((job) => complete(job)))
    expect(await drain(100)).toHaveLength(300)
  })

  it('starts the jobs that an earlier release parked before later jobs with their keys', async () => {
    await setPolicy({ maxPerKey: 1 })
    await add(names(600))
    const parked = await add(names(600))
    // Only keys that the first batch of the scan does not reach get a free slot.
    const isFreed = ({ id }: { readonly id: string }): boolean => keyOf.get(id)?.startsWith('k9') === true
    await ack((await drain(250)).filter(isFreed).map((job) => complete(job)))
    await store.forgetKeys()
    await add(['k99'])
    const started = (await drain(250)).map(({ id }) => id)
    expect(started.sort()).toEqual(
      parked
        .filter(isFreed)
        .map(({ id }) => id)
        .sort(),
    )
  })

  it('applies key limits to jobs that were deferred for another worker', async () => {
    await setPolicy({ fair: true, maxPerKey: 2 })
    await add([...times(1_500, 'a'), 'b', null], (index) => ({ type: index === 1_500 ? 'mine' : 'theirs' }))
    expect(keysOf((await claimResultOf(store.backend, { limit: 1, types: ['mine'] })).jobs)).toEqual(['b'])
    expect(await drain(10, ['mine'])).toEqual([])
    expect(keysOf(await drain(10, ['theirs'])).sort()).toEqual(['a', 'a', null])
  })

  it('lists, pauses and resumes a key whose jobs were deferred for another worker', async () => {
    await setPolicy({ fair: true })
    await add(['a', 'a', 'b', 'a'], (index) => ({ type: index < 3 ? 'x' : 'y' }))
    expect(await drain(10, ['mine'])).toEqual([])
    const { keys } = await store.backend.call('key.list', { queue, keys: null, limit: 10, cursor: null })
    expect(keys.map(({ key, waiting }) => `${key} ${waiting}`)).toEqual(['a 3', 'b 1'])
    await setKeys([{ key: 'a', paused: true }])
    expect(keysOf(await drain(10))).toEqual(['b'])
    await setKeys([{ key: 'a', paused: false }])
    expect(keysOf(await drain(10, ['x']))).toEqual(['a', 'a'])
  })

  it('removes the state of keys whose jobs were cancelled, without a claim', async () => {
    await setPolicy({ fair: true })
    const ids = (await add(names(300))).map(({ id }) => id)
    await maintain()
    expect(await store.count('key_state')).toBe(300)
    await store.backend.call('job.cancel', { ids, force: false, retentionMs: 0 })
    for (let run = 0; run < 3; run += 1) await maintain()
    expect(await store.count('key_state')).toBe(0)
  })
})
