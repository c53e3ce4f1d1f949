// A worker whose jobs use steps. Appends each effect and step result to a ledger (O_APPEND, one write per line).
import { openSync, writeSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'
import { args, connect, holdfast, receivedLine, say } from './store.mjs'

const { defineJob, handle } = holdfast
const [ledger, options] = args
const file = openSync(ledger, 'a')
const note = (...words) => writeSync(file, `${words.join(' ')}\n`)

const hf = await connect()
const task = handle(defineJob('task'), async ({ steps, workMs, sleepMs, awaits }, context) => {
  const { jobId, leaseEpoch } = context
  let signal = null
  for (let step = 0; step < steps; step += 1) {
    if (step === steps / 2 && sleepMs > 0) await context.sleep('rest', sleepMs)
    if (step === steps / 2 && awaits) signal = await context.waitFor('go', { timeout: '1d' })
    const doneBy = await context.step(`step:${step}`, async () => {
      note('effect', jobId, step, leaseEpoch)
      await setTimeout(Math.random() * workMs)
      return leaseEpoch
    })
    note('given', jobId, step, doneBy)
  }
  return signal
})
await hf.worker({ handlers: [task], ...JSON.parse(options) })
say('ready')
await receivedLine('stop')
process.exit()
