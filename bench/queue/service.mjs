// Adapts one service of the `shared-queue` scenario to the queue interface. Its worker handles a single job type.
import { setTimeout as sleep } from 'node:timers/promises'
import { defineJob, handle } from '../holdfast.mjs'
import { open as connectTo } from '../scenario/shared.mjs'

export async function open(options) {
  const { type, queue, handlerMs } = options.service
  const hf = await connectTo(options)
  return {
    work(concurrency, count) {
      const handlers = [handle(defineJob(type), handlerMs === 0 ? count : () => sleep(handlerMs).then(count))]
      let worker
      return {
        async start() {
          worker = await hf.worker({ handlers, queues: [queue], concurrency })
        },
        stop: () => worker?.stop(),
      }
    },
    close: () => hf.close(),
  }
}
