/** The replies of each script: success, every failure letter, and a repeated call. */
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { ServerClock } from '../../support/clock/server-clock.ts'
import { other, Queue, type ScriptReply } from './queue.ts'

let queue: Queue
let clock: ServerClock
let tokens: ReadonlyMap<string, string>

beforeAll(async () => {
  clock = await ServerClock.make()
  queue = await Queue.open(clock.env)
})
afterAll(async () => {
  await queue.close()
  await clock.remove()
})
beforeEach(async () => {
  clock.set(0)
  tokens = await queue.fill()
})

const of = (id: string): string => tokens.get(id) ?? ''
const HOUR = 3_600_000
const list = (reply: ScriptReply | undefined): readonly ScriptReply[] => reply as readonly ScriptReply[]
const first = (reply: ScriptReply): ScriptReply | undefined => list(reply)[0]
const state = async (id: string): Promise<string | undefined> => (await queue.redis.hget(queue.key('run'), id))?.[0]

describe('job_enqueue', () => {
  test('stores jobs, and returns e for an existing id and d for an existing idempotency key', async () => {
    const now = Date.now()
    const jobs = [
      ['n1', ''],
      ['n2', `0 ${now + HOUR}   `],
      ['n3', '0    k'],
      ['n1', ''],
      ['f1', ''],
      ['n4', '0    k'],
      ['n5', '0    my key'],
    ] as const
    const holders = ['n3', 'i1'].map((id) => [id, expect.stringMatching(/\ntype\n\n$/)])
    expect(await queue.enqueue(...jobs)).toEqual(['qsqeedd', ['n3', 'i1'], '', '', null, holders])
    const before = await queue.digest()
    const sequence = (await queue.redis.hget(queue.key('meta'), 'sequence')) ?? ''
    expect(await queue.enqueue(...jobs)).toEqual(['eeeeedd', ['n3', 'i1'], '', '', null, holders])
    // Unused sequence numbers are harmless.
    await queue.redis.hset(queue.key('meta'), { sequence })
    expect(await queue.digest()).toBe(before)
  })

  test('returns w when a job can start sooner than before', async () => {
    await queue.redis.flushall()
    const now = Date.now()
    expect(await queue.enqueue(['a', ''])).toEqual(['q', [], 'wn'])
    expect(await queue.enqueue(['b', ''])).toEqual(['q', [], ''])
    expect(await queue.enqueue(['c', `0 ${now + HOUR}   `])).toEqual(['s', [], 'w'])
    expect(await queue.enqueue(['d', `0 ${now + 2 * HOUR}   `])).toEqual(['s', [], ''])
    expect(await queue.enqueue(['e', `0 ${now + HOUR / 2}   `])).toEqual(['s', [], 'w'])
  })
})

describe('job_add', () => {
  test('returns q, with n for the first job and w if no other is runnable, or e for an existing id', async () => {
    await queue.redis.flushall()
    expect(await queue.run('job_add', ['a', 'type\n\nj1'])).toBe('qnw')
    expect(await queue.run('job_add', ['a', 'type\n\nj2'])).toBe('e')
    expect(await queue.run('job_add', ['b', 'type\n\nj3'])).toBe('q')
    expect([...(await queue.claim(9)).keys()]).toEqual(['a', 'b'])
    expect(await queue.run('job_add', ['c', 'type\n\nj4'])).toBe('qw')
    expect(await queue.redis.hget(queue.key('defs'), 'a')).toMatch(/^\d{13} 0{13}1 0 {2}\ntype\n\nj1$/)
  })

  test('pushes one wake-up token, and only when a job can start sooner than before', async () => {
    await queue.redis.flushall()
    const wakes = queue.key('wakes')
    const keys = [...queue.keysOf('job_add'), wakes]
    const tokens: number[] = []
    for (const id of ['a', 'b']) {
      await queue.run('job_add', [id, 'type\n\nj1'], keys)
      tokens.push(await queue.redis.llen(wakes))
    }
    await queue.claim(9)
    await queue.run('job_add', ['c', 'type\n\nj1'], keys)
    tokens.push(await queue.redis.llen(wakes))
    await queue.redis.del(wakes)
    await queue.run('job_enqueue', ['d', '', 'type\n\nj1'], [...queue.keysOf('job_enqueue'), wakes])
    tokens.push(await queue.redis.llen(wakes))
    await queue.claim(9)
    await queue.run('job_enqueue', ['e', '', 'type\n\nj1'], [...queue.keysOf('job_enqueue'), wakes])
    tokens.push(await queue.redis.llen(wakes))
    expect(tokens).toEqual([1, 1, 1, 0, 1])
  })

  test('does not return w while a prioritised job is runnable', async () => {
    await queue.redis.flushall()
    await queue.enqueue(['first', '5    '])
    expect(await queue.run('job_add', ['a', 'type\n\nj1'])).toBe('q')
  })

  test('declines without writing when the clock went back or the sequence is exhausted', async () => {
    await queue.redis.flushall()
    await queue.redis.rpush(queue.key('fifo'), `9999999999999${'1'.padStart(14, '0')}later`)
    expect(await queue.run('job_add', ['a', 'type\n\nj1'])).toBe('')
    await queue.redis.del(queue.key('fifo'))
    await queue.redis.hset(queue.key('meta'), 'sequence', '99999999999999')
    expect(await queue.run('job_add', ['a', 'type\n\nj1'])).toBe('')
    expect(await queue.redis.hget(queue.key('meta'), 'sequence')).toBe('99999999999999')
    expect(await queue.redis.exists(queue.key('defs'))).toBe(0)
  })
})

describe('job_ack_and_claim', () => {
  test('returns a for an ack, s for its resend, l for a wrong token and g for a missing job', async () => {
    const sendAck = () =>
      queue.ackAndClaim({
        unretained: ['r1', of('r1'), 'r2', '1:w:x.0', 'none', of('r1')],
        kept: [HOUR, '', 1, 'r3', of('r3'), 7, ''],
      })
    expect(first(await sendAck())).toBe('alga')
    // A job that is not retained is gone, so its resend is not recognised.
    expect(first(await sendAck())).toBe('glgs')
    expect(await state('r3')).toBe('C')
  })

  test.each([
    ['retry', 'a', 'W', { extra: HOUR }],
    ['dead', 'a', 'D', { extra: 'X' }],
    ['cancel', 'a', 'K', {}],
    ['release', 'a', 'Q', {}],
    ['requeue', 'a', 'Q', {}],
  ] as const)('applies a %s ack, and recognises its resend', async (kind, ackResult, after, options) => {
    const sendAck = (token: string) => queue.ackAndClaim({ others: [other(kind, 'r1', token, options)] })
    expect(first(await sendAck(of('r2')))).toBe('l')
    expect(first(await sendAck(of('r1')))).toBe(ackResult)
    expect(await state('r1')).toBe(after)
    expect(first(await sendAck(of('r1')))).toBe('s')
    expect(first(await queue.ackAndClaim({ others: [other(kind, 'none', of('r1'), options)] }))).toBe('g')
  })

  test.each(['retry', 'release', 'requeue'])(
    'a %s ack cancels a job whose cancellation was requested',
    async (kind) => {
      expect(first(await queue.ackAndClaim({ others: [other(kind, 'x1', of('x1'), { extra: 5 })] }))).toBe('c')
      expect(await state('x1')).toBe('K')
    },
  )

  test('dead-letters a job with a corrupt definition, and keeps its crash count', async () => {
    await queue.redis.hset(queue.key('defs'), 'r1', 'x')
    expect(first(await queue.ackAndClaim({ others: [other('release', 'r1', of('r1'), { crashes: '' })] }))).toBe('a')
    expect(await queue.redis.hget(queue.key('run'), 'r1')).toMatch(/^D[^|]+\|1\|0\|\d{14}\|/)
  })

  test('claims by priority, run time and arrival, and reports whether more can run', async () => {
    clock.set(HOUR)
    await queue.run('queue_expire_deadlines', [10, '', '{}'])
    const reply = list(await queue.ackAndClaim({}, 3))
    expect(reply[4]).toEqual(['p1', 'f1', 'f2'])
    expect(reply[2]).toBe('m')
    expect(list(list(await queue.ackAndClaim({}, 10))[4])).toEqual(expect.arrayContaining(['i1', 'w1', 's1', 'past']))
    expect(list(await queue.ackAndClaim({}, 10))[2]).toBe('')
  })

  test('claims nothing after a passed deadline (d) or while paused (p)', async () => {
    expect(list(await queue.ackAndClaim({}, 5)).slice(2, 5)).toEqual(['dm', expect.anything(), []])
    await queue.redis.hset(queue.key('meta'), 'paused', '1')
    expect(list(await queue.ackAndClaim({}, 5)).slice(2, 5)).toEqual(['p', expect.anything(), []])
  })
})

describe('leases', () => {
  test('lease_renew reports renewed, cancellation requested, lost and gone leases', async () => {
    const args = ['r1', of('r1'), 'x1', of('x1'), 'r2', of('r1'), 'f1', '', 'none', '']
    expect(await queue.run('lease_renew', [HOUR, ...args])).toBe('rcllg')
    expect(await queue.run('lease_renew', [HOUR, ...args])).toBe('rcllg')
    expect(Number(await queue.redis.zscore(queue.key('leases'), 'r1'))).toBeGreaterThan(Date.now() + HOUR - 60_000)
  })

  test('lease_reap lists expired leases, and reaps those that were not renewed or reaped already', async () => {
    expect(list(await queue.run('lease_reap', [10, 0]))[2]).toEqual([])
    const requeue = (id: string) => other('requeue', id, of(id), { crashes: 1 })
    expect(first(await queue.run('lease_reap', [0, 1, ...requeue('r1')]))).toBe('l')
    clock.set(HOUR)
    expect([...list(list(await queue.run('lease_reap', [10, 0]))[2])].sort()).toEqual(['r1', 'r2', 'r3', 'r4', 'x1'])
    await queue.run('lease_renew', [HOUR, 'r2', of('r2')])
    const decide = () => queue.run('lease_reap', [0, 3, ...requeue('r1'), ...requeue('r2'), ...requeue('x1')])
    expect(first(await decide())).toBe('alc')
    // The token of a reaped job is revoked.
    expect(first(await decide())).toBe('lll')
    expect(first(await queue.ackAndClaim({ unretained: ['r1', of('r1')] }))).toBe('l')
  })

  test('lease_reap deletes the lease of a job that is not running', async () => {
    await queue.redis.zadd(queue.key('leases'), '1', 'c1', '1', 'k1', '1', 'd1')
    expect(list(await queue.run('lease_reap', [10, 0]))[2]).toEqual([])
    expect(await queue.redis.zrangebyscore(queue.key('leases'), '0', '1')).toEqual([])
    expect([...(await queue.redis.zrange(queue.key('leases'), '0', '-1'))].sort()).toEqual([
      'r1',
      'r2',
      'r3',
      'r4',
      'x1',
    ])
  })

  test('lease_find returns the jobs of a claim page by page', async () => {
    const page = list(await queue.run('lease_find', [':w:nonce.', 0, 3]))
    expect(page[1]).toBe(3)
    const rest = list(await queue.run('lease_find', [':w:nonce.', 3, 3]))
    expect([...list(page[2]), ...list(rest[2])].sort()).toEqual(['r1', 'r2', 'r3', 'r4', 'x1'])
    expect(list(await queue.run('lease_find', [':w:nonc.', 0, 9]))[2]).toEqual([])
  })

  test('job_update applies only updates whose token holds the lease', async () => {
    const none = [9, 0]
    const first = [4, 'r1', of('r1'), 'j5', ...none, 'f1', '', 'j', ...none]
    const args = [...first, 'r2', of('r1'), 'j', ...none, 'none', '', 'j', ...none]
    expect(await queue.run('job_update', args)).toBe('allg')
    expect(await queue.redis.hget(queue.key('progress'), 'r1')).toBe('j5')
    expect(await queue.redis.hlen(queue.key('progress'))).toBe(1)
  })
})

describe('operator scripts', () => {
  test('job_cancel reports each outcome, and is idempotent', async () => {
    await queue.redis.hset(queue.key('defs'), 'i1', 'damaged')
    const ids = ['f1', 'p1', 's1', 'w1', 'r1', 'x1', 'c1', 'd1', 'none', 'i1', 'f1']
    expect(await queue.run('job_cancel', [0, '', '{}', ...ids])).toBe('ccccrrttnxt')
    expect(await queue.run('job_cancel', [0, '', '{}', ...ids])).toBe('ttttrrttnxt')
    expect(await queue.run('job_cancel', [1, '', '{}', 'r1', 'x1'])).toBe('cc')
    expect(first(await queue.ackAndClaim({ unretained: ['r1', of('r1')] }))).toBe('l')
    expect(await queue.run('job_cancel', [0, 0, '{}', 'f2', 'f2'])).toBe('cn')
  })

  test('job_promote reports each outcome, and is idempotent', async () => {
    await queue.redis.hset(queue.key('defs'), 'i1', 'damaged')
    expect(await queue.run('job_promote', ['s1', 'w1', 'f1', 'r1', 'c1', 'none', 'i1'])).toBe('ppiiinx')
    expect(await queue.run('job_promote', ['s1', 'w1'])).toBe('ii')
    expect(await queue.redis.zcard(queue.key('scheduled'))).toBe(0)
  })

  test('queue_expire_deadlines dead-letters only overdue jobs, once', async () => {
    expect(await queue.run('queue_expire_deadlines', [10, '', '{"code":"D"}'])).toEqual(['dl'])
    expect(await state('dl')).toBe('D')
    expect(await queue.run('queue_expire_deadlines', [10, '', '{"code":"D"}'])).toEqual([])
  })

  test('queue_expire_deadlines does not report a corrupt job', async () => {
    await queue.redis.hset(queue.key('defs'), 'dl', 'damaged')
    expect(await queue.run('queue_expire_deadlines', [10, '', '{}'])).toEqual([])
    expect(await queue.redis.zcard(queue.key('deadlines'))).toBe(0)
  })

  test('queue_maintain removes expired outputs and jobs, and promotes due jobs', async () => {
    expect(await queue.run('queue_maintain', [100, Number.MAX_SAFE_INTEGER])).toEqual([0, 0, 0, 0, 1, 0, 0, 0, 0])
    clock.set(120_000)
    expect(await queue.run('queue_maintain', [100, Number.MAX_SAFE_INTEGER])).toEqual([0, 1, 2, 0, 1, 0, 0, 0, 0])
    expect(await queue.redis.hexists(queue.key('outputs'), 'c1')).toBe(0)
    clock.set(2 * HOUR)
    expect(await queue.run('queue_maintain', [1, Number.MAX_SAFE_INTEGER])).toEqual([1, 0, 0, 1, 1, 0, 0, 0, 0])
    expect(await queue.redis.hexists(queue.key('defs'), 'c1')).toBe(0)
    expect(await queue.run('queue_maintain', [1, Number.MAX_SAFE_INTEGER])).toEqual([0, 0, 0, 0, 1, 0, 0, 0, 0])
  })

  test('queue_maintain drops a malformed member, and counts it as an orphan', async () => {
    await queue.redis.zadd(queue.key('scheduled'), '1', 'junk')
    expect(list(await queue.run('queue_maintain', [100, Number.MAX_SAFE_INTEGER]))[2]).toBe(1)
    expect(list(await queue.run('queue_stats', []))[1]).toBe(1)
    expect(await queue.redis.zscore(queue.key('scheduled'), 'junk')).toBeNull()
  })

  test('queue_stats counts each state', async () => {
    const [paused, orphans, ...counts] = list(await queue.run('queue_stats', []))
    expect([paused, orphans]).toEqual([0, 0])
    expect(counts.slice(0, 7)).toEqual([6, 1, 1, 5, 1, 1, 1])
  })

  test('queue_probe reports runnable work, the next due time and the next lease expiry', async () => {
    const [ready, due, expires] = list(await queue.run('queue_probe', []))
    expect(ready).toBe(1)
    expect(Number(due)).toBeGreaterThan(0)
    expect(Number(expires)).toBeGreaterThan(0)
    const none = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'].map((name) => `hf:{lua:none}:${name}`)
    expect(list(await queue.run('queue_probe', [], [queue.key('lanes'), ...none])).slice(0, 3)).toEqual([0, '', ''])
    const mark = async () => list(await queue.run('queue_probe', [], [queue.key('lanes')]))
    expect(await mark()).toEqual(['0 '])
    await queue.redis.zadd(queue.key('lanes'), 5, 'a', 6, 'b')
    expect(await mark()).toEqual(['2 6'])
    await queue.redis.zrem(queue.key('lanes'), 'b')
    await queue.redis.zadd(queue.key('lanes'), 7, 'c')
    expect(await mark()).toEqual(['2 7'])
    await queue.redis.del(queue.key('lanes'))
  })

  test('queue_drop deletes only a queue without jobs or a policy', async () => {
    expect(await queue.run('queue_drop', [])).toBe(0)
    await queue.redis.del(queue.key('defs'))
    await queue.redis.hset(queue.key('meta'), 'paused', '1')
    expect(await queue.run('queue_drop', [])).toBe(0)
    await queue.redis.hdel(queue.key('meta'), 'paused')
    // Maintenance must still visit the queue to delete its orphaned step data.
    expect(await queue.run('queue_drop', [])).toBe(0)
    await queue.redis.del(queue.key('steps'), queue.key('stepped'))
    // It must also free the idempotency keys of jobs that were deleted early.
    expect(await queue.run('queue_drop', [])).toBe(0)
    await queue.redis.del(queue.key('keep'))
    expect(await queue.run('queue_drop', [])).toBe(1)
    expect(await queue.redis.exists(queue.key('meta'))).toBe(0)
    expect(await queue.run('queue_drop', [])).toBe(1)
  })

  test('queue_forget keeps a queue that was registered again', async () => {
    await queue.run('queue_register', ['a queue'])
    const at = Number(await queue.redis.zscore(queue.key('lanes'), 'a queue'))
    expect(await queue.run('queue_forget', ['a queue', at - 1])).toBe(0)
    expect(await queue.run('queue_forget', ['none', at])).toBe(0)
    expect(await queue.redis.zscore(queue.key('lanes'), 'a queue')).not.toBeNull()
    expect(await queue.run('queue_forget', ['a queue', at])).toBe(1)
    expect(await queue.redis.zscore(queue.key('lanes'), 'a queue')).toBeNull()
  })

  test('queue_register changes the list even if the clock has not advanced', async () => {
    const at = Date.now() + 3_600_000
    await queue.redis.zadd(queue.key('lanes'), at, 'a queue')
    await queue.run('queue_register', ['a queue'])
    expect(Number(await queue.redis.zscore(queue.key('lanes'), 'a queue'))).toBe(at + 1)
  })

  test('queue_register and wake_push are idempotent', async () => {
    await queue.run('queue_register', ['a queue'])
    await queue.run('queue_register', ['a queue'])
    expect(await queue.redis.zrange(queue.key('lanes'), '0', '-1')).toEqual(['a queue'])
    expect([
      await queue.run('wake_push', [1]),
      await queue.run('wake_push', [1]),
      await queue.run('wake_push', [2]),
    ]).toEqual([1, 1, 2])
  })

  test('the worker scripts list workers with a recent heartbeat, and remove the others', async () => {
    await queue.redis.del(queue.key('workers'), queue.key('beats'), queue.key('schedule_looks'))
    const withoutMember = [60_000, 0, 0, 0, 0, '', '', '', 0]
    const ask = async (ms: number) => list(await queue.run('worker_list', [ms, 10])).slice(1)
    expect(await ask(60_000)).toEqual([])
    expect(await queue.run('worker_heartbeat', [...withoutMember, 'a', '{"n":1}', 'b', ''])).toEqual([2, ''])
    expect(await queue.run('worker_heartbeat', [...withoutMember, 'a', '{"n":2}'])).toEqual([2, ''])
    const at = Number(await queue.redis.zscore(queue.key('beats'), 'a'))
    expect(await ask(60_000)).toContain('{"n":2}')
    await queue.redis.zadd(queue.key('beats'), at - 70_000, 'a')
    expect((await ask(60_000)).filter((each) => each === 'a')).toEqual([])
    expect((await ask(80_000)).slice(-3)).toEqual(['a', `${at - 70_000}`, '{"n":2}'])
    // Only the first heartbeat of a second removes workers.
    await queue.redis.zadd(queue.key('beats'), at - 1_000, 'b')
    await queue.run('worker_heartbeat', [...withoutMember, 'c', '{}'])
    expect((await queue.redis.hkeys(queue.key('workers'))).sort()).toEqual(['b', 'c'])
    await queue.redis.zadd(queue.key('beats'), at + 3_600_000, 'b')
    expect(await queue.run('worker_heartbeat', [...withoutMember, 'c', '{}'])).toEqual([1, ''])
    for (const role of ['workers', 'beats']) {
      const leftMs = await queue.redis.pttl(queue.key(role))
      expect(leftMs).toBeGreaterThan(60_000)
      expect(leftMs).toBeLessThanOrEqual(120_000)
    }
    expect(await queue.run('worker_remove', ['c', 'none'])).toBe(0)
    expect(await queue.redis.exists(queue.key('workers'), queue.key('beats'))).toBe(0)
  })

  test('series_add sums counts by name, sets an expiry, and merges names beyond 1,000', async () => {
    const [names, bucket, other] = ['series_names', 'series:1', 'series:2'].map((role) => queue.key(role))
    const keys = [names ?? '', bucket ?? '']
    const read = () => queue.run('series_read', [0], [...keys, other ?? ''])
    await queue.redis.del(...keys)
    expect(await queue.run('series_add', [60_000, 'mail', 'send', '1 0 2', 'mail', 'a b', '5'], keys)).toBe(2)
    await queue.run('series_add', [60_000, 'mail', 'send', '1 1 0 4'], keys)
    expect(await read()).toEqual([['mail\na b', 'mail\nsend'], ['5', '2 1 2 4'], null])
    expect(await queue.redis.pttl(bucket ?? '')).toBeLessThanOrEqual(60_000)
    const many = Array.from({ length: 1_100 }, (_, index) => ['mail', `type-${index}`, '1']).flat()
    expect(await queue.run('series_add', [60_000, ...many], keys)).toBe(1_001)
    const [all, sums] = list(await read()).map(list)
    expect(sums?.[all?.indexOf('\n') ?? 0]).toBe('102')
    await queue.redis.del(...keys)
  })

  describe('job_list', () => {
    const listed = async (
      from: { before?: ScriptReply | undefined; since?: number; limit?: number; probes?: number },
      ...filter: string[]
    ) => {
      const { before = Number.MAX_SAFE_INTEGER, since = 0, limit = 50, probes = 50 } = from
      const [sources = 'falckd', states = '', type = ''] = filter
      return list(
        await queue.run('job_list', [
          Number(before),
          since,
          limit,
          probes,
          sources,
          states,
          type,
          'newest',
          '',
          '',
          '',
          '0',
        ]),
      )
    }

    test('lists every job, newest first', async () => {
      const [ids, sequences, , , next, , looked] = await listed({})
      expect([...list(ids)].sort()).toEqual(
        ['r1', 'r2', 'r3', 'r4', 'x1', 'c1', 'k1', 'd1', 'w1', 'f1', 'f2', 'p1', 's1', 'dl', 'i1', 'past'].sort(),
      )
      expect([...list(sequences)].sort((a, b) => Number(b) - Number(a))).toEqual(sequences)
      expect([next, looked]).toEqual([0, 16])
      const [older] = await listed({ before: list(sequences)[list(ids).indexOf('f2')] }, 'f')
      expect(older).toEqual(['f1'])
    })

    test('filters by state and by type', async () => {
      const idsOf = async (...filter: string[]) => [...list((await listed({}, ...filter))[0])].sort()
      expect(await idsOf('fa', 'q')).toEqual(['dl', 'f1', 'f2', 'i1', 'p1', 'past'])
      expect(await idsOf('a', 's')).toEqual(['s1'])
      expect(await idsOf('a', 'w')).toEqual(['w1'])
      expect(await idsOf('a', 'h')).toEqual([])
      expect(await idsOf('falckd', '', 'type')).toHaveLength(16)
      expect(await idsOf('falckd', '', 'typ')).toEqual([])
    })

    test('continues after stopping at the limit, the scan bound or a creation time', async () => {
      for (const end of [{ limit: 3 }, { probes: 3 }]) {
        const seen: ScriptReply[] = []
        let before: ScriptReply | undefined = Number.MAX_SAFE_INTEGER
        for (let calls = 0; calls < 20 && before !== 0; calls += 1) {
          const reply = await listed({ before, ...end })
          seen.push(...list(reply[0]))
          before = reply[4]
        }
        expect([before, seen.length, new Set(seen).size]).toEqual([0, 16, 16])
      }
      const [none, , , , next, createdBy, looked] = await listed({ since: Date.now() + 60_000 })
      expect([none, looked]).toEqual([[], 0])
      expect(Number(createdBy)).toBeLessThanOrEqual(Date.now())
      expect((await listed({ before: next }))[6]).toBe(16)
    })
  })

  test('job_read returns the records of a job, nil for a missing job, and values only on request', async () => {
    const [found, none] = list(await queue.run('job_read', [1, '', 'c1', 'none']))
    expect(none).toBeNull()
    expect(list(found)[0]).toMatch(/\n\nj\{"n":1\}$|\nj\{"n":1\}$/)
    expect(list(found)[7]).toBe('j"out"')
    const [bare] = list(await queue.run('job_read', [0, '', 'c1']))
    expect(list(bare)[0]).toMatch(/type\n\n$/)
    expect(list(bare)[7]).toBeNull()
  })
})
