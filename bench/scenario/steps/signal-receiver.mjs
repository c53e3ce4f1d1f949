// The worker process of `signal-running`. Each job stays in a step until its signal has arrived.
import { defineJob, handle } from '../../holdfast.mjs'
import { machineTime, open } from '../shared.mjs'

const hf = await open(JSON.parse(process.argv[2]))
const handler = handle(defineJob('busy'), async (_, ctx) => {
  let finishStep
  const step = ctx.step('work', () => {
    process.send('running')
    return new Promise((resolve) => {
      finishStep = resolve
    })
  })
  const value = await ctx.waitFor('stop', { timeout: '1m' })
  process.send({ value, at: machineTime() })
  finishStep()
  await step
})
process.on('disconnect', () => process.exit())
await hf.worker({ handlers: [handler], concurrency: 1 })
