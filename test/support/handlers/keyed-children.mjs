/** Enqueues one job whose key comes from its definition, and one that overrides the key. */
import { defineJob } from 'holdfast'

const call = defineJob('call', { concurrencyKey: ({ tenant }) => tenant })

export default async function (_input, ctx) {
  await ctx.enqueue(call, { tenant: 'fromThread' })
  await ctx.enqueue(call, { tenant: 'ignored' }, { concurrencyKey: 'overridden' })
}
