// The application behind the fixtures of `redrive-scene.mjs`. The release that writes a fixture and the current build
// both run it.
import { LONG } from './feature-app.mjs'

export const CLIENT_OPTIONS = /** @type {const} */ ({ namespace: 'redrives', keepCompleted: 'forever' })

/** `build` has the exports of `holdfast`. Each try of a step is pushed to `calls`. */
export function redriveHandlers({ defineJob, handle, PermanentError, retry }, calls, { isDown }) {
  const workflow = (type, run) => handle(defineJob(type, { workflow: { stepRetry: retry.fixed(3, LONG) } }), run)
  const step = (ctx, name, Failure) =>
    ctx.step(name, ({ key, attempt }) => {
      calls.push({ name, key, attempt })
      if (isDown && Failure !== undefined) throw new Failure('down')
      return name
    })
  return [
    workflow('order', async (isPermanent, ctx) => [
      await step(ctx, 'reserve'),
      await step(ctx, 'charge', isPermanent ? PermanentError : Error),
    ]),
    workflow('fallback', async (_input, ctx) => [
      await step(ctx, 'card', PermanentError).catch(() => step(ctx, 'invoice')),
      await step(ctx, 'ship', PermanentError),
    ]),
    workflow('undo', (_input, ctx) =>
      step(ctx, 'book', PermanentError).catch(async (error) => {
        await step(ctx, 'refund')
        throw error
      }),
    ),
  ]
}

/** Everything that the API returns about the jobs. */
export async function readRedrives(hf, ids) {
  const jobs = {}
  for (const [name, id] of Object.entries(ids)) jobs[name] = { job: await hf.get(id), steps: await hf.steps(id) }
  return jobs
}
