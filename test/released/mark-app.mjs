// The application behind the fixtures of `mark-scene.mjs`. The release that writes a fixture and the current build both
// run it.
import { z } from 'zod'
import { LONG } from './feature-app.mjs'

export const CLIENT_OPTIONS = /** @type {const} */ ({ namespace: 'marks', keepCompleted: 'forever' })

/** `build` has the exports of `holdfast`. The handlers push their effects to `effects`. */
export function markApp({ defineJob, handle, PermanentError }, effects, { isDown = false, pages = ['a', 'b'] } = {}) {
  const define = (type, options) => defineJob(type, { queue: type, ...options })
  const mail = define('mail', { input: z.object({ to: z.string() }) })
  const page = define('page')
  const signup = define('signup', { workflow: true })
  const book = define('book', { workflow: true })
  const order = define('order', { workflow: true })
  const handlers = [
    handle(mail, ({ to }) => void effects.push(`mail to ${to}`)),
    handle(page, (name) => name.toUpperCase()),
    handle(signup, async (to, ctx) => {
      await ctx.enqueue(mail, { to })
      return ctx.waitFor('confirmed', { timeout: LONG })
    }),
    handle(book, (_input, ctx) => ctx.invokeMany('pages', page, pages)),
    handle(order, async (_input, ctx) => {
      await ctx.step('charge', () => void effects.push('charge'))
      await ctx.step('ship', () => {
        if (isDown) throw new PermanentError('down')
        effects.push(`ship ${ctx.jobId}`)
      })
    }),
  ]
  return { mail, signup, book, order, handlers }
}

/** Everything that the API returns about the jobs. */
export async function readMarks(hf, ids) {
  const jobs = {}
  for (const [name, id] of Object.entries(ids)) jobs[name] = { job: await hf.get(id), steps: await hf.steps(id) }
  return jobs
}
