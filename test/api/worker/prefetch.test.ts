/**
 * Tests prefetching: a worker claims extra jobs while handlers are fast, and releases them when handlers become slow.
 */
import { defineJob, type Holdfast, handle, retry, type Worker } from 'holdfast'
import { beforeEach, describe, expect, it } from 'vitest'
import { MAX_WAIT_MS } from '#dist/src/actors/dispatch/prefetch.js'
import { type Gate, gate } from '../../support/event.ts'
import type { World } from '../../support/simulation/virtual-time.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

// Guarantees: L16.

const task = defineJob<string>('task')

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

  it.each([
    { jobs: 'one job per slot for inline jobs of 20 ms', ms: 20, leased: 8 },
    { jobs: 'nothing for jobs of 30 ms', ms: 30, leased: 4 },
    { jobs: 'no last attempt of 20 ms', ms: 20, leased: 4, options: { retry: retry.none() } },
    { jobs: "nothing beyond a handler's concurrency", ms: 20, leased: 2, limits: { concurrency: 2 } },
  ])('prefetches $jobs', async ({ ms, leased, options = {}, limits = {} }) => {
    await settled(hf.enqueueMany(Array(100).fill({ job: task, input: 'wait', options })))
    const timers = world.process('handler')
    const handler = handle(task, () => new Promise<void>((resolve) => timers.set(resolve, ms)), limits)
    await settled(hf.worker({ handlers: [handler], concurrency: 4 }))
    await pass(5.5 * ms)
    expect((await counts()).running).toBe(leased)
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
