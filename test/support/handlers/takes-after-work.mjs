import { appendFile } from 'node:fs/promises'
import { defineLimit } from 'holdfast'

export const quota = defineLimit('quota', [{ limit: 100, per: '1h' }])

/** Holds a resource around a take, and writes to a file what it does. */
export default async function takeAfterWork({ file, shape }, ctx) {
  const note = (line) => appendFile(file, `${line}\n`)
  const call = async () => {
    await note('acquire')
    try {
      await ctx.take(quota)
      return 'called'
    } catch (error) {
      await note(error.name)
      if (shape === 'replaces the error') throw new Error('the provider failed')
      return 'skipped'
    } finally {
      await note('release')
    }
  }
  if (shape === 'takes after steps') {
    await Promise.all([ctx.step('a', () => note('a')), ctx.sleep('b', 1)])
    return ctx.take(quota).then(() => 'called')
  }
  if (shape === 'catches in a step') return ctx.step('call', call)
  const result = await call()
  return shape === 'goes on to a step' ? ctx.step('save', () => result) : result
}
