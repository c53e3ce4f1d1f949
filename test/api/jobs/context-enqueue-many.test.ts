/** Checks `ctx.enqueueMany` with more entries than it sends at once. */
import { connect, defineJob, handle } from 'holdfast'
import { expect, it, onTestFinished } from 'vitest'

it('stores the arguments as they were at the call', async () => {
  const hf = await connect('memory:')
  onTestFinished(() => hf.close())
  const parent = defineJob('parent')
  const handler = handle(parent, async (_input, ctx) => {
    const input = { tenant: 'a' }
    const options = { queue: 'children', concurrencyKey: 'a' }
    const enqueued = ctx.enqueueMany(Array.from({ length: 501 }, () => ({ job: 'child', input, options })))
    input.tenant = 'b'
    options.concurrencyKey = 'b'
    await enqueued
  })
  await hf.enqueue(parent, null)
  await hf.runUntilEmpty({ handlers: [handler] })
  expect(await hf.count({ concurrencyKey: 'a' })).toBe(501)
  const { jobs } = await hf.list({ queue: 'children', limit: 1 })
  expect(await hf.get(jobs[0]?.id ?? '')).toMatchObject({ input: { tenant: 'a' } })
})
