/** Boundary cases of the scripts, with a frozen clock: token checks, exact times, ordering, and leftover data. */
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { ServerClock } from '../../support/clock/server-clock.ts'
import { other, Queue, type ScriptReply } from './queue.ts'

let queue: Queue
let clock: ServerClock
let tokens: ReadonlyMap<string, string>
let now: number

const LEASE_MS = 60_000
const HOUR = 3_600_000

beforeAll(async () => {
  clock = await ServerClock.make()
  queue = await Queue.open(clock.env)
})
afterAll(async () => {
  await queue.close()
  await clock.remove()
})

async function fill(): Promise<void> {
  now = Date.now()
  clock.freeze(now)
  tokens = await queue.fill()
}

async function empty(): Promise<void> {
  now = Date.now()
  clock.freeze(now)
  await queue.redis.flushall()
}

const of = (id: string): string => tokens.get(id) ?? ''
const at = (ms: number): void => clock.freeze(now + ms)
const list = (reply: ScriptReply | undefined): readonly ScriptReply[] => reply as readonly ScriptReply[]
const ackResult = (reply: ScriptReply): ScriptReply | undefined => list(reply)[0]
const claimed = async (limit = 10): Promise<readonly ScriptReply[]> => list(list(await queue.ackAndClaim({}, limit))[4])
const afterMaintenance = async (): Promise<readonly ScriptReply[]> => {
  await queue.run('queue_maintain', [10, Number.MAX_SAFE_INTEGER])
  // Maintenance must have promoted the jobs, so that the claim does not do it.
  const looked = list(await queue.run('queue_stats', []))
  return looked[3] === 0 && looked[4] === 0 ? claimed() : []
}
const flags = async (limit: number): Promise<ScriptReply | undefined> => list(await queue.ackAndClaim({}, limit))[2]
const runOf = async (id: string): Promise<readonly string[]> =>
  ((await queue.redis.hget(queue.key('run'), id)) ?? '').split('|')
const epochOf = async (id: string): Promise<number> => Number((await queue.token(id)).split(':')[0])

describe('fencing tokens', () => {
  beforeEach(fill)

  const PARTS = [(token: string) => token.slice(0, -1), (token: string) => token.split(':')[0] ?? '', () => '']

  test.each(PARTS)('rejects a prefix of the token (%#)', async (partOf) => {
    const part = partOf(of('r1'))
    expect(await queue.run('lease_renew', [HOUR, 'r1', part])).toBe('l')
    expect(await queue.run('job_update', [1, 'r1', part, 'j9', 9, 0])).toBe('l')
    expect(ackResult(await queue.ackAndClaim({ unretained: ['r1', part] }))).toBe('l')
    expect(ackResult(await queue.ackAndClaim({ kept: [HOUR, '', 1, 'r1', part, 7, ''] }))).toBe('l')
    expect(ackResult(await queue.ackAndClaim({ others: [other('release', 'r1', part)] }))).toBe('l')
    at(HOUR)
    expect(ackResult(await queue.run('lease_reap', [0, 1, ...other('requeue', 'r1', part)]))).toBe('l')
    expect((await runOf('r1'))[0]).toBe(`R${of('r1')}`)
  })

  test.each(['c1', 'k1', 'd1', 'w1'])('rejects the token of a finished attempt: %s', async (id) => {
    const before = await runOf(id)
    expect(await queue.run('lease_renew', [HOUR, id, of(id)])).toBe('l')
    expect(await queue.run('job_update', [1, id, of(id), 'j9', 9, 0])).toBe('l')
    expect(ackResult(await queue.ackAndClaim({ others: [other('release', id, of(id))] }))).not.toBe('a')
    expect(ackResult(await queue.ackAndClaim({ others: [other('dead', id, of(id), { extra: 'X' })] }))).not.toBe('a')
    expect(await runOf(id)).toEqual(before)
    expect(await queue.redis.zscore(queue.key('leases'), id)).toBeNull()
  })

  test('does not reap a job with the token of another job', async () => {
    at(HOUR)
    expect(ackResult(await queue.run('lease_reap', [0, 1, ...other('requeue', 'r1', of('r2'))]))).toBe('l')
    expect((await runOf('r1'))[0]).toBe(`R${of('r1')}`)
  })

  test('rejects the token of a job that was reaped or force-cancelled', async () => {
    at(HOUR)
    expect(ackResult(await queue.run('lease_reap', [0, 1, ...other('requeue', 'r1', of('r1'))]))).toBe('a')
    expect(await queue.run('job_cancel', [1, '', '{}', 'r2'])).toBe('c')
    for (const [id, kind] of [
      ['r1', 'requeue'],
      ['r1', 'release'],
      ['r2', 'cancel'],
      ['r2', 'retry'],
    ] as const) {
      expect(ackResult(await queue.ackAndClaim({ others: [other(kind, id, of(id), { extra: 5 })] }))).toBe('l')
    }
  })

  test('gives a later attempt a higher epoch even if the clock goes back, and otherwise follows the clock', async () => {
    await empty()
    await queue.enqueue(['e', ''])
    const release = async () => queue.ackAndClaim({ others: [other('release', 'e', await queue.token('e'))] })
    const epochs: number[] = []
    for (const ms of [0, 0, -HOUR, HOUR]) {
      at(ms)
      expect(await claimed()).toEqual(['e'])
      epochs.push(await epochOf('e'))
      await release()
    }
    const [first = 0, second, third, last] = epochs
    expect(first).toBe(now * 1000)
    expect([second, third]).toEqual([first + 1, first + 2])
    expect(last).toBe((now + HOUR) * 1000)
  })
})

describe('exact times', () => {
  test('a lease expires at its expiry time, and not a millisecond earlier', async () => {
    await fill()
    const decide = (id: string) => queue.run('lease_reap', [0, 1, ...other('requeue', id, of(id))])
    at(LEASE_MS - 1)
    expect(list(await queue.run('lease_reap', [10, 0]))[2]).toEqual([])
    expect(ackResult(await decide('r1'))).toBe('l')
    at(LEASE_MS)
    expect(list(list(await queue.run('lease_reap', [10, 0]))[2])).toContain('r1')
    expect(ackResult(await decide('r1'))).toBe('a')
  })

  test.each([
    ['a claim', claimed],
    ['maintenance', afterMaintenance],
  ] as const)('%s promotes delayed jobs and retries at their due time', async (_who, take) => {
    await empty()
    await queue.enqueue(['retry', ''])
    tokens = await queue.claim(1)
    await queue.ackAndClaim({ others: [other('retry', 'retry', of('retry'), { extra: 1000 })] })
    await queue.enqueue(['delayed', '0  1000  '])
    at(999)
    expect(await take()).toEqual([])
    at(1000)
    expect([...(await take())].sort()).toEqual(['delayed', 'retry'])
  })

  test('a job is dead-lettered at its deadline', async () => {
    await empty()
    await queue.enqueue(['limited', `0   ${now + 1000} `], ['other', ''])
    at(999)
    expect(await flags(0)).toBe('m')
    expect(await queue.run('queue_expire_deadlines', [10, '', '{}'])).toEqual([])
    at(1000)
    expect(await flags(5)).toBe('dm')
    expect(list(await queue.run('queue_maintain', [10, Number.MAX_SAFE_INTEGER]))[4]).toBe(1)
    expect(await queue.run('queue_expire_deadlines', [10, '', '{}'])).toEqual(['limited'])
  })

  test('jobs and outputs are removed when their retention expires', async () => {
    await fill()
    await queue.ackAndClaim({
      kept: [5000, 1000, 1, 'r1', of('r1'), 7, 'j1'],
      others: [other('dead', 'r2', of('r2'), { extra: 'X', retentionMs: '3000' })],
    })
    const maintenance = async (ms: number) => {
      at(ms)
      return list(await queue.run('queue_maintain', [10, Number.MAX_SAFE_INTEGER])).slice(0, 2)
    }
    expect(await maintenance(999)).toEqual([0, 0])
    expect(await maintenance(1000)).toEqual([0, 1])
    expect(await maintenance(2999)).toEqual([0, 0])
    expect(await maintenance(3000)).toEqual([1, 0])
    expect(await maintenance(5000)).toEqual([1, 0])
    expect(await queue.redis.hmget(queue.key('defs'), 'r1', 'r2')).toEqual([null, null])
  })
})

describe('claim order', () => {
  beforeEach(empty)

  test('due jobs are claimed by priority, then run time, then arrival', async () => {
    await queue.enqueue(
      ['b', '0  500  '],
      ['a', '0  500  '],
      ['low', '-1  100  '],
      ['high', '1  900  '],
      ['early', '0  400  '],
    )
    at(1000)
    expect(await claimed()).toEqual(['high', 'early', 'b', 'a', 'low'])
    const sequences = async (column: string, pattern: RegExp) =>
      Promise.all(
        ['a', 'b'].map(async (id) => pattern.exec((await queue.redis.hget(queue.key(column), id)) ?? '')?.[1]),
      )
    expect(await sequences('run', /\|(\d{14})\|/)).toEqual(await sequences('defs', /^\d+ (\d{14}) /))
  })

  test('released jobs keep their order', async () => {
    await queue.enqueue(['low', '-1    '], ['first', ''], ['second', ''], ['high', '1    '])
    tokens = await queue.claim(4)
    await queue.ackAndClaim({ others: [...tokens.keys()].map((id) => other('release', id, of(id))) })
    expect(await claimed()).toEqual(['high', 'first', 'second', 'low'])
  })

  test('cancelled jobs are skipped and not counted', async () => {
    await queue.enqueue(...['1', '2', '3', '4', '5'].map((id) => [id, ''] as const))
    await queue.run('job_cancel', [0, '0', '{}', '1', '2', '4'])
    const queued = async () => list(await queue.run('queue_stats', []))[2]
    expect(await queued()).toBe(2)
    expect(await claimed(1)).toEqual(['3'])
    expect(await queued()).toBe(1)
    expect(await claimed()).toEqual(['5'])
    expect(await queued()).toBe(0)
    expect(await queue.redis.exists(queue.key('fifo'))).toBe(0)
  })

  test('a job that is cancelled after its retry became due leaves no entry', async () => {
    await queue.enqueue(['retry', ''])
    tokens = await queue.claim(1)
    await queue.ackAndClaim({ others: [other('retry', 'retry', of('retry'), { extra: 1000 })] })
    at(1000)
    await queue.run('queue_maintain', [10, Number.MAX_SAFE_INTEGER])
    expect(await queue.run('job_cancel', [0, '0', '{}', 'retry'])).toBe('c')
    expect(await queue.redis.exists(queue.key('ready'))).toBe(0)
  })

  test('a claim reports the earliest due time of both sets, and a probe sees due jobs', async () => {
    await queue.enqueue(['retry', ''])
    tokens = await queue.claim(1)
    await queue.ackAndClaim({ others: [other('retry', 'retry', of('retry'), { extra: 1000 })] })
    await queue.enqueue(['delayed', '0  2000  '])
    expect(list(await queue.ackAndClaim({}, 1))[3]).toBe(String(now + 1000))
    expect(list(await queue.run('queue_probe', [])).slice(0, 2)).toEqual([0, '1000'])
    at(1000)
    expect(list(await queue.run('queue_probe', []))[0]).toBe(1)
  })
})

describe('leftover data', () => {
  beforeEach(fill)

  test('a release does not use an attempt, and a crash does', async () => {
    await queue.ackAndClaim({
      others: [other('release', 'r1', of('r1')), other('requeue', 'r2', of('r2'), { crashes: 1 })],
    })
    expect((await runOf('r1')).slice(1, 3)).toEqual(['0', '0'])
    expect((await runOf('r2')).slice(1, 3)).toEqual(['1', '1'])
  })

  test('a claim removes the deadline entry', async () => {
    await queue.enqueue(['limited', `9   ${now + HOUR} `])
    await queue.run('queue_expire_deadlines', [10, '', '{}'])
    expect(await claimed(1)).toEqual(['limited'])
    expect(await queue.redis.zscore(queue.key('deadlines'), 'limited')).toBeNull()
  })

  test('a job that is not retained leaves nothing in any key', async () => {
    await queue.run('queue_expire_deadlines', [10, '', '{}'])
    await queue.enqueue(['keyed', '9    its key'])
    const token = (await queue.claim(1)).get('keyed') ?? ''
    await queue.run('job_update', [1, 'keyed', token, 'j1', 9, 1, '7 1 {}'])
    await queue.ackAndClaim({ others: [other('retry', 'keyed', token, { extra: 0 })] })
    const again = (await queue.claim(1)).get('keyed') ?? ''
    await queue.ackAndClaim({ unretained: ['keyed', again] })
    for (const column of [
      'defs',
      'run',
      'failures',
      'terms',
      'history',
      'progress',
      'logs',
      'keyed',
      'ended',
      'outputs',
    ]) {
      expect([column, await queue.redis.hexists(queue.key(column), 'keyed')]).toEqual([column, 0])
    }
    expect(await queue.redis.hexists(queue.key('idempotency'), 'its key')).toBe(0)
    expect(await queue.redis.zscore(queue.key('leases'), 'keyed')).toBeNull()
    expect(ackResult(await queue.enqueue(['next', '0    its key']))).toBe('q')
  })

  test.each([
    ['completed and not retained', (id: string) => ({ unretained: [id, of(id)] })],
    ['completed and retained', (id: string) => ({ kept: [HOUR, '', 1, id, of(id), 7, ''] })],
    ['dead', (id: string) => ({ others: [other('dead', id, of(id), { extra: 'X' })] })],
    ['retried', (id: string) => ({ others: [other('retry', id, of(id), { extra: HOUR })] })],
  ])('the lease is removed when the job is %s', async (_how, ack) => {
    expect(ackResult(await queue.ackAndClaim(ack('r1')))).toBe('a')
    expect(await queue.redis.zscore(queue.key('leases'), 'r1')).toBeNull()
    at(HOUR)
    expect(list(list(await queue.run('lease_reap', [10, 0]))[2])).not.toContain('r1')
  })
})
