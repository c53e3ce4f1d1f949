/**
 * Tests schedules on Redis, where a schedule and its jobs are in different slots. Each job is enqueued once even if a
 * process dies while firing the tick.
 */
import { randomBytes } from 'node:crypto'
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest'
import type { RedisBackend } from '#dist/src/backends/redis/backend.js'
import { loadCatalog } from '#dist/src/lua/catalog.js'
import { ServerClock } from '../../../support/clock/server-clock.ts'
import { announce, claimOne, complete, heartbeatOf, sendAck } from '../../../support/protocol.ts'
import { miscounts } from '../../../support/redis/stage.ts'
import { openBackend } from '../../../support/redis/support.ts'
import { FaultProxy } from '../../../support/servers/proxy.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'
import { changeSchedules, jobOf } from '../../../support/ticks.ts'
import { type Place, severAt } from '../scenario/sever.ts'

let clock: ServerClock
let server: RedisServer
let proxy: FaultProxy
let namespace: string
let raw: RedisBackend

beforeAll(async () => {
  clock = await ServerClock.make()
  server = await RedisServer.start({ env: clock.env })
  proxy = await FaultProxy.start({ upstream: server.port })
  // Otherwise the first lost reply of a tick would be NOSCRIPT.
  await server.command('SCRIPT', 'LOAD', loadCatalog().schedule_change.source)
})
afterAll(async () => {
  await proxy.close()
  await server.stop()
  await clock.remove()
})
beforeEach(async () => {
  namespace = `schedule-${randomBytes(6).toString('hex')}`
  raw = await openBackend(server.url, namespace)
  return () => raw.close()
})

const has =
  (role: string, other = 'nothing') =>
  (request: Buffer): boolean =>
    request.includes(`:${role}\r`) && !request.includes(`:${other}\r`)
/** The three requests that fire a tick, identified by their keys. */
const STEPS = {
  change: { nth: 1, counts: has('schedule_ids') },
  enqueue: { nth: 1, counts: has('fifo') },
  confirm: { nth: 1, counts: has('schedule_jobs', 'schedule_ids') },
} satisfies Record<string, Place>

const first = { revision: 'r1', checkAt: null, body: '1' }
const tick = {
  ...{ id: 'a', from: 'r1', to: { revision: 'r2', checkAt: null, body: '2' } },
  jobs: [jobOf('a', 1, { payload: Uint8Array.of(0, 200, 10) })],
}
const ids = tick.jobs.map(({ id }) => id)

const stateOf = async () => (await raw.call('job.states', { ids })).states[0]
const look = () => raw.call('schedule.list', { due: true, after: null, limit: 10 })
const nextInMs = async () => ((await announce(raw, [heartbeatOf('w')])) as { scheduleInMs?: number }).scheduleInMs

/** Fires the tick in a simulated process that dies when the given request or its reply is lost. */
async function fireAndDie(step: keyof typeof STEPS, lost: 'request' | 'reply'): Promise<void> {
  await changeSchedules(raw, { id: 'a', from: null, to: first })
  const dying = await openBackend(proxy.url, namespace)
  severAt(proxy, STEPS[step], lost)
  await changeSchedules(dying, tick).catch(() => {})
  proxy.set('pass')
  await dying.close()
}

it.each([
  ['change', 'request', 'r1', null, undefined],
  ['change', 'reply', 'r2', null, 'queued'],
  ['enqueue', 'request', 'r2', null, 'queued'],
  ['enqueue', 'reply', 'r2', 'queued', 'queued'],
  ['confirm', 'request', 'r2', 'queued', 'queued'],
  ['confirm', 'reply', 'r2', 'queued', undefined],
] as const)(
  'stays consistent when a process dies at the %s step with its %s lost',
  async (step, lost, revision, state, left) => {
    await fireAndDie(step, lost)
    const { schedules } = await raw.call('schedule.list', { due: false, after: null, limit: 10 })
    expect([schedules[0]?.revision, await stateOf()]).toEqual([revision, state])
    if (left === undefined) expect(await nextInMs()).toBeUndefined()
    else expect(await nextInMs()).toBeLessThanOrEqual(10_000)
    // Other processes do not take over the pending jobs until 10 s have passed.
    await look()
    expect(await stateOf()).toBe(state)
    if (state === 'queued') expect(await sendAck(raw, complete(await claimOne(raw)))).toBe('applied')
    clock.advance(10_001)
    if (left !== undefined) expect(await nextInMs()).toBe(0)
    await look()
    expect(await nextInMs()).toBeUndefined()
    expect(await stateOf()).toBe(state === 'queued' ? 'completed' : (left ?? null))
    if (state === null && left !== undefined) expect((await claimOne(raw)).payload).toEqual(tick.jobs[0]?.payload)
    expect(await miscounts(server, namespace)).toEqual([])
  },
)

it('enqueues pending jobs immediately when the change is resent, and not again after they are gone', async () => {
  await fireAndDie('change', 'reply')
  expect(await changeSchedules(raw, tick)).toEqual(['applied'])
  expect(await stateOf()).toBe('queued')
  await sendAck(raw, { ...complete(await claimOne(raw)), retentionMs: 0 })
  expect(await changeSchedules(raw, tick)).toEqual(['applied'])
  expect([await stateOf(), await nextInMs()]).toEqual([null, undefined])
})

it('rejects the next tick until the jobs of the previous tick are enqueued', async () => {
  await fireAndDie('change', 'reply')
  const next = { id: 'a', from: 'r2', to: { ...first, revision: 'r3' }, jobs: [jobOf('a', 2)] }
  expect(await changeSchedules(raw, next)).toEqual(['refused'])
  expect(await stateOf()).toBeNull()
  await raw.call('schedule.list', { ids: ['a'], due: false, after: null, limit: 1 })
  expect(await stateOf()).toBe('queued')
  expect(await changeSchedules(raw, next)).toEqual(['applied'])
})

it('skips unreadable pending jobs and still lists other due schedules', async () => {
  await fireAndDie('enqueue', 'request')
  const jobs = `hf:{${namespace}}:schedule_jobs`
  const [field = ''] = (await server.command('HKEYS', jobs)) as string[]
  await server.command('HSET', jobs, field, '[{')
  clock.advance(10_001)
  await changeSchedules(raw, { id: 'b', from: null, to: { ...first, checkAt: 1 } })
  expect((await look()).schedules.map(({ id }) => id)).toEqual(['b'])
  expect(await server.command('HGET', jobs, field)).toBe('[{')
})
