/** Tests when a server counts as full, and which parents it then deletes. */
import { once } from 'node:events'
import { type AddressInfo, createConnection, createServer } from 'node:net'
import { connect, defineJob, type Holdfast, handle, PermanentError } from 'holdfast'
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { runCli } from '../../../../support/cli.ts'
import { miscounts } from '../../../../support/redis/archive/support.ts'
import { RedisServer } from '../../../../support/servers/redis-server.ts'
import { captureWarnings } from '../../../../support/warnings.ts'
import { redisUser } from '../../../servers/documented-grants.ts'

const MB = 2 ** 20
const part = defineJob<unknown>('part')
const subJobs = new Map<unknown, string>()
const handlers = [
  handle(part, (input, ctx) => {
    if (input === 'fail') throw new PermanentError('failed')
    subJobs.set(input, ctx.jobId)
    return 1
  }),
  handle(defineJob<string>('caller'), async (input, ctx) => {
    await ctx.invoke('part', part, input)
    if (input === 'dead') throw new PermanentError('failed')
  }),
]

let server: RedisServer
beforeAll(async () => {
  server = await RedisServer.start({ appendOnly: false })
  await server.command('ACL', 'SETUSER', ...redisUser('default').split(' '))
})
afterAll(() => server.stop())
beforeEach(async () => {
  await limitTo(0)
  await server.command('FLUSHALL')
})

const urlOf = (port: number): string => `redis://holdfast:secret@127.0.0.1:${port}`
const usedBytes = async () => Number(/used_memory:(\d+)/.exec(String(await server.command('INFO', 'memory')))?.[1])
const limitTo = (bytes: number, policy = 'noeviction') =>
  server.command('CONFIG', 'SET', 'maxmemory', Math.round(bytes), 'maxmemory-policy', policy)
const work = (hf: Holdfast) => hf.runUntilEmpty({ handlers, concurrency: 100 })

async function open(url = urlOf(server.port)): Promise<Holdfast> {
  const hf = await connect(url, { logger: captureWarnings().logger })
  onTestFinished(() => hf.close())
  return hf
}

/** Closes its client, so that the server frees the large input buffers before a test measures the memory. */
async function fill(length: number, bytes = 1): Promise<void> {
  const hf = await open()
  await hf.enqueueMany(Array.from({ length }, () => ({ job: part, input: 'x'.repeat(bytes) })))
  await work(hf)
  await hf.close()
}

async function totalAfterMaintenance(hf: Holdfast): Promise<number> {
  await hf.maintain()
  return (await hf.stats()).total
}

/** Returns the URL of a proxy that renames a field of INFO. */
async function hiding(field: string): Promise<string> {
  const proxy = createServer({ noDelay: true }, (client) => {
    const upstream = createConnection({ port: server.port, host: '127.0.0.1', noDelay: true })
    upstream.on('error', () => client.destroy()).on('close', () => client.destroy())
    client.on('error', () => upstream.destroy()).pipe(upstream)
    upstream.on('data', (data: Buffer) => {
      client.write(data.toString('latin1').replaceAll(`\n${field}:`, `\n${field.toUpperCase()}:`), 'latin1')
    })
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void proxy.close())
  return urlOf((proxy.address() as AddressInfo).port)
}

test('a server with volatile-lru keeps its history beside a cache, but not if the history fills it', async () => {
  const hf = await open()
  await fill(2_000, 3_500)
  await server.command('SETRANGE', 'cache', 20 * MB, 'x')
  await server.command('EXPIRE', 'cache', 3_600)
  await limitTo((await usedBytes()) / 0.97, 'volatile-lru')
  expect(await totalAfterMaintenance(hf)).toBe(2_000)

  await server.command('DEL', 'cache')
  await limitTo((await usedBytes()) / 0.98, 'volatile-lru')
  expect(await totalAfterMaintenance(hf)).toBeLessThan(2_000)
})

describe('a host that hides its memory', () => {
  test.each(['maxmemory', 'used_memory'])('makes room for a refused enqueue without %s', async (field) => {
    const url = await hiding(field)
    const [hf, producer] = [await open(url), await open(url)]
    await fill(2_000, 3_500)
    expect(await totalAfterMaintenance(hf)).toBe(2_000)
    // An empty write check still fits.
    await limitTo((await usedBytes()) + 50_000)
    const enqueue = () => producer.enqueue(part, 'x'.repeat(400_000))
    await expect(enqueue()).rejects.toMatchObject({ code: 'STORE_FULL' })
    const total = await totalAfterMaintenance(hf)
    expect(total).toBeLessThan(2_000)
    expect(total).toBeGreaterThan(1_100)
    await enqueue()
  })

  test('is named by doctor, and uses the limit in the URL', async () => {
    const url = await hiding('maxmemory')
    await fill(1_300)
    expect((await runCli(['doctor', '--url', url])).stdout).toMatch(/memory limit.*unknown/)
    expect(await totalAfterMaintenance(await open(`${url}?maxmemory=0.5gb`))).toBe(1_300)
    expect(await totalAfterMaintenance(await open(`${url}?maxmemory=1mb`))).toBeLessThan(1_300)
  })

  test.each(['250', '0mb', '', '-1gb'])('rejects maxmemory=%s', (text) =>
    expect(open(`${urlOf(server.port)}?maxmemory=${text}`)).rejects.toThrow(/maxmemory must be .* such as 250mb/),
  )
})

test('a full server deletes the parents that no job needs, and their keys still work with after', async () => {
  const hf = await open()
  const graph = async (input: string, options = {}) => {
    const [parent, child] = await hf.enqueueMany([
      { job: part, input: 1, as: 'parent', options: { idempotencyKey: input } },
      { job: part, input, options: { after: ['parent'], ...options } },
    ])
    return { parent: parent?.id ?? '', child: child?.id ?? '' }
  }
  const [done, dead] = [await graph('done'), await graph('fail')]
  const [waiting, cancelled] = [await graph('wait', { queue: 'idle' }), await graph('cancel', { queue: 'idle' })]
  await hf.cancel(cancelled.child)
  const [caller] = [await hf.enqueue('caller', 'completed'), await hf.enqueue('caller', 'dead')]
  await work(hf)
  await fill(1_300)
  await limitTo(1)
  await hf.maintain()
  await limitTo(0)

  for (const id of [done.parent, done.child, caller.id, subJobs.get('completed') as string])
    expect(await hf.get(id)).toBeNull()
  for (const id of [dead.parent, waiting.parent, cancelled.parent, subJobs.get('dead') ?? ''])
    expect(await hf.get(id)).toMatchObject({ output: 1 })
  await hf.replay(dead.child)

  const again = await graph('done')
  expect(again.parent).toBe(done.parent)
  const single = await hf.enqueue(part, 1, { after: [done.parent] })
  await work(hf)
  for (const id of [again.child, single.id]) expect(await hf.get(id)).toMatchObject({ state: 'completed' })

  await expect(hf.remove(done.parent)).rejects.toMatchObject({ code: 'JOB_NOT_FOUND' })
  await expect(hf.enqueue(part, 1, { after: [done.parent] })).rejects.toMatchObject({ code: 'JOB_NOT_FOUND' })
  expect(await miscounts(server)).toEqual([])
})
