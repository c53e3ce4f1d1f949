// Many concurrent callers enqueue unique jobs, each awaiting one call at a time. Half of the calls have a new key and
// create a job. The other half repeat the key of an earlier call and are dropped.
import { costs, inputOf, noop, open, prove, timed } from '../shared.mjs'

export { defaults, unit } from './enqueue-concurrent.mjs'
export const extra = costs

/** Even calls take the next new key. Odd calls repeat an earlier key, usually one whose job is stored by then. */
const keyOf = (call) => `key-${call % 2 === 0 ? call / 2 : Math.floor(call / 4)}`

/** Measures a queue that has `addUnique(input, key)` and `waiting()`, so that both sides do the same work. */
export async function enqueueUnique(queue, options) {
  let next = 0
  const caller = async () => {
    for (let call = next++; call < options.jobs; call = next++)
      await queue.addUnique(inputOf(options.payloadBytes, call), keyOf(call))
  }
  const result = await timed(options, () => Promise.all(Array.from({ length: options.concurrency }, caller)))
  prove('enqueue-unique', await queue.waiting(), Math.ceil(options.jobs / 2))
  return result
}

export async function run(options) {
  const hf = await open(options)
  const queue = {
    addUnique: (input, key) => hf.enqueue(noop, input, { unique: key }),
    waiting: async () => (await hf.stats()).counts.queued,
  }
  const result = await enqueueUnique(queue, options)
  await hf.close()
  return result
}
