/** Removes each private member of ioredis that Holdfast uses, and checks the fallback. */
import { randomBytes } from 'node:crypto'
import { inspect } from 'node:util'
import { type AbstractConnector, Command, Redis, type RedisOptions } from 'ioredis'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { locationOfClient } from '#dist/src/backends/redis/connection/client-location.js'
import { bytesReadBy, commandOf, sendCommand } from '#dist/src/backends/redis/connection/command.js'
import { connectorOf } from '#dist/src/backends/redis/connection/connectors.js'
import { freeJoinedChunks } from '#dist/src/backends/redis/connection/joined-chunks.js'
import { RedisServer } from '../../../../support/servers/redis-server.ts'
import { without } from '../../../../support/without.ts'

let server: RedisServer

beforeAll(async () => {
  server = await RedisServer.start()
})
afterAll(() => server.stop())

/** Other files share this process, so the member is missing only during a synchronous call. */
function whileMissing<T>(prototype: object, member: string, run: () => T): T {
  const descriptor = Object.getOwnPropertyDescriptor(prototype, member)
  Object.defineProperty(prototype, member, { get: () => undefined, set: () => {}, configurable: true })
  try {
    return run()
  } finally {
    if (descriptor === undefined) Reflect.deleteProperty(prototype, member)
    else Object.defineProperty(prototype, member, descriptor)
  }
}

function newConnector(options: RedisOptions): AbstractConnector {
  const { Connector } = connectorOf(options)
  if (Connector === undefined) throw new Error('expected a connector')
  return new Connector(options)
}

test.each(['stream', 'commandQueue', 'sendCommand'])(
  'transfers bytes and hides arguments without %s',
  async (member) => {
    const redis = without(new Redis(server.url, { lazyConnect: true }), member)
    onTestFinished(() => redis.disconnect())
    await redis.connect()
    freeJoinedChunks(redis)
    const bytes = randomBytes(300_000)
    await sendCommand(redis, 'HSET', [member, 1, { prefix: 'b', bytes, length: bytes.length + 1 }])
    const stored = (await sendCommand(redis, 'HGET', [member, 1])) as Buffer
    expect(stored.toString('hex')).toBe(`62${bytes.toString('hex')}`)
    expect(bytesReadBy(redis) === 0).toBe(member === 'stream')
    const error = await sendCommand(redis, 'HGET', ['canary']).catch((thrown: unknown) => inspect(thrown))
    expect(error).toContain('wrong number of arguments')
    expect(error).not.toContain('canary')
  },
)

test.each(['toWritable', 'promise'])('uses the public call if a command has no %s', async (member) => {
  const redis = { sendCommand: vi.fn(), callBuffer: vi.fn().mockResolvedValue(1) }
  expect(await whileMissing(Command.prototype, member, () => sendCommand(redis, 'DEL', ['k']))).toBe(1)
  expect(redis.callBuffer).toHaveBeenCalledWith('DEL', ['k'])
  expect(redis.sendCommand).not.toHaveBeenCalled()
})

test('returns a whole binary command if the driver passes no socket', () => {
  expect(String(commandOf('ECHO', [Uint8Array.of(97)]).toWritable({}))).toBe('*2\r\n$4\r\nECHO\r\n$1\r\na\r\n')
})

test("closes a socket that is not in the connector's stream", async () => {
  const connector = newConnector({ host: '127.0.0.1', port: server.port })
  const socket = await connector.connect(() => {})
  Reflect.deleteProperty(connector, 'stream')
  connector.disconnect()
  expect(socket.destroyed).toBe(true)
})

test('never takes a Cluster without startupNodes for a local server', () => {
  const address = { host: '127.0.0.1', port: server.port }
  const clusterOf = (nodes: object[]) => ({ options: {}, duplicate: () => {}, nodes: () => nodes })
  expect(locationOfClient(clusterOf([{ options: address }]))).toMatchObject({
    topology: 'cluster',
    endpoints: [address],
  })
  expect(() => locationOfClient(clusterOf([]))).toThrow('connect it first')
})
