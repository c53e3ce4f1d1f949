// Measures how fast one worker drains a fair queue with 1,000 keys, and a plain queue in the same run.
import { handle } from '../holdfast.mjs'
import { defaults as processDefaults } from './process.mjs'
import { costs, inputs, noop, open, prove, timed } from './shared.mjs'

export const unit = { name: 'jobs/s', higherIsBetter: true }
export const defaults = processDefaults
export const extra = {
  ...costs,
  plain: { name: 'jobs/s in a plain queue', higherIsBetter: true },
  percentOfPlain: { name: '% of the plain throughput', higherIsBetter: true },
}

const KEYS = 1_000
const BATCH = 5_000

/** The jobs of the plain queue have no concurrency key. */
async function drain(options, isFair) {
  const { jobs, payloadBytes, concurrency } = options
  const queue = isFair ? 'fair' : 'plain'
  const hf = await open(options)
  if (isFair) await hf.setPolicy(queue, { fair: true })
  const optionsOf = (index) => (isFair ? { queue, concurrencyKey: `tenant-${index % KEYS}` } : { queue })
  for (let from = 0; from < jobs; from += BATCH) {
    const batch = inputs(from, Math.min(BATCH, jobs - from), payloadBytes)
    await hf.enqueueMany(batch.map((input) => ({ job: noop, input, options: optionsOf(input.index) })))
  }
  await options.server?.analyze?.()
  let done = 0
  const count = handle(noop, async () => {
    done += 1
  })
  const result = await timed(options, () => hf.runUntilEmpty({ handlers: [count], queues: [queue], concurrency }))
  prove(queue, done, jobs)
  await hf.close()
  return result
}

export async function run(options) {
  const plain = await drain(options, false)
  // The second side must not inherit the dead rows of the first.
  await options.server?.clear()
  const fair = await drain(options, true)
  const percentOfPlain = (100 * fair.value) / plain.value
  return { value: fair.value, extra: { ...fair.extra, plain: plain.value, percentOfPlain } }
}
