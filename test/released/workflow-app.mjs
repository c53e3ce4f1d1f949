// The application behind the workflow fixtures. The release that writes a fixture and the current build both run it.

/** The longest wait that a job may have, so that the fixtures stay suspended. */
const LONG = '3650d'

/** Handlers push each side effect to `effects`. With `hasBug`, jobs whose input is 'dead' fail permanently. */
export function workflowHandlers({ defineJob, handle, PermanentError }, effects, hasBug) {
  const perform = (name, input) => {
    if (hasBug && input === 'dead' && name !== 'charge') throw new PermanentError('bug')
    effects.push(`${name} ${input}`)
    return { name, input }
  }
  return [
    handle(defineJob('order'), async (input, ctx) => {
      const charge = await ctx.step('charge', () => perform('charge', input))
      let received = null
      if (input === 'sleeping') await ctx.sleep('cool down', LONG)
      else if (input !== 'dead') received = await ctx.waitFor('paid', { timeout: LONG })
      if (input === 'signalled') received = [received, await ctx.waitFor('note', { timeout: LONG })]
      await ctx.step('ship', () => perform('ship', input))
      return { charge, received }
    }),
    handle(defineJob('part'), (input) => perform('part', input)),
    handle(defineJob('join'), async (_input, ctx) => (await ctx.parents()).map(({ output }) => output.input)),
    handle(defineJob('entry', { topic: 'ledger', key: (input) => input[0] }), (input) => perform('entry', input)),
    handle(defineJob('tick'), (input) => perform('tick', input)),
  ]
}

/** Everything that the API returns about the workflows and that does not depend on the current time. */
export async function readWorkflows(hf, ids) {
  const jobs = {}
  for (const [name, id] of Object.entries(ids)) jobs[name] = { job: await hf.get(id), steps: await hf.steps(id) }
  return {
    jobs,
    schedules: (await hf.schedules()).map(({ next: _next, ...stored }) => stored),
    partitions: (await hf.topics()).flatMap(({ partitions }) => partitions.map(({ depth }) => depth)),
    events: [...(await hf.stream('orders').read())],
    lag: await hf.stream('orders').lag('billing'),
    feed: [...(await hf.stream('$jobs').readNext('audit'))].map(({ value }) => value),
  }
}
