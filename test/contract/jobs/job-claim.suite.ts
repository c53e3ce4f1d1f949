/** Tests claiming: mutual exclusion, order, queue isolation and resent requests. */
import { randomBytes } from 'node:crypto'
import { connect, defineJob, handle } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { Claim, ClaimedJob } from '#dist/src/backends/protocol/index.js'
import { codeOf } from '../../support/event.ts'
import { losingReplies } from '../../support/faulty-backend.ts'
import { claimUpTo, fill, KEYLESS, keyOf, setPolicy } from '../../support/keys.ts'
import {
  claim,
  claimOf,
  claimOne,
  claimResultOf,
  complete,
  history,
  put,
  sendAck,
  stored,
} from '../../support/protocol.ts'
import type { Harness, SuiteContext } from '../../support/suites/harness.ts'
import { traitsOf } from '../../support/suites/store-traits.ts'

const task = defineJob<number, number>('task')

const KEYS = { a: 1, b: 1, [KEYLESS]: 1 }

/** Checks the keys of a claim and of its resend. The payload of each job is its key. */
async function expectKeys(raw: Backend, overrides: Partial<Claim> = {}): Promise<void> {
  const keysOf = (jobs: readonly ClaimedJob[]) =>
    Object.fromEntries(jobs.map((job) => [keyOf(job), 'concurrencyKey' in job ? job.concurrencyKey : 'absent']))
  const expected = { a: 'a', b: 'b', [KEYLESS]: 'absent' }
  const request = { acks: [], claims: [claimOf({ limit: 3, ...overrides })] }
  for (const resend of [false, true]) {
    const { claimResults } = await raw.call('job.ackAndClaim', { ...request, resend })
    expect(keysOf(claimResults[0]?.jobs ?? [])).toEqual(expected)
  }
}

function concurrencyKeyTests(harness: SuiteContext['harness']): void {
  it.each([
    ['without limits', {}],
    ['with a limit per key', { maxPerKey: 1 }],
    ['that is fair', { fair: true }],
  ])('returns the key from a queue %s', async (_name, policy) => {
    const raw = await harness().raw()
    await setPolicy(raw, policy)
    await fill(raw, KEYS)
    await expectKeys(raw)
  })

  it.each([false, true])('returns the key of a job that another worker skipped by type (fair: %s)', async (fair) => {
    const raw = await harness().raw()
    await setPolicy(raw, { fair })
    await fill(raw, KEYS)
    await put(raw, { type: 'other' })
    expect((await claimUpTo(raw, 4, { workerId: 'worker-b', types: ['other'] })).jobs).toHaveLength(1)
    await expectKeys(raw, { types: ['task'] })
  })

  it('returns the key of a topic job', async () => {
    const hf = await harness().connect({ topics: { orders: { partitions: 1 } } })
    const order = defineJob<string>('order', { topic: 'orders', key: (customer) => customer })
    await hf.enqueue(order, 'customer', { concurrencyKey: 'a' })
    const raw = await harness().raw()
    const request = { acks: [], claims: [claimOf({ queues: ['orders'], partitions: { orders: [0] } })] }
    for (const resend of [false, true]) {
      const { claimResults } = await raw.call('job.ackAndClaim', { ...request, resend })
      expect(claimResults[0]?.jobs).toMatchObject([{ concurrencyKey: 'a' }])
    }
  })
}

export function jobClaimSuite({ harness, capabilities, column }: SuiteContext): void {
  const raws = (count: number) => Promise.all(Array.from({ length: count }, () => harness().raw()))

  describe('the concurrency key of a claimed job', () => concurrencyKeyTests(harness))

  describe('job claim', () => {
    // Guarantees: L1.
    it('gives a job to exactly one of 50 concurrent claimers', async () => {
      const stores = await raws(5)
      for (let round = 0; round < 5; round += 1) {
        const { id } = await put(stores[0] as (typeof stores)[0])
        const results = await Promise.all(
          Array.from({ length: 50 }, (_, n) =>
            claim(stores[n % 5] as (typeof stores)[0], { workerId: `worker-${n}`, limit: 3 }),
          ),
        )
        expect(results.flat().map((job) => job.id)).toEqual([id])
      }
    })

    // Guarantees: L1.
    it('never gives the same job to two concurrent claimers', async () => {
      const stores = await raws(4)
      const hf = await harness().connect()
      const enqueued = await hf.enqueueMany(Array.from({ length: 300 }, (_, n) => ({ job: 'task', input: n })))
      const given: string[] = []
      for (;;) {
        const results = await Promise.all(
          Array.from({ length: 20 }, (_, n) =>
            claim(stores[n % 4] as (typeof stores)[0], { workerId: `worker-${n}`, limit: (n % 5) + 1 }),
          ),
        )
        const ids = results.flat().map((job) => job.id)
        if (ids.length === 0) break
        given.push(...ids)
      }
      expect(given).toHaveLength(300)
      expect(new Set(given)).toEqual(new Set(enqueued.map(({ id }) => id)))
      expect((await hf.stats()).counts).toMatchObject({ running: 300, queued: 0 })
    })

    // Guarantees: L1.
    it('does not hand out a leased job until its lease has expired', async () => {
      const [a, b] = (await raws(2)) as [Awaited<ReturnType<Harness['raw']>>, Awaited<ReturnType<Harness['raw']>>]
      const hf = await harness().connect()
      const { id } = await put(a)
      const first = await claimOne(a, { workerId: 'a', leaseMs: 60_000 })
      expect(await claim(b, { workerId: 'b' })).toEqual([])
      await harness().advance(50_000)
      expect((await hf.maintain()).reaped).toBe(0)
      expect(await claim(b, { workerId: 'b' })).toEqual([])
      await harness().advance(10_001)
      expect((await hf.maintain()).reaped).toBe(1)
      const second = await claimOne(b, { workerId: 'b' })
      expect(second).toMatchObject({ id, attempt: 2 })
      expect(second.token).not.toBe(first.token)
    })

    // Guarantees: L6.
    it('claims jobs by priority, then run time, then enqueue order', async () => {
      const raw = await harness().raw()
      const now = harness().now()
      const specs = [
        { priority: 0, runAt: now - 1_000 },
        { priority: 0, runAt: now - 5_000 },
        { priority: 5, runAt: now - 1_000 },
        { priority: -3, runAt: now - 90_000 },
        { priority: 0, runAt: now - 5_000 },
        { priority: 2 ** 31 - 1, runAt: now - 1 },
        { priority: 5, runAt: now - 2_000 },
        { priority: -(2 ** 31), runAt: 0 },
        { priority: 0, runAt: now - 5_000 },
        { priority: 1, runAt: now + 600_000 },
      ]
      const arrived: string[] = []
      for (const spec of specs) arrived.push((await put(raw, { ...spec, runAt: Math.floor(spec.runAt) })).id)
      await harness().advance(600_001)
      const wanted = [5, 6, 2, 9, 1, 4, 8, 0, 3, 7].map((index) => arrived[index])
      const [single] = await claim(raw)
      const batch = await claim(raw, { limit: 4 })
      const rest = await claim(raw, { limit: 100 })
      expect([single, ...batch, ...rest].map((job) => job?.id)).toEqual(wanted)
    })

    // Guarantees: L16.
    it('limits a claim by input bytes, but returns at least one job', async () => {
      const raw = await harness().raw()
      await raw.call('queue.policy', { changes: [{ queue: 'limited', maxInFlight: 50 }] })
      for (const queue of ['plain', 'limited']) {
        const payload = `"${randomBytes(150_000).toString('base64')}"`
        for (let n = 0; n < 9; n += 1) await put(raw, { queue, payload })
        const two = await claimResultOf(raw, { queues: [queue], limit: 9, bytes: 350_000 })
        const one = await claimResultOf(raw, { queues: [queue], limit: 1, bytes: 1 })
        const rest = await claimResultOf(raw, { queues: [queue], limit: 9 })
        const count = traitsOf(column).checksBytesInGroups(queue !== 'plain') ? 4 : 2
        expect([queue, two.jobs.length, two.more]).toEqual([queue, count, true])
        expect(one.jobs).toHaveLength(1)
        expect(two.jobs.length + 1 + rest.jobs.length).toBe(9)
      }
    })

    it('rejects an unsupported ordering when the worker is created', async () => {
      const hf = await harness().connect()
      const worker = (ordering: unknown) =>
        harness().worker(hf, { handlers: [handle(task, () => 1)], ordering: ordering as 'fifo' })
      const offered = capabilities.ordering as readonly string[]
      for (const ordering of ['fastest', 'lifo', '', null]) {
        if (!offered.includes(String(ordering))) expect(await codeOf(worker(ordering))).toBe('UNSUPPORTED')
      }
      for (const ordering of offered) expect((await worker(ordering)).activeJobs).toBe(0)
    })

    it('isolates queues with any valid name from each other', async () => {
      const hf = await harness().connect()
      const raw = await harness().raw()
      const long = 'x'.repeat(128)
      const queues = [
        'a',
        'A',
        'a.',
        'a.b',
        'a-b',
        'a_b',
        '.',
        '..',
        '-',
        '_',
        '0',
        '00',
        '__proto__',
        'constructor',
        long,
      ]
      const ids = new Map<string, string>()
      for (const queue of queues) ids.set(queue, (await hf.enqueue('task', 1, { queue, idempotencyKey: 'same' })).id)
      expect(new Set(ids.values()).size).toBe(queues.length)
      for (const queue of queues) {
        expect((await hf.list({ queue })).jobs.map(({ id }) => id)).toEqual([ids.get(queue)])
        expect((await hf.stats(queue)).counts.queued).toBe(1)
      }
      await hf.pause('a')
      for (const queue of queues) {
        const jobs = await claim(raw, { queues: [queue], limit: 10 })
        expect([queue, jobs.map(({ id }) => id)]).toEqual([queue, queue === 'a' ? [] : [ids.get(queue)]])
      }
      await hf.resume('a')
      expect((await claim(raw, { queues, limit: 100 })).map(({ queue }) => queue)).toEqual(['a'])
    })

    it('rejects an invalid queue or namespace name in every API that takes one', async () => {
      const hf = await harness().connect()
      const handlers = [handle(task, () => 1)]
      for (const name of [
        '',
        'a:b',
        'a{b',
        '{}',
        '{{a}}',
        '{a}{b}',
        '{a:b}',
        'ü',
        '日本',
        'a/b',
        ' ',
        'a b',
        'a\n',
        'a\0',
        "a'",
        '%',
        '*',
        'x'.repeat(129),
      ]) {
        const calls = [
          () => hf.enqueue('task', 1, { queue: name }),
          () => hf.list({ queue: name }),
          () => hf.stats(name),
          () => hf.pause(name),
          () => hf.resume(name),
          () => hf.worker({ handlers, queues: [name] }),
          () => connect('memory:', { namespace: name }),
          () => defineJob('task', { queue: name }),
        ]
        for (const call of calls)
          expect([name, String(call), await codeOf(call)]).toEqual([name, String(call), 'INVALID_NAME'])
      }
      expect((await hf.stats()).total).toBe(0)
    })

    // Guarantees: L7.
    it('returns the same jobs for a resent claim, and counts one attempt', async () => {
      const raw = await harness().raw()
      for (let n = 0; n < 5; n += 1) await put(raw)
      const same = claimOf({ limit: 3 })
      const turn = { acks: [], claims: [same], resend: false }
      const first = (await raw.call('job.ackAndClaim', turn)).claimResults[0]
      const again = (await raw.call('job.ackAndClaim', { ...turn, resend: true })).claimResults[0]
      expect(first?.jobs).toHaveLength(3)
      expect(again?.jobs.map(({ id, token, attempt }) => ({ id, token, attempt }))).toEqual(
        first?.jobs.map(({ id, token, attempt }) => ({ id, token, attempt })),
      )
      const [ended] = first?.jobs ?? []
      if (ended === undefined) throw new Error('nothing was given')
      expect(await sendAck(raw, complete(ended))).toBe('applied')
      const third = (await raw.call('job.ackAndClaim', { ...turn, resend: true })).claimResults[0]
      expect(third?.jobs.map(({ id }) => id)).not.toContain(ended.id)
      expect(await stored(raw, ended.id)).toMatchObject({ state: 'completed', attempts: 1 })
      expect(await history(raw, ended.id)).toHaveLength(1)
    })

    it('calls each handler once when every claim reply is lost once', async () => {
      let turns = 0
      const wrap = (backend: Parameters<typeof losingReplies>[0]) =>
        losingReplies(backend, (type) => type === 'job.ackAndClaim' && ++turns % 2 === 1)
      const hf = await harness().connect({ wrap })
      const calm = await harness().connect()
      const jobs = await calm.enqueueMany(Array.from({ length: 20 }, (_, n) => ({ job: task, input: n })))
      const calls: number[] = []
      await harness().worker(hf, { handlers: [handle(task, (n) => calls.push(n))], concurrency: 3 })
      await Promise.all(jobs.map((job) => job.result()))
      expect(calls.sort((a, b) => a - b)).toEqual(Array.from({ length: 20 }, (_, n) => n))
      expect((await calm.list()).jobs.map(({ attempts }) => attempts)).toEqual(Array(20).fill(1))
    })

    it('calls no handler for a notification about a job that is no longer queued', async () => {
      const hf = await harness().connect()
      const raw = await harness().raw()
      let calls = 0
      await hf.pause('default')
      const gone = await hf.enqueue(task, 1)
      const worker = await harness().worker(hf, { handlers: [handle(task, () => ++calls)] })
      expect(await hf.cancel(gone.id)).toBe('cancelled')
      await hf.resume('default')
      const live = await hf.enqueue(task, 2)
      await live.result()
      expect(calls).toBe(1)
      expect(worker.activeJobs).toBe(0)
      expect(await stored(raw, gone.id)).toMatchObject({ state: 'cancelled', attempts: 0 })
    })
  })
}
