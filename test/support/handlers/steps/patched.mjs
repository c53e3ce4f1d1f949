/** Workflows before and after a deployment that adds guards. */
async function order(ctx, isPatched) {
  await ctx.waitFor('before', { timeout: '1d' })
  await ctx.emit('paying')
  if (await isPatched('fraud')) await ctx.step('fraud', () => 1)
  if (await isPatched('audit')) await ctx.step('audit', () => 1)
  await ctx.emit('charging')
  await ctx.step('charge', () => 1)
  await ctx.waitFor('after', { timeout: '1d' })
  await ctx.waitFor('last', { timeout: '1d' })
  return isPatched('fraud')
}

/** Both branches finish, so only the stored order decides the winner. */
async function race(ctx, isPatched) {
  const fast = async () => {
    await isPatched('guard')
    return ctx.step('fast', () => 'fast')
  }
  const branches = [fast(), ctx.waitFor('slow', { timeout: '1d' })]
  const winner = await Promise.race(branches)
  await Promise.all(branches)
  await ctx.waitFor('after', { timeout: '1d' })
  await ctx.waitFor('last', { timeout: '1d' })
  return winner
}

export const before = (workflow, ctx) => ({ order, race })[workflow](ctx, () => false)

export default (workflow, ctx) => ({ order, race })[workflow](ctx, ctx.patched)
