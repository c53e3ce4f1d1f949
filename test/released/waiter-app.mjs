// The application behind the fixtures of `waiter-scene.mjs`. The release that writes a fixture and the current build
// both run it.
export const CLIENT_OPTIONS = /** @type {const} */ ({ namespace: 'waiters', keepCompleted: 'forever' })

/** The key of the limit, which is an integer. */
export const ACCOUNT = { key: 7 }

/** `build` has the exports of `holdfast`. Handlers push each side effect to `effects`. */
export function waiterApp({ defineJob, defineLimit, handle, PermanentError }, effects, { quota, isDown }) {
  const api = defineLimit('api', [{ limit: quota, per: '1d' }])
  const task = defineJob('task')
  const handlers = [
    handle(defineJob('call'), async (name, ctx) => {
      await ctx.step('prepare', () => effects.push(`prepare ${name}`))
      await ctx.step('call', () => ctx.take(api, ACCOUNT).then(() => effects.push(name)))
    }),
    handle(defineJob('caller'), (name, ctx) => ctx.invoke('task', task, name, { queue: 'repairs' })),
    handle(task, (name) => {
      if (isDown) throw new PermanentError('down')
      effects.push(name)
    }),
  ]
  return { api, handlers }
}

/** Everything that the API returns about the jobs, the waiters of the limit, and the number of dead letters. */
export async function readWaiters(hf, app, ids) {
  const jobs = {}
  for (const [name, id] of Object.entries(ids)) jobs[name] = { job: await hf.get(id), steps: await hf.steps(id) }
  const { waiting, pausedUntil } = await hf.limitUsage(app.api, ACCOUNT)
  const { counts, replayed } = await hf.stats('repairs')
  return { jobs, waiting, pausedUntil, dead: counts.dlq, replayed }
}
