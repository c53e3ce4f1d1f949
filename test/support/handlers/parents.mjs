/** Reads its parents and enqueues a child job. */
export default async (_input, ctx) => {
  const parents = await ctx.parents()
  const { id: next } = await ctx.enqueue('publish', 'next', { after: ctx.jobId })
  return { parents, next }
}
