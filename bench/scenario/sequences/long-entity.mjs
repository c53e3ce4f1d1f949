// One entity handles --jobs messages, a thousand at a time. The time of the last thousand is compared with the first
// thousand, which follows a warm-up on another key.
import { clientInternals } from '../../../dist/src/client/client-internals.js'
import { defineEntity, handleEntity } from '../../holdfast.mjs'
import { inputs, open, perSecond, prove } from '../shared.mjs'

export const unit = { name: '× the time of the first thousand', higherIsBetter: false }
export const defaults = { concurrency: 6, jobs: 200_000, runs: 1 }
export const extra = {
  rate: { name: 'messages/s in the last thousand', higherIsBetter: true },
  recordGrowth: { name: 'bytes by which the record has grown' },
}

const BATCH = 1_000
const WARM_UP_BATCHES = 3
/** The count starts high, so that its number of digits stays the same. */
const FIRST_COUNT = 1e9
const counter = defineEntity('counter', { initial: () => ({ count: FIRST_COUNT }) })
const handlers = [handleEntity(counter, { add: (_, ctx) => ctx.state.count++ })]

async function runBatch(hf, key, size, { payloadBytes, concurrency }) {
  const startedAt = performance.now()
  await Promise.all(inputs(0, size, payloadBytes).map((input) => hf.entity(counter, key).send('add', input)))
  await hf.runUntilEmpty({ handlers, concurrency })
  const ms = performance.now() - startedAt
  const queries = [{ queue: 'default', name: counter.name, key }]
  const { entities } = await clientInternals(hf).engine.backend.ask('entity.get', { queries })
  return { ms, bytes: JSON.stringify(entities).length }
}

export async function run(options) {
  const hf = await open(options)
  const size = Math.min(BATCH, options.jobs)
  for (let batch = 0; batch < WARM_UP_BATCHES; batch += 1) await runBatch(hf, 'warm-up', size, options)
  const batches = []
  while (batches.length * size < options.jobs) batches.push(await runBatch(hf, 'measured', size, options))
  prove('long-entity', (await hf.entity(counter, 'measured').state()).count - FIRST_COUNT, batches.length * size)
  await hf.close()
  const [first, last] = [batches[0], batches.at(-1)]
  return {
    value: last.ms / first.ms,
    extra: { rate: perSecond(size, last.ms), recordGrowth: last.bytes - first.bytes },
  }
}
