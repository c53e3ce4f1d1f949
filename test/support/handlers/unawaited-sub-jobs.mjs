/** A caller that returns without awaiting its detached calls. */
import { setImmediate } from 'node:timers/promises'
import { defineJob } from 'holdfast'

const slowSchema = { '~standard': { version: 1, vendor: 'test', validate: (value) => setImmediate({ value }) } }
const part = defineJob('part', { queue: 'parts', input: slowSchema, concurrencyKey: () => 'key' })

export default async function startSubJobs(_input, ctx) {
  await ctx.step('first', () => 1)
  ctx.invoke('one', part, 1, { detached: true })
  ctx.invokeMany('many', part, [2, 3], { detached: true, concurrency: 1 })
  ctx.invokeMany('invalid', part, 4, { detached: true })
  return 'returned'
}
