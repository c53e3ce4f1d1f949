/** Tests that the recent jobs of a queue stay out of the archive, but only while the server has room. */
import { connect, defineJob, handle, PermanentError } from 'holdfast'
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest'
import { clientInternals } from '#dist/src/client/client-internals.js'
import { RedisServer } from '../../../../support/servers/redis-server.ts'
import { silent } from '../../../../support/silent.ts'

const JOB_BYTES = 100_000
const handlers = [
  handle(defineJob('complete'), () => {}),
  handle(defineJob('fail'), () => Promise.reject(new PermanentError('failed'))),
]

let server: RedisServer
beforeAll(async () => {
  server = await RedisServer.start({ appendOnly: false })
})
afterAll(() => server.stop())
beforeEach(async () => {
  await server.command('CONFIG', 'SET', 'maxmemory', 0, 'maxmemory-policy', 'noeviction')
  await server.command('FLUSHALL')
})

async function open() {
  const hf = await connect(server.url, { logger: silent })
  onTestFinished(() => hf.close())
  async function finish(length: number, job = 'complete', bytes = JOB_BYTES): Promise<void> {
    await hf.enqueueMany(Array(length).fill({ job, input: 'x'.repeat(bytes) }))
    await hf.runUntilEmpty({ handlers, concurrency: 50 })
  }
  async function countUnarchived(): Promise<number> {
    await hf.maintain()
    const records = (await server.command('HVALS', 'hf:{default:default}:run')) as string[]
    return records.filter((record) => !record.includes('@')).length
  }
  return { hf, finish, countUnarchived }
}

async function limitMemory(usedShare: number, policy = 'noeviction'): Promise<void> {
  const usedBytes = Number(/used_memory:(\d+)/.exec(String(await server.command('INFO', 'memory')))?.[1])
  await server.command('CONFIG', 'SET', 'maxmemory', Math.round(usedBytes / usedShare), 'maxmemory-policy', policy)
}

test('all finished states share 32 MB, until the server has little room', async () => {
  const { finish, countUnarchived } = await open()
  await finish(200)
  expect(await countUnarchived()).toBe(200)
  await finish(200, 'fail')
  expect(await countUnarchived()).toBeCloseTo(320, -1)
  await limitMemory(0.85)
  expect(await countUnarchived()).toBe(20)
})

test('small jobs at the end do not keep the large ones before them in place', async () => {
  const { finish, countUnarchived } = await open()
  await finish(330)
  await countUnarchived()
  await finish(200)
  await finish(8, 'complete', 1)
  // A sample that includes a small job leaves about 430.
  expect(await countUnarchived()).toBeLessThan(500)
})

test('recent jobs count as history on a server that could evict a cache', async () => {
  const { hf, finish, countUnarchived } = await open()
  await finish(330)
  await countUnarchived()
  await limitMemory(0.95, 'volatile-lru')
  expect(await clientInternals(hf).engine.backend.backend.archive?.isNearlyFull()).toBe(true)
})
