/**
 * Tests calls over a failing network. Each call settles in time, reports its possible outcome, and is never sent twice.
 */
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import type { RedisServers } from '#dist/src/backends/redis/connection/servers.js'
import { eventually } from '../../../support/event.ts'
import { failureOf } from '../../../support/failure-of.ts'
import { ECHO, INCREMENT, open } from '../../../support/redis/opening.ts'
import { FaultProxy } from '../../../support/servers/proxy.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'
import { startStopwatch } from '../../../support/stopwatch.ts'

// Guarantees: D2.

const CALL_MS = 300
/** The call timeout of tests in which no call may time out. */
const LONG_CALL_MS = 10_000

let server: RedisServer
let proxy: FaultProxy

beforeAll(async () => {
  server = await RedisServer.start()
})

afterAll(() => server.stop())

beforeEach(async () => {
  await server.command('FLUSHALL')
  proxy = await FaultProxy.start({ upstream: server.port })
})

afterEach(() => proxy.close())

const connect = (callTimeoutMs = CALL_MS): Promise<RedisServers> => open(proxy.url, { callTimeoutMs })

const count = async (key = 'n'): Promise<number> => Number((await server.command('GET', key)) ?? 0)

const increment = (servers: RedisServers): Promise<unknown> => servers.run(INCREMENT, ['n'], [])

/** Resolves once a call succeeds again. */
const healed = (servers: RedisServers): Promise<unknown> =>
  eventually(() => servers.run(ECHO, ['n'], ['back']).catch(() => null), 'a call that comes through')

describe('a call', () => {
  test("runs once and has outcome 'unknown' if its reply is cut", async () => {
    const servers = await connect(LONG_CALL_MS)
    await increment(servers)
    proxy.set({ mode: 'cutReply', times: 1 })
    expect(await failureOf(increment(servers))).toMatchObject({ code: 'STORE_UNAVAILABLE', outcome: 'unknown' })
    await healed(servers)
    expect(await count()).toBe(2)
  })

  test('times out without running if its request is lost', async () => {
    const servers = await connect()
    await increment(servers)
    proxy.set({ mode: 'dropRequests', times: 1 })
    const waitedMs = startStopwatch()
    expect(await failureOf(increment(servers))).toMatchObject({ code: 'STORE_TIMEOUT', outcome: 'unknown' })
    expect(waitedMs()).toBeLessThan(CALL_MS * 2)
    await healed(servers)
    expect(await count()).toBe(1)
  })

  test('times out and is not resent if its reply is lost', async () => {
    const servers = await connect()
    await increment(servers)
    proxy.set({ mode: 'dropReplies', times: 1 })
    expect(await failureOf(increment(servers))).toMatchObject({ code: 'STORE_TIMEOUT', outcome: 'unknown' })
    await healed(servers)
    expect(await count()).toBe(2)
  })

  test('is not sent a third time if the EVAL after NOSCRIPT loses its reply', async () => {
    const servers = await connect(LONG_CALL_MS)
    proxy.set({ mode: 'cutReply', times: 1, when: (piece) => piece.includes('EVAL\r\n') })
    await server.command('SCRIPT', 'FLUSH')
    expect(await failureOf(increment(servers))).toMatchObject({ outcome: 'unknown' })
    await healed(servers)
    expect(await count()).toBe(1)
  })

  test.each(['blackhole', 'stall'] as const)(
    'fails at its deadline in a %s, as do all concurrent calls',
    async (fault) => {
      const servers = await connect()
      await increment(servers)
      proxy.set(fault)
      const waitedMs = startStopwatch()
      const failures = await Promise.all(Array.from({ length: 50 }, () => failureOf(increment(servers))))
      expect(waitedMs()).toBeLessThan(CALL_MS * 3)
      expect(new Set(failures.map(({ outcome }) => outcome))).toEqual(new Set(['unknown']))
      expect(failures[0]).toMatchObject({ code: 'STORE_TIMEOUT' })
      proxy.set('pass')
      await healed(servers)
    },
  )

  test("fails immediately with outcome 'notDone' while disconnected", async () => {
    const servers = await connect()
    proxy.set('refuse')
    proxy.reset()
    await eventually(async (see) => see((await failureOf(increment(servers))).outcome) === 'notDone', 'the loss')
    const waitedMs = startStopwatch()
    expect(await failureOf(increment(servers))).toMatchObject({ code: 'STORE_UNAVAILABLE', outcome: 'notDone' })
    expect(waitedMs()).toBeLessThan(50)
    proxy.set('pass')
    await healed(servers)
    expect(await count()).toBe(0)
  })

  test("gets its own reply after an earlier call's reply was late", async () => {
    const servers = await connect()
    const late = failureOf(
      (async () => {
        proxy.set({ mode: 'delay', ms: CALL_MS * 1.2 })
        return servers.run(ECHO, ['n'], ['late'])
      })(),
    )
    expect(await late).toMatchObject({ code: 'STORE_TIMEOUT' })
    proxy.set('pass')
    await healed(servers)
    // The timed-out connection was replaced, so its late reply cannot be mismatched.
    expect(proxy.counters.accepted).toBe(2)
    for (let number = 0; number < 20; number += 1)
      expect(String(await servers.run(ECHO, ['n'], [number]))).toBe(String(number))
  })

  test('gets its own reply among many concurrent calls on a slow network', async () => {
    const servers = await connect(LONG_CALL_MS)
    proxy.set({ mode: 'delay', ms: 20, jitterMs: 60 })
    const replies = await Promise.all(Array.from({ length: 200 }, (_, number) => servers.run(ECHO, ['n'], [number])))
    expect(replies.map(Number)).toEqual(Array.from({ length: 200 }, (_, number) => number))
  })

  test('succeeds if the reply arrived in time while the event loop was blocked past the deadline', async () => {
    // Bypass the proxy, because blocking this process would block the proxy too.
    const servers = await open(server.url, { callTimeoutMs: CALL_MS })
    const reply = servers.run(ECHO, ['n'], ['here'])
    const untilMs = performance.now() + CALL_MS * 1.5
    while (performance.now() < untilMs);
    expect(String(await reply)).toBe('here')
  })

  test("has outcome 'notDone' or 'unknown' after the server half-closes the connection", async () => {
    const servers = await connect(LONG_CALL_MS)
    await increment(servers)
    proxy.set('halfClose')
    await increment(servers)
    const { code, outcome } = await failureOf(increment(servers))
    expect(code).toBe('STORE_UNAVAILABLE')
    proxy.set('pass')
    await healed(servers)
    expect(outcome === 'notDone' ? [2] : [2, 3]).toContain(await count())
  })
})

test('neither duplicates nor loses calls on a flapping connection', async () => {
  const servers = await connect()
  proxy.set({ mode: 'flapping', upMs: 30, downMs: 30 })
  let done = 0
  let open = 0
  const caller = async (): Promise<void> => {
    for (let call = 0; call < 100; call += 1) {
      const outcome = await increment(servers).then(
        () => 'done',
        (error: { details: { outcome: string } }) => error.details.outcome,
      )
      if (outcome === 'done') done += 1
      else if (outcome === 'unknown') open += 1
      else await new Promise(setImmediate)
    }
  }
  await Promise.all(Array.from({ length: 20 }, caller))
  proxy.set('pass')
  await healed(servers)
  const runs = await count()
  expect(runs).toBeGreaterThanOrEqual(done)
  expect(runs).toBeLessThanOrEqual(done + open)
  expect(proxy.counters.accepted).toBeGreaterThan(1)
  expect(proxy.connections).toBe(1)
})

test('backs off while connections are refused', async () => {
  const servers = await connect()
  proxy.set('refuse')
  proxy.reset()
  await eventually((see) => see(proxy.counters.refused) >= 6, 'six tries')
  const startedMs = performance.now()
  const before = proxy.counters.refused
  await eventually(() => performance.now() - startedMs > 500, 'half a second')
  expect(proxy.counters.refused - before).toBeLessThan(10)
  proxy.set('pass')
  await healed(servers)
})
