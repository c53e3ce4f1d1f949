// A worker whose handler runs five steps, prints each with its key, and hangs in a given step.
import { args, connect, holdfast, say } from './store.mjs'

const [lease, last] = args
const { defineJob, handle } = holdfast
const hf = await connect()
const handler = handle(defineJob('task'), async (_input, ctx) => {
  for (const name of ['1', '2', '3', '4', '5'])
    await ctx.step(name, ({ key }) => {
      say('step', name, key)
      return name === last ? new Promise(() => {}) : name
    })
})
await hf.worker({ handlers: [handler], lease: Number(lease), poll: 20, reap: 40, killGrace: '1h' })
