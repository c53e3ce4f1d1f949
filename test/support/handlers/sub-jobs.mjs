/** A caller that runs the same sub-job calls inline, in a thread and in a process. */
import { defineJob } from 'holdfast'

const positive = {
  '~standard': {
    version: 1,
    vendor: 'test',
    validate: async (value) => (value >= 0 ? { value } : { issues: [{ message: 'is negative' }] }),
  },
}
const double = defineJob('double', { input: positive, concurrencyKey: (input) => `key ${input}` })

const describeError = ({ code, cause, details }) => ({ code, cause: cause?.message, index: details.index })

export default async function callSubJobs(_input, ctx) {
  const [one, many] = await Promise.all([
    ctx.invoke('one', double, 1),
    ctx.invokeMany('many', double, [2, 3, 4], { concurrency: 2 }),
  ])
  return {
    one,
    many,
    bytes: await ctx.invoke('bytes', 'echo', Buffer.from('abc')).then(Buffer.isBuffer),
    failed: await ctx.invokeMany('failed', double, [1, 13]).catch(describeError),
    invalid: await ctx.invokeMany('invalid', double, [1, -1]).catch(describeError),
    unique: await ctx.invoke('unique', double, 1, { unique: 'key' }).catch(describeError),
    nested: await ctx.step('outer', () => ctx.invoke('inner', double, 1).catch(({ details }) => details.reason)),
  }
}
