// A handler for threads and processes that stores a value in every way. It is also a `--codec` module.
import { encryption } from 'holdfast/encryption'

export { setup, transaction } from './steps/books.mjs'
export const codec = encryption({ current: 'k1', keys: { k1: Buffer.alloc(32, 1) } })

export default async ({ url, text }, ctx) => {
  await ctx.progress(text)
  await ctx.emit(text)
  const stepped = await ctx.step('step', () => text)
  if (url === null) return [stepped, text]
  ctx.context.url = url
  return [stepped, await ctx.transaction('commit', () => text)]
}
