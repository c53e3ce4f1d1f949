/**
 * Tests a Cluster with network faults on one node. Calls to that node fail in time, and calls to other nodes continue.
 */
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest'
import type { RedisServers } from '#dist/src/backends/redis/connection/servers.js'
import { slotOf } from '#dist/src/backends/redis/connection/slot-map.js'
import { parseRedisUrl } from '#dist/src/backends/redis/connection/url.js'
import { eventually } from '../../../support/event.ts'
import { failureOf } from '../../../support/failure-of.ts'
import { INCREMENT, open } from '../../../support/redis/opening.ts'
import { FaultProxy } from '../../../support/servers/proxy.ts'
import type { RedisServer } from '../../../support/servers/redis-server.ts'
import { startStopwatch } from '../../../support/stopwatch.ts'
import { startThreeNodes, type ThreeNodes } from './three-nodes.ts'

// Guarantees: D2.

const CALL_MS = 400
const KEY = '{a}n'
const OTHERS = ['{b}n', '{c}n']

let cluster: ThreeNodes
let owner: RedisServer
let proxy: FaultProxy
let store: RedisServers

beforeAll(async () => {
  cluster = await startThreeNodes()
  owner = await cluster.ownerOf(slotOf(KEY))
})

afterAll(() => cluster.stop())

beforeEach(async () => {
  proxy = await FaultProxy.start({ upstream: owner.port })
  const location = parseRedisUrl(cluster.url)
  const natMap = { [`127.0.0.1:${owner.port}`]: { host: '127.0.0.1', port: proxy.port } }
  store = await open({ ...location, driver: { natMap } }, { callTimeoutMs: CALL_MS })
  await owner.command('DEL', KEY)
})

afterEach(async () => {
  await store.close()
  await proxy.close()
})

const increment = (key = KEY): Promise<unknown> => store.run(INCREMENT, [key], [])

const healed = (): Promise<unknown> => eventually(() => increment().catch(() => null), 'a call that comes through')

test("reports outcome 'unknown' for a cut reply and does not resend the call", async () => {
  await increment()
  proxy.set({ mode: 'cutReply', times: 1 })
  expect(await failureOf(increment())).toMatchObject({ code: 'STORE_UNAVAILABLE', outcome: 'unknown' })
  expect(await healed()).toBe(3)
})

test.each(['blackhole', 'stall'] as const)('delays only the calls to a node that is in a %s', async (fault) => {
  await increment()
  proxy.set(fault)
  const failure = failureOf(increment())
  const others = Promise.all(OTHERS.map(increment))
  expect(await Promise.race([failure, others.then(() => 'the other nodes answer')])).toBe('the other nodes answer')
  expect(await failure).toMatchObject({ code: 'STORE_TIMEOUT', outcome: 'unknown' })
  // From now on no call is sent to that node, so the outcome is 'notDone'.
  for (let call = 0; call < 3; call += 1) {
    const { code, outcome } = await failureOf(increment())
    expect([code, outcome]).toEqual(['STORE_UNAVAILABLE', 'notDone'])
    await Promise.all(OTHERS.map(increment))
  }
  proxy.set('pass')
  await healed()
})

test('reconnects to a node that refused connections', async () => {
  await increment()
  proxy.set('refuse')
  proxy.reset()
  await eventually(async (see) => see((await failureOf(increment())).outcome) === 'notDone', 'the loss')
  await Promise.all(OTHERS.map(increment))
  proxy.set('pass')
  expect(await healed()).toBe(2)
})

test('rejects a blocking wait on a hanging node when the store closes', async () => {
  const wait = failureOf(store.pop(['{a}l'], 30_000))
  await eventually(() => store.isWaiting, 'the wait')
  proxy.set('blackhole')
  const call = failureOf(increment())
  const waitedMs = startStopwatch()
  await store.close()
  expect(waitedMs()).toBeLessThan(200)
  expect(await wait).toMatchObject({ code: 'CLOSED' })
  expect(await call).toMatchObject({ outcome: 'unknown' })
})
