/** Workflows whose checkpoints do not show whether a job has passed the guard. */
import { PermanentError } from 'holdfast'

const DAY = { timeout: '1d' }

const check = async (ctx, isNew) => isNew && (await ctx.patched('fraud')) && ctx.step('check', () => true)

const workflows = {
  async removed(ctx, isNew) {
    const answer = await workflows.removedLast(ctx, isNew)
    await ctx.step('charge', () => 1).catch(() => null)
    return answer
  },
  async removedLast(ctx, isNew) {
    if (!isNew) await ctx.waitFor('go', DAY)
    return check(ctx, isNew)
  },
  async removedEarlier(ctx, isNew) {
    if (!isNew) await ctx.step('removed', () => 1)
    await ctx.waitFor('go', DAY)
    return check(ctx, isNew)
  },
  async parallel(ctx, isNew) {
    const pay = async (packed) => {
      // The I/O ends as soon as possible after the last result of the other branch.
      if (isNew) await packed.then(() => new Promise(setImmediate))
      const answer = await check(ctx, isNew)
      await ctx.step('charge', () => 1)
      return answer
    }
    const pack = async () => {
      for (const name of ['pick', 'pack']) await ctx.step(name, () => 1)
    }
    await ctx.step('reserve', () => 1)
    const packed = pack()
    const [answer] = await Promise.all([pay(packed), packed])
    if (!isNew) throw new PermanentError('stopped')
    return answer
  },
}

export const before = (workflow, ctx) => workflows[workflow](ctx, false)

export default (workflow, ctx) => workflows[workflow](ctx, true)
