/** `job_complete` must either decline without a write, or leave the same keys and reply as the general scripts. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { ScriptName } from '#dist/src/lua/catalog.js'
import { ClaimFlag } from '#dist/src/lua/key-map/codes.js'
import { ServerClock } from '../../support/clock/server-clock.ts'
import { seeds } from '../../support/seeds.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { type Argument, other, Queue, type ScriptReply } from './queue.ts'

const START = 1_800_000_000_000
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

type Completion = readonly [id: string, token: string, durationMs: number, output: string]

/** Creates the running jobs `j0` to `j5`, and `waiting` more jobs. */
async function fill(waiting: number): Promise<void> {
  clock.freeze(START)
  await queue.redis.flushall()
  await queue.enqueue(...Array.from({ length: 6 + waiting }, (_, index) => [`j${index}`, ''] as const))
  await queue.claim(6)
}

function run(name: ScriptName, args: readonly Argument[]): Promise<ScriptReply> {
  const script = queue.scripts[name]
  const keys = script.keys.concat(script.optionalKey ?? []).map((role) => queue.key(role))
  return queue.run(name, args, keys)
}

/** Returns a function that restores the current data. */
async function snapshot(): Promise<() => Promise<unknown>> {
  const restore = queue.redis.pipeline().flushall()
  const keys = await queue.redis.keys('*')
  await Promise.all(keys.map(async (key) => restore.restore(key, 0, await queue.redis.dumpBuffer(key))))
  return () => restore.exec()
}

/** The arguments of an update with progress and one log line. */
const updateOf = ([id, token]: Completion, progress = 'j50'): Argument[] => {
  return [id, token, progress, 2, 1, `${token.split(':')[0]} 1 sent`]
}

/** Runs both scripts on the same data. Returns false if `job_complete` declined. */
async function compare(
  limit: number,
  completions: readonly Completion[],
  updates: readonly Argument[][] = [],
): Promise<boolean> {
  const [before, restore] = await Promise.all([queue.digest(), snapshot()])
  const claim = [limit, 'w', 'n', 30_000, 7]
  const reply = await run('job_complete', [...claim, 5_000, updates.length, ...updates.flat(), ...completions.flat()])
  const after = await queue.digest()
  if (reply === null) {
    expect(after).toBe(before)
    return false
  }
  await restore()
  const group = [5_000, '', completions.length, ...completions.flat()]
  if (completions.length > 0) {
    const args = [...claim, updates.length, 0, 1, 0, ...updates.flat(), ...group]
    expect(reply).toEqual(await run('job_ack_and_claim', args))
  } else {
    // `job_claim` does not read the wake list.
    const [codes, now, flags, ...rest] = reply as unknown[]
    expect([codes, now, String(flags).replace(ClaimFlag.HAS_WAKE_TOKEN, ''), ...rest]).toEqual(
      await run('job_claim', claim),
    )
  }
  expect(after).toBe(await queue.digest())
  return true
}

const completeFirst = async (): Promise<boolean> => compare(1, [['j0', await queue.token('j0'), 3, 'j1']])
const setMeta = (field: string, value: Argument) => queue.redis.hset(queue.key('meta'), field, value)
const setPolicy = ({ paused = '-', inFlight = '-', rate = '-', perKey = '-', fair = '-', keyRate = '-' }) =>
  queue.run('queue_policy', [paused, inFlight, rate, perKey, '-', '[null,null]', '', '', fair, keyRate, '-'])
const failLast = async (kind: string, extra: Argument) =>
  queue.ackAndClaim({ others: [other(kind, 'j5', await queue.token('j5'), { extra })] })

type Changes = Readonly<Record<string, () => Promise<unknown>>>

const ACCEPTED: Changes = {
  'a delayed job': () => queue.enqueue(['later', '0  900  ']),
  'a pending retry': () => failLast('retry', 700),
  'a due job behind the backlog': async () => {
    await queue.enqueue([`due${clock.now()}`, '0  1  '])
    clock.advance(1)
    await queue.claim(0)
  },
  'a signal for another job': () => queue.run('job_signal', [9, 'j4', 'key', '"go"', 'j1']),
  'a dead letter': () => failLast('dead', 'X'),
  'a concurrency key without a limit': () => queue.enqueue(['keyed', '@1 a 0    ']),
  'a client that awaits results': () => queue.run('queue_wait', [500]),
  'a wake-up token': () => queue.redis.rpush(queue.key('wake'), 1),
  'a rate limit': () => setPolicy({ rate: '3 1000 3' }),
  'a concurrency limit': () => setPolicy({ inFlight: '7' }),
  'a rate limit that one job reaches': () => setPolicy({ rate: '1 1000 1' }),
  'workers that wait for their turns': async () => {
    await setPolicy({ rate: '5 1000 2' })
    for (const worker of ['a', 'b', 'c', 'd', 'e'])
      await queue.run('job_claim', [1, worker, `n${clock.now()}`, 60_000, 0])
    clock.advance(400)
  },
  'a concurrency limit that is exceeded': () => setPolicy({ inFlight: '3' }),
  'dropped orphans': () => setMeta('orphans', 2),
}
const DECLINED: Changes = {
  'a pause': () => setPolicy({ paused: '1' }),
  'a limit per key': () => setPolicy({ perKey: '1' }),
  'a rate limit per key': () => setPolicy({ keyRate: '1 1000 1' }),
  fairness: () => setPolicy({ fair: '1' }),
  'a paused key': () => run('key_change', ['a', '-', '-', '-', 1, '[null,null]', 1000, '']),
  'parked job types': () => queue.run('job_claim', [1, 'w', 'n', 60_000, 0, 'other']),
  'a priority': () => queue.enqueue(['urgent', '5    ']),
  'a deadline': () => queue.enqueue(['expiring', `0   ${START + 500} `]),
  'a due job': () => queue.enqueue(['due', '0  1  ']).then(() => clock.advance(1)),
  'a removed job': () => queue.run('job_remove', ['*', 'j7']),
  'a requested cancellation': () => queue.run('job_cancel', [0, '', '{}', 'j0']),
  'an unread signal': () => queue.run('job_signal', [9, 'j0', 'key', '"go"', 'j1']),
  'a unique key': () => queue.redis.hset(queue.key('dedupe'), 'j0', 'u\ntype\nkey', 'u\ntype\nkey', 'j0 u  '),
  'a large input': () => queue.run('job_edit', ['j6', `b${'x'.repeat(131_072)}`, '', '', '', '', '']),
  'a missing definition': () => queue.redis.hdel(queue.key('defs'), 'j6'),
  sequences: () => setMeta('has_sequences', 1),
}
/** Other scripts reject such a queue, so these changes do not combine with the others. */
const REJECTED: Changes = { dependencies: () => setMeta('linked', 1), 'a move': () => setMeta('orphans', '+0') }

test.each(Object.entries(ACCEPTED))('handles a queue with %s', async (_name, change) => {
  await fill(3)
  await change()
  expect(await completeFirst()).toBe(true)
})

test.each(Object.entries({ ...DECLINED, ...REJECTED }))('declines a queue with %s', async (_name, change) => {
  await fill(3)
  await change()
  expect(await completeFirst()).toBe(false)
})

test('declines an ack whose token does not hold the lease', async () => {
  await fill(3)
  const token = await queue.token('j0')
  const valid: Completion = ['j1', await queue.token('j1'), 3, 'u']
  for (const wrong of ['', token.slice(0, -1), `${token}0`, valid[1]])
    expect(await compare(1, [valid, ['j0', wrong, 3, 'u']])).toBe(false)
  expect([await completeFirst(), await completeFirst()]).toEqual([true, false])
})

test('stops a claim at a limit of the queue', async () => {
  const cases = [
    [{ inFlight: '5' }, 5],
    [{ inFlight: '6' }, 6],
    [{ rate: '1 1000 1' }, 6],
  ] as const
  for (const [policy, running] of cases) {
    await fill(3)
    await setPolicy(policy)
    expect(await compare(3, [['j0', await queue.token('j0'), 3, 'j1']])).toBe(true)
    expect(await queue.redis.zcard(queue.key('leases'))).toBe(running)
  }
})

test('handles a claim without completions, and a completion with progress and a log line', async () => {
  await fill(3)
  const completion: Completion = ['j0', await queue.token('j0'), 3, 'j1']
  expect([await compare(1, []), await compare(1, [completion], [updateOf(completion)])]).toEqual([true, true])
  expect(await queue.redis.hget(queue.key('logs'), 'j0')).toContain('sent')
})

test('declines an update with live output', async () => {
  await fill(3)
  const token = await queue.token('j0')
  expect(await compare(1, [['j0', token, 3, 'j1']], [['j0', token, '', 2, '0++1', '1 j[1]']])).toBe(false)
})

test('needs no permission for HSTRLEN', async ({ onTestFinished }) => {
  await fill(3)
  await queue.redis.call('ACL', 'SETUSER', 'default', '-hstrlen')
  onTestFinished(async () => void (await queue.redis.call('ACL', 'SETUSER', 'default', '+hstrlen')))
  expect(await completeFirst()).toBe(true)
})

test.each(seeds(200))('agrees with the general script on random queues, seed %i', async (seed) => {
  const random = new SeededRandom(seed)
  await fill(random.integer(0, 14))
  for (let round = 0; round < 8; round += 1) {
    await random.pick(Object.values(random.chance(0.85) ? ACCEPTED : DECLINED))()
    clock.advance(random.integer(0, 300_000) / 1_000)
    const completions: Completion[] = []
    const running = await queue.redis.zrange(queue.key('leases'), 0, -1)
    for (const id of running.slice(0, random.pick([0, 1, 1, 2, 4])))
      completions.push([id, await queue.token(id), random.integer(0, 99), random.pick(['', 'u', 'j{"é":1}'])])
    const updates = completions.filter(() => random.chance(0.4)).map((each) => updateOf(each, random.pick(['', 'j7'])))
    // A call without completions always claims.
    const limit = random.pick([completions.length > 0 ? -1 : 1, 0, 1, 1, 2, 4, 5, 200])
    if (!(await compare(limit, completions, updates))) await queue.claim(2)
  }
})
