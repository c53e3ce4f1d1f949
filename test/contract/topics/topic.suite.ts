/** Tests topics, which run the jobs of each key in strict order within partitions. */
import { defineJob, type Holdfast, handle, type JobId, retry, type WorkerOptions } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { Claim, ClaimedJob } from '#dist/src/backends/protocol/index.js'
import { hashOfKey, partitionOf } from '#dist/src/partitions/partition.js'
import { codeOf, eventually, gate, nextEvent, within } from '../../support/event.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import {
  ACKS,
  announceOwner,
  claim,
  claimOne,
  claimResultOf,
  complete,
  progress,
  release,
  requeue,
  sendAck,
} from '../../support/protocol.ts'
import type { Harness, SuiteContext } from '../../support/suites/harness.ts'

interface Order {
  readonly customer: string
  readonly n: number
}

const PARTITIONS = 4
const HOUR = 3_600_000
const topics = { orders: { partitions: PARTITIONS } }
const order = defineJob<Order, string>('order', { topic: 'orders', key: ({ customer }) => customer })

/** Returns the `nth` key that hashes to the given partition. */
const keyIn = (partition: number, nth = 0, count = PARTITIONS): string =>
  Array.from({ length: 1_000 }, (_, index) => `c-${index}`).filter(
    (key) => partitionOf(hashOfKey(key), count) === partition,
  )[nth] ?? ''
const [a, b] = [keyIn(0), keyIn(1)]

/** Claim options that cover all partitions of the topic. */
const everywhere: Partial<Claim> = { queues: ['orders'], partitions: { orders: [0, 1, 2, 3] }, limit: 10 }
const heads = (raw: Backend, overrides: Partial<Claim> = {}) => claim(raw, { ...everywhere, ...overrides })
const inputOf = ({ payload }: Pick<ClaimedJob, 'payload'>): Order => JSON.parse(String(payload))

/** Enqueues jobs of one customer, numbered from 1. */
async function put(hf: Holdfast, customer: string, count: number): Promise<readonly JobId[]> {
  const requests = Array.from({ length: count }, (_, index) => ({ job: order, input: { customer, n: index + 1 } }))
  return (await hf.enqueueMany(requests)).map(({ id }) => id)
}

/** Runs all runnable jobs and returns them in start order. */
async function starts(hf: Holdfast, run: (input: Order) => unknown = () => 'done'): Promise<readonly string[]> {
  const started: string[] = []
  const handler = handle(order, (input) => {
    started.push(`${input.customer} ${input.n}`)
    return run(input) as string
  })
  await hf.runUntilEmpty({ handlers: [handler] })
  return started
}

const KEYS = [0, 1, 2, 3].map((partition) => keyIn(partition))

/** Registers the workers first, so that they share the topic from their first claim. They never poll during a test. */
async function sharedTopic(harness: Harness, ids: readonly string[]) {
  const hf = await harness.connect({ topics })
  const raw = await harness.raw()
  for (const id of ids) await announceOwner(raw, id, 'orders')
  const join = async (options: WorkerOptions) =>
    harness.worker(await harness.connect({ topics }), { poll: '1m', ...options })
  return { hf, join }
}

export function topicSuite({ capabilities, harness }: SuiteContext): void {
  describe('topic', () => {
    it('lists the finished and unfinished jobs of one partition, page by page', async () => {
      const hf = await harness().connect({ topics })
      const finished = await put(hf, a, 2)
      await starts(hf)
      const waiting = await put(hf, a, 3)
      // These newer jobs fill more than the first page that the store returns.
      await put(hf, b, 110)
      await hf.enqueue('plain', {})
      const query = { queue: 'orders', partition: 0 }
      const first = await hf.list({ ...query, limit: 4 })
      const second = await hf.list({ ...query, limit: 4, cursor: first.cursor })
      expect([first.jobs.length, second.cursor]).toEqual([4, null])
      expect([...first.jobs, ...second.jobs].map(({ id }) => id)).toEqual([...finished, ...waiting].reverse())
      expect((await hf.list({ partition: 0, state: 'queued' })).jobs.map(({ id }) => id)).toEqual(
        [...waiting].reverse(),
      )
      expect((await hf.list({ queue: 'orders', partition: 2 })).jobs).toEqual([])
      for (const partition of [-1, 0.5, 256, '0' as never])
        expect(await codeOf(hf.list({ queue: 'orders', partition }))).toBe('INVALID_ARGUMENT')
    })

    // Guarantees: K1.
    it('starts the jobs of a key in enqueue order and without overlap, across workers', async () => {
      const clients = [await harness().connect({ topics }), await harness().connect({ topics })]
      const [hf] = clients as [Holdfast]
      const customers = [a, keyIn(0, 1), b, keyIn(2)]
      const seen = new Map<string, number[]>()
      const running = new Set<number>()
      const handler = handle(order, async ({ customer, n }) => {
        const partition = partitionOf(hashOfKey(customer), PARTITIONS)
        expect(running.has(partition)).toBe(false)
        running.add(partition)
        seen.set(customer, [...(seen.get(customer) ?? []), n])
        await new Promise((resolve) => setImmediate(resolve))
        running.delete(partition)
        return 'done'
      })
      const ids = (await Promise.all(customers.map((customer) => put(hf, customer, 12)))).flat()
      // Both workers claim from all partitions, so only the store enforces the order.
      await Promise.all(clients.map((client) => client.runUntilEmpty({ handlers: [handler] })))
      expect(await Promise.all(ids.map((id) => hf.result(id)))).toEqual(ids.map(() => 'done'))
      const inOrder = Array.from({ length: 12 }, (_, index) => index + 1)
      for (const customer of customers) expect(seen.get(customer)).toEqual(inOrder)
    })

    // Guarantees: K2.
    it('keeps a failing head in place, and explains that it blocks the next job', async () => {
      const hf = await harness().connect({ topics })
      const first = await hf.enqueue(order, { customer: a, n: 1 }, { retry: retry.fixed(3, '1h') })
      const [second = ''] = await put(hf, a, 1)
      let failures = 1
      const failing = ({ n }: Order): string => {
        if (n === 1 && failures-- > 0) throw new Error('not yet')
        return 'done'
      }
      expect(await starts(hf, failing)).toEqual([`${a} 1`])
      expect(await hf.get(first.id)).toMatchObject({ state: 'retry_wait', partition: 0 })
      const explanation = await hf.explain(second)
      expect(explanation?.blockers).toContainEqual(
        expect.objectContaining({ kind: 'behind_head', jobId: first.id, state: 'retry_wait' }),
      )
      expect(JSON.stringify(explanation)).toContain(`it is blocked by ${first.id}, which retries in 60 min`)
      await harness().advance(HOUR)
      expect(await starts(hf)).toEqual([`${a} 1`, `${a} 1`])
    })

    // Guarantees: K2.
    it("blocks a partition behind a delayed head, and keeps a follower's position on retryNow", async () => {
      const hf = await harness().connect({ topics })
      const head = await hf.enqueue(order, { customer: a, n: 1 }, { delay: '2h' })
      const follower = await hf.enqueue(order, { customer: a, n: 2 }, { delay: '1h' })
      await hf.enqueue(order, { customer: a, n: 3 })
      await harness().advance(HOUR)
      expect(await starts(hf)).toEqual([])
      const late = await hf.enqueue(order, { customer: a, n: 4 }, { delay: '5h' })
      await hf.retryNow(late.id)
      expect(await hf.get(follower.id)).toMatchObject({ state: 'queued' })
      expect(await hf.get(late.id)).toMatchObject({ state: 'queued' })
      expect(await starts(hf)).toEqual([])
      await hf.retryNow(head.id)
      expect(await starts(hf)).toEqual([1, 2, 3, 4].map((n) => `${a} ${n}`))
    })

    // Guarantees: K3.
    it('starts the next job only after the head has finished, with any outcome', async () => {
      const hf = await harness().connect({ topics })
      const raw = await harness().raw()
      await put(hf, a, 4)
      for (const [n, end] of [ACKS.complete, ACKS.dead, ACKS.cancel].entries()) {
        const [head, ...others] = await heads(raw)
        expect([others, head === undefined ? null : inputOf(head).n]).toEqual([[], n + 1])
        expect(await heads(raw)).toEqual([])
        if (head !== undefined) expect(await sendAck(raw, end(head))).toBe('applied')
      }
      const last = await claimOne(raw, everywhere)
      expect(await sendAck(raw, release(last))).toBe('applied')
      expect((await claimOne(raw, everywhere)).id).toBe(last.id)
    })

    it('skips a follower that was cancelled or missed its deadline', async () => {
      const hf = await harness().connect({ topics })
      const head = await hf.enqueue(order, { customer: a, n: 1 }, { delay: '2h' })
      const [, gone = ''] = await put(hf, a, 2)
      const late = await hf.enqueue(order, { customer: a, n: 3 }, { deadline: harness().now() + HOUR })
      expect(await hf.cancel(gone)).toBe('cancelled')
      await harness().advance(HOUR + 1)
      expect((await hf.maintain()).deadlined).toBe(1)
      expect(await hf.get(late.id)).toMatchObject({ state: 'dlq', dlqCode: 'DEADLINE_EXCEEDED' })
      await hf.cancel(head.id)
      expect(await starts(hf)).toEqual([`${a} 1`])
    })

    it("puts a replay in its source's position, ahead of waiting jobs", async () => {
      const hf = await harness().connect({ topics })
      const [first = '', second = ''] = await put(hf, a, 4)
      await hf.cancel(second)
      await hf.cancel(first)
      const again = await hf.replay(second)
      await hf.replay(first)
      expect(await hf.get(again.id)).toMatchObject({ partition: 0, replayOf: second })
      expect(await starts(hf)).toEqual([1, 2, 3, 4].map((n) => `${a} ${n}`))
    })

    // Guarantees: K4.
    it('runs partitions and topics independently, and starts nothing in a paused topic', async () => {
      const hf = await harness().connect({ topics: { ...topics, bills: { partitions: PARTITIONS } } })
      const raw = await harness().raw()
      await put(hf, a, 2)
      await put(hf, b, 2)
      await hf.enqueue('bill', 1, { topic: 'bills', key: a })
      const partitions = { orders: [0, 1], bills: [0] }
      const running = await claim(raw, { queues: ['orders', 'bills'], partitions, limit: 10 })
      expect(running.map(({ type }) => type).sort()).toEqual(['bill', 'order', 'order'])
      await hf.pause('orders')
      for (const job of running) expect(await sendAck(raw, complete(job))).toBe('applied')
      expect(await heads(raw)).toEqual([])
      await hf.resume('orders')
      expect(await heads(raw, { partitions: { orders: [1, 2] } })).toHaveLength(1)
      // A claim without partitions, as earlier releases send it, gets no jobs from a topic.
      expect(await claim(raw, { queues: ['orders'], limit: 10 })).toEqual([])
      expect((await heads(raw)).map(inputOf)).toEqual([{ customer: a, n: 2 }])
    })

    it('blocks only its own partition when a head is throttled or has no handler', async () => {
      const hf = await harness().connect({ topics })
      const raw = await harness().raw()
      await hf.setPolicy('orders', { maxPerKey: 1 })
      for (const [customer, n] of [[a, 1], [b, 1], [b, 2]] as const) // biome-ignore format: a table
        await hf.enqueue(order, { customer, n }, n === 1 ? { concurrencyKey: 'tenant' } : {})
      await hf.enqueue('other', 1, { topic: 'orders', key: keyIn(2) })
      const types = { types: ['order'] }
      const [first] = await heads(raw, types)
      expect(first === undefined ? null : inputOf(first).customer).toBe(a)
      expect(await heads(raw, types)).toEqual([])
      if (first !== undefined) await sendAck(raw, complete(first))
      expect((await heads(raw, types)).map(inputOf)).toEqual([{ customer: b, n: 1 }])
      expect((await heads(raw)).map(({ type }) => type)).toEqual(['other'])
    })

    it('reports the limits of a queue that a claim lists after a topic', async () => {
      const hf = await harness().connect({ topics })
      const raw = await harness().raw()
      await hf.setPolicy('default', { maxInFlight: 1 })
      for (const input of [1, 2]) await hf.enqueue('task', input)
      for (const length of [1, 0]) {
        const result = await claimResultOf(raw, { ...everywhere, queues: ['orders', 'default'] })
        expect(result.jobs).toHaveLength(length)
        expect(result.limited).toContain('default')
        expect(result.throttled).toEqual([{ queue: 'default', reason: 'IN_FLIGHT_EXCEEDED', inMs: null }])
      }
    })

    const [key, hourly] = ['tenant', { limit: 1, per: '1h' } as const]
    it.each<[string, string, (hf: Holdfast) => Promise<void>]>([
      ['a key pause', 'key pauses', (hf) => hf.pause('orders', { key })],
      ['a lower key limit', 'key policies', (hf) => hf.setKeyPolicy('orders', key, { maxInFlight: 1 })],
      ['a higher key limit', 'key policies', (hf) => hf.setKeyPolicy('orders', key, { maxInFlight: 3 })],
      ['a key rate', 'key policies', (hf) => hf.setKeyPolicy('orders', key, { rate: hourly })],
      ['ratePerKey', 'ratePerKey', (hf) => hf.setPolicy('orders', { ratePerKey: hourly })],
      ['fairness', 'fair', (hf) => hf.setPolicy('orders', { fair: true })],
    ])('refuses to make a topic of a queue with %s, and serves one that has it', async (_, setting, apply) => {
      const [before, raw] = [await harness().connect(), await harness().raw()]
      for (const queue of ['orders', 'plain']) await before.setPolicy(queue, { maxPerKey: 2 })
      await apply(before)
      const plain = { plain: { partitions: 1 } }
      await expect(harness().connect({ topics: { ...plain, ...topics } })).rejects.toMatchObject({
        code: 'INVALID_ARGUMENT',
        details: { field: 'topics.orders', settings: [setting] },
      })
      expect(await before.topics()).toEqual([])
      // An earlier release could register the topic.
      const changes = [{ topic: 'orders', partitions: topics.orders.partitions, kind: 'register' as const }]
      await raw.call('topic.describe', { changes, backlogs: [] })
      const hf = await harness().connect({ topics: { ...plain, ...topics } })

      const enqueue = (customer: string) => hf.enqueue(order, { customer, n: 1 }, { concurrencyKey: key })
      const [{ id }] = [await enqueue(a), await enqueue(b), await enqueue(keyIn(2))]
      await hf.maintain()
      expect((await hf.explain(id))?.blockers.filter(({ kind }) => kind.startsWith('key_'))).toEqual([])
      expect(await codeOf(hf.resume('orders', { key }))).toBe('INVALID_ARGUMENT')
      // The dashboard reports a paused key only if it has waiting jobs.
      const { keys } = await raw.call('key.list', { queue: 'orders', keys: [key], limit: 1, cursor: null })
      expect(keys).toMatchObject([{ waiting: 0 }])
      const claimed = await heads(raw)
      expect(claimed).toHaveLength(2)
      for (const job of claimed) await sendAck(raw, complete(job))
      expect(await starts(hf)).toHaveLength(1)
    })

    it('eventually dead-letters a head that no worker can handle, and starts the next job', async () => {
      const hf = await harness().connect({ topics })
      const raw = await harness().raw()
      const head = await hf.enqueue('nobody', 1, { topic: 'orders', key: a })
      await put(hf, a, 1)
      const types = { types: ['order'] }
      expect(await heads(raw, types)).toEqual([])
      const one = { queue: 'orders', type: 'nobody' }
      const roll = { known: [], unknown: [one], maxReportGapMs: 2 * HOUR, deadAfterMs: HOUR }
      await harness().advance(HOUR)
      expect(await heads(raw, types)).toEqual([])
      const maintain = () => raw.call('store.maintain', { limit: 10, deadRetentionMs: null, types: roll })
      expect((await maintain()).deferred).toEqual([one])
      await harness().advance(HOUR)
      expect((await maintain()).unknownTypeIds).toEqual([head.id])
      expect((await heads(raw, types)).map(inputOf)).toEqual([{ customer: a, n: 1 }])
    })

    it('rejects invalid topic options and stores nothing', async () => {
      const hf = await harness().connect({ topics })
      const stranger = await harness().connect()
      const input = { customer: a, n: 1 }
      const refused = [
        hf.enqueue('order', input, { topic: 'nobody', key: a }),
        hf.enqueueMany([{ job: 'plain', input: 1 }, { job: 'order', input, options: { topic: 'nobody', key: a } }]), // biome-ignore format: one entry beside the other
        stranger.enqueue('order', input, { queue: 'orders' }),
        hf.enqueue('order', input, { topic: 'orders' }),
        hf.enqueue('order', input, { key: a }),
        hf.enqueue(order, input, { priority: 1 }),
        hf.enqueue(order, input, { queue: 'orders' }),
        hf.enqueue(order, { n: 1 } as Order),
        harness().connect({ topics: { orders: { partitions: 5 } } }),
        harness().connect({ topics: { orders: { partitions: 257 } } }),
      ]
      expect(await Promise.all(refused.map(codeOf))).toEqual(refused.map(() => 'INVALID_ARGUMENT'))
      await expect(refused.at(-2)).rejects.toThrow('the topic has 4 partitions, not 5')
      expect((await hf.stats()).total).toBe(0)
      await hf.enqueue('plain', 1, { queue: 'bills' })
      await expect(harness().connect({ topics: { bills: { partitions: 1 } } })).rejects.toThrow('has ordinary jobs')
      expect(await codeOf(() => defineJob('x', { topic: 'orders' }))).toBe('INVALID_ARGUMENT')
      expect(await codeOf(() => defineJob('x', { topic: 'orders', queue: 'q', key: () => 1 }))).toBe('INVALID_ARGUMENT')
    })

    // Guarantees: K1, K5.
    it('runs jobs from concurrent clients in the order in which they were stored', async () => {
      const clients = await Promise.all([1, 2, 3].map(() => harness().connect({ topics })))
      await Promise.all(
        clients.flatMap((hf, client) =>
          Array.from({ length: 10 }, (_, n) => hf.enqueue(order, { customer: a, n: client * 10 + n })),
        ),
      )
      const [hf] = clients as [Holdfast]
      const started: JobId[] = []
      await hf.runUntilEmpty({ handlers: [handle(order, (_input, ctx) => String(started.push(ctx.jobId)))] })
      const { jobs } = await hf.list({ queue: 'orders' })
      expect(started).toEqual(jobs.map(({ id }) => id).reverse())
    })

    it('preserves the order of every key when a topic is repartitioned', async () => {
      const hf = await harness().connect({ topics })
      const raw = await harness().raw()
      const [moved, other] = [keyIn(PARTITIONS, 0, 2 * PARTITIONS), keyIn(1, 0, 2 * PARTITIONS)]
      await put(hf, moved, 1)
      await hf.repartition('orders', 2 * PARTITIONS)
      await hf.repartition('orders', 2 * PARTITIONS)
      await hf.enqueue(order, { customer: moved, n: 2 })
      await hf.enqueue(order, { customer: other, n: 1 })
      expect(await codeOf(hf.repartition('orders', 2))).toBe('INVALID_STATE')
      const all = { partitions: { orders: Array.from({ length: 8 }, (_, partition) => partition) } }
      const [first, second] = await heads(raw, all)
      expect([first, second].map((job) => job && inputOf(job))).toEqual([
        { customer: moved, n: 1 },
        { customer: other, n: 1 },
      ])
      const [topic] = await hf.topics()
      expect([topic?.partitions.length, topic?.draining.length]).toEqual([8, 1])
      if (first !== undefined) await sendAck(raw, complete(first))
      expect((await heads(raw, all)).map(inputOf)).toEqual([{ customer: moved, n: 2 }])
      await hf.repartition('orders', 2)
    })

    it.each([2, 3, 8])('explains which head blocks a job during a repartition to %i', async (count) => {
      const hf = await harness().connect({ topics })
      const [[otherHead], [head, follower]] = [await put(hf, b, 1), await put(hf, keyIn(3), 2)]
      const [first] = await put(hf, keyIn(0, 0, 24), 1)
      await hf.repartition('orders', count)
      const [[afterFirst], [afterOther]] = [await put(hf, keyIn(0, 0, 24), 1), await put(hf, keyIn(1, 0, 24), 1)]
      const blockerOf = async (id = '') =>
        (await hf.explain(id))?.blockers.flatMap((each) => (each.kind === 'behind_head' ? each.jobId : []))
      const blockers = await Promise.all([first, otherHead, head, follower, afterFirst, afterOther].map(blockerOf))
      expect(blockers).toEqual([[], [], [], [head], [first], [otherHead]])
    })

    // Guarantees: K6.
    it('reruns the job of a dead worker before the jobs behind it', async () => {
      const hf = await harness().connect({ topics })
      const raw = await harness().raw()
      await put(hf, a, 2)
      await put(hf, b, 1)
      await claimOne(raw, { ...everywhere, partitions: { orders: [0] }, workerId: 'dead', leaseMs: 10_000 })
      expect(await starts(hf)).toEqual([`${b} 1`])
      await harness().advance(10_001)
      expect((await hf.maintain()).reaped).toBe(1)
      expect(await starts(hf)).toEqual([`${a} 1`, `${a} 2`])
    })

    it('keeps the order and serves every partition while workers join and leave', async () => {
      const hf = await harness().connect({ topics })
      const started: Order[] = []
      const handler = handle(order, async (input) => {
        started.push(input)
        await new Promise((resolve) => setImmediate(resolve))
        return 'done'
      })
      const join = () => harness().worker(hf, { handlers: [handler] })
      const workers = [await join(), await join()]
      const customers = [0, 1, 2, 3].map((partition) => keyIn(partition))
      const ns = [1, 2, 3, 4, 5, 6, 7, 8, 9]
      for (const round of [0, 3, 6]) {
        const orders = ns.slice(round, round + 3).flatMap((n) => customers.map((customer) => ({ customer, n })))
        const jobs = await hf.enqueueMany(orders.map((input) => ({ job: order, input })))
        workers.push(await join())
        await workers.shift()?.stop()
        await Promise.all(jobs.map((job) => within(job.result(), 'the result')))
      }
      for (const customer of customers)
        expect(started.filter((each) => each.customer === customer).map(({ n }) => n)).toEqual(ns)
    })

    it('hands a partition between workers with different handlers without waiting for a poll', async () => {
      const refund = defineJob<Order, string>('refund', { topic: 'orders', key: ({ customer }) => customer })
      const started: Order[] = []
      const run = (input: Order): string => String(started.push(input))
      const { hf, join } = await sharedTopic(harness(), ['orders-service', 'refunds-service'])
      await join({ id: 'orders-service', handlers: [handle(order, run)] })
      await join({ id: 'refunds-service', handlers: [handle(refund, run)] })
      const ns = [0, 1, 2, 3, 4, 5]
      await hf.enqueueMany(
        ns.flatMap((n) => KEYS.map((customer) => ({ job: n % 2 === 0 ? order : refund, input: { customer, n } }))),
      )
      await eventually((see) => see(started.length) === ns.length * PARTITIONS, 'all jobs')
      for (const key of KEYS) expect(started.filter(({ customer }) => customer === key).map(({ n }) => n)).toEqual(ns)
    })

    it('runs the partitions of a worker without a free slot on an idle worker, in order', async () => {
      const slow = defineJob('slow')
      const [blocked, unblock] = [gate(), gate()]
      const started: Order[] = []
      const handler = handle(order, (input) => String(started.push(input)))
      const block = handle(slow, () => {
        blocked.open()
        return unblock.passed
      })
      const { hf, join } = await sharedTopic(harness(), ['busy', 'idle'])
      await hf.enqueue(slow, undefined)
      await join({ id: 'busy', handlers: [handler, block], concurrency: 1 })
      await blocked.passed
      await join({ id: 'idle', handlers: [handler] })
      expect((await hf.topics())[0]?.partitions.map(({ owner }) => owner)).toContain('busy')
      for (const key of KEYS) await put(hf, key, 5)
      await eventually((see) => see(started.length) === 5 * PARTITIONS, 'all jobs')
      unblock.open()
      for (const key of KEYS)
        expect(started.filter(({ customer }) => customer === key).map(({ n }) => n)).toEqual([1, 2, 3, 4, 5])
    })

    // Guarantees: K6.
    it('rejects writes from a worker that lost the head, and keeps the head in place', async () => {
      const hf = await harness().connect({ topics })
      const raw = await harness().raw()
      await put(hf, a, 2)
      const old = await claimOne(raw, { ...everywhere, leaseMs: 1_000 })
      await harness().advance(1_001)
      await raw.call('lease.reap', { decisions: [requeue(old)], limit: 1 })
      const now = await claimOne(raw, { ...everywhere, workerId: 'worker-b' })
      expect(now.id).toBe(old.id)
      for (const end of Object.values(ACKS)) expect(await sendAck(raw, end(old))).toBe('leaseLost')
      expect(await progress(raw, old)).toBe('leaseLost')
      expect(await heads(raw)).toEqual([])
      const [topic] = await hf.topics()
      const epochs = [now, old].map(({ token }) => Number(token.split(':')[0])) as [number, number]
      expect(epochs[0]).toBeGreaterThan(epochs[1])
      expect(topic?.partitions).toHaveLength(PARTITIONS)
      expect(topic?.partitions[0]).toMatchObject({
        ...{ partition: 0, depth: 2, owner: 'worker-b', epoch: epochs[0] },
        head: { id: old.id, state: 'running' },
      })
      expect(topic?.partitions[1]).toEqual({ partition: 1, depth: 0, head: null, owner: null, epoch: null })
      // Epochs never decrease within a partition, so applications can use them as fencing tokens.
      await sendAck(raw, complete(now))
      await harness().advance(1)
      expect(Number((await claimOne(raw, everywhere)).token.split(':')[0])).toBeGreaterThan(epochs[0])
    })

    // Guarantees: K3.
    it('dead-letters a running head with failHead, fences off its worker, and starts the next job', async () => {
      const hf = await harness().connect({ topics })
      const [poison = '', next = '', last = ''] = await put(hf, a, 3)
      const handler = handle(order, ({ n }) => (n === 1 ? new Promise<string>(() => {}) : 'done'))
      const worker = await harness().worker(hf, { handlers: [handler], concurrency: 2 })
      const lost = nextEvent(worker, 'lost')
      await expectEventually(async () => (await hf.get(poison))?.state).toBe('running')
      expect(await codeOf(hf.failHead('orders', 0, { id: next }))).toBe('INVALID_STATE')
      expect(await hf.failHead('orders', 0, { reason: 'it never ends' })).toBe(poison)
      expect(await hf.result(last)).toBe('done')
      expect(await hf.get(poison)).toMatchObject({
        ...{ state: 'dlq', dlqCode: 'HEAD_FAILED' },
        lastFailure: { message: 'it never ends' },
      })
      expect(await lost).toMatchObject({ jobId: poison })
      expect(await codeOf(hf.failHead('orders', 0))).toBe('INVALID_STATE')
      expect(await codeOf(hf.failHead('orders', PARTITIONS))).toBe('INVALID_ARGUMENT')
    })

    if (capabilities.transactionalEnqueue) {
      it('adds a topic job on commit, and does not block the partition after a rollback', async () => {
        const hf = await harness().connect({ topics })
        const { transact } = harness().store
        if (transact === undefined) throw new Error('the runner of this store opens no transactions')
        const undone = transact(async (transaction) => {
          await hf.enqueueTx(transaction, order, { customer: a, n: 1 })
          throw new Error('undone')
        })
        await expect(undone).rejects.toThrow('undone')
        await transact(async (transaction) => {
          await hf.enqueueTx(transaction, order, { customer: a, n: 2 })
          expect(await codeOf(() => hf.enqueueTx(transaction, 'x', 1, { queue: 'orders' }))).toBe('INVALID_ARGUMENT')
        })
        await hf.enqueue(order, { customer: a, n: 3 })
        expect(await starts(hf)).toEqual([`${a} 2`, `${a} 3`])
      })
    }
  })
}
