/** Tests that the checks which an idle round spreads out still reach the whole history. */
import { connect, defineJob, handle } from 'holdfast'
import { beforeEach, expect, onTestFinished, test } from 'vitest'
import { RedisBackend } from '#dist/src/backends/redis/backend.js'
import { parseRedisUrl } from '#dist/src/backends/redis/connection/url.js'
import { systemRandom } from '#dist/src/core/random.js'
import { ServerClock } from '../../../../support/clock/server-clock.ts'
import { archiveIds, archiveRecentJobs, miscounts } from '../../../../support/redis/archive/support.ts'
import { RedisServer } from '../../../../support/servers/redis-server.ts'
import { silent } from '../../../../support/silent.ts'
import { storeOptions } from '../../../../support/store-options.ts'
import { redisUser } from '../../../servers/documented-grants.ts'

const DAY_MS = 86_400_000
const INPUT = 'x'.repeat(200)
/** Replaces the keys that have the second prefix by copies of those that have the first. */
const COPY_KEYS = `
  for _, key in ipairs(redis.call('KEYS', ARGV[2] .. '*')) do redis.call('DEL', key) end
  for _, key in ipairs(redis.call('KEYS', ARGV[1] .. '*')) do
    redis.call('COPY', key, ARGV[2] .. key:sub(#ARGV[1] + 1))
  end`
const handlers = [
  handle(defineJob('plain'), () => {}),
  handle(defineJob('workflow'), (_input, ctx) => ctx.step('step', () => 1)),
]

let clock: ServerClock
let server: RedisServer

beforeEach(async () => {
  clock = await ServerClock.make()
  server = await RedisServer.start({ env: clock.env })
  await server.command('ACL', 'SETUSER', ...redisUser('default').split(' '))
  return () => server.stop().then(() => clock.remove())
})

const url = () => `redis://holdfast:secret@127.0.0.1:${server.port}`
const keyOf = (queue: string, role: string) => `hf:{default:${queue}}:${role}`

/** A walk from a random place starts at the oldest page. */
async function inNewProcess<T>(work: (backend: RedisBackend) => Promise<T>): Promise<T> {
  const random = Object.assign(Object.create(systemRandom), { next: () => 0 })
  const backend = await RedisBackend.open({ ...storeOptions('default', { random }), location: parseRedisUrl(url()) })
  backend.archive.recentBytes = 0
  return work(backend).finally(() => backend.close())
}

const round = (backend: RedisBackend) => backend.archive.maintain(async () => true)

async function callsOf(command: string, work: () => Promise<unknown>): Promise<number> {
  await server.command('CONFIG', 'RESETSTAT')
  await work()
  const stats = String(await server.command('INFO', 'commandstats'))
  return Number(new RegExp(`cmdstat_${command}:calls=(\\d+)`).exec(stats)?.[1] ?? 0)
}

async function limitMemory(share: number): Promise<void> {
  // On a small server, the buffers of connections would change the share.
  await server.command('SETRANGE', 'padding', 30_000_000, 'x')
  const usedBytes = Number(/used_memory:(\d+)/.exec(String(await server.command('INFO', 'memory')))?.[1])
  await server.command('CONFIG', 'SET', 'maxmemory', Math.round(usedBytes / share))
}

async function isArchived(id: string): Promise<boolean> {
  const [queue = '', idInQueue = ''] = id.split('/')
  return String(await server.command('HGET', keyOf(queue, 'run'), idInQueue)).includes('@')
}

async function open() {
  const hf = await connect(url(), { logger: silent })
  onTestFinished(() => hf.close())
  archiveRecentJobs(hf)
  const work = (queue: string) => hf.runUntilEmpty({ handlers, queues: [queue], concurrency: 200 })
  async function finish(queue: string, length: number, job = 'plain'): Promise<readonly string[]> {
    const jobs = await hf.enqueueMany(Array.from({ length }, () => ({ job, input: INPUT, options: { queue } })))
    await work(queue)
    return jobs.map(({ id }) => id)
  }
  /** Gives each queue six archived pages. Returns the oldest job of each, which has finished afterwards. */
  async function lateJobsIn(...queues: readonly string[]): Promise<readonly string[]> {
    const ids: string[] = []
    for (const queue of queues) {
      ids.push((await hf.enqueue('plain', INPUT, { queue, delay: '1h' })).id)
      const history = await finish(queue, 2_400)
      await inNewProcess((backend) => archiveIds(backend, history.slice(0, -1_000)))
    }
    for (const id of ids) await hf.retryNow(id)
    await hf.runUntilEmpty({ handlers, queues: [...queues] })
    return ids
  }
  return { hf, finish, lateJobsIn }
}

test('a pass reaches every queue, although each round runs in a new process', async () => {
  const late = await (await open()).lateJobsIn('a', 'b')
  const archived: boolean[][] = []
  for (let count = 0; count < 3; count += 1) {
    await inNewProcess(round)
    archived.push(await Promise.all(late.map(isArchived)))
  }
  expect(archived).toEqual([
    [false, false],
    [true, false],
    [true, true],
  ])
  expect(await miscounts(server)).toEqual([])
})

test('an idle round reads four pages, whatever the number of queues', async () => {
  await (await open()).lateJobsIn('a', 'b', 'c')
  await inNewProcess(async (backend) => {
    await backend.archive.turnOn()
    await round(backend)
    expect(await callsOf('zrevrangebyscore', () => round(backend))).toBe(4)
  })
})

test('a round notices that the jobs of any queue have become large, although their number is the same', async () => {
  const { hf } = await open()
  const queues = Array.from({ length: 30 }, (_, index) => `q${index + 10}`)
  const jobs = queues.flatMap((queue) => [1, 2].map(() => ({ job: 'plain', input: INPUT, options: { queue } })))
  const [large = '', newest = ''] = (await hf.enqueueMany(jobs)).slice(-2).map(({ id }) => id)
  await hf.runUntilEmpty({ handlers, queues })
  await inNewProcess(async (backend) => {
    await round(backend)
    // This stands for larger jobs that have replaced others under a retention count.
    for (const id of [large, newest])
      await server.command('HSET', keyOf('q39', 'outputs'), id.slice('q39/'.length), 'x'.repeat(4_500_000))
    await round(backend)
  })
  expect(await isArchived(large)).toBe(true)
})

test('a round archives the new jobs behind a burst of tiny ones', async () => {
  const { hf, finish } = await open()
  const history = await finish('a', 1_100)
  await inNewProcess(async (backend) => {
    await archiveIds(backend, history.slice(0, 100))
    await round(backend)
    await hf.enqueueMany(Array.from({ length: 3_000 }, () => ({ job: 'plain', input: 1, options: { queue: 'a' } })))
    await finish('a', 1)
    await round(backend)
  })
  expect(await isArchived(history.at(-1) ?? '')).toBe(true)
})

test('a round finishes the walk of a process that was stopped', async () => {
  const history = await (await open()).finish('a', 3_500)
  const [first = '', second = ''] = history
  await inNewProcess(async (backend) => {
    await archiveIds(backend, [first])
    await backend.archive.maintain(async () => !(await isArchived(history[1_000] ?? '')))
  })
  expect(await isArchived(second)).toBe(false)
  await inNewProcess(round)
  expect(await isArchived(second)).toBe(true)
  expect(await server.command('EXISTS', 'hf:{default}:walk_position')).toBe(0)
})

test.each([1, 2])('a process walks again if the server has lost the work of its last %d rounds', async (rounds) => {
  const { finish, lateJobsIn } = await open()
  // This queue keeps the pass busy.
  await lateJobsIn('a')
  const [first = '', second = ''] = await finish('b', 1_100)
  await inNewProcess(async (backend) => {
    await archiveIds(backend, [first])
    await server.command('EVAL', COPY_KEYS, 0, 'hf:{default:b}:', 'backup:')
    for (let count = 0; count < rounds; count += 1) await round(backend)
    await server.command('EVAL', COPY_KEYS, 0, 'backup:', 'hf:{default:b}:')
    await server.command('DEL', 'hf:{default}:recheck_position')
    expect(await isArchived(second)).toBe(false)
    await round(backend)
  })
  expect(await isArchived(second)).toBe(true)
})

test('a pass starts again if its position is corrupt', async () => {
  const [late = ''] = await (await open()).lateJobsIn('a')
  await server.command('SET', 'hf:{default}:recheck_position', 'z completed nonsense')
  await inNewProcess((backend) => round(backend).then(() => round(backend)))
  expect(await isArchived(late)).toBe(true)
})

test('turning the archive on walks past archived pages', async () => {
  const late = await (await open()).lateJobsIn('a', 'b')
  expect(await inNewProcess((backend) => backend.archive.turnOn())).toBe(late.length)
})

test.each([
  [0.6, false],
  [0.75, true],
])('at %d of maxmemory, a round also checks random pages: %s', async (share, isFound) => {
  const [late = ''] = await (await open()).lateJobsIn('a')
  await limitMemory(share)
  await inNewProcess(round)
  expect(await isArchived(late)).toBe(isFound)
})

/** Returns a job that has finished late, in a page that no walk reaches. */
async function hiddenLateJob(): Promise<string> {
  const { hf, finish } = await open()
  const older = await finish('a', 600)
  const late = await hf.enqueue('plain', INPUT, { queue: 'a', delay: '1h' })
  const history = [...older, ...(await finish('a', 1_900))]
  await inNewProcess((backend) => archiveIds(backend, history.slice(0, -1_000)))
  await hf.retryNow(late.id)
  const worker = await hf.worker({ handlers, queues: ['a'] })
  await late.result().finally(() => worker.stop())
  return late.id
}

test.each([0.95, 1.05])('a new process archives the late jobs of a server at %d of maxmemory', async (share) => {
  const late = await hiddenLateJob()
  await limitMemory(share)
  await inNewProcess(round)
  expect(await isArchived(late)).toBe(true)
})

test('a full server is searched again after it had room, or after half an hour', async () => {
  await (await open()).lateJobsIn('a')
  await inNewProcess(async (backend) => {
    await backend.archive.turnOn()
    const pagesAt = (share: number) => limitMemory(share).then(() => callsOf('zrevrangebyscore', () => round(backend)))
    // The newest page, one from a random place, and the six pages of a search.
    expect([await pagesAt(0.8), await pagesAt(0.95), await pagesAt(0.95)]).toEqual([2, 8, 2])
    await pagesAt(0.5)
    expect([await pagesAt(0.95), await pagesAt(0.95)]).toEqual([8, 2])
    clock.advance(31 * 60_000)
    expect(await pagesAt(0.95)).toBe(8)
  })
})

test.each([
  { server: 'has a steady usage', share: 0.94, laterShare: 0.94, pages: 120 },
  { server: 'is filling up', share: 0.94, laterShare: 0.98, pages: 100 },
  { server: 'refuses writes', share: 1.05, laterShare: 1.05, pages: 100 },
])('a search reads $pages of 120 pages if the server $server', async ({ share, laterShare, pages }) => {
  const history = await (await open()).finish('a', 1_250)
  // Ids without a job make a long history at little cost.
  const ids = Array.from({ length: 119 * 250 }, (_, index) => [-1 - index, `gone${index}`])
  await server.command('ZADD', keyOf('a', 'completed'), ...ids.flat())
  await inNewProcess(async (backend) => {
    await archiveIds(backend, history.slice(0, 250))
    await limitMemory(share)
    let count = 0
    const proceed = async (): Promise<boolean> => {
      count += 1
      if (count === 50 && laterShare > share) await limitMemory(laterShare)
      return true
    }
    // The round also reads the newest page, and four from random places.
    expect(await callsOf('zrevrangebyscore', () => backend.archive.maintain(proceed))).toBe(pages + 5)
  })
})

test('the audit takes ten small buckets per round, until it has checked those of every queue', async () => {
  const { finish } = await open()
  const ids = [...(await finish('a', 12)), ...(await finish('b', 12))]
  await inNewProcess(async (backend) => {
    for (const id of ids) await archiveIds(backend, [id])
  })
  clock.advance(2 * DAY_MS)
  const audits: number[] = []
  for (let count = 0; count < 4; count += 1)
    audits.push(await inNewProcess((backend) => callsOf('hgetall', () => round(backend))))
  expect(audits).toEqual([10, 10, 4, 0])
})

test('the daily check of checkpoints takes 500 jobs per round, until it has checked all', async () => {
  const { hf, finish } = await open()
  await finish('a', 1_100, 'workflow')
  clock.advance(2 * DAY_MS)
  const dueCounts: unknown[] = []
  for (let count = 0; count < 3; count += 1) {
    await hf.maintain()
    dueCounts.push(await server.command('ZCOUNT', keyOf('a', 'stepped'), '-inf', clock.now()))
  }
  expect(dueCounts).toEqual([600, 100, 0])
})
