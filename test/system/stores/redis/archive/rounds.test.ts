/** Tests that the checks which an idle round spreads out still reach the whole history. */
import { connect, defineJob, handle } from 'holdfast'
import { beforeEach, expect, onTestFinished, test } from 'vitest'
import { ServerClock } from '../../../../support/clock/server-clock.ts'
import { parseRedisUrl, RedisBackend, systemRandom } from '../../../../support/port.ts'
import { archiveIds, miscounts } from '../../../../support/redis/archive/support.ts'
import { RedisServer } from '../../../../support/servers/redis-server.ts'
import { silent } from '../../../../support/silent.ts'
import { storeOptions } from '../../../../support/store-options.ts'
import { redisUser } from '../../../servers/documented-grants.ts'

const DAY_MS = 86_400_000
const INPUT = 'x'.repeat(200)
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
    expect(await callsOf('zrevrangebyscore', () => round(backend))).toBe(4)
  })
})

/** Returns how many of 30 small queues the second round of a process samples. */
async function sampledQueues(betweenRounds: (client: Awaited<ReturnType<typeof open>>) => Promise<unknown>) {
  const client = await open()
  const queues = Array.from({ length: 30 }, (_, index) => `q${index + 10}`)
  await client.hf.enqueueMany(queues.map((queue) => ({ job: 'plain', input: INPUT, options: { queue } })))
  await client.hf.runUntilEmpty({ handlers, queues })
  return inNewProcess(async (backend) => {
    await round(backend)
    await betweenRounds(client)
    return callsOf('evalsha', () => round(backend))
  })
}

test('an idle round samples ten queues, whatever their number', async () => {
  expect(await sampledQueues(async () => {})).toBe(10)
})

test('a round also samples a queue in which a job has finished', async () => {
  expect(await sampledQueues(({ finish }) => finish('q39', 1))).toBe(11)
})

test('a round samples every queue of a server with little room', async () => {
  expect(await sampledQueues(() => limitMemory(0.8))).toBe(30)
})

test('rounds sample unchanged queues in turn', async () => {
  const { hf } = await open()
  const queues = Array.from({ length: 30 }, (_, index) => `q${index + 10}`)
  const jobs = queues.flatMap((queue) => [1, 2].map(() => ({ job: 'plain', input: INPUT, options: { queue } })))
  const [large = '', newest = ''] = (await hf.enqueueMany(jobs)).slice(-2).map(({ id }) => id)
  await hf.runUntilEmpty({ handlers, queues })
  await inNewProcess(async (backend) => {
    await round(backend)
    // This stands for values that the first sample has missed.
    for (const id of [large, newest])
      await server.command('HSET', keyOf('q39', 'outputs'), id.slice('q39/'.length), 'x'.repeat(4_500_000))
    for (let count = 0; count < 3; count += 1) await round(backend)
  })
  expect(await isArchived(large)).toBe(true)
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

test('the first round with little room makes up for the rechecks that earlier rounds have skipped', async () => {
  const { hf, finish } = await open()
  const older = await finish('a', 600)
  const late = await hf.enqueue('plain', INPUT, { queue: 'a', delay: '1h' })
  const history = [...older, ...(await finish('a', 1_900))]
  await inNewProcess(async (backend) => {
    await archiveIds(backend, history.slice(0, -1_000))
    for (let count = 0; count < 30; count += 1) await round(backend)
    await hf.retryNow(late.id)
    const worker = await hf.worker({ handlers, queues: ['a'] })
    await late.result().finally(() => worker.stop())
    await limitMemory(0.95)
    expect(await callsOf('zrevrangebyscore', () => round(backend)), 'a full server does not wait').toBe(2)
    await limitMemory(0.8)
    await round(backend)
    expect(await isArchived(late.id)).toBe(true)
    // The newest page, and one from a random place.
    expect(await callsOf('zrevrangebyscore', () => round(backend))).toBe(2)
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
