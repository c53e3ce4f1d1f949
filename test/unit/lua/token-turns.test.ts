/** Workers that wait for a queue's rate limit get different times, and a turn never keeps a token from anyone. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { ClaimFlag } from '#dist/src/lua/key-map/codes.js'
import { ServerClock } from '../../support/clock/server-clock.ts'
import { Queue } from './queue.ts'

let queue: Queue
let clock: ServerClock

beforeAll(async () => {
  clock = await ServerClock.make()
  queue = await Queue.open(clock.env)
})
afterAll(async () => {
  await queue.close()
  await clock.remove()
})

/** Starts `burst` jobs of a backlog, which uses up the rate limit. */
async function throttle(limit: number, perMs: number, burst: number, backlog = 40): Promise<void> {
  clock.freeze(1_800_000_000_000)
  await queue.redis.flushall()
  await queue.run('queue_policy', [
    '-',
    '-',
    `${limit} ${perMs} ${burst}`,
    '-',
    '-',
    '[null,null]',
    '',
    '',
    '-',
    '-',
    '-',
  ])
  await queue.enqueue(...Array.from({ length: burst + backlog }, (_, index) => [`j${index}`, ''] as const))
  await claim('first', burst)
}

async function claim(worker: string, limit = 1) {
  const reply = await queue.run('job_claim', [limit, worker, `n${clock.now()}`, 60_000, 0])
  const [, , flags, , ids, , , , reason] = reply as [string, string, string, string, string[], ...string[]]
  return { flags, count: ids.length, reason }
}

async function reasonsOf(workers: Iterable<string>): Promise<unknown[]> {
  const reasons = []
  for (const worker of workers) reasons.push((await claim(worker)).reason)
  return reasons
}

test('each waiting worker gets a later token, and keeps it', async () => {
  await throttle(10, 1_000, 1)
  expect(await reasonsOf('abcb')).toEqual(['R100', 'R100,200', 'R100,300', 'R100,200'])
})

test('without a burst, the turns follow the ends of the earlier starts', async () => {
  await throttle(2, 400, 2)
  expect(await reasonsOf('ab')).toEqual(['R405', 'R405,405'])
})

test('no turn is more than a second away', async () => {
  await throttle(3, 1_000, 1)
  expect(await reasonsOf('abc')).toEqual(['R334', 'R334,667', 'R334,'])
  await throttle(1, 60_000, 1)
  expect(await reasonsOf('abc')).toEqual(['R60750', 'R60750', 'R60750'])
})

test('a worker without a turn can take the token', async () => {
  await throttle(10, 1_000, 1)
  await reasonsOf('abc')
  clock.advance(100)
  expect((await claim('stranger')).count).toBe(1)
})

test('a worker that handles only some job types gets no turn', async () => {
  await throttle(10, 1_000, 1)
  await reasonsOf('ab')
  await queue.run('job_claim', [1, 'c', 'n', 60_000, 0, 'other'])
  expect(await queue.redis.hget(queue.key('meta'), 'turns')).not.toContain(' c\n')
})

test('a claim that leaves tokens wakes another worker only after the last turn has passed', async () => {
  await throttle(10, 1_000, 5)
  await reasonsOf('abcd')
  clock.advance(200)
  expect((await claim('a')).flags).toContain(ClaimFlag.HAS_TURNS)
  clock.advance(300)
  expect((await claim('b')).flags).toBe(ClaimFlag.LIMITED + ClaimFlag.HAS_MORE)
})

test('the turns end with the backlog', async () => {
  await throttle(10, 1_000, 1, 1)
  await reasonsOf('abc')
  clock.advance(100)
  await claim('a')
  expect(await queue.redis.hexists(queue.key('meta'), 'turns')).toBe(0)
})
