/**
 * Tests dependencies under concurrency: there are no deadlocks, and an application transaction never blocks a parent.
 */
import { randomBytes } from 'node:crypto'
import type { Client } from 'pg'
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest'
import type { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import type { ClaimedJob, Dependency } from '#dist/src/backends/protocol/index.js'
import { awaitSteps } from '#dist/src/backends/transactional.js'
import {
  due,
  notificationsFrom,
  notifyAll,
  notifyChild,
  putAfter,
  registerChild,
} from '../../../support/dependencies.ts'
import { eventually } from '../../../support/event.ts'
import { openBackend } from '../../../support/postgres/support.ts'
import { claim, claimOne, complete, definition, put } from '../../../support/protocol.ts'
import { seed } from '../../../support/seeds.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { SeededRandom } from '../../../support/simulation/random.ts'

let server: PostgresServer
let admin: Client
let backends: readonly [PostgresBackend, PostgresBackend, PostgresBackend]
beforeAll(async () => {
  server = await PostgresServer.start({ settings: { fsync: 'off' } })
  admin = await server.connect()
})
afterAll(async () => {
  await admin.end()
  await server.stop()
})
beforeEach(async () => {
  const namespace = `waiting-${randomBytes(6).toString('hex')}`
  const open = (): Promise<PostgresBackend> => openBackend(server.url, namespace)
  backends = [await open(), await open(), await open()]
  return () => Promise.all(backends.map((each) => each.close()))
})

const turn = (raw: PostgresBackend, jobs: readonly ClaimedJob[]) =>
  raw.call('job.ackAndClaim', { acks: jobs.map((job) => complete(job)), claims: [], resend: false })

it('releases a child whose last two parents complete at the same moment on different connections', async () => {
  const [raw, other] = backends
  const parents = [await put(raw), await put(raw)]
  const child = definition({ after: { parents: parents.map(({ id }) => id), onFailure: 'cancel' } })
  for (const { id } of parents) await registerChild(raw, id, child.id)
  await raw.call('job.enqueue', { jobs: [child] })
  const [first, second] = [await claimOne(raw), await claimOne(raw)]
  await admin.query('BEGIN')
  await admin.query('SELECT FROM holdfast.job WHERE id = $1 FOR UPDATE', [child.id])
  const acks = Promise.all([turn(raw, [first]), turn(other, [second])])
  await eventually(
    async (see) => see((await server.query('SELECT FROM pg_locks WHERE NOT granted')).length) === 2,
    'both acks',
  )
  await admin.query('COMMIT')
  await acks
  expect((await claim(raw)).map(({ id }) => id)).toEqual([child.id])
})

it('a child committed late does not block its parent, and polls for the outcome', async () => {
  const [raw] = backends
  const parent = await put(raw)
  const child = definition({ after: { parents: [parent.id], onFailure: 'cancel' } })
  await registerChild(raw, parent.id, child.id)
  await admin.query('BEGIN')
  await awaitSteps(raw.transactional.enqueue(child), async (text, values) => (await admin.query(text, values)).rows)
  const { finishedParents = [] } = await turn(raw, [await claimOne(raw)])
  expect(finishedParents).toMatchObject([{ parent: parent.id, children: [child.id] }])
  // The notification cannot see the uncommitted child, and does not wait for it.
  expect(await notifyChild(raw, parent.id, child.id, 'completed')).toBe('gone')
  expect((await due(raw, { notified: finishedParents })).pendingParents).toEqual([])
  await admin.query('COMMIT')
  await admin.query('UPDATE holdfast.child SET poll_at = 1 WHERE id = $1', [child.id])
  expect((await due(raw)).polls).toEqual([{ child: child.id, parents: [parent.id] }])
  expect(await registerChild(raw, parent.id, child.id)).toEqual({ state: 'completed', isResolvedByReplay: false })
  expect(await notifyChild(raw, parent.id, child.id, 'completed')).toBe('released')
})

it('registering, finishing, notifying and confirming in different orders never deadlocks', async () => {
  const random = new SeededRandom(seed)
  const shuffled = <T>(all: readonly T[]): readonly T[] =>
    all
      .map((each) => ({ each, at: random.next() }))
      .sort((a, b) => a.at - b.at)
      .map(({ each }) => each)
  const [first, second, third] = backends
  for (let round = 0; round < 10; round += 1) {
    const parents = Array.from({ length: 100 }, () => definition())
    await first.call('job.enqueue', { jobs: parents })
    const leases = await claim(first, { limit: 100 })
    const children = Array.from({ length: 3 }, () =>
      definition({ after: { parents: parents.map(({ id }) => id), onFailure: 'run' } }),
    )
    const dependenciesOf = (): readonly Dependency[] =>
      shuffled(parents.flatMap(({ id }) => children.map((child) => ({ parent: id, child: child.id }))))
    const make = (raw: PostgresBackend) => raw.call('dependency.create', { dependencies: dependenciesOf() })
    const [, , { finishedParents = [] }] = await Promise.all([make(second), make(third), turn(first, shuffled(leases))])
    await second.call('job.enqueue', { jobs: children })
    const { parents: standings } = await second.call('dependency.create', { dependencies: dependenciesOf() })
    expect({ seed, open: standings.filter((each) => each?.state !== 'completed') }).toEqual({ seed, open: [] })
    const notifications = dependenciesOf().map(({ parent, child }) => ({
      parent,
      state: 'completed' as const,
      isResolvedByReplay: false,
      children: [child],
    }))
    await Promise.all(backends.map((raw) => notifyAll(raw, shuffled(notifications).flatMap(notificationsFrom))))
    await Promise.all(backends.map((raw) => due(raw, { notified: shuffled(notifications) })))
    const { states } = await first.call('job.states', { ids: children.map(({ id }) => id) })
    expect({ seed, states, ended: finishedParents.length <= 100 }).toEqual({
      seed,
      states: ['queued', 'queued', 'queued'],
      ended: true,
    })
    await turn(first, await claim(first, { limit: 3 }))
  }
  const [row] = await server.query('SELECT sum(deadlocks)::int AS n FROM pg_stat_database')
  expect({ seed, deadlocks: row?.n }).toEqual({ seed, deadlocks: 0 })
})

it("registering children under several parents holds no parent's lock while waiting for another", async () => {
  const [raw] = backends
  const parents = [await put(raw), await put(raw)] as const
  const lock = (index: 0 | 1, how = '') =>
    admin.query(`SELECT FROM holdfast.job WHERE id = $1 FOR UPDATE ${how}`, [parents[index].id])
  await admin.query('BEGIN')
  await lock(1)
  const dependencies = parents.map(({ id }) => ({ parent: id, child: definition().id }))
  const made = raw.call('dependency.create', { dependencies })
  await eventually(async () => {
    const [row] = await server.query("SELECT count(*)::int AS n FROM pg_stat_activity WHERE wait_event_type = 'Lock'")
    return row?.n === 1
  }, 'dependency.create waits for the lock')
  expect((await lock(0, 'NOWAIT')).rowCount).toBe(1)
  await admin.query('COMMIT')
  expect((await made).parents.map((each) => each?.state)).toEqual(['queued', 'queued'])
})

it("a parent's record leaves its daily partition while it has children, and expires individually afterwards", async () => {
  const [raw] = backends
  const week = 7 * 86_400_000
  const parent = await put(raw)
  const acks = [{ ...complete(await claimOne(raw)), retentionMs: week }]
  await raw.call('job.ackAndClaim', { acks, claims: [], resend: false })
  const dayOf = async (): Promise<readonly unknown[]> => {
    const { rows } = await admin.query('SELECT expiry_day, keep_until FROM holdfast.archive WHERE id = $1', [parent.id])
    return [rows[0].expiry_day > 0, rows[0].keep_until !== null]
  }
  expect(await dayOf()).toEqual([true, true])
  await putAfter(raw, [parent])
  expect(await dayOf()).toEqual([false, false])
  await due(raw, { forget: [parent.id] })
  expect(await dayOf()).toEqual([false, true])
})
