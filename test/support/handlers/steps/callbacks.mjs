/** Hands out a callback URL as the result of a step, and returns the URL of its last run with the body. */
export default async function render(timeout, ctx) {
  const { url, result } = await ctx.callback('render', { timeout })
  await ctx.step('submit', () => url)
  return { url, body: await result(), again: await result() }
}
