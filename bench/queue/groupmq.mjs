// Adapts GroupMQ to the common queue interface, for the `sequence` scenario. Each sequence key is a group.
import { Queue, Worker } from 'groupmq'
import { Redis } from 'ioredis'
import { keyOf } from '../scenario/sequences/sequence.mjs'
import { peerVersion } from '../setup.mjs'

export const name = 'GroupMQ'
export const version = peerVersion('groupmq')
export const settings = 'default settings; completed jobs are deleted'

export async function open({ url }) {
  const queue = new Queue({ redis: new Redis(url), namespace: 'noop', keepCompleted: 0 })
  return {
    addMany: (inputs) => Promise.all(inputs.map((data) => queue.add({ groupId: keyOf(data), data }))),
    waiting: async () => (await queue.getWaitingCount()) + (await queue.getActiveCount()),
    async work(concurrency, handler) {
      let worker
      return {
        // A worker starts when it is created.
        start() {
          worker = new Worker({ queue, concurrency, handler: ({ data }) => handler(data) })
        },
        stop: () => worker.close(),
      }
    },
    close: () => queue.close(),
  }
}
