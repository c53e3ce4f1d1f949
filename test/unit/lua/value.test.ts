/** Values pass through the scripts unchanged: any bytes, any id, large values and numbers, and batches of any size. */
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { BATCH } from '#dist/src/backends/redis/session.js'
import { SCRIPT_NAMES } from '#dist/src/lua/catalog.js'
import { callOf, other, Queue, type ScriptReply } from './queue.ts'

let queue: Queue

beforeAll(async () => {
  queue = await Queue.open()
})
afterAll(() => queue.close())
beforeEach(() => queue.redis.flushall())

const list = (reply: ScriptReply | undefined): readonly ScriptReply[] => reply as readonly ScriptReply[]

const ODD_IDS = [
  ...[
    'a|b',
    'a:b',
    '-1:x',
    '7:w:n.0',
    'a b',
    ' ',
    'a\nb',
    '\u0000',
    'a\u0000b',
    '{a}',
    '}',
    '%d',
    '.*',
    "'",
    '"',
    '\\',
  ],
  ...['0', '-', '1e9', 'nil', 'é', '漢字', '👍', 'x'.repeat(26), 'x'.repeat(27), 'x'.repeat(2000), '*', '[a-z]', '$1'],
]

describe('ids', () => {
  test('with any characters survive every state change', async () => {
    const now = Date.now()
    await queue.enqueue(...ODD_IDS.map((id) => [id, `-7   ${now + 3_600_000} key of ${id}`] as const))
    expect(await queue.run('job_cancel', [0, '', '{}', 'none'])).toBe('n')
    const tokens = await queue.claim(100)
    expect([...tokens.keys()].sort()).toEqual(ODD_IDS.map((id) => Buffer.from(id).toString('latin1')).sort())
    for (const [move, state] of [
      ['retry', 'W'],
      ['promote', 'Q'],
      ['claim', 'R'],
      ['requeue', 'Q'],
      ['cancel', 'K'],
    ] as const) {
      for (const id of ODD_IDS) {
        const token = await queue.token(id)
        if (move === 'promote') expect(await queue.run('job_promote', [id])).toBe('p')
        else if (move === 'claim') await queue.ackAndClaim({}, 1)
        else if (move === 'cancel') expect(await queue.run('job_cancel', [0, '', '{}', id])).toBe('c')
        else expect(list(await queue.ackAndClaim({ others: [other(move, id, token, { extra: 60_000 })] }))[0]).toBe('a')
      }
      for (const id of ODD_IDS) expect([id, (await queue.redis.hget(queue.key('run'), id))?.[0]]).toEqual([id, state])
    }
    for (const place of ['ready', 'scheduled', 'retrying', 'aside', 'leases', 'deadlines', 'fifo'])
      expect([place, await queue.redis.exists(queue.key(place))]).toEqual([place, 0])
  })

  test('with any characters leave fifo when they are cancelled before running', async () => {
    await queue.enqueue(...ODD_IDS.map((id) => [id, ''] as const))
    expect(await queue.run('job_cancel', [0, 0, '{}', ...ODD_IDS])).toBe('c'.repeat(ODD_IDS.length))
    expect(await queue.redis.keys('hf:{lua:default}:*')).toEqual([queue.key('meta')])
  })
})

const ALL_BYTES = Buffer.from(Array.from({ length: 512 }, (_, index) => index % 256))

describe('values', () => {
  test.each([
    ['with every byte, NUL and newline', ALL_BYTES],
    ['of 1 MiB', Buffer.alloc(1_048_576, ALL_BYTES)],
    ['that is empty', Buffer.of()],
  ])('a payload, output, progress and failure %s is returned unchanged', async (_what, bytes) => {
    const body = Buffer.concat([Buffer.from('type\n\nb'), bytes])
    await queue.run('job_enqueue', ['a', '', body, 'b', '', body])
    const reply = list(await queue.ackAndClaim({}, 2))
    const definition = (await queue.redis.hgetBuffer(queue.key('defs'), 'a'))?.toString('latin1') ?? ''
    // The client reads a large definition itself.
    expect(list(reply[5])[0]).toBe(bytes.length >= 128 * 1024 ? definition.length : definition)
    expect(Buffer.from(definition.slice(definition.indexOf('\n') + 1), 'latin1').equals(body)).toBe(true)
    const [a, b] = [await queue.token('a'), await queue.token('b')]
    const reported = Buffer.concat([Buffer.from('b'), bytes])
    await queue.run('job_update', [1, 'a', a, reported, 9, 0])
    expect((await queue.redis.hgetBuffer(queue.key('progress'), 'a'))?.equals(reported)).toBe(true)
    const failed = other('retry', 'b', b, { extra: 0 })
    failed[7] = bytes
    await queue.ackAndClaim({
      kept: ['', '', 1, 'a', a, 1, reported],
      others: [failed],
    })
    expect((await queue.redis.hgetBuffer(queue.key('outputs'), 'a'))?.equals(reported)).toBe(true)
    expect((await queue.redis.hgetBuffer(queue.key('failures'), 'b'))?.equals(bytes)).toBe(true)
  })

  test('a claim returns about half a megabyte of jobs at most, and leaves the rest in order', async () => {
    const body = Buffer.concat([Buffer.from('type\n\nb'), Buffer.alloc(400_000, 1)])
    for (let n = 0; n < 8; n += 1) await queue.run('job_enqueue', [`j${n}`, '', body])
    const claimed: ScriptReply[] = []
    const sizes: number[] = []
    while (claimed.length < 8) {
      const ids = list(list(await queue.ackAndClaim({}, 200))[4])
      claimed.push(...ids)
      sizes.push(ids.length)
    }
    expect(claimed).toEqual(Array.from({ length: 8 }, (_, n) => `j${n}`))
    expect(Math.max(...sizes)).toBeLessThanOrEqual(4)
  })
})

describe('16-digit numbers', () => {
  const LARGE = 8_640_000_000_000_000

  test('work as times, retentions, leases and delays', async () => {
    await queue.enqueue(
      ['s', `0 ${LARGE}   `],
      ['d', `0   ${LARGE} `],
      ['p', '9007199254740991    '],
      ['q', '-9007199254740991    '],
    )
    expect(await queue.redis.zscore(queue.key('scheduled'), '000000000000010:s')).toBe(String(LARGE))
    expect(await queue.run('job_cancel', [0, '', '{}', 's', 'q'])).toBe('cc')
    const reply = list(await queue.run('job_ack_and_claim', [2, 'w', 'n', LARGE, 0, 0, 0, 0, 0]))
    expect(reply[4]).toEqual(['p', 'd'])
    const [p, d] = [await queue.token('p'), await queue.token('d')]
    const ackResults = await queue.ackAndClaim({
      kept: [LARGE, LARGE, 1, 'd', d, LARGE, 'j1'],
      others: [other('retry', 'p', p, { extra: LARGE })],
    })
    expect(list(ackResults)[0]).toBe('aa')
    expect(Number(await queue.redis.zscore(queue.key('keep'), 'd'))).toBeGreaterThan(LARGE)
    expect(await queue.redis.zcard(queue.key('retrying'))).toBe(1)
    expect(await queue.run('job_promote', ['p'])).toBe('p')
  })
})

describe('batches', () => {
  test('that are empty change nothing', async () => {
    await queue.fill()
    const before = await queue.digest()
    expect(await queue.run('job_enqueue', [])).toEqual(['', [], ''])
    expect(await queue.run('job_update', [0])).toBe('')
    expect(await queue.run('job_promote', [])).toBe('')
    expect(await queue.run('job_cancel', [0, '', '{}'])).toBe('')
    expect(await queue.run('job_read', [1, ''])).toEqual([])
    expect(await queue.run('lease_renew', [1000])).toBe('')
    expect(list(await queue.run('lease_reap', [0, 0]))[0]).toBe('')
    expect(list(await queue.ackAndClaim({}, -1))[0]).toBe('')
    expect(await queue.run('queue_expire_deadlines', [0, '', '{}'])).toEqual([])
    expect(await queue.digest()).toBe(before)
  })

  test('work at ten times the largest size that the backend sends', async () => {
    const size = BATCH.enqueueJobs * 10
    const ids = Array.from({ length: size }, (_, n) => `job-${n}`)
    expect(list(await queue.enqueue(...ids.map((id) => [id, ''] as const)))[0]).toBe('q'.repeat(size))
    const tokens = await queue.claim(size)
    expect(tokens.size).toBe(size)
    const pairs = ids.flatMap((id) => [id, tokens.get(id) ?? ''])
    expect(await queue.run('lease_renew', [60_000, ...pairs])).toBe('r'.repeat(size))
    expect(list(list(await queue.run('lease_find', [':w:nonce.', 0, size]))[2])).toHaveLength(size)
    const half = size / 2
    const kept = ids.slice(half).flatMap((id) => [id, tokens.get(id) ?? '', 1, 'j1'])
    const acked = await queue.ackAndClaim({ unretained: pairs.slice(0, size), kept: [0, '', half, ...kept] })
    expect(list(acked)[0]).toBe('a'.repeat(size))
    expect(list(await queue.run('queue_maintain', [size, Number.MAX_SAFE_INTEGER]))[0]).toBe(half)
    expect(await queue.redis.keys('hf:{lua:default}:*')).toEqual([queue.key('meta')])
  })
})

test.each(SCRIPT_NAMES)('%s gives the same reply after SCRIPT FLUSH', async (name) => {
  let tokens = await queue.fill()
  const shape = (reply: ScriptReply): string => JSON.stringify(reply).replace(/\d{5,}/g, 'N')
  const before = shape(await queue.run(name, callOf(name, tokens)))
  tokens = await queue.fill()
  await queue.redis.script('FLUSH', 'SYNC')
  expect(shape(await queue.run(name, callOf(name, tokens)))).toBe(before)
})
