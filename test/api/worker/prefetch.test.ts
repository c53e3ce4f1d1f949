/**
 * Tests prefetching: a worker claims extra jobs while handlers are fast, and releases them when handlers become slow.
 */
import { defineJob, type Holdfast, handle, type Worker } from 'holdfast'
import { beforeEach, describe, expect, it } from 'vitest'
import type { JobActor } from '#dist/src/actors/attempt/job-actor.js'
import { ClaimSizeLimiter } from '#dist/src/actors/dispatch/claim-size.js'
import { MAX_WAIT_MS, Prefetch } from '#dist/src/actors/dispatch/prefetch.js'
import type { ClaimedJob } from '#dist/src/backends/protocol/index.js'
import { type Gate, gate } from '../../support/event.ts'
import type { World } from '../../support/simulation/virtual-time.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

// Guarantees: L16.

const task = defineJob<string>('task')

describe('the size of a claim', () => {
  const MB = 1_000_000
  const jobsOf = (count: number, bytes: number): readonly ClaimedJob[] =>
    Array.from({ length: count }, (_, n) => ({ id: `a/${n}`, payload: 'x'.repeat(bytes) }) as ClaimedJob)

  it('is limited by the lease duration, so large inputs mean fewer jobs', () => {
    const load = new ClaimSizeLimiter(2_000)
    expect(load.next(100)).toEqual({ limit: 100, bytes: 524_288 })
    load.recordReply(jobsOf(8, MB), 100)
    expect(load.prefetchMax).toBe(8)
    expect(load.next(100)).toEqual({ limit: 8, bytes: 8_192_000 })
    load.recordReply(jobsOf(8, 100), 100)
    expect(load.next(100).limit).toBe(100)
  })

  it('halves after a slow reply, and warns when a single input is too slow', () => {
    const load = new ClaimSizeLimiter(2_000)
    load.recordReply(jobsOf(4, MB), 900)
    expect(load.next(100)).toEqual({ limit: 2, bytes: 2 * MB })
    load.recordReply(jobsOf(2, MB), 900)
    expect([load.next(100), load.slowInputWarning]).toEqual([{ limit: 1, bytes: MB }, null])
    load.recordReply(jobsOf(1, MB), 1_100)
    expect(load.slowInputWarning).toMatch(/job a\/0 \(1\.0 MB\) took 1100 ms.*lease of 2000 ms/)
    load.recordReply([], 1)
    expect(load.slowInputWarning).toBeNull()
    load.recordReply(jobsOf(1, MB), 10)
    expect(load.next(100).bytes).toBe(MB)
  })
})

describe('the prefetch buffer', () => {
  const prefetchAfter = (durationsMs: readonly number[], limit = 200): Prefetch => {
    const prefetch = new Prefetch(limit)
    for (const ms of durationsMs) prefetch.recordDuration(ms)
    return prefetch
  }

  it('is empty for compute jobs if it could get their last attempts', () => {
    const prefetch = new Prefetch(200, 'lastAttempts')
    prefetch.recordDuration(10, true)
    expect(prefetch.targetSize(2)).toBe(0)
  })

  it('is empty without measurements, with slow handlers, or when disabled', () => {
    expect(prefetchAfter([]).targetSize(10)).toBe(0)
    expect(prefetchAfter([80]).targetSize(10)).toBe(0)
    expect(prefetchAfter([0.01], 0).targetSize(10)).toBe(0)
  })

  it('holds as many jobs as the slots can start in 10 ms, up to the limit', () => {
    expect(prefetchAfter([1]).targetSize(10)).toBe(100)
    expect(prefetchAfter([4]).targetSize(2)).toBe(5)
    expect(prefetchAfter([0.001]).targetSize(10)).toBe(200)
  })

  it.each([
    { durationMs: 10, isInPool: true, size: 4 },
    { durationMs: 25, isInPool: true, size: 4 },
    { durationMs: 26, isInPool: true, size: 0 },
    { durationMs: 10, isInPool: false, size: 0 },
  ])(
    'holds $size jobs for four slots after $durationMs ms (in the pool: $isInPool)',
    ({ durationMs, isInPool, size }) => {
      const prefetch = new Prefetch(200)
      prefetch.recordDuration(durationMs, isInPool)
      expect(prefetch.targetSize(4)).toBe(size)
      prefetch.markSlow()
      expect(prefetch.targetSize(4)).toBe(0)
    },
  )

  it('shrinks soon after handlers become slow', () => {
    expect(prefetchAfter([0.1, 0.1, 0.1, 60]).targetSize(10)).toBe(0)
  })

  it('delays the next call until the timer fires or the buffer is half empty', () => {
    const due: (() => void)[] = []
    const timers = { set: (run: () => void) => due.push(run), clear: () => undefined, defer: () => undefined }
    const prefetch = prefetchAfter([0.1], 10)
    for (let count = 0; count < 6; count += 1) prefetch.add({} as JobActor, 0)
    const reported: boolean[] = []
    const rest = (): void => prefetch.delayNextCall(timers, 2, () => reported.push(prefetch.isDelayingCall))
    rest()
    expect(prefetch.isDelayingCall).toBe(true)
    due.pop()?.()
    expect(reported).toEqual([false])
    rest()
    expect(prefetch.isDelayingCall).toBe(true)
    prefetch.take()
    expect(prefetch.isDelayingCall).toBe(false)
  })

  it('returns jobs in order, and removes the ones that have waited too long', () => {
    const prefetch = new Prefetch(3)
    const actors = ['a', 'b', 'c'].map((id) => ({ job: { id } }) as JobActor)
    actors.forEach((actor, index) => {
      prefetch.add(actor, index * 10)
    })
    expect(prefetch.hasRoom(0)).toBe(false)
    expect(prefetch.hasRoom(1)).toBe(true)
    expect(prefetch.take()).toBe(actors[0])
    expect(prefetch.takeBufferedUntil(15)).toEqual([actors[1]])
    expect(prefetch.size).toBe(1)
  })
})

describe('a worker whose handlers become slow', () => {
  let world: World
  let hf: Holdfast
  let slow: Gate
  let ran: string[]

  /** Advances virtual time until `work` settles. */
  async function settled<T>(work: Promise<T>): Promise<T> {
    await settledAt(world, work)
    return work
  }
  const pass = (ms: number): Promise<void> => world.run(world.time + ms)
  const counts = async () => (await settled(hf.stats())).counts

  function start(name: string, prefetch?: number): Promise<Worker> {
    const handler = handle(task, async (input) => {
      ran.push(`${name} ${input}`)
      if (input === 'slow') await slow.passed
    })
    return hf.worker({ id: name, handlers: [handler], concurrency: 1, ...(prefetch === undefined ? {} : { prefetch }) })
  }

  /** Starts a worker, and stops virtual time at the moment when its slow job starts. */
  async function runUntilSlow(prefetch?: number): Promise<Worker> {
    const worker = start('first', prefetch)
    await world.run(world.time + 1_000, () => ran.includes('first slow'))
    expect(ran.at(-1)).toBe('first slow')
    return worker
  }

  const enqueue = (inputs: readonly string[]) => settled(hf.enqueueMany(inputs.map((input) => ({ job: task, input }))))
  const fill = () =>
    enqueue([...Array(40).fill('fast'), 'slow', ...Array.from({ length: 10 }, (_, index) => `rest ${index}`)])

  beforeEach(() => {
    ;({ world, client: hf } = virtualClient(() => ({})))
    slow = gate()
    ran = []
  })

  it('releases prefetched jobs to another worker without using an attempt', async () => {
    const jobs = await fill()
    await runUntilSlow()
    await pass(MAX_WAIT_MS - 1)
    expect((await counts()).running).toBe(11)
    await pass(2)
    expect((await counts()).running).toBe(1)
    await settled(start('second'))
    await pass(1_000)
    expect(ran.filter((entry) => entry.startsWith('second rest'))).toHaveLength(10)
    for (const { id } of jobs.slice(41))
      expect(await settled(hf.get(id))).toMatchObject({ state: 'completed', attempts: 1 })
  })

  it('counts the wait of a prefetched job from its own claim', async () => {
    await enqueue([...Array(5).fill('fast'), 'slow', ...Array(10).fill('rest')])
    const timers = world.process('handler')
    const handler = handle(task, (input) => {
      ran.push(input)
      return input === 'slow' ? slow.passed : new Promise<void>((resolve) => timers.set(resolve, 4))
    })
    void hf.worker({ handlers: [handler], concurrency: 1 })
    await world.run(world.time + 1_000, () => ran.includes('slow'))
    await pass(1)
    expect((await counts()).running).toBe(3)
    await pass(MAX_WAIT_MS)
    expect((await counts()).running).toBe(1)
  })

  it('does not reclaim released jobs while the slow job runs, however long the backlog is', async () => {
    await fill()
    await enqueue(Array(1_000).fill('later'))
    await runUntilSlow()
    await pass(MAX_WAIT_MS)
    for (let ms = 0; ms < 4 * MAX_WAIT_MS; ms += 1) {
      await pass(1)
      expect((await counts()).running).toBe(1)
    }
  })

  it('starts a prefetched job at once in an added slot', async () => {
    await fill()
    const worker = await runUntilSlow()
    worker.addSlot()
    await pass(0)
    expect(ran).toContain('first rest 0')
  })

  it('never runs a prefetched job that was cancelled', async () => {
    const jobs = await fill()
    await runUntilSlow()
    const last = jobs.at(-1)?.id ?? ''
    expect(await settled(hf.cancel(last))).toBe('requested')
    slow.open()
    await pass(1_000)
    expect(await counts()).toMatchObject({ completed: 50, cancelled: 1 })
    expect((await settled(hf.get(last)))?.state).toBe('cancelled')
    expect(ran).not.toContain('first rest 9')
  })

  it('prefetches nothing with prefetch: 0', async () => {
    await fill()
    await runUntilSlow(0)
    expect((await counts()).running).toBe(1)
  })

  it('releases prefetched jobs when it stops', async () => {
    await fill()
    const stopped = (await runUntilSlow()).stop()
    await pass(1)
    expect((await counts()).queued).toBe(10)
    slow.open()
    await settled(stopped)
    expect(await counts()).toMatchObject({ running: 0, queued: 10, completed: 41 })
  })
})
