/** Tests the metrics of sub-jobs, failure hooks and live output. */
import { connect, defineJob, handle } from 'holdfast'
import { Registry } from 'prom-client'
import { expect, it, onTestFinished } from 'vitest'
import { valueIn } from '../../support/observe/exposition.ts'
import { silent } from '../../support/silent.ts'

it('counts sub-jobs, hook jobs, emitted values and viewers', async () => {
  const hf = await connect('memory:', { logger: silent, metrics: new Registry() })
  onTestFinished(() => hf.close())
  const part = defineJob('part')
  const order = defineJob('order', { onDead: defineJob('refund', { queue: 'hooks' }) })
  const job = await hf.enqueue(order, null, { maxAttempts: 1 })
  const handler = handle(order, async (_, ctx) => {
    await ctx.emit('é')
    await ctx.invokeMany('parts', part, [null, null, null])
    await ctx.emit(12)
    throw new Error('declined')
  })
  await hf.runUntilEmpty({ handlers: [handler, handle(part, () => null)], concurrency: 1 })
  const viewers = [job.watch(), job.watch()]
  for (const viewer of viewers) await viewer.next()
  const text = await hf.metrics()
  expect(valueIn(text, 'holdfast_sub_jobs_invoked_total', { queue: 'default', type: 'part' })).toBe(3)
  expect(valueIn(text, 'holdfast_hook_jobs_enqueued_total', { queue: 'default', hook: 'onDead' })).toBe(1)
  expect(valueIn(text, 'holdfast_live_output_values_total', { queue: 'default' })).toBe(2)
  expect(valueIn(text, 'holdfast_live_output_bytes_total', { queue: 'default' })).toBe(6)
  expect(valueIn(text, 'holdfast_live_output_viewers')).toBe(2)
  for (const viewer of viewers) await viewer.return()
  expect(valueIn(await hf.metrics(), 'holdfast_live_output_viewers')).toBe(0)
})
