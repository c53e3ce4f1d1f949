/** Tests fairness, key limits and timed pauses through the public API, with real workers. */
import { defineJob, type Holdfast, handle, inThread } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { eventually, gate, within } from '../../support/event.ts'
import { claimUpTo, HOUR, QUEUE } from '../../support/keys.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

interface Call {
  readonly tenant: string | null
}

const call = defineJob<Call>('call', { concurrencyKey: ({ tenant }) => tenant })
const KEYED_CHILDREN = new URL('../../support/handlers/keyed-children.mjs', import.meta.url)

const enqueue = (hf: Holdfast, tenant: string | null, length: number) =>
  hf.enqueueMany(Array.from({ length }, () => ({ job: call, input: { tenant } })))

/** Returns a handler, and the tenants of its jobs in the order in which they started. */
function recorder() {
  const started: (string | null)[] = []
  return { started, handlers: [handle(call, ({ tenant }) => started.push(tenant))] }
}

export function keyClientSuite(context: SuiteContext): void {
  describe('workers with flow control per key', () => workerTests(context))
  describe('the API for flow control per key', () => apiTests(context))
  describe('explain with flow control per key', () => explainTests(context))
}

function workerTests({ harness }: SuiteContext): void {
  it("starts a small tenant's jobs ahead of a large tenant's backlog", async () => {
    const hf = await harness().connect()
    await enqueue(hf, 'large', 150)
    await hf.setPolicy(QUEUE, { fair: true })
    await enqueue(hf, 'small', 5)
    const { started, handlers } = recorder()
    expect(await hf.runUntilEmpty({ handlers, concurrency: 4 })).toBe(155)
    expect(started.lastIndexOf('small')).toBeLessThan(12)
    expect((await hf.keys(QUEUE)).keys).toEqual([])
  })

  it('starts no prefetched job of a paused key in this process, and keeps running the other keys', async () => {
    const hf = await harness().connect()
    const inputs = Array.from({ length: 300 }, (_, n) => ({ tenant: n % 2 === 0 ? 'a' : 'b' }))
    await hf.enqueueMany(inputs.map((input) => ({ job: call, input })))
    const started = { a: 0, b: 0 }
    const attempts = new Set<number>()
    const isWarm = gate()
    const handler = handle(call, async ({ tenant }, ctx) => {
      attempts.add(ctx.attempt)
      started[tenant === 'a' ? 'a' : 'b'] += 1
      if (started.a === 15) isWarm.open()
      await new Promise((resolve) => setTimeout(resolve, 1))
    })
    await harness().worker(hf, { handlers: [handler], concurrency: 4, prefetch: 20 })
    await isWarm.passed
    await hf.pause(QUEUE, { key: 'a' })
    const atPause = started.a
    await eventually(async () => started.b === 150 && (await hf.stats()).counts.running === 0, 'all jobs of b')
    expect(started.a).toBe(atPause)
    await hf.resume(QUEUE, { key: 'a' })
    await eventually((see) => see(started.a) === 150, 'all jobs of a')
    expect([...attempts]).toEqual([1])
  })

  it('leaves the jobs of paused and rate-limited keys waiting in runUntilEmpty', async () => {
    const hf = await harness().connect()
    await hf.pause(QUEUE, { key: 'paused' })
    await hf.pause(QUEUE, { key: 'timed', for: '1h' })
    await hf.setKeyPolicy(QUEUE, 'slow', { rate: { limit: 1, per: '1h' } })
    await hf.setKeyPolicy(QUEUE, 'serial', { maxInFlight: 1 })
    for (const tenant of ['paused', 'timed', 'slow', 'serial']) await enqueue(hf, tenant, 2)
    const { started, handlers } = recorder()
    await hf.runUntilEmpty({ handlers })
    expect(started.splice(0).sort()).toEqual(['serial', 'serial', 'slow'])
    await harness().advance(1.02 * HOUR)
    await hf.runUntilEmpty({ handlers })
    expect(started.sort()).toEqual(['slow', 'timed', 'timed'])
  })

  const TIMED: Readonly<Record<string, (hf: Holdfast) => Promise<void>>> = {
    'queue pause': (hf) => hf.pause(QUEUE, { for: 200 }),
    'key pause': (hf) => hf.pause(QUEUE, { key: 'a', for: 200 }),
    'rate limit per key': (hf) => hf.setPolicy(QUEUE, { fair: true, ratePerKey: { limit: 1, per: 200 } }),
  }
  for (const [name, block] of Object.entries(TIMED)) {
    it(`wakes a worker that does not poll when a ${name} ends`, async () => {
      const hf = await harness().connect({ hints: false })
      const jobs = await enqueue(hf, 'a', 2)
      const before = harness().now()
      await block(hf)
      await harness().worker(hf, { handlers: [handle(call, () => harness().now())], poll: '1h' })
      const startedAt = await Promise.all(jobs.map(({ id }) => within(hf.result<number>(id), 'the result')))
      expect(Math.max(...startedAt) - before).toBeGreaterThanOrEqual(195)
    })
  }

  it('wakes an idle worker when a key is resumed or its limit is raised', async () => {
    const [hf, other] = [await harness().connect(), await harness().connect()]
    await hf.pause(QUEUE, { key: 'resumed' })
    await hf.setKeyPolicy(QUEUE, 'raised', { rate: { limit: 1, per: '1h' } })
    for (const tenant of ['resumed', 'raised', 'raised']) await enqueue(hf, tenant, 1)
    const { started, handlers } = recorder()
    await harness().worker(hf, { handlers, poll: '1h' })
    const completed = (count: number) =>
      eventually(async (see) => see((await hf.stats()).counts.completed) === count, `${count} completed jobs`)
    await completed(1)
    await other.resume(QUEUE, { key: 'resumed' })
    await completed(2)
    await other.setKeyPolicy(QUEUE, 'raised', null)
    await completed(3)
    expect(started).toEqual(['raised', 'resumed', 'raised'])
  })

  it.each([{}, { key: 'acme' }])('lets no timed pause lift an endless one: %j', async (target) => {
    const hf = await harness().connect()
    await hf.pause(QUEUE, { ...target, by: 'admin' })
    const job = await hf.enqueue(call, { tenant: 'acme' })
    await hf.pause(QUEUE, { ...target, by: 'script', for: '1m' })
    await harness().advance(120_000)
    const { pause } =
      (target.key ? (await hf.keys(QUEUE, { keys: [target.key] })).keys[0] : await hf.policy(QUEUE)) ?? {}
    expect(pause).toEqual({ by: 'admin', reason: null, since: expect.any(Number) })
    await hf.resume(QUEUE, target)
    await hf.pause(QUEUE, { ...target, for: 100 })
    await harness().worker(hf, { handlers: [handle(call, () => 'done')], poll: '1h' })
    expect(await within(job.result(), 'the result')).toBe('done')
  })

  it('applies a key pause to resumed, dependent, updated and replayed jobs in a fair queue', async () => {
    const hf = await harness().connect()
    await hf.setPolicy(QUEUE, { fair: true })
    const sleeper = defineJob<null>('sleeper', { concurrencyKey: () => 'a' })
    const handlers = [handle(sleeper, (_input, ctx) => ctx.sleep('nap', '1h')), handle(call, () => 'done')]
    const finished = await hf.enqueue(call, { tenant: 'a' })
    await hf.enqueue(sleeper, null)
    await hf.runUntilEmpty({ handlers })
    await hf.pause(QUEUE, { key: 'a' })
    const parent = await hf.enqueue(call, { tenant: 'b' })
    await hf.enqueue(call, { tenant: 'a' }, { after: parent })
    await hf.replay(finished.id)
    const updated = await hf.enqueue(call, { tenant: 'a' })
    await harness().advance(HOUR)
    expect(await hf.runUntilEmpty({ handlers })).toBe(1)
    await hf.update(updated.id, { priority: 5 })
    expect(await hf.runUntilEmpty({ handlers })).toBe(0)
    expect((await hf.keys(QUEUE)).keys).toMatchObject([{ key: 'a', waiting: 4 }])
    await hf.resume(QUEUE, { key: 'a' })
    const order: string[] = []
    const recording = [handle(sleeper, () => null), handle(call, (_input, ctx) => order.push(ctx.jobId))]
    expect(await hf.runUntilEmpty({ handlers: recording, concurrency: 1 })).toBe(4)
    expect(order[0]).toBe(updated.id)
  })
}

function apiTests({ harness, capabilities }: SuiteContext): void {
  it('takes the concurrency key from the job definition unless the enqueue sets it', async () => {
    const hf = await harness().connect()
    const jobs = [
      await hf.enqueue(call, { tenant: 'a' }),
      await hf.enqueue(call, { tenant: null }),
      await hf.enqueue(call, { tenant: 'a' }, { concurrencyKey: 'b' }),
      await hf.enqueue(call, { tenant: 'a' }, { concurrencyKey: null }),
    ]
    const records = await Promise.all(jobs.map(({ id }) => hf.get(id)))
    expect(records.map((record) => record?.concurrencyKey)).toEqual(['a', null, 'b', null])
    const parent = defineJob<null>('parent')
    await hf.enqueue(parent, null)
    await hf.runUntilEmpty({ handlers: [inThread(parent, KEYED_CHILDREN)], concurrency: 1 })
    await hf.schedule('nightly', call, { tenant: 'scheduled' }, { every: '1d' })
    await hf.runSchedule('nightly')
    const { keys } = await hf.keys(QUEUE)
    expect(keys.map(({ key }) => key).sort()).toEqual(['a', 'b', 'fromThread', 'overridden', 'scheduled'])
  })

  if (capabilities.transactionalEnqueue)
    it('gives jobs from enqueueTx the turn of their key', async () => {
      const hf = await harness().connect()
      await hf.setPolicy(QUEUE, { fair: true })
      await enqueue(hf, 'large', 20)
      await harness().store.transact?.((transaction) => hf.enqueueTx(transaction, call, { tenant: 'small' }))
      const { started, handlers } = recorder()
      expect(await hf.runUntilEmpty({ handlers, concurrency: 1 })).toBe(21)
      expect(started.slice(0, 3)).toContain('small')
    })

  it('merges and removes an override, and pages through the keys', async () => {
    const hf = await harness().connect()
    const overrideOf = async (key: string) => (await hf.keys(QUEUE, { keys: [key] })).keys[0]?.override
    await hf.setKeyPolicy(QUEUE, 'a', { maxInFlight: 2, weight: 3 })
    await hf.setKeyPolicy(QUEUE, 'a', { rate: { limit: 5, per: '1m' }, weight: null })
    expect(await overrideOf('a')).toEqual({ maxInFlight: 2, rate: { limit: 5, perMs: 60_000, burst: 5 }, weight: null })
    await hf.setKeyPolicy(QUEUE, 'a', null)
    expect(await overrideOf('a')).toBeNull()
    for (const tenant of ['x', 'y', 'z']) await enqueue(hf, tenant, 2)
    const listed: string[] = []
    let cursor: string | null = null
    do {
      const page = await hf.keys(QUEUE, { limit: 2, cursor })
      for (const { key, waiting, isWaitingCapped } of page.keys) listed.push(`${key} ${waiting} ${isWaitingCapped}`)
      cursor = page.cursor as string | null
    } while (cursor !== null)
    expect(listed.sort()).toEqual(['x 2 false', 'y 2 false', 'z 2 false'])
    expect(await hf.keys('unknown')).toEqual({ keys: [], cursor: null, isPartial: false })
    expect((await hf.keys(QUEUE, { keys: [] })).keys).toEqual([])
    await expect(hf.keys(QUEUE, { cursor: 'not a cursor' })).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' })
  })

  it('accepts resume as a callback of map', async () => {
    const hf = await harness().connect()
    for (const queue of ['a', 'b']) await hf.pause(queue)
    await Promise.all(['a', 'b'].map(hf.resume))
    expect(await hf.policies()).toEqual([])
  })

  it('names the invalid field and writes nothing', async () => {
    const hf = await harness().connect()
    const broken = (concurrencyKey: () => unknown) => defineJob('broken', { concurrencyKey: concurrencyKey as never })
    const cases: readonly (readonly [string, () => unknown])[] = [
      ['fair', () => hf.setPolicy(QUEUE, { maxInFlight: 1, fair: 'yes' as never })],
      ['ratePerKey.limit', () => hf.setPolicy(QUEUE, { fair: true, ratePerKey: { limit: 0, per: '1s' } })],
      ['key', () => hf.setKeyPolicy(QUEUE, '', { weight: 2 })],
      ['key', () => hf.setKeyPolicy(QUEUE, 'ü'.repeat(129), null)],
      ['policy', () => hf.setKeyPolicy(QUEUE, 'a', undefined as never)],
      ['policy.maxPerKey', () => hf.setKeyPolicy(QUEUE, 'a', { maxPerKey: 1 } as never)],
      ['weight', () => hf.setKeyPolicy(QUEUE, 'a', { maxInFlight: 1, weight: 0.5 })],
      ['weight', () => hf.setKeyPolicy(QUEUE, 'a', { weight: 1_001 })],
      ['maxInFlight', () => hf.setKeyPolicy(QUEUE, 'a', { maxInFlight: 0 })],
      ['key', () => hf.pause(QUEUE, { key: null as never })],
      ['key', () => hf.pause(QUEUE, { key: undefined as never })],
      ['key', () => hf.resume(QUEUE, { key: undefined as never })],
      ['for', () => hf.pause(QUEUE, { for: 0 })],
      ['for', () => hf.pause(QUEUE, { key: 'a', for: 'soon' as never })],
      ['options', () => hf.resume(QUEUE, 'a' as never)],
      ['limit', () => hf.keys(QUEUE, { limit: 501 })],
      ['limit', () => hf.keys(QUEUE, { keys: ['a'], limit: 1 })],
      ['keys', () => hf.keys(QUEUE, { keys: Array(501).fill('a') })],
      ['keys[1]', () => hf.keys(QUEUE, { keys: ['a', 7 as never] })],
      ['concurrencyKey', () => defineJob('constant', { concurrencyKey: 'a' as never })],
      ['concurrencyKey', () => hf.enqueue(call, {} as never)],
      ['concurrencyKey', () => hf.enqueue(call, null as never)],
      [
        'concurrencyKey',
        () =>
          hf.enqueue(
            broken(async () => 'a'),
            null,
          ),
      ],
    ]
    for (const [field, attempt] of cases)
      await expect((async () => attempt())(), field).rejects.toMatchObject({ details: { field } })
    await expect(hf.setPolicy(QUEUE, { ratePerKey: { limit: 5 } as never })).rejects.toThrow('from 1 ms to 30 days')
    expect([await hf.policies(), (await hf.keys(QUEUE)).keys, (await hf.stats()).total]).toEqual([[], [], 0])
  })

  it('rejects flow control per key on a topic, and pauses a topic for a fixed time', async () => {
    const hf = await harness().connect({ topics: { orders: { partitions: 2 } } })
    const other = await harness().connect()
    const cases = {
      fair: () => other.setPolicy('orders', { fair: true }),
      ratePerKey: () => other.setPolicy('orders', { ratePerKey: { limit: 1, per: '1s' } }),
      setKeyPolicy: () => other.setKeyPolicy('orders', 'a', { weight: 2 }),
      'pausing a key': () => other.pause('orders', { key: 'a' }),
      'hf.keys': () => other.keys('orders'),
    }
    for (const [feature, attempt] of Object.entries(cases))
      await expect(attempt()).rejects.toThrow(`orders is a topic, and topics do not support ${feature}`)
    const ordered = defineJob<string>('ordered', { topic: 'orders', key: (id) => id })
    const handlers = [handle(ordered, (id) => id)]
    const job = await hf.enqueue(ordered, 'a')
    await hf.pause('orders', { for: '1h' })
    expect(await hf.runUntilEmpty({ handlers })).toBe(0)
    expect((await hf.stats('orders')).queues[0]?.paused).toBe(true)
    await harness().advance(HOUR)
    expect((await hf.stats('orders')).queues[0]?.paused).toBe(false)
    await hf.pause('orders', { for: 200 })
    await harness().worker(hf, { handlers, poll: '1h' })
    expect(await within(job.result(), 'the result')).toBe('a')
  })
}

function explainTests({ harness }: SuiteContext): void {
  const blockerOf = async (hf: Holdfast, id: string, kind: string) =>
    (await hf.explain(id))?.blockers.find((blocker) => blocker.kind === kind)

  it('names the pause of the key or the queue, and its end', async () => {
    const hf = await harness().connect()
    const { id } = await hf.enqueue(call, { tenant: 'acme' })
    const delayed = await hf.enqueue(call, { tenant: 'acme' }, { delay: '9h' })
    await hf.pause(QUEUE, { key: 'acme', by: 'ada', reason: 'unpaid' })
    expect(await hf.explain(id)).toMatchObject({
      summary: expect.stringMatching(/^ready; key acme in queue default has been paused for .* by ada: unpaid$/),
      suggestedAction: expect.stringContaining('hf.resume(queue, { key })'),
    })
    await hf.resume(QUEUE, { key: 'acme' })
    await hf.pause(QUEUE, { key: 'acme', for: '2h' })
    await hf.pause(QUEUE, { for: '3h' })
    const until = expect.any(Number)
    for (const each of [id, delayed.id]) {
      const text = expect.stringContaining('the pause ends in 2 h')
      expect(await blockerOf(hf, each, 'key_paused')).toMatchObject({ concurrencyKey: 'acme', until, text })
    }
    const text = expect.stringContaining('the pause ends in 3 h')
    expect(await blockerOf(hf, id, 'paused')).toMatchObject({ until, text })
    await harness().advance(3 * HOUR)
    expect((await hf.explain(id))?.blockers.map(({ kind }) => kind)).toEqual(['no_worker'])
  })

  it('names the limit of the key, using its override', async () => {
    const [hf, raw] = [await harness().connect(), await harness().raw()]
    await hf.setPolicy(QUEUE, { maxPerKey: 1, ratePerKey: { limit: 9, per: '1h' } })
    await hf.setKeyPolicy(QUEUE, 'slow', { maxInFlight: 5, rate: { limit: 2, per: '4h' } })
    await hf.setKeyPolicy(QUEUE, 'full', { maxInFlight: 2 })
    const [slow = '', full = ''] = [await enqueue(hf, 'slow', 3), await enqueue(hf, 'full', 3)].map(
      (jobs) => jobs[2]?.id,
    )
    await claimUpTo(raw, 9)
    expect(await blockerOf(hf, slow, 'key_limit')).toBeUndefined()
    expect(await blockerOf(hf, slow, 'key_rate')).toMatchObject({
      concurrencyKey: 'slow',
      text: 'key slow in queue default is rate limited to 2 per 4 h; its next job can start in 4 h',
    })
    expect(await blockerOf(hf, full, 'key_limit')).toMatchObject({ maxPerKey: 2, keyInFlight: 2 })
  })

  it('reports no queue position in a fair queue', async () => {
    const hf = await harness().connect()
    await enqueue(hf, 'large', 5)
    const { id } = await hf.enqueue(call, { tenant: null })
    expect(await blockerOf(hf, id, 'behind')).toMatchObject({ ahead: 5 })
    await hf.setPolicy(QUEUE, { fair: true })
    expect(await blockerOf(hf, id, 'behind')).toBeUndefined()
  })
}
