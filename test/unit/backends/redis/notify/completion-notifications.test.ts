/**
 * Tests job completion notifications on Redis. They are published only while a client waits, and several completions
 * share one message.
 */
import { randomBytes } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { streamHint } from '#dist/src/backends/protocol/index.js'
import type { RedisBackend } from '#dist/src/backends/redis/backend.js'
import { eventually } from '../../../../support/event.ts'
import { claimOne, complete, put, sendAck } from '../../../../support/protocol.ts'
import { openBackend } from '../../../../support/redis/support.ts'
import { RedisServer } from '../../../../support/servers/redis-server.ts'

// Guarantees: O2.

let server: RedisServer
const opened: RedisBackend[] = []

beforeAll(async () => {
  server = await RedisServer.start()
})
afterAll(async () => {
  await Promise.all(opened.map((backend) => backend.close()))
  await server.stop()
})

async function open(namespace: string): Promise<RedisBackend> {
  const backend = await openBackend(server.url, namespace)
  opened.push(backend)
  return backend
}

const fresh = (): string => `test-${randomBytes(6).toString('hex')}`

/** Counts the server's calls of a command, including calls from scripts. */
async function calls(name: string, from = server): Promise<number> {
  const stats = String(await from.command('INFO', 'commandstats'))
  return Number(new RegExp(`cmdstat_${name}:calls=(\\d+)`).exec(stats)?.[1] ?? 0)
}

let jobs = 0
async function endOne(backend: RedisBackend): Promise<void> {
  jobs += 1
  await put(backend, { id: `mail/${jobs}`, queue: 'mail' })
  await sendAck(backend, complete(await claimOne(backend, { queues: ['mail'] })))
}

describe('completion notifications', () => {
  test('are neither published nor subscribed to while no client waits', async () => {
    const namespace = fresh()
    const backend = await open(namespace)
    const before = [await calls('publish'), await calls('subscribe')]
    for (let round = 0; round < 20; round += 1) await endOne(backend)
    expect([await calls('publish'), await calls('subscribe')]).toEqual(before)
  })

  test('work the same way for stream events in any partition', async ({ onTestFinished }) => {
    // Use a separate server, because delayed notifications from other tests would change the counts.
    const own = await RedisServer.start()
    const namespace = fresh()
    const [telling, waiting] = [await openBackend(own.url, namespace), await openBackend(own.url, namespace)]
    onTestFinished(async () => {
      await Promise.all([telling.close(), waiting.close()])
      await own.stop()
    })
    const stream = 'orders'
    await telling.call('stream.describe', { changes: [{ stream, partitions: 3, keep: null }], names: [] })
    let sent = 0
    const publish = () => {
      const events = [{ partition: 2, type: 'made', key: null, payload: '1' }]
      return telling.call('stream.publish', { stream, nonce: `n${++sent}`, resend: false, events })
    }
    const before = await calls('publish', own)
    for (let round = 0; round < 20; round += 1) await publish()
    expect(await calls('publish', own)).toBe(before)
    let heard = 0
    const stop = waiting.onJobsFinished(streamHint(stream), () => heard++, 2)
    await eventually(() => heard > 0, 'it listens')
    await eventually(async () => {
      await publish()
      return heard > 1
    }, 'it hears of an event')
    stop()
  })

  test('reach every client that waits on the queue, and are coalesced', async () => {
    const namespace = fresh()
    const [telling, one, two] = [await open(namespace), await open(namespace), await open(namespace)]
    const heard = [0, 0]
    const stops = [one, two].map((backend, index) =>
      backend.onJobsFinished('mail', () => {
        heard[index] = (heard[index] ?? 0) + 1
      }),
    )
    const other = { heard: 0 }
    const stopOther = one.onJobsFinished('other', () => {
      other.heard += 1
    })
    await eventually(() => heard.every((count) => count > 0), 'both listen')
    await eventually(async () => {
      await endOne(telling)
      return heard.every((count) => count > 1)
    }, 'both hear of an end')
    expect(other.heard).toBe(1)
    const startedAt = performance.now()
    const before = await calls('publish')
    for (let round = 0; round < 200; round += 1) await endOne(telling)
    const said = (await calls('publish')) - before
    expect(said).toBeGreaterThan(0)
    expect(said).toBeLessThanOrEqual(1 + (performance.now() - startedAt) / 20)
    for (const stop of [...stops, stopOther]) stop()
    const last = [...heard]
    await endOne(telling)
    expect(heard).toEqual(last)
  })

  test('resume after a lost connection', async () => {
    const namespace = fresh()
    const [telling, waiting] = [await open(namespace), await open(namespace)]
    let heard = 0
    waiting.onJobsFinished('mail', () => {
      heard += 1
    })
    await eventually(() => heard > 0, 'it listens')
    await server.command('CLIENT', 'KILL', 'TYPE', 'PUBSUB')
    heard = 0
    await eventually(async () => {
      await endOne(telling)
      return heard > 1
    }, 'it hears again')
  })

  test('are skipped without other effects for a user who may not subscribe', async () => {
    const namespace = fresh()
    await server.command('ACL', 'SETUSER', 'deaf', 'on', '>secret', '~*', '+@all', '-subscribe', 'resetchannels')
    const backend = await openBackend(`redis://deaf:secret@127.0.0.1:${server.port}`, namespace)
    opened.push(backend)
    const stop = backend.onJobsFinished('mail', () => {})
    await eventually(async () => String(await server.command('ACL', 'LOG')).includes('subscribe'), 'a refusal')
    for (let round = 0; round < 3; round += 1) await endOne(backend)
    stop()
  })
})
