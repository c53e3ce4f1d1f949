/** No script fails halfway: invalid calls and keys of the wrong type are rejected before any write. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { loadCatalog, SCRIPT_NAMES, type ScriptName } from '#dist/src/lua/catalog.js'
import { ServerClock } from '../../../support/clock/server-clock.ts'
import { rejection } from '../../../support/event.ts'
import { type Argument, callOf, Queue } from '../queue.ts'

// Guarantees: D6.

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

const isOpen = (list: readonly string[]): boolean => list.at(-1)?.startsWith('...') ?? false

const MORE = ['hf:{lua:default}:more']

/** Invalid key lists for a script that takes groups of keys: an incomplete group, and missing named keys. */
function wrongAmong(keys: readonly string[], listed: readonly string[]): (readonly string[])[] {
  const isGrouped = listed.at(-1) !== '...'
  return [...(isGrouped ? [[...keys, ...MORE]] : []), ...(listed.length > 1 ? [[]] : [])]
}

async function refused(name: ScriptName, args: readonly Argument[], keys?: readonly string[]): Promise<string> {
  const before = await queue.digest()
  const error = await rejection(queue.run(name, args, keys))
  expect(await queue.digest()).toBe(before)
  return error.message
}

/** Fills the queue, and advances the clock until retention, retries and leases are all due. */
async function fillAndWait(): Promise<void> {
  clock.set(0)
  tokens = await queue.fill()
  await queue.fillKeys()
  clock.set(7_200_000)
}

describe.each(SCRIPT_NAMES)('%s', (name) => {
  test('runs on a queue with jobs in every state, and writes only if it is a writing script', async () => {
    await fillAndWait()
    const before = await queue.digest()
    await queue.run(name, callOf(name, tokens))
    const changes = (await queue.digest()) !== before
    expect(changes).toBe(queue.scripts[name].isWriting && !['queue_drop', 'queue_forget'].includes(name))
  })

  test('rejects the wrong number of keys', async () => {
    await fillAndWait()
    const keys = queue.keysOf(name)
    const args = callOf(name, tokens)
    const { keys: listed, optionalKey } = queue.scripts[name]
    const more = optionalKey === null ? MORE : [...MORE, ...MORE]
    const wrong = isOpen(listed) ? wrongAmong(keys, listed) : [keys.slice(1), [...keys, ...more], []]
    for (const some of wrong.filter(({ length }) => length !== keys.length))
      expect(await refused(name, args, some)).toContain(`HOLDFAST_ARGUMENTS ${name}`)
  })

  test('rejects too few or too many arguments', async () => {
    await fillAndWait()
    const args = callOf(name, tokens)
    const { args: listed } = queue.scripts[name]
    const named = listed.filter((each) => !each.startsWith('...')).length
    if (named > 0) expect(await refused(name, args.slice(0, named - 1))).toContain('HOLDFAST_ARGUMENTS')
    if (!isOpen(listed)) expect(await refused(name, [...args, 'more'])).toContain('HOLDFAST_ARGUMENTS')
    const isGrouped = ['job_enqueue', 'job_update', 'job_ack_and_claim', 'lease_reap', 'lease_renew'].includes(name)
    if (!isGrouped) return
    expect(await refused(name, args.slice(0, -1))).toContain('HOLDFAST_ARGUMENTS')
    expect(await refused(name, [...args, 'more'])).toContain('HOLDFAST_ARGUMENTS')
  })

  test('detects a key of the wrong type before any write', async () => {
    for (const [at, key] of queue.keysOf(name).entries()) {
      for (const value of ['text', 'stream'] as const) {
        await fillAndWait()
        await queue.redis.del(key)
        await (value === 'text' ? queue.redis.set(key, '1') : queue.redis.xadd(key, '*', 'a', 'b'))
        const before = await queue.digest()
        const failure = await queue.run(name, callOf(name, tokens)).then(
          () => null,
          (error: Error) => error.message,
        )
        if (failure === null) continue
        // If the key is meant to be a stream, the replacement has conflicting ids instead.
        expect(failure, `key ${at + 1}: ${key}`).toMatch(/WRONGTYPE|ID specified in XADD/)
        expect(await queue.digest(), `key ${at + 1}: ${key}`).toBe(before)
      }
    }
  })
})

test.each(['run', 'progress', 'logs'])('a single update writes nothing if %s has the wrong type', async (role) => {
  await fillAndWait()
  await queue.redis.set(queue.key(role), '1')
  expect(await refused('job_update', [1, 'r1', tokens.get('r1') ?? '', 'j2', 9, 1, '7 1 {}'])).toContain('WRONGTYPE')
})

describe('with a revoked ACL permission', () => {
  const WRITES = 'HSET HSETNX HDEL HINCRBY ZADD ZREM ZREMRANGEBYRANK RPUSH LTRIM LSET DEL'.split(' ')
  const moving = SCRIPT_NAMES.filter(
    (name) => /^(?:job|queue|lease)_(?!drop|forget)/.test(name) && loadCatalog()[name].isWriting,
  )

  /**
   * Denies each write command in turn, and counts the calls that fail without changes. `fill` returns the arguments.
   */
  async function refusalsOf(name: ScriptName, fill: () => Promise<readonly Argument[]>): Promise<number> {
    let refusals = 0
    for (const command of WRITES) {
      const args = await fill()
      const before = await queue.digest()
      const sequence = await queue.redis.hget(queue.key('meta'), 'sequence')
      await queue.redis.call('ACL', 'SETUSER', 'default', `-${command}`)
      const failure = await queue.run(name, args).then(
        () => null,
        (error: Error) => error.message,
      )
      await queue.redis.call('ACL', 'SETUSER', 'default', `+${command}`)
      if (failure === null) continue
      refusals += 1
      expect(failure, command).toMatch(/user executing the script|ACL failure in script|NOPERM/)
      // An unused sequence number is harmless.
      await queue.redis.hset(queue.key('meta'), 'sequence', sequence ?? '')
      expect(await queue.digest(), command).toBe(before)
    }
    return refusals
  }

  test.each(moving)('%s leaves every job where it was', async (name) => {
    const fill = async () => {
      await fillAndWait()
      return callOf(name, tokens)
    }
    expect(await refusalsOf(name, fill)).toBeGreaterThan(0)
  })

  test('the fast path for plain FIFO jobs loses no job either', async () => {
    const claim = [5, 'w', 'n', 60_000, 0]
    const fill = async () => {
      await queue.redis.flushall()
      await queue.enqueue(['a', ''], ['b', ''])
      const token = (await queue.claim(1)).get('a') ?? ''
      return [...claim, 0, 1, 0, 0, 'a', token]
    }
    expect(await refusalsOf('job_ack_and_claim', fill)).toBe(5)
    expect(await refusalsOf('job_claim', async () => (await fill()).slice(0, 5))).toBe(3)
  })
})

describe('invalid arguments', () => {
  test.each([
    ['an unknown kind', 0, 'explode'],
    ['a non-numeric retention', 3, 'soon'],
    ['a non-numeric delay', 9, 'later'],
  ])('an ack with %s fails the whole call', async (_what, place, value) => {
    await fillAndWait()
    for (const name of ['job_ack_and_claim', 'lease_reap'] as const) {
      const args = [...callOf(name, tokens)]
      const first = args.indexOf('retry')
      args[first + place] = value
      expect(await refused(name, args)).toContain('HOLDFAST_ARGUMENTS invalid ack')
    }
  })

  test('a group of retained completions with the wrong count is rejected', async () => {
    await fillAndWait()
    const args = [...callOf('job_ack_and_claim', tokens)]
    for (const count of [0, 2, 'many']) {
      args[args.indexOf('3600000') + 2] = count
      await refused('job_ack_and_claim', args)
    }
  })

  test.each([
    ['priority', ['-', '', '']],
    ['run time', ['', '-', '']],
    ['delay', ['', '', '-']],
  ])('an edit whose %s is only a minus sign is rejected', async (_what, numbers) => {
    await fillAndWait()
    expect(await refused('job_edit', ['f1', '', ...numbers, '', ''])).toContain('HOLDFAST_ARGUMENTS job_edit')
  })

  test.each(['5 x   ', 'x    ', '5   - ', '0 -   ', '5', 'a b c d e'])(
    'the spec %j fails the whole enqueue',
    async (spec) => {
      await fillAndWait()
      expect(await refused('job_enqueue', ['n1', '', 't\n\nu', 'n2', spec, 't\n\nu'])).toContain('HOLDFAST_ARGUMENTS')
    },
  )
})
