/** The timing and the validation of the limits of `runUntilEmpty`, in virtual time. */
import { getEventListeners } from 'node:events'
import { defineJob, handle, retry } from 'holdfast'
import { expect, it } from 'vitest'
import { delay } from '#dist/src/core/clock.js'
import { settledAt, type VirtualClient, virtualClient } from '../../support/virtual-client.ts'

const task = defineJob<number>('task')
const handlers = [handle(task, () => 1)]

async function settle<T>({ world }: VirtualClient, work: Promise<T>): Promise<T> {
  await settledAt(world, work)
  return work
}

function abortAfter({ process }: VirtualClient, limitMs: number): AbortSignal {
  const stop = new AbortController()
  process.set(() => stop.abort(), limitMs)
  return stop.signal
}

it('works through a backlog in functions with a 10 s limit, with schedules and retention', async () => {
  const scene = virtualClient(() => ({}), { keepCompleted: '1m' })
  const { client: hf, world, process } = scene
  const tick = defineJob('tick', { queue: 'ticks' })
  await settle(scene, hf.enqueueMany(Array.from({ length: 30 }, (_, input) => ({ job: task, input }))))
  await settle(scene, hf.schedule('tick', tick, null, { every: '1m' }))
  const attempts = new Set<number>()
  const slow = handle(task, async (input, { attempt }) => {
    attempts.add(attempt)
    await delay(input % 2 === 0 ? 5_500 : 1_000, process)
  })
  const counts = async () => (await settle(scene, hf.stats('default'))).counts
  let [invocations, ticks, started] = [0, 0, 0]
  while ((await counts()).queued > 0) {
    await settle(scene, delay(100_000, process))
    const endsAt = world.time + 10_000
    const limits = { signal: abortAfter(scene, 6_000), stopDeadline: '1s', killGrace: '500ms' } as const
    started += await settle(scene, hf.runUntilEmpty({ handlers: [slow, handle(tick, () => ++ticks)], ...limits }))
    invocations += 1
    expect(world.time).toBeLessThan(endsAt)
    expect(await counts()).toMatchObject({ running: 0, retry_wait: 0, dlq: 0 })
    expect((await counts()).completed).toBeLessThan(20)
  }
  expect(invocations).toBeGreaterThan(2)
  expect(ticks).toBe(invocations)
  expect(started - ticks).toBeGreaterThan(30)
  expect([...attempts]).toEqual([1])
})

it.each([0, 60_000])('ends slow maintenance and a waitForDue of %i ms at the signal', async (waitForDue) => {
  const scene = virtualClient((store) => ({
    call: (type, request) => (type === 'queue.finished' ? new Promise(() => {}) : store.call(type, request)),
  }))
  await settle(scene, scene.client.enqueue(task, 1, { delay: '30s' }))
  const startedAt = scene.world.time
  expect(
    await settle(scene, scene.client.runUntilEmpty({ handlers, waitForDue, signal: abortAfter(scene, 1_000) })),
  ).toBe(0)
  expect(scene.world.time - startedAt).toBeLessThan(1_500)
})

it("is not kept alive by another service's delayed jobs", async () => {
  const scene = virtualClient(() => ({}))
  const foreign = Array.from({ length: 100 }, (_, input) => ({
    job: 'other',
    input,
    options: { delay: input * 3_000 },
  }))
  await settle(scene, scene.client.enqueueMany(foreign))
  for (const delay of ['9s', '18s'] as const) await settle(scene, scene.client.enqueue(task, 1, { delay }))
  const startedAt = scene.world.time
  expect(await settle(scene, scene.client.runUntilEmpty({ handlers, waitForDue: '10s' }))).toBe(2)
  expect(scene.world.time - startedAt).toBeLessThan(32_000)
})

it('waits for all retries of a due tick, but not for the later ticks that another service fires', async () => {
  const scene = virtualClient(() => ({}))
  const tick = defineJob('tick', { retry: retry.fixed(4, '10s') })
  await settle(scene, scene.client.schedule('tick', tick, null, { every: '5s', overlap: 'allow' }))
  await settle(scene, delay(5_000, scene.process))
  await settle(scene, scene.client.worker({ handlers: [handle(defineJob('other', { queue: 'other' }), () => 1)] }))
  const failing = handle(tick, () => Promise.reject(new Error('busy')))
  await settle(scene, scene.client.runUntilEmpty({ handlers: [failing], waitForDue: '12s' }))
  const { jobs } = await settle(scene, scene.client.list({ order: 'oldest' }))
  expect([jobs[0]?.state, jobs.at(-2)?.state]).toEqual(['dlq', 'retry_wait'])
})

it('waits for a rate limit, and leaves no listener on its signal', async () => {
  const scene = virtualClient(() => ({}))
  const { signal } = new AbortController()
  await settle(scene, scene.client.setPolicy('default', { rate: { limit: 1, per: '20s' } }))
  await settle(scene, scene.client.enqueueMany([1, 2, 3].map((input) => ({ job: task, input }))))
  expect(await settle(scene, scene.client.runUntilEmpty({ handlers, waitForDue: '30s', signal }))).toBe(3)
  expect(getEventListeners(signal, 'abort')).toEqual([])
})

it.each(Object.entries({ signal: {}, maxJobs: 0, waitForDue: 'soon', stopDeadline: -1, paused: true }))(
  'rejects an invalid %s',
  async (field, value) => {
    const { client } = virtualClient(() => ({}))
    await expect(client.runUntilEmpty({ handlers, [field]: value })).rejects.toMatchObject({ details: { field } })
  },
)
