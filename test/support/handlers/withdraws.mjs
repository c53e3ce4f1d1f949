/** Handlers whose steps emit values and then fail or are interrupted. */
import { retry } from 'holdfast'

const scenes = {
  /** The first try times out, and emits again while the second try is running. */
  async retries(ctx) {
    let wakeFirstTry
    const flaky = async ({ attempt }) => {
      await ctx.emit(`try ${attempt}`)
      if (attempt > 1) return new Promise(wakeFirstTry)
      const finishSecondTry = await new Promise((resolve) => {
        wakeFirstTry = resolve
      })
      await ctx.emit('too late')
      finishSecondTry()
    }
    await ctx.emit('outside')
    await ctx.step('flaky', flaky, { timeout: 500, retry: retry.immediate(2) })
    await ctx.step('caught', () => ctx.emit('lost').then(() => Promise.reject(new Error('no')))).catch(() => {})
  },
  async silent(ctx) {
    if (ctx.attempt === 1) await ctx.step('draft', () => ctx.emit('half').then(() => new Promise(() => {})))
  },
  async parallel(ctx) {
    const write = (name) =>
      ctx.step(name, async () => {
        for (const part of [1, 2]) await ctx.emit(`${name}${part}`)
        if (name === 'b' && ctx.attempt < 3) await new Promise(() => {})
      })
    await Promise.all([write('a'), write('b')])
  },
}

export default (scene, ctx) => scenes[scene](ctx)
