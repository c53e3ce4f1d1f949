/** Tests the warning, the explanation and the health of a worker whose handlers all wait for other jobs. */
import { defineJob, handle, type JobContext, type JobHandle, type Middleware } from 'holdfast'
import { expect, it } from 'vitest'
import { delay } from '#dist/src/core/clock.js'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const [outer, inner] = [defineJob<number>('outer'), defineJob('inner')]

type Wait = (job: JobHandle, ctx: JobContext<unknown>, pause: (ms: number) => Promise<void>, slot: number) => unknown

/** Fills two slots with handlers that each enqueue a job and call `wait`, then lets 10 s pass. */
async function fillSlots(wait: Wait, queue = 'default', middleware: Middleware[] = []) {
  const { client, world, process, warnings } = virtualClient(() => ({}))
  const settled = async <T>(work: Promise<T>): Promise<T> => settledAt(world, work).then(() => work)
  const pause = (ms: number) => delay(ms, process)
  const jobs: JobHandle[] = []
  const run = async (slot: number, ctx: JobContext<unknown>): Promise<void> => {
    const job = await client.enqueue(inner, null, { queue })
    jobs.push(job)
    await wait(job, ctx, pause, slot)
  }
  await settled(client.enqueueMany([0, 1].map((input) => ({ job: outer, input }))))
  await settled(
    client.worker({ handlers: [handle(outer, run), handle(inner, () => 1)], concurrency: 2, prefetch: 0, middleware }),
  )
  await settled(pause(10_000))
  const status = async () => ({
    warnings: warnings.filter(({ code, msg }) => code === 'SLOTS_WAITING' && msg.includes('ctx.invoke')).length,
    isWaiting: (await settled(client.workers()))[0]?.isWaitingForJobs === true,
    problems: (await settled(client.health())).problems,
  })
  return { client, settled, pause, jobs, status }
}

const WAITS: Readonly<Record<string, Wait>> = {
  'result()': (job) => job.result(),
  'Promise.all': (job) => Promise.all([job.result(), job.result()]),
  'Promise.race': (job, _, pause) => Promise.race([job.result(), pause(60_000)]),
  'a step': (job, ctx) => ctx.step('wait', () => job.result()),
  'watch()': async (job) => {
    for await (const _ of job.watch());
  },
  'progress()': async (job) => {
    for await (const _ of job.progress());
  },
}

it.each(Object.entries(WAITS))('reports a deadlock in %s until it ends', async (_, wait) => {
  const { client, settled, pause, jobs, status } = await fillSlots(wait)
  expect(await status()).toEqual({ warnings: 1, isWaiting: true, problems: [expect.stringContaining('ctx.invoke')] })
  expect(await settled(client.explain(jobs[0]?.id ?? ''))).toMatchObject({
    summary: expect.stringContaining('runs a handler that waits for another job'),
    suggestedAction: expect.stringContaining('ctx.invoke'),
  })
  for (const { id } of jobs) await settled(client.cancel(id))
  await settled(pause(1_100))
  expect(await status()).toEqual({ warnings: 1, isWaiting: false, problems: [] })
  await settled(client.close({ deadline: 0 }))
})

it('reports a deadlock of handlers that run inside middleware', async () => {
  const { client, settled, status } = await fillSlots((job) => job.result(), 'default', [{ run: (_, next) => next() }])
  expect(await status()).toEqual({ warnings: 1, isWaiting: true, problems: [expect.stringContaining('ctx.invoke')] })
  await settled(client.close({ deadline: 0 }))
})

it('stays healthy while the awaited jobs are in the queue of another worker', async () => {
  const { client, settled, status } = await fillSlots((job) => job.result(), 'other')
  expect(await status()).toEqual({ warnings: 1, isWaiting: true, problems: [] })
  await settled(client.close({ deadline: 0 }))
})

const BUSY: Readonly<Record<string, Wait>> = {
  'only code outside the handlers waits': (_job, _ctx, pause) => pause(30_000),
  'one handler has all the waits': (job, _, pause, slot) =>
    slot === 0 ? Promise.all([job.result(), job.result()]) : pause(30_000),
}

it.each(Object.entries(BUSY))('reports nothing if %s', async (_, wait) => {
  const { client, settled, pause, jobs, status } = await fillSlots(wait)
  for (const job of jobs) job.result().catch(() => {})
  await settled(pause(5_000))
  expect(await status()).toEqual({ warnings: 0, isWaiting: false, problems: [] })
  await settled(client.close({ deadline: 0 }))
})
