// One worker drains a topic whose jobs are spread evenly over --partitions (default 64). This is compared with one
// partition and with `process` at the same concurrency. Peers without topics use one single-slot queue per partition.
import { hashOfKey, partitionOf } from '../../dist/src/partitions/partition.js'
import { connect, handle } from '../holdfast.mjs'
import { run as runUnordered } from './process.mjs'
import { inputs, noop, perSecond, prove } from './shared.mjs'

export const unit = { name: 'jobs/s', higherIsBetter: true }
export const defaults = {
  concurrency: 64,
  partitions: 64,
  jobs: { memory: 100_000, sqlite: 50_000, redis: 100_000, postgres: 50_000 },
  runs: 3,
}
export const extra = {
  one: { name: 'jobs/s with one partition', higherIsBetter: true },
  ofUnordered: { name: '× the throughput of unordered jobs', higherIsBetter: true },
}
const BATCH = 5_000
/** The single-partition run is slower, so its job count is divided by this number. */
export const ONE_OF = 10

/** A key for each partition. */
function keysOf(partitions) {
  const keys = new Map()
  for (let number = 0; keys.size < partitions; number += 1) {
    const partition = partitionOf(hashOfKey(`customer-${number}`), partitions)
    if (!keys.has(partition)) keys.set(partition, `customer-${number}`)
  }
  return [...keys.values()]
}

async function rateOf(partitions, { url, keepCompleted, payloadBytes, concurrency, jobs }) {
  const topic = `ordered-${partitions}`
  const hf = await connect(url, { keepCompleted, topics: { [topic]: { partitions } } })
  const keys = keysOf(partitions)
  for (let from = 0; from < jobs; from += BATCH) {
    const some = inputs(from, Math.min(BATCH, jobs - from), payloadBytes)
    const optionsOf = ({ index }) => ({ topic, key: keys[index % partitions] })
    await hf.enqueueMany(some.map((input) => ({ job: noop, input, options: optionsOf(input) })))
  }
  let done = 0
  let lastAt = 0
  const count = handle(noop, async () => {
    done += 1
    // Timing ends at the last handler, as it does for peers.
    if (done === jobs) lastAt = performance.now()
  })
  const startedAt = performance.now()
  await hf.runUntilEmpty({ handlers: [count], lanes: [topic], concurrency })
  const elapsed = lastAt - startedAt
  prove('ordered', done, jobs)
  await hf.close()
  return perSecond(jobs, elapsed)
}

export async function run(options) {
  const value = await rateOf(options.partitions, options)
  const one = await rateOf(1, { ...options, concurrency: 1, jobs: Math.ceil(options.jobs / ONE_OF) })
  const { value: unordered } = await runUnordered(options)
  return { value, extra: { one, ofUnordered: value / unordered } }
}
