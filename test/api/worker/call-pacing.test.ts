/** Tests in virtual time how a worker saves calls to a store whose calls are costly, and how long it may delay them. */
import { defineJob, handle, type JobContext } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Request } from '#dist/src/backends/protocol/index.js'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const task = defineJob<number>('task')
const SLOTS = 20

function watched({ hasCostlyCalls = true, claimMs = 6, isReliable = true, prefetches = true } = {}) {
  const calls: { at: number; acks: string[]; claims: number }[] = []
  const updates: number[] = []
  const startedAt = new Map<number, number>()
  const finishedAt = new Map<string, number>()
  const wait = (ms: number) => new Promise<void>((resolve) => void virtual.process.set(resolve, ms))
  const virtual = virtualClient((store) => ({
    limits: { ...store.limits, hasCostlyCalls },
    subscribe: (...args) => ({ ...store.subscribe(...args), isReliable }),
    call: async (type, request) => {
      if (type === 'job.update') updates.push((request as Request<'job.update'>).updates.length)
      if (type === 'job.ackAndClaim') {
        const { acks, claims } = request as Request<'job.ackAndClaim'>
        calls.push({ at: virtual.world.time, acks: acks.map(({ id }) => id), claims: claims.length })
        await wait(claimMs)
      }
      return store.call(type, request)
    },
  }))
  const work = (durationOf: (input: number) => number, after?: (ctx: JobContext, input: number) => unknown) => {
    const handler = handle(task, async (input, ctx) => {
      startedAt.set(input, virtual.world.time)
      await wait(durationOf(input))
      await after?.(ctx, input)
      finishedAt.set(ctx.jobId, virtual.world.time)
    })
    return virtual.client.worker({
      handlers: [handler],
      concurrency: SLOTS,
      poll: '1h',
      ...(!prefetches && { prefetch: 0 }),
    })
  }
  const fill = (count: number) =>
    virtual.client.enqueueMany(Array.from({ length: count }, (_, input) => ({ job: task, input })))
  const ackDelays = () => calls.flatMap(({ at, acks }) => acks.map((id) => at - (finishedAt.get(id) ?? Number.NaN)))
  return { ...virtual, calls, updates, startedAt, finishedAt, work, fill, ackDelays }
}

describe('in a backlog', () => {
  const similar = (input: number) => 8 + (input % 3)

  it('acknowledges the jobs of a claim in one call', async () => {
    const { world, calls, work, fill } = watched({ prefetches: false })
    await fill(10 * SLOTS)
    await work(similar)
    await world.run(1_000)
    expect(calls.slice(1, 10).map(({ acks }) => acks.length)).toEqual(Array(9).fill(SLOTS))
  })

  it('stores their progress in one call, before ctx.progress resolves', async () => {
    const { world, client, updates, work, fill } = watched({ prefetches: false })
    const stored: unknown[] = []
    await fill(10 * SLOTS)
    await work(similar, async (ctx) => {
      await ctx.progress(0.5)
      stored.push((await client.get(ctx.jobId))?.progress)
    })
    await world.run(1_000)
    expect(updates.filter((size) => size === SLOTS).length).toBeGreaterThanOrEqual(8)
    expect(stored).toEqual(Array(10 * SLOTS).fill(0.5))
  })

  it('waits 3 ms for jobs that do not finish, and only once', async () => {
    const { world, work, fill, ackDelays } = watched({ prefetches: false })
    await fill(10 * SLOTS)
    await work((input) => (input < 5 ? 5_000 : 8))
    await world.run(1_000)
    expect(ackDelays()).toHaveLength(10 * SLOTS - 5)
    expect(ackDelays().filter((ms) => ms > 0)).toEqual(Array(SLOTS - 5).fill(3))
  })

  it('joins two groups of slots that would take turns, with one wait of at most 15 ms', async () => {
    const { world, calls, work, fill, ackDelays } = watched({ prefetches: false })
    await fill(10 * SLOTS)
    await work((input) => (input < SLOTS / 2 ? 14 : 8))
    await world.run(1_000)
    expect(calls.slice(1, 9).map(({ acks }) => acks.length)).toEqual([SLOTS / 2, ...Array(7).fill(SLOTS)])
    expect(Math.max(...ackDelays())).toBeLessThanOrEqual(15)
  })

  it.each([
    ['similar jobs', similar],
    ['two groups of jobs', (input: number) => (input < SLOTS / 2 ? 14 : 8)],
  ])('makes about as few calls if it prefetches %s', async (_jobs, durationOf) => {
    const countCalls = async (prefetches: boolean) => {
      const { world, calls, updates, finishedAt, work, fill } = watched({ prefetches })
      await fill(30 * SLOTS)
      await work(durationOf, (ctx) => ctx.progress(0.5))
      await world.run(2_000)
      expect(finishedAt.size).toBe(30 * SLOTS)
      return calls.length + updates.length
    }
    expect((await countCalls(true)) / (await countCalls(false))).toBeLessThan(1.1)
  })

  it('does not wait if calls are cheap', async () => {
    const { world, work, fill, ackDelays } = watched({ hasCostlyCalls: false })
    await fill(10 * SLOTS)
    await work((input) => (input < 5 ? 5_000 : 8))
    await world.run(1_000)
    expect(Math.max(...ackDelays())).toBe(0)
  })

  it('keeps the throughput of jobs whose durations vary widely', async () => {
    const drainMs = async (hasCostlyCalls: boolean) => {
      const { world, work, fill, finishedAt } = watched({ hasCostlyCalls })
      await fill(100 * SLOTS)
      await work((input) => 1 + ((input * 7) % 29))
      await world.run(10_000)
      expect(finishedAt.size).toBe(100 * SLOTS)
      return Math.max(...finishedAt.values())
    }
    expect((await drainMs(true)) / (await drainMs(false))).toBeLessThan(1.02)
  })

  it('acknowledges every finished job if the worker stops during a wait', async () => {
    const { world, calls, work, fill, finishedAt } = watched()
    await fill(10 * SLOTS)
    const worker = await work(similar)
    await world.run(1_000, () => finishedAt.size > 0)
    await settledAt(world, worker.stop())
    expect(calls.flatMap(({ acks }) => acks).sort()).toEqual([...finishedAt.keys()].sort())
    expect(finishedAt.size).toBe(SLOTS)
  })
})

describe('while jobs arrive one by one', () => {
  const JOBS = 30

  async function arriving(gapMs: number, options = {}, enqueueOptions = {}) {
    const stage = watched({ claimMs: 1, ...options })
    await stage.work(() => 5)
    for (let input = 0; input < JOBS; input += 1)
      stage.process.set(() => void stage.client.enqueue(task, input, enqueueOptions), (input + 1) * gapMs)
    await stage.world.run((JOBS + 10) * gapMs)
    expect(stage.ackDelays()).toEqual(Array(JOBS).fill(0))
    expect([...stage.startedAt].map(([input, at]) => at - (input + 1) * gapMs)).toEqual(Array(JOBS).fill(1))
    return stage.calls
  }

  it('sends acks without a claim, and claims 25 ms after the last one', async () => {
    const calls = await arriving(10)
    expect(calls.filter(({ claims }) => claims === 0)).toHaveLength(JOBS - 1)
    const [lastAck, lastCall] = calls.slice(-2)
    expect(lastCall).toEqual({ at: (lastAck?.at ?? 0) + 1 + 25, acks: [], claims: 1 })
  })

  it.each([
    ['jobs are rare', 100, {}, {}],
    ['wake-ups are unreliable', 10, { isReliable: false }, {}],
    ['the jobs are in a sequence', 10, {}, { sequence: 'cart' }],
    ['calls are cheap', 10, { hasCostlyCalls: false }, {}],
  ])('claims with every ack if %s', async (_, gapMs, options, enqueueOptions) => {
    const calls = await arriving(gapMs, options, enqueueOptions)
    expect(calls.filter(({ claims }) => claims === 0)).toEqual([])
  })
})
