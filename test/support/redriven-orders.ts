/** Takes an order and a nested sub-job through two redrives, purges and cancellations, using only their first ids. */
import { defineJob, type Holdfast, handle, type JobContext, PermanentError } from 'holdfast'
import { expect } from 'vitest'
import { codeOf } from './event.ts'

const [order, top, leaf, refund, abandoned] = ['order', 'top', 'leaf', 'refund', 'abandoned'].map((type) =>
  defineJob(type),
)
const saga = defineJob('saga', { onCancelled: refund })
const FAILED = { state: ['dlq', 'cancelled'] } as const

/** `between` runs after each stage. It may archive or move the jobs, and returns the client to continue with. */
export async function followOrders(first: Holdfast, between = async (hf: Holdfast) => hf): Promise<void> {
  let hf = first
  const keys = { order: [] as string[], leaf: [] as string[] }
  const refunds: string[] = []
  const submit = (seen: string[]) => async (_: unknown, ctx: JobContext) => {
    await ctx.step('submit', () => {
      if (seen.push(ctx.jobId) < 3) throw new PermanentError('down')
    })
    return ctx.waitFor('done', { timeout: '1d' })
  }
  const handlers = [
    handle(order, submit(keys.order)),
    handle(leaf, submit(keys.leaf)),
    handle(top, (depth, ctx) => ctx.invoke('next', depth === 0 ? leaf : top, 0)),
    handle(saga, (_, ctx) => ctx.invoke('next', 'unserved', 0, { delay: '1d' })),
    handle(refund, (input) => void refunds.push((input as { id: string }).id)),
    handle(abandoned, () => Promise.reject(new PermanentError('down'))),
  ]
  const run = async (): Promise<void> => {
    await hf.runUntilEmpty({ handlers })
    hf = await between(hf)
  }

  const { id } = await hf.enqueue(order, 1, { idempotencyKey: 'order' })
  const ids = [id, (await hf.enqueue(top, 1)).id]
  const [booked, closed] = [await hf.enqueue(saga, 1), await hf.enqueue(abandoned, 1)]
  await run()
  expect(await hf.cancel(closed.id)).toBe('cancelled')
  expect(await hf.redrive(ids)).toMatchObject({ done: 2, failed: 0 })
  await run()
  expect(await hf.redrive({ type: 'abandoned' })).toMatchObject({ done: 0, failed: 0 })
  expect(await hf.redrive(ids)).toMatchObject({ done: 2, failed: 0 })
  await run()
  const [leafId] = keys.leaf
  expect(keys).toEqual({ order: [id, id, id], leaf: [leafId, leafId, leafId] })

  for (const needed of [...ids, leafId, booked.id]) expect(await codeOf(hf.remove(needed))).toBe('INVALID_STATE')
  expect(await hf.purge('default', FAILED)).toBe(2)
  expect([await hf.signal(id, 'done', 7), await hf.signal(leafId, 'done', 8)]).toEqual(['delivered', 'delivered'])
  await run()
  expect(await Promise.all(ids.map((each) => hf.result(each)))).toEqual([7, 8])
  expect(await hf.getByIdempotencyKey('default', 'order')).toMatchObject({ state: 'completed', output: 7 })
  const record = await hf.get(id)
  expect([record?.state, record?.children]).toEqual(['dlq', undefined])

  expect(await hf.cancelMany({ queue: 'default' })).toMatchObject({ done: 1, failed: 0 })
  await hf.remove(booked.id)
  await run()
  expect(refunds).toEqual([booked.id])
  await hf.purge('default', { state: ['completed', ...FAILED.state] })
  expect((await hf.list()).jobs).toEqual([])
}
