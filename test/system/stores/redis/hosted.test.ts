/**
 * Tests hosted Redis services that are sharded behind one address or provide durability without an append-only file.
 */
import { type AddressInfo, connect as connectTo, createServer, type Server } from 'node:net'
import { defineJob, handle } from 'holdfast'
import { Redis } from 'ioredis'
import { pino } from 'pino'
import { afterEach, expect, it } from 'vitest'
import { eventually, within } from '../../../support/event.ts'
import { RedisStage } from '../../../support/redis/stage.ts'
import type { RedisServer } from '../../../support/servers/redis-server.ts'

// Guarantees: D13.

const stage = new RedisStage()
afterEach(() => stage.clear())

/** Starts a proxy that replaces `words` in replies with text of the same length. Returns the proxy's URL. */
async function disguised(server: RedisServer, words: RegExp, as: string): Promise<string> {
  const change = (chunk: Buffer): Buffer =>
    Buffer.from(
      chunk.toString('latin1').replace(words, (found) => as.padEnd(found.length)),
      'latin1',
    )
  const proxy: Server = createServer({ noDelay: true }, (client) => {
    const upstream = connectTo({ port: server.port, host: '127.0.0.1', noDelay: true })
    client.pipe(upstream)
    upstream.on('data', (chunk) => client.write(change(chunk)))
    for (const [one, other] of [
      [client, upstream],
      [upstream, client],
    ] as const) {
      one.on('error', () => {})
      one.on('close', () => other.destroy())
    }
  })
  await new Promise<void>((resolve) => proxy.listen(0, '127.0.0.1', resolve))
  stage.defer(() => proxy.close())
  return `redis://127.0.0.1:${(proxy.address() as AddressInfo).port}`
}

it('works on a sharded service that reports a single server, by not mixing queues in one call', async () => {
  const server = await stage.server({ cluster: { nodeTimeoutMs: 5_000 } })
  await server.command('CLUSTER', 'ADDSLOTSRANGE', 0, 16_383)
  const isUp = async () => String(await server.command('CLUSTER', 'INFO')).includes('cluster_state:ok')
  await eventually(isUp, 'all slots')
  const hf = await stage.client(await disguised(server, /cluster_enabled:1/, 'cluster_enabled:0'))
  const queues = ['mail', 'image', 'report']
  const jobs = await hf.enqueueMany(
    queues.flatMap((queue) => [1, 2].map((input) => ({ job: 'task', input, options: { queue } }))),
  )
  await hf.worker({ handlers: [handle(defineJob('task'), (input) => input)], queues, reap: 50 })
  expect(await Promise.all(jobs.map((job) => within(job.result(), 'the result')))).toEqual([1, 2, 1, 2, 1, 2])
  expect((await hf.stats()).counts).toMatchObject({ completed: 6 })
  expect((await hf.health()).ok).toBe(true)
})

it('uses the durability of a known host, or the durability that the caller declares', async () => {
  const server = await stage.server({ appendOnly: false })
  const warned: string[] = []
  const logger = pino({ level: 'warn' }, { write: (line: string) => warned.push(line) })
  const memoryDb = await stage.client(await disguised(server, /os:Linux [^\r]*/, 'os:Amazon MemoryDB'), { logger })
  memoryDb.require({ durableJobs: true, durability: 'replicated' })
  const declared = await stage.client(`${server.url}?durability=everysec`, { logger })
  declared.require({ durableJobs: true, durability: 'everysec' })
  const client = new Redis({ port: server.port, lazyConnect: true })
  const beside = await stage.client(client as never, { logger, client: { durability: 'always' } })
  beside.require({ durableJobs: true, durability: 'always' })
  expect(warned).toEqual([])
  expect((await stage.client(server.url, { logger })).capabilities.durableJobs).toBe(false)
  expect(warned).toEqual([expect.stringContaining('durability=always')])
})
