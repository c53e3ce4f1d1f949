/** Tests that a cancellation finds the entries of its job. `limit-waiters.suite.ts` tests a backlog on each store. */
import { expect, test, vi } from 'vitest'
import { all, limitScene, type Sync, sync, tenantLimit } from './limit-scene.ts'

const api = tenantLimit(1, '1h')

test.each<[string, number, Sync]>([
  ['parallel steps', 3, (_, ctx) => Promise.all(['a', 'b', 'c'].map((name) => ctx.step(name, () => ctx.take(api))))],
  ['sub-jobs', 3, (key, ctx) => (key === 'acme' ? ctx.invokeMany('all', sync, ['a', 'b', 'c']) : ctx.take(api))],
  [
    'a job with two pages of checkpoints',
    1,
    async (_, ctx) => {
      for (let n = 0; n < 1_000; n += 1) await ctx.step(`${n}`, () => n)
      await ctx.take(api)
    },
  ],
])('removes the waiters of %s', async (_, waiting, run) => {
  const { hf, wait, pass, start } = limitScene()
  await wait(hf.take(api))
  await start(run)
  const { id } = await wait(hf.enqueue(sync, 'acme'))
  await pass(10_000)
  expect(await wait(hf.limitUsage(api))).toMatchObject({ waiting })
  await wait(hf.cancel(id))
  await pass(1_000)
  expect(await wait(hf.limitUsage(api))).toMatchObject({ waiting: 0 })
})

test('removes a waiter that the previous cancellation has made ready', async () => {
  const { hf, wait, pass, start, enqueue } = limitScene()
  await wait(hf.take(api))
  const jobs = await enqueue(4)
  const worker = await start((_, ctx) => ctx.take(api))
  await pass(1_000)
  await wait(worker.stop())
  for (const { id } of jobs) await wait(hf.cancel(id))
  expect(await wait(hf.limitUsage(api))).toMatchObject({ waiting: 0 })
})

test('cancels every scheduled waiter, although the first page has the first waiter', async () => {
  const { hf, wait, pass, start, enqueue, counts } = limitScene()
  await wait(hf.take(api))
  await enqueue(510)
  await wait(hf.enqueue(sync, 'acme', { priority: 5 }))
  const worker = await start((_, ctx) => ctx.take(api))
  await pass(10_000)
  await wait(worker.stop())
  await wait(hf.cancelMany({ state: 'scheduled' }))
  expect(await counts()).toMatchObject({ cancelled: 511 })
  expect(await wait(hf.limitUsage(api))).toMatchObject({ waiting: 0 })
})

/** Cancels 50 waiters with two takes each while no worker runs. One job remains behind them. */
async function cancelBacklog(hasCallBetween: boolean) {
  const scene = limitScene()
  const { hf, io, wait, pass, start, enqueue } = scene
  const run = vi.fn<Sync>(async (key, ctx) => {
    await ctx.take(all)
    if (hasCallBetween) await io()
    await ctx.take(api, { key })
  })
  await wait(hf.take(api, { key: 'acme' }))
  const worker = await start(run)
  const backlog = await enqueue(50)
  await pass(2_000)
  const { id } = await wait(hf.enqueue(sync, 'acme'))
  await pass(100_000)
  // The periodic check has run no handler.
  expect(run).toHaveBeenCalledTimes(51)
  await wait(worker.stop())
  for (const job of backlog) await wait(hf.cancel(job.id))
  const dueAt = async () => Number((await wait(hf.get(id)))?.runAt)
  return { ...scene, run, dueAt }
}

test('moves up a job with two takes in a row, and refunds its first take again', async () => {
  const { pass, start, run, counts, usedOfAll, dueAt } = await cancelBacklog(false)
  expect(await counts()).toMatchObject({ queued: 1 })
  const wokenAt = await dueAt()
  await start(run)
  await pass(2_000)
  expect([(await counts()).scheduled, await usedOfAll()]).toEqual([1, 0])
  expect(Math.round(((await dueAt()) - wokenAt) / 3_600_000)).toBe(1)
})

test('does not wake a job that would repeat a call between its takes', async () => {
  const { pass, start, run } = await cancelBacklog(true)
  await start(run)
  await pass(2_000)
  expect(run).toHaveBeenCalledTimes(51)
})
