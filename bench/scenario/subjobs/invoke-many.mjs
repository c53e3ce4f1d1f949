// One job fans out to 1,000 sub-jobs that return their index, and reads the results. The fan-outs run one after
// another, and the time includes deleting all jobs.
import { defineJob, handle } from '../../holdfast.mjs'
import { inputs, open, perSecond, prove } from '../shared.mjs'

export const unit = { name: 'sub-jobs/s', higherIsBetter: true }
export const defaults = { concurrency: 100, jobs: 20_000 }
const FAN_OUT = 1_000

const part = defineJob('part')
const whole = defineJob('whole')

/** `fanOut(count)` resolves with the outputs that the parent has read. `finish` waits for the remaining cleanup. */
export async function timeFanOuts({ jobs }, { fanOut, finish }) {
  const count = Math.min(FAN_OUT, jobs)
  const rounds = Math.ceil(jobs / count)
  const startedAt = performance.now()
  for (let round = 0; round < rounds; round += 1) {
    const outputs = await fanOut(count)
    prove('invoke-many', new Set(outputs).size, count)
  }
  await finish?.()
  return perSecond(rounds * count, performance.now() - startedAt)
}

export async function run(options) {
  const hf = await open(options)
  let onOutputs = () => {}
  const handlers = [
    handle(part, async ({ index }) => index),
    handle(whole, async ({ count }, ctx) =>
      onOutputs(await ctx.invokeMany('parts', part, inputs(0, count, options.payloadBytes))),
    ),
  ]
  const worker = await hf.worker({ handlers, concurrency: options.concurrency })
  const fanOut = (count) =>
    new Promise((resolve, reject) => {
      onOutputs = resolve
      hf.enqueue(whole, { count }).catch(reject)
    })
  // Sub-jobs are pinned until their caller completes, and maintenance deletes them afterwards.
  const finish = async () => {
    while (options.keepCompleted === 0 && (await hf.stats()).total > 0) await hf.maintain()
  }
  const value = await timeFanOuts(options, { fanOut, finish })
  await worker.stop()
  await hf.close()
  return value
}
