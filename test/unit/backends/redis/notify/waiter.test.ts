/** Tests the blocking wait: its results, its timeouts, and its recovery after a lost connection. */
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import type { RedisServers } from '#dist/src/backends/redis/connection/servers.js'
import { eventually, within } from '../../../../support/event.ts'
import { failureOf } from '../../../../support/failure-of.ts'
import { open } from '../../../../support/redis/opening.ts'
import { FaultProxy } from '../../../../support/servers/proxy.ts'
import { RedisServer } from '../../../../support/servers/redis-server.ts'
import { startStopwatch } from '../../../../support/stopwatch.ts'

let server: RedisServer
let proxy: FaultProxy
let store: RedisServers

beforeAll(async () => {
  server = await RedisServer.start()
})

afterAll(() => server.stop())

beforeEach(async () => {
  await server.command('FLUSHALL')
  proxy = await FaultProxy.start({ upstream: server.port })
  store = await open(proxy.url)
})

afterEach(async () => {
  await store.close()
  await proxy.close()
})

const waiting = (): Promise<unknown> => eventually(() => store.isWaiting, 'the wait')

/** Returns the next element, retrying the wait until one arrives. */
const next = (): Promise<unknown> => eventually(() => store.pop(['l'], 5000).catch(() => null), 'an element')

describe('a blocking wait', () => {
  test('returns an existing element immediately, and a later element when it arrives', async () => {
    await server.command('RPUSH', 'l', 'first')
    expect(await store.pop(['k', 'l'], 1000)).toEqual({ list: 'l', value: 'first' })
    expect(store.isWaiting).toBe(false)
    const wait = store.pop(['k', 'l'], 5000)
    await waiting()
    await server.command('RPUSH', 'k', 'second')
    expect(await wait).toEqual({ list: 'k', value: 'second' })
    expect(store.isWaiting).toBe(false)
  })

  test.each([0, 1, 50])('returns null after a timeout of %i ms', async (timeoutMs) => {
    expect(await within(store.pop(['l'], timeoutMs), 'the end')).toBeNull()
  })

  test('returns null when the server unblocks it', async () => {
    for (const how of ['TIMEOUT', 'ERROR']) {
      const wait = store.pop(['l'], 5000)
      await waiting()
      await server.command('CLIENT', 'UNBLOCK', await eventually(blockedId, 'the server has the wait'), how)
      expect(await wait).toBeNull()
    }
  })

  test('does not block other calls', async () => {
    const wait = store.pop(['l'], 5000)
    await waiting()
    expect(String(await store.command('PING', '', []))).toBe('PONG')
    await store.command('LPUSH', 'l', ['l', 'x'])
    expect(await wait).toEqual({ list: 'l', value: 'x' })
  })

  test('rejects a second concurrent wait', async () => {
    const wait = store.pop(['l'], 200)
    expect(await failureOf(store.pop(['l'], 200))).toMatchObject({ code: 'INTERNAL' })
    expect(await wait).toBeNull()
  })

  test('rejects when its connection is cut, and the next wait works', async () => {
    const wait = failureOf(store.pop(['l'], 30_000))
    await waiting()
    proxy.reset()
    expect(await wait).toMatchObject({ code: 'STORE_UNAVAILABLE' })
    expect(store.isWaiting).toBe(false)
    const element = next()
    await waiting()
    await server.command('RPUSH', 'l', 'x')
    expect(await element).toEqual({ list: 'l', value: 'x' })
  })

  test('times out two seconds after its own timeout in a blackhole, and drops the connection', async () => {
    // Open the connection first, so that the blackhole starts before the server can end the short wait.
    await server.command('RPUSH', 'l', 'first')
    await next()
    proxy.set('blackhole')
    const startedMs = performance.now()
    const waitedMs = startStopwatch()
    expect(await failureOf(store.pop(['l'], 100))).toMatchObject({ code: 'STORE_TIMEOUT' })
    expect(performance.now() - startedMs).toBeGreaterThan(1500)
    expect(waitedMs()).toBeLessThan(2500)
    proxy.set('pass')
    await server.command('RPUSH', 'l', 'x')
    expect(await next()).toEqual({ list: 'l', value: 'x' })
  })

  test('recovers after a server restart', async () => {
    const wait = failureOf(store.pop(['l'], 30_000))
    await waiting()
    await server.restart()
    expect(await wait).toMatchObject({ code: 'STORE_UNAVAILABLE' })
    const element = next()
    await waiting()
    await server.command('RPUSH', 'l', 'x')
    expect(await element).toEqual({ list: 'l', value: 'x' })
  })

  test('rejects immediately when the store is closed', async () => {
    const wait = failureOf(store.pop(['l'], 30_000))
    await waiting()
    const waitedMs = startStopwatch()
    await store.close()
    expect(await wait).toMatchObject({ code: 'CLOSED' })
    expect(waitedMs()).toBeLessThan(200)
    expect(await failureOf(store.pop(['l'], 100))).toMatchObject({ code: 'CLOSED' })
  })
})

async function blockedId(): Promise<string | undefined> {
  return /id=(\d+) [^\n]*flags=b [^\n]*cmd=blpop/.exec(String(await server.command('CLIENT', 'LIST')))?.[1]
}
