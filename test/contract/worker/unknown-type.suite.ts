/**
 * Tests workers with different handlers on one queue. Each worker gets only the types that it can handle, and jobs of
 * unknown types block no other job.
 */
import { defineJob, handle } from 'holdfast'
import { expect, it } from 'vitest'
import { codeOf, within } from '../../support/event.ts'
import {
  announce,
  claim,
  claimResultOf,
  complete,
  definition,
  heartbeatOf,
  put,
  release,
  sendAck,
  stored,
} from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const task = defineJob<unknown>('task')

export function unknownTypeSuite({ harness }: SuiteContext): void {
  // Guarantees: L15.
  it('leaves a job without a handler for another worker, and runs the remaining jobs', async () => {
    const hf = await harness().connect()
    const types = ['nobody', '__proto__', 'constructor', 'toString', 'Task']
    const strays = await Promise.all(types.map((type) => hf.enqueue(type, 1)))
    const known = await hf.enqueue(task, 1)
    expect(await hf.runUntilEmpty({ handlers: [handle(task, () => 'done')] })).toBe(1)
    expect(await known.result()).toBe('done')
    for (const { id } of strays) expect(await hf.get(id)).toMatchObject({ state: 'queued', attempts: 0 })
    expect((await hf.policy('default')).parked).toBe(types.length)
    const handlers = types.map((type) => handle(defineJob(type), () => type))
    expect(await hf.runUntilEmpty({ handlers })).toBe(types.length)
    for (const { id } of strays) expect(await hf.get(id)).toMatchObject({ state: 'completed', attempts: 1 })
  })

  it('lets two services on one queue each run their own jobs without dead letters', async () => {
    const clients = await Promise.all([harness().connect(), harness().connect()])
    const [mail, image] = [defineJob<number, number>('mail.send'), defineJob<number, number>('image.resize')]
    const ran = new Map<string, number>()
    const count = (type: string) => (n: number) => {
      ran.set(type, (ran.get(type) ?? 0) + 1)
      return n
    }
    await harness().worker(clients[0], { handlers: [handle(mail, count('mail'))] })
    await harness().worker(clients[1], { handlers: [handle(image, count('image'))] })
    const jobs = await clients[0].enqueueMany(
      Array.from({ length: 400 }, (_, n) => ({ job: n % 2 === 0 ? mail : image, input: n })),
    )
    const results = await within(Promise.all(jobs.map((job) => job.result())), 'all results', { progress: () => ran })
    expect(results).toEqual(Array.from({ length: 400 }, (_, n) => n))
    expect(Object.fromEntries(ran)).toEqual({ mail: 200, image: 200 })
  })

  it('wakes an idle worker that handles the type, even if other workers were woken first', async () => {
    const hf = await harness().connect()
    for (const type of ['a', 'b', 'c'])
      await harness().worker(hf, { handlers: [handle(defineJob(type), () => type)], poll: '1h' })
    for (const type of ['c', 'b', 'a', 'b', 'c']) expect(await (await hf.enqueue(type, 1)).result()).toBe(type)
  })

  it('returns only the requested types from a claim, and keeps skipped jobs in order', async () => {
    const raw = await harness().raw()
    const jobs = Array.from({ length: 12 }, (_, n) =>
      definition({ type: ['a', 'b', 'c'][n % 3] ?? '', priority: n === 10 ? 1 : 0 }),
    )
    await raw.call('job.enqueue', { jobs })
    const idsOf = (type: string) => jobs.filter((job) => job.type === type).map(({ id }) => id)
    const first = await claimResultOf(raw, { types: ['a'], limit: 9 })
    expect(first.jobs.map(({ id }) => id)).toEqual(idsOf('a'))
    expect(first.jobs.map(({ attempt }) => attempt)).toEqual([1, 1, 1, 1])
    expect(first).toMatchObject({ more: false })
    expect(first.throttled).toBeUndefined()
    expect(await claim(raw, { types: ['nobody'], limit: 9 })).toEqual([])
    // A worker that handles both skipped types gets them in one merged order, by priority first.
    const [b1, b2, b3, urgent] = idsOf('b')
    const [c1, c2, c3, c4] = idsOf('c')
    const late = await put(raw, { type: 'b' })
    const rest = await claim(raw, { types: ['c', 'b'], limit: 20 })
    expect(rest.map(({ id }) => id)).toEqual([urgent, b1, c1, b2, c2, b3, c3, c4, late.id])
    expect(await stored(raw, c1 ?? '')).toMatchObject({ state: 'running', attempts: 1, concurrencyKey: null })
  })

  it('returns skipped jobs to a claim without a type filter', async () => {
    const raw = await harness().raw()
    const job = await put(raw, { type: 'b' })
    expect(await claim(raw, { types: ['a'] })).toEqual([])
    const [given] = await claim(raw)
    expect(given?.id).toBe(job.id)
  })

  it('keeps the concurrency key of skipped jobs and applies limits to them', async () => {
    const raw = await harness().raw()
    await raw.call('queue.policy', { changes: [{ queue: 'default', maxPerKey: 1 }] })
    const first = await put(raw, { type: 'b', concurrencyKey: 'k' })
    const second = await put(raw, { type: 'b', concurrencyKey: 'k' })
    const unwanted = await put(raw, { type: 'b', concurrencyKey: 'k' })
    const third = await put(raw, { type: 'a', concurrencyKey: 'k' })
    const [own] = await claim(raw, { types: ['a'], limit: 5 })
    expect(own?.id).toBe(third.id)
    expect(await stored(raw, first.id)).toMatchObject({ state: 'queued', concurrencyKey: 'k' })
    await raw.call('job.cancel', { ids: [unwanted.id], force: false, retentionMs: null })
    expect(await stored(raw, unwanted.id)).toMatchObject({ state: 'cancelled', concurrencyKey: 'k' })
    // A running job of another type occupies the key.
    expect(await claim(raw, { types: ['b'], limit: 5 })).toEqual([])
    if (own !== undefined) expect(await sendAck(raw, complete(own))).toBe('applied')
    expect(await claim(raw, { types: ['a'], limit: 5 })).toEqual([])
    const given = await claim(raw, { types: ['b'], limit: 5 })
    expect(given.map(({ id }) => id)).toEqual([first.id])
    for (const job of given) expect(await sendAck(raw, release(job))).toBe('applied')
    expect((await claim(raw, { types: ['b'], limit: 1 })).map(({ id }) => id)).toEqual([first.id])
    expect(await stored(raw, second.id)).toMatchObject({ state: 'queued', concurrencyKey: 'k' })
  })

  // Guarantees: F14.
  it("dead-letters a type that no live worker handles after unknownTypeAfter, unless that is 'never'", async () => {
    const hf = await harness().connect({ unknownTypeAfter: '1h' })
    const patient = await harness().connect({ unknownTypeAfter: 'never' })
    const raw = await harness().raw()
    const { id } = await hf.enqueue('b', 1)
    const known = await hf.enqueue('c', 1)
    expect(await claim(raw, { types: ['a'], limit: 5 })).toEqual([])
    const unknown: number[] = []
    for (let minutes = 0; minutes <= 60; minutes += 5) {
      await announce(raw, [
        heartbeatOf('a', { types: ['a', 'c'] }),
        heartbeatOf('b', { types: ['b'], queues: ['other'] }),
      ])
      expect((await patient.maintain()).unknown).toBe(0)
      unknown.push((await hf.maintain()).unknown)
      await harness().advance(300_000)
    }
    expect(unknown).toEqual([0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1])
    expect(await hf.get(id)).toMatchObject({ state: 'dlq', dlqCode: 'UNKNOWN_JOB_TYPE', attempts: 0 })
    expect(await hf.get(known.id)).toMatchObject({ state: 'queued' })
    expect(await codeOf(harness().connect({ unknownTypeAfter: 'soon' as '1d' }))).toBe('INVALID_DURATION')
  })

  it('dead-letters jobs in maintenance only if their type was continuously unknown for long enough', async () => {
    const raw = await harness().raw()
    await announce(raw, [heartbeatOf('a')])
    const job = await put(raw, { type: 'b' })
    const known = await put(raw, { type: 'c' })
    expect(await claim(raw, { types: ['a'], limit: 5 })).toEqual([])
    const queue = 'default'
    const maintain = (unknown: readonly string[]) =>
      raw.call('store.maintain', {
        limit: 100,
        deadRetentionMs: null,
        types: {
          known: ['b', 'c'].filter((type) => !unknown.includes(type)).map((type) => ({ queue, type })),
          unknown: unknown.map((type) => ({ queue, type })),
          maxReportGapMs: 60_000,
          deadAfterMs: 100_000,
        },
      })
    const types = [
      { queue, type: 'b' },
      { queue, type: 'c' },
    ]
    expect((await maintain(['b', 'c'])).deferred).toEqual(types)
    await harness().advance(50_000)
    expect((await maintain(['b'])).unknownTypeIds ?? []).toEqual([])
    // No check ran for longer than `maxReportGapMs`, so a worker may have handled the type. The timer restarts.
    await harness().advance(70_000)
    expect((await maintain(['b', 'c'])).unknownTypeIds ?? []).toEqual([])
    await harness().advance(50_000)
    expect((await maintain(['b', 'c'])).unknownTypeIds ?? []).toEqual([])
    await harness().advance(50_000)
    const fresh = await put(raw, { type: 'b' })
    expect(await claim(raw, { types: ['a'], limit: 5 })).toEqual([])
    expect((await maintain(['b'])).unknownTypeIds).toEqual([job.id])
    expect(await stored(raw, job.id)).toMatchObject({ state: 'dlq', dlqCode: 'UNKNOWN_JOB_TYPE', attempts: 0 })
    for (const { id } of [known, fresh]) expect(await stored(raw, id)).toMatchObject({ state: 'queued' })
    expect((await claim(raw, { types: ['b', 'c'], limit: 5 })).map(({ id }) => id)).toEqual([known.id, fresh.id])
    expect((await maintain([])).deferred ?? []).toEqual([])
  })
}
