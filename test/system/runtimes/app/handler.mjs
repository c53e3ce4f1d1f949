// The thread and process handler of `features.mjs` and of the Jest application.
import { isMainThread } from 'node:worker_threads'
import { PermanentError } from 'holdfast'

export default async function run(input, ctx) {
  if (input.action === 'throw') throw new PermanentError('rejected')
  if (input.action === 'exit') process.exit(3)
  if (input.action === 'spin') for (;;);
  if (input.action === 'allocate') return Array.from({ length: 200 }, () => new Array(100_000).fill(0.5)).length // 160 MB
  await ctx.progress({ percent: 50 })
  await ctx.emit('chunk')
  const value = await ctx.step('echo', () => input.value)
  return { value, isolation: isMainThread ? 'process' : 'thread' }
}
