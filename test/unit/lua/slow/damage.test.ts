/** Runs the scripts on corrupted data. Each must either fail without writing, or reply as usual. */
import { Buffer } from 'node:buffer'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { SCRIPT_NAMES, type ScriptName } from '#dist/src/lua/catalog.js'
import { ServerClock } from '../../../support/clock/server-clock.ts'
import { fc } from '../../../support/fast-check.ts'
import { callOf, Queue } from '../queue.ts'

// Guarantees: D6.

let queue: Queue
let clock: ServerClock
let tokens: ReadonlyMap<string, string>
/** A DUMP of every key of the filled queue. */
let saved: readonly (readonly [key: string, dump: Buffer])[]

beforeAll(async () => {
  clock = await ServerClock.make()
  queue = await Queue.open(clock.env)
  tokens = await queue.fill()
  await queue.fillKeys()
  const keys = await queue.redis.keys('*')
  saved = await Promise.all(keys.map(async (key) => [key, (await queue.redis.dumpBuffer(key)) ?? Buffer.of()] as const))
  clock.set(7_200_000)
})
afterAll(async () => {
  await queue.close()
  await clock.remove()
})

async function restore(): Promise<void> {
  const pipeline = queue.redis.pipeline().flushall()
  for (const [key, dump] of saved) pipeline.restore(key, 0, dump)
  await pipeline.exec()
}

type Damage =
  | { readonly kind: 'field'; readonly role: string; readonly field: string; readonly value: string }
  | {
      readonly kind: 'spoilt'
      readonly role: string
      readonly field: string
      readonly at: number
      readonly value: string
    }
  | { readonly kind: 'member'; readonly role: string; readonly member: string; readonly score: string }
  | { readonly kind: 'entry'; readonly isFirst: boolean; readonly value: string }
  | { readonly kind: 'lost'; readonly role: string; readonly field: string }
  | { readonly kind: 'gone'; readonly role: string }

const HASHES = [
  'defs',
  'run',
  'idempotency',
  'keyed',
  'failures',
  'terms',
  'history',
  'outputs',
  'progress',
  'logs',
  'dedupe',
]
const SETS = [
  ...['ready', 'scheduled', 'retrying', 'aside', 'leases', 'deadlines'],
  ...['completed', 'cancelled', 'dlq', 'keep', 'keep_outputs'],
]
const IDS = ['r1', 'r2', 'r3', 'r4', 'x1', 'c1', 'k1', 'd1', 'w1', 'f1', 'f2', 'p1', 's1', 'dl', 'i1', 'past', 'u2']
const COUNTERS = ['paused', 'removed', 'orphans', 'sequence']

const digits = fc.oneof(
  fc.integer().map(String),
  fc.constantFrom('9'.repeat(15), '9'.repeat(16), '9'.repeat(400), '-', '1.5', '1e400'),
)
const junk = fc.oneof(
  fc.string({ maxLength: 60 }),
  fc.string({ unit: 'binary', maxLength: 40 }),
  digits,
  // Records that are almost valid.
  fc
    .tuple(
      fc.constantFrom(...'RXQWCKDZ'),
      fc.constantFrom('', '1:w:n.0', '9'.repeat(20)),
      digits,
      digits,
      digits,
      digits,
    )
    .map(
      ([state, token, attempts, crashes, sequence, at]) =>
        `${state}${token}|${attempts}|${crashes}|${sequence}|${at},${at},${at}`,
    ),
  fc.tuple(digits, digits, digits, digits).map(([a, b, c, d]) => `${a} ${b} ${c} ${d} \nx\n\nj`),
  fc
    .tuple(digits, digits)
    .map(([deadline, priority]) => `1700000000000 00000000000001 ${priority} ${deadline} \nx\n\nj`),
  fc.tuple(digits, fc.constantFrom(...IDS)).map(([priority, id]) => `00000000000001${priority}:${id}`),
  fc.tuple(digits, fc.constantFrom(...IDS)).map(([at, id]) => `${at}00000000000001${id}`),
)
const id = fc.constantFrom(...IDS)
const hash = fc.constantFrom(...HASHES)
const damage: fc.Arbitrary<Damage> = fc.oneof(
  { weight: 4, arbitrary: fc.record({ kind: fc.constant('field' as const), role: hash, field: id, value: junk }) },
  {
    weight: 4,
    arbitrary: fc.record({
      kind: fc.constant('spoilt' as const),
      role: fc.constantFrom('defs', 'run'),
      field: id,
      at: fc.integer({ min: 0, max: 90 }),
      value: fc.oneof(fc.string({ maxLength: 3 }), digits),
    }),
  },
  fc.record({
    kind: fc.constant('field' as const),
    role: fc.constant('meta'),
    field: fc.constantFrom(...COUNTERS),
    value: junk,
  }),
  {
    weight: 3,
    arbitrary: fc.record({
      kind: fc.constant('member' as const),
      role: fc.constantFrom(...SETS),
      member: fc.oneof(junk, id),
      score: fc.constantFrom('0', '-1', '1.5', '-inf', '+inf', '1e300', '1700000000000', '99999999999999'),
    }),
  },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('entry' as const), isFirst: fc.boolean(), value: junk }) },
  fc.record({ kind: fc.constant('lost' as const), role: hash, field: id }),
  fc.record({ kind: fc.constant('gone' as const), role: fc.constantFrom('meta', 'fifo', ...HASHES, ...SETS) }),
)

async function apply(each: Damage): Promise<void> {
  const { redis } = queue
  if (each.kind === 'entry') await redis[each.isFirst ? 'lpush' : 'rpush'](queue.key('fifo'), each.value)
  else {
    const key = queue.key(each.role)
    if (each.kind === 'field') await redis.hset(key, each.field, each.value)
    else if (each.kind === 'member') await redis.zadd(key, each.score, each.member)
    else if (each.kind === 'lost') await redis.hdel(key, each.field)
    else if (each.kind === 'gone') await redis.del(key)
    else {
      const record = (await redis.hget(key, each.field)) ?? ''
      const at = Math.min(each.at, record.length)
      await redis.hset(key, each.field, record.slice(0, at) + each.value + record.slice(at + each.value.length))
    }
  }
}

async function expectAtomic(name: ScriptName, damages: readonly Damage[]): Promise<void> {
  await restore()
  for (const each of damages) await apply(each)
  for (let round = 1; round <= 2; round += 1) {
    const before = await queue.digest()
    try {
      await queue.run(name, callOf(name, tokens))
    } catch (error) {
      // Nothing changed, so a second call would fail in the same way.
      expect(await queue.digest(), String(error)).toBe(before)
      return
    }
  }
}

describe('with random corruption', () => {
  test.each(SCRIPT_NAMES)('%s writes all or nothing', async (name) => {
    const runs = queue.scripts[name].isWriting ? Number(process.env.HOLDFAST_FUZZ_RUNS ?? 20) : 10
    await fc.assert(
      fc.asyncProperty(fc.array(damage, { minLength: 1, maxLength: 3 }), (damages) => expectAtomic(name, damages)),
      { numRuns: runs },
    )
  })
})

describe('with records that are corrupt at one offset', () => {
  /** Restores the queue, and corrupts the records of all jobs in the same way. */
  async function corrupt(role: string, at: number, insert: string, cut: number): Promise<void> {
    await restore()
    const records = await queue.redis.hgetall(queue.key(role))
    const spoilt = Object.entries(records).map(([each, text]) => [
      each,
      text.slice(0, at) + insert + text.slice(at + cut),
    ])
    await queue.redis.hset(queue.key(role), Object.fromEntries(spoilt))
  }

  const places = (['defs', 'run'] as const).flatMap((role) =>
    Array.from({ length: role === 'defs' ? 52 : 95 }, (_, at) => [role, at] as const),
  )
  const CORRUPTIONS = [
    ['a letter', 'x', 1],
    ['a sign', '-', 1],
    ['nothing', '', 1],
    ['400 digits', '9'.repeat(400), 0],
  ] as const

  describe.each([
    'job_ack_and_claim',
    'job_claim',
    'lease_reap',
    'job_cancel',
    'job_promote',
    'queue_expire_deadlines',
    'queue_maintain',
  ] as const)('%s writes all or nothing for every offset', (name) => {
    test.for(CORRUPTIONS)('with %s', async ([, insert, cut]) => {
      for (const [role, at] of places) {
        await corrupt(role, at, insert, cut)
        const failure = await queue.run(name, callOf(name, tokens)).then(
          () => null,
          (error: Error) => error,
        )
        if (failure === null) continue
        // A digest costs more than a script, so the earlier state is rebuilt only for the calls that fail.
        const after = await queue.digest()
        await corrupt(role, at, insert, cut)
        expect(after, `at ${at} of ${role}: ${failure.message}`).toBe(await queue.digest())
      }
    })
  })
})
