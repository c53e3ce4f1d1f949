// The application behind the fixtures of `feature-scene.mjs`. The release that writes a fixture and the current build
// both run it.

/** The longest wait that a job may have, so that the fixtures stay suspended. */
export const LONG = '3650d'

export const CLIENT_OPTIONS = /** @type {const} */ ({
  namespace: 'features',
  keepCompleted: 'forever',
  keepCancelled: 'forever',
})

export const KEYRING = { current: 'k1', keys: { k1: Buffer.alloc(32, 7) } }

/** Handlers push each side effect to `effects`. */
export function featureHandlers({ defineJob, handle, PermanentError }, effects) {
  const perform = (name, input) => {
    effects.push(`${name} ${input}`)
    return input
  }
  const segment = defineJob('segment')
  return [
    handle(defineJob('task'), (input) => perform('task', input)),
    handle(defineJob('reindex'), async (input, ctx) => {
      if (input === 'started') await ctx.waitFor('go', { timeout: LONG })
      return perform('reindex', input)
    }),
    handle(defineJob('booking'), () => {
      throw new PermanentError('sold out')
    }),
    handle(defineJob('undo'), ({ input, failure }) => perform('undo', `${input}: ${failure.code}`)),
    handle(defineJob('video'), (segments, ctx) => ctx.invokeMany('segments', segment, segments, { concurrency: 1 })),
    handle(segment, async (input, ctx) => {
      if (input === 'slow') await ctx.waitFor('go', { timeout: LONG })
      return perform('segment', input)
    }),
    handle(defineJob('answer'), async (input, ctx) => {
      const draft = await ctx.step('draft', () => perform('draft', input))
      await ctx.emit(draft)
      await ctx.emit({ at: new Date(0) })
      await ctx.emit(await ctx.waitFor('go', { timeout: LONG }))
      return [draft, await ctx.waitFor('note', { timeout: LONG })]
    }),
  ]
}

/** Everything that the API returns about the jobs and keys and that does not depend on the current time. */
export async function readFeatures(hf, ids) {
  const jobs = {}
  for (const [name, id] of Object.entries(ids)) {
    const { entries } = await hf.liveOutput(id)
    jobs[name] = { job: await hf.get(id), steps: await hf.steps(id), subJobs: await hf.subJobs(id), entries }
  }
  const { keys } = await hf.keys('tenants', { keys: ['large', 'small', 'paused', 'limited'] })
  return {
    jobs,
    policies: await hf.policies(),
    keys: keys.map(({ key, waiting, pause, override }) => ({ key, waiting, pause, override })),
  }
}
