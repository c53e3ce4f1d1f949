// Adapts Holdfast to the common queue interface, for multi-process scenarios.
import { createRequire } from 'node:module'
import { handle } from '../holdfast.mjs'
import { open as connectTo, noop } from '../scenario/shared.mjs'

export const name = 'holdfast'

/** The `pg` module that the Holdfast build loads. The peers use a separate copy. */
export const driver = () => createRequire(new URL('../../dist/src/index.js', import.meta.url))('pg')

export async function open(options) {
  const hf = await connectTo(options)
  return {
    add: (input) => hf.enqueue(noop, input),
    addMany: (inputs) => hf.enqueueMany(inputs.map((input) => ({ job: noop, input }))),
    waiting: async () => (await hf.stats()).counts.queued,
    async work(concurrency, handler) {
      let worker
      return {
        async start() {
          worker = await hf.worker({ handlers: [handle(noop, async (input) => handler(input))], concurrency })
        },
        stop: () => worker?.stop(),
      }
    },
    close: () => hf.close(),
  }
}
