/** Tests that a closed store, or a failed open, leaves no connection, timer or unhandled rejection behind. */
import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { Redis } from 'ioredis'
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test } from 'vitest'
import { locationOfClient } from '#dist/src/backends/redis/connection/client-location.js'
import { openServers } from '#dist/src/backends/redis/connection/connect.js'
import { systemClock } from '#dist/src/core/clock.js'
import { systemRandom } from '#dist/src/core/random.js'
import { eventually, within } from '../../../../support/event.ts'
import { failureOf } from '../../../../support/failure-of.ts'
import { INCREMENT, open } from '../../../../support/redis/opening.ts'
import { FaultProxy } from '../../../../support/servers/proxy.ts'
import { RedisServer } from '../../../../support/servers/redis-server.ts'
import { startStopwatch } from '../../../../support/stopwatch.ts'

let server: RedisServer
const proxies: FaultProxy[] = []

beforeAll(async () => {
  server = await RedisServer.start()
})

afterAll(() => server.stop())

afterEach(async () => {
  await Promise.all(proxies.splice(0).map((proxy) => proxy.close()))
})

async function startProxy(): Promise<FaultProxy> {
  const proxy = await FaultProxy.start({ upstream: server.port })
  proxies.push(proxy)
  return proxy
}

const connections = async (): Promise<number> =>
  String(await server.command('CLIENT', 'LIST')).split('name=holdfast:').length - 1

test('leaves no connection after 1,000 opens and closes', async () => {
  for (let round = 0; round < 50; round += 1) {
    const stores = await Promise.all(Array.from({ length: 20 }, () => open(server.url)))
    await Promise.all(
      stores.map(async (store, index) => {
        if (index % 4 === 0) store.pop(['l'], 30_000).catch(() => {})
        await store.close()
      }),
    )
  }
  await eventually(async (see) => see(await connections()) === 0, 'no connection left')
})

test.each(['blackhole', 'stall'] as const)('closes promptly during a %s and rejects pending calls', async (fault) => {
  const proxy = await startProxy()
  const store = await open(proxy.url)
  const wait = failureOf(store.pop(['l'], 30_000))
  await eventually(() => store.isWaiting, 'the wait')
  proxy.set(fault)
  const call = failureOf(store.run(INCREMENT, ['n'], []))
  const waitedMs = startStopwatch()
  await store.close()
  expect(waitedMs()).toBeLessThan(500)
  expect(await wait).toMatchObject({ code: 'CLOSED' })
  expect(await call).toMatchObject({ code: 'STORE_UNAVAILABLE', outcome: 'unknown' })
  expect(await failureOf(store.run(INCREMENT, ['n'], []))).toMatchObject({ code: 'CLOSED', outcome: 'notDone' })
  await store.close()
})

test('closes immediately while connecting', async () => {
  const proxy = await startProxy()
  const store = await open(proxy.url)
  proxy.set('blackhole')
  const { accepted } = proxy.counters
  proxy.reset()
  await eventually((see) => see(proxy.counters.accepted) > accepted, 'the next try')
  const waitedMs = startStopwatch()
  await store.close()
  expect(waitedMs()).toBeLessThan(200)
})

test('closes immediately during the reconnect backoff', async () => {
  const proxy = await startProxy()
  const random = { next: () => 0.999, bytes: (count: number) => new Uint8Array(count) }
  const store = await open(proxy.url, { random })
  proxy.set('refuse')
  proxy.reset()
  // The backoff after the fifth failure is one second.
  await eventually((see) => see(proxy.counters.refused) >= 5, 'five failures')
  const failedMs = performance.now()
  await eventually(() => performance.now() - failedMs > 100, 'the pause')
  const waitedMs = startStopwatch()
  await store.close()
  expect(waitedMs()).toBeLessThan(400)
})

test("neither uses nor closes the caller's client", async () => {
  const client = new Redis({ port: server.port, host: '127.0.0.1', db: 2 })
  await client.set('x', '1')
  const location = locationOfClient(client)
  const options = {
    namespace: 'test',
    clock: systemClock,
    random: systemRandom,
    openDeadlineMs: 10_000,
    warn: () => {},
  }
  const store = await openServers(location, options)
  const before = String(await client.info('stats'))
  await store.run(INCREMENT, ['x'], [])
  await store.close()
  expect(before).toContain('total_commands_processed')
  expect(client.status).toBe('ready')
  expect(await client.get('x')).toBe('2')
  client.disconnect()
})

test('lets the process exit after close while the server hangs, with no unhandled rejection', async () => {
  const proxy = await startProxy()
  const dist = fileURLToPath(new URL('../../../../../dist/src/', import.meta.url))
  const script = `
    import { openServers } from '${dist}backends/redis/connection/connect.js'
    import { parseRedisUrl } from '${dist}backends/redis/connection/url.js'
    import { systemClock } from '${dist}core/clock.js'
    import { systemRandom } from '${dist}core/random.js'
    const options = { namespace: 'child', clock: systemClock, random: systemRandom, warn() {}, callTimeoutMs: 300, openDeadlineMs: 10_000 }
    const away = openServers(parseRedisUrl('redis://127.0.0.1:1'), { ...options, openDeadlineMs: 200 }).catch((e) => e.code)
    const store = await openServers(parseRedisUrl('${proxy.url}'), options)
    store.onChange(() => Promise.reject(new Error('nobody listens')))
    const wait = store.pop(['l'], 30000).catch((e) => e.code)
    process.stdin.once('data', async () => {
      const call = store.command('PING', '', []).catch((e) => e.code)
      const outcomes = [await away, await call]
      await store.close()
      process.stdin.destroy()
      console.log(JSON.stringify([...outcomes, await wait]))
    })
    while (!store.isWaiting) await new Promise(setImmediate)
    console.log('ready')
  `
  const child = promisify(execFile)(process.execPath, ['--input-type=module', '-e', script])
  onTestFinished(() => void child.child.kill())
  let said = ''
  child.child.stdout?.on('data', (piece) => {
    said += String(piece)
  })
  await eventually(() => said.includes('ready'), 'the child')
  proxy.set('blackhole')
  child.child.stdin?.write('go\n')
  const { stdout, stderr } = await within(child, 'the exit', { idleMs: 10_000 })
  expect(JSON.parse(stdout.trim().split('\n').at(-1) ?? '')).toEqual(['STORE_UNAVAILABLE', 'STORE_TIMEOUT', 'CLOSED'])
  expect(stderr).toBe('')
})
