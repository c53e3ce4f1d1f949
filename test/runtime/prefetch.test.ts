/**
 * Tests prefetching: a worker claims extra jobs while handlers are fast, and releases them when handlers become slow.
 */
import { connect, defineJob, type Holdfast, handle, type Worker } from 'holdfast'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { JobActor } from '#dist/src/actors/attempt/job-actor.js'
import { ClaimSizeLimiter } from '#dist/src/actors/dispatch/claim-request.js'
import { Prefetch } from '#dist/src/actors/dispatch/prefetch.js'
import type { ClaimedJob } from '#dist/src/backends/protocol/index.js'
import { eventually, type Gate, gate } from '../support/event.ts'
import { silent } from '../support/silent.ts'

const task = defineJob<string>('task')

describe('the size of a claim', () => {
  const MB = 1_000_000
  const jobsOf = (count: number, bytes: number): readonly ClaimedJob[] =>
    Array.from({ length: count }, (_, n) => ({ id: `a/${n}`, payload: 'x'.repeat(bytes) }) as ClaimedJob)

  it('is limited by the lease duration, so large inputs mean fewer jobs', () => {
    const load = new ClaimSizeLimiter(2_000)
    expect(load.next(100)).toEqual({ limit: 100, bytes: 8_192_000 })
    load.recordReply(jobsOf(8, MB), 100)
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

  it('uses the lower limit while claims return a job that is on its last attempt', () => {
    const prefetch = new Prefetch(1_000, 200)
    prefetch.recordDuration(0.001)
    const targetAfter = (...attempts: number[]): number => {
      prefetch.recordClaim(attempts.map((attempt) => ({ attempt, maxAttempts: 3 }) as ClaimedJob))
      return prefetch.targetSize(10)
    }
    expect([targetAfter(1, 2), targetAfter(1, 3), targetAfter(), targetAfter(1)]).toEqual([1_000, 200, 200, 1_000])
  })

  it('shrinks soon after handlers become slow', () => {
    expect(prefetchAfter([0.1, 0.1, 0.1, 60]).targetSize(10)).toBe(0)
  })

  it('delays the next call until the timer fires or the buffer is half empty', () => {
    const due: (() => void)[] = []
    const timers = { set: (run: () => void) => due.push(run), clear: () => undefined, defer: () => undefined }
    const prefetch = prefetchAfter([0.1], 10)
    for (let count = 0; count < 6; count += 1) prefetch.add({} as JobActor, 0)
    const told: boolean[] = []
    const rest = (): void => prefetch.delayNextCall(timers, 2, () => told.push(prefetch.isDelayingCall))
    rest()
    expect(prefetch.isDelayingCall).toBe(true)
    due.pop()?.()
    expect(told).toEqual([false])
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
  let hf: Holdfast
  let slow: Gate
  let slowStarted: Gate
  const ran: string[] = []

  const handler = (name: string) =>
    handle(task, async (input) => {
      ran.push(`${name} ${input}`)
      if (input !== 'slow') return
      slowStarted.open()
      await slow.passed
    })
  const start = (name: string, prefetch?: number): Promise<Worker> =>
    hf.worker({ id: name, handlers: [handler(name)], concurrency: 1, ...(prefetch === undefined ? {} : { prefetch }) })
  const fill = (): Promise<readonly { readonly id: string }[]> => {
    const inputs = [...Array(40).fill('fast'), 'slow', ...Array.from({ length: 10 }, (_, index) => `rest ${index}`)]
    return hf.enqueueMany(inputs.map((input: string) => ({ job: task, input })))
  }

  beforeEach(async () => {
    hf = await connect('memory:', { logger: silent })
    slow = gate()
    slowStarted = gate()
    ran.length = 0
  })
  afterEach(async () => {
    slow.open()
    await hf.close()
  })

  it('releases prefetched jobs to another worker without using an attempt', async () => {
    const jobs = await fill()
    await start('first')
    await slowStarted.passed
    expect((await hf.stats()).counts.running).toBeGreaterThan(1)
    await eventually(async () => (await hf.stats()).counts.running === 1, 'the prefetched jobs are released')
    await start('second')
    await eventually(
      () => ran.filter((entry) => entry.startsWith('second rest')).length === 10,
      'the second runs the rest',
    )
    for (const { id } of jobs.slice(41)) {
      await eventually(async () => (await hf.get(id))?.state === 'completed', 'it is completed')
      expect(await hf.get(id)).toMatchObject({ attempts: 1 })
    }
  })

  it('does not reclaim released jobs while the slow job runs, however long the backlog is', async () => {
    await fill()
    await hf.enqueueMany(Array.from({ length: 1_000 }, () => ({ job: task, input: 'later' })))
    await start('first')
    await slowStarted.passed
    await eventually(async () => (await hf.stats()).counts.running === 1, 'the prefetched jobs are released')
    const since = performance.now()
    await eventually(async () => {
      expect((await hf.stats()).counts.running).toBe(1)
      return performance.now() - since > 200
    }, 'four times as long as a job may stay prefetched')
  })

  it('starts a prefetched job at once in an added slot', async () => {
    await fill()
    const worker = await start('first')
    await slowStarted.passed
    worker.addSlot()
    await eventually(() => ran.includes('first rest 0'), 'the new slot runs a prefetched job')
  })

  // A job stays prefetched for only 50 ms. If the machine stalls for longer, the job is released before the cancel, so
  // the test is retried.
  it('never runs a prefetched job that was cancelled', { retry: 3 }, async () => {
    const jobs = await fill()
    await start('first')
    await slowStarted.passed
    const last = jobs.at(-1)?.id ?? ''
    expect(await hf.cancel(last)).toBe('requested')
    slow.open()
    // Waiting for either final state makes each try fail at once if the job runs, and not at the deadline.
    await eventually(async () => {
      const { completed, cancelled } = (await hf.stats()).counts
      return completed + cancelled === 51
    }, 'all jobs are finished')
    expect((await hf.stats()).counts.completed).toBe(50)
    expect((await hf.get(last))?.state).toBe('cancelled')
    expect(ran).not.toContain('first rest 9')
  })

  it('prefetches nothing with prefetch: 0', async () => {
    await fill()
    await start('first', 0)
    await slowStarted.passed
    expect((await hf.stats()).counts.running).toBe(1)
  })

  it('releases prefetched jobs when it stops', async () => {
    await fill()
    const worker = await start('first')
    await slowStarted.passed
    const stopped = worker.stop()
    await eventually(async () => (await hf.stats()).counts.queued === 10, 'the prefetched jobs are queued again')
    slow.open()
    await stopped
    expect((await hf.stats()).counts).toMatchObject({ running: 0, queued: 10, completed: 41 })
  })
})
