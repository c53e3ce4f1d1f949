import { stat } from 'node:fs/promises'
import { defineLimit } from 'holdfast'

export const all = defineLimit('all', [{ limit: 100, per: '1h' }])
export const tenant = defineLimit('tenant', [{ limit: 100, per: '1h' }])

export default async function takeTwice(awaitsIo, ctx) {
  await ctx.take(all)
  if (awaitsIo) await stat('.')
  await ctx.take(tenant, { key: 'acme' })
}
