/** A handler that enqueues many jobs in a step, which fails once. It runs inline, in a thread and in a process. */
import { defineJob } from 'holdfast'

const validate = (value) => (Number.isInteger(value) ? { value } : { issues: [{ message: 'expected an integer' }] })
const child = defineJob('child', {
  queue: 'children',
  input: { '~standard': { version: 1, vendor: 'test', validate } },
  deadline: '24h',
})

export default async function fanOut(count, ctx) {
  const options = { concurrencyKey: ctx.concurrencyKey }
  const entries = Array.from({ length: count }, (_, n) => ({ job: child, input: n % 2, options }))
  const refusals = []
  for (const last of [
    { job: child, input: 'one' },
    { job: child, input: 1, as: 'parent' },
  ])
    await ctx.enqueueMany([entries[0], last]).catch(({ code, details }) => refusals.push([code, details.index]))
  const results = await ctx.step('fan out', async () => {
    const enqueued = await ctx.enqueueMany(entries)
    if (ctx.attempt === 1) throw new Error('again')
    return enqueued
  })
  return { refusals, results, none: await ctx.enqueueMany([]) }
}
