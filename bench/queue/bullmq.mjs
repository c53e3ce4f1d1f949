// Adapts BullMQ to the common queue interface, with the fastest settings found. These alternatives were compared on one
// server, with 100, 10 and 1 slots and with each enqueue method:
// - node-redis 5 as the client (used): a third less Node CPU per job and higher throughput than ioredis 5, ioredis 6 or
//   node-redis 6.
// - `removeOnComplete` on the worker instead of on every job (used): the same speed, and smaller jobs.
// - ioredis auto-pipelining: slower in every case.
// - ioredis 5 instead of 6: no change.
// - Splitting the slots between 2 or 4 workers in one process, disabling lock renewal and stalled job checks, or
//   shortening the event stream: no change.
// - 1,000 concurrent single adds instead of `addBulk`: no faster.
// `drainDelay` sets how long an idle worker blocks, and does not affect busy workers. Its default of 5 s is the best
// value that keeps the command rate of idle workers low. QueueEvents is not used.
// In `threads-noop`, BullMQ runs a processor file in its sandbox. Each slot has one worker thread, started before
// timing begins.
import { Queue, Worker } from 'bullmq'
import { createClient } from 'redis'
import { peerVersion } from '../setup.mjs'

export const name = 'bullmq'
export const version = peerVersion('bullmq')
export const settings =
  `node-redis ${peerVersion('redis')} as client, removeOnComplete and removeOnFail count 0 on the worker, skipVersionCheck, ` +
  'addBulk for bulk, no QueueEvents, one worker with all slots, defaults for the rest'

const QUEUE = 'noop'

export async function open({ url }) {
  const clients = []
  // BullMQ does not close a client that is passed to it. It duplicates the client for its blocking connection.
  const connection = () => {
    const client = createClient({ url })
    clients.push(client)
    return client
  }
  const queue = new Queue(QUEUE, { connection: connection(), skipVersionCheck: true })
  await queue.waitUntilReady()
  return {
    add: (input) => queue.add('noop', input),
    addMany: (inputs) => queue.addBulk(inputs.map((data) => ({ name: 'noop', data }))),
    waiting: () => queue.getWaitingCount(),
    work: (concurrency, handler) => work(concurrency, handler, { connection: connection() }),
    workInSandbox: (concurrency, file) => work(concurrency, file, { connection: connection(), useWorkerThreads: true }),
    async close() {
      await queue.close()
      for (const client of clients) if (client.isOpen) client.destroy()
    },
  }
}

async function work(concurrency, handler, options) {
  const processor = handler instanceof URL ? handler : (job) => handler(job.data)
  const worker = new Worker(QUEUE, processor, {
    ...options,
    concurrency,
    autorun: false,
    skipVersionCheck: true,
    removeOnComplete: { count: 0 },
    removeOnFail: { count: 0 },
  })
  worker.on('error', (error) => console.error('bullmq:', error))
  await worker.waitUntilReady()
  return {
    start() {
      // `run` ends when the worker closes; its errors are emitted.
      worker.run().catch((error) => worker.emit('error', error))
    },
    onCompleted: (listener) => worker.on('completed', listener),
    pause: () => worker.pause(),
    resume: () => worker.resume(),
    stop: () => worker.close(),
  }
}
