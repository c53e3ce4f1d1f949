// A thread handler for soak tests. Its input selects the behaviour, including crashes.
const acts = {
  echo: ({ n }) => n,
  throws: () => {
    throw new Error('planned failure')
  },
  exits: () => process.exit(3),
  loops: () => {
    for (;;);
  },
  reports: async ({ n }, ctx) => {
    for (let step = 0; step < 5; step += 1) await ctx.progress({ n, step })
    ctx.log.debug({ n }, 'reported')
    return n
  },
}

export default async (input, ctx) => await acts[input.act](input, ctx)
