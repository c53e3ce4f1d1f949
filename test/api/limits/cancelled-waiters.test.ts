/** Tests that a cancellation finds the entries of its job. `limit-waiters.suite.ts` tests a backlog on each store. */
import { expect, test } from 'vitest'
import { limitScene, type Sync, sync, tenantLimit } from './limit-scene.ts'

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
