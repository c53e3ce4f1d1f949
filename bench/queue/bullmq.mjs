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
// In `threads-noop`, BullMQ runs a processor file in its sandbox. The sandbox uses worker threads (`useWorkerThreads`),
// or child processes for the peer `bullmq-processes`. Each slot has one thread or process, started before timing
// begins.
import { FlowProducer, Queue, Worker } from 'bullmq'
import { createClient } from 'redis'
import { peerVersion } from '../setup.mjs'

export const name = 'bullmq'
export const version = peerVersion('bullmq')
export const settings =
  `node-redis ${peerVersion('redis')} as client, removeOnComplete and removeOnFail count 0 on the worker, skipVersionCheck, ` +
  'addBulk for bulk, no QueueEvents, one worker with all slots, defaults for the rest'

/**
 * A client that many queues and workers share for all non-blocking commands. On a busy machine, sharing was at least as
 * fast as one client each.
 */
export const clientOf = ({ url }) => createClient({ url }).setMaxListeners(0)

/** `client` is an optional shared client. The caller must close it. */
export async function open({ url, name: queueName = 'noop', client: given }) {
  const clients = []
  // BullMQ does not close a client that is passed to it. It duplicates the client for its blocking connection.
  const connection = () => {
    if (given !== undefined) return given
    const client = createClient({ url })
    clients.push(client)
    return client
  }
  const queue = new Queue(queueName, { connection: connection(), skipVersionCheck: true })
  await queue.waitUntilReady()
  return {
    add: (input) => queue.add('noop', input),
    addUnique: (input, id) => queue.add('noop', input, { deduplication: { id } }),
    addMany: (inputs) => queue.addBulk(inputs.map((data) => ({ name: 'noop', data }))),
    waiting: () => queue.getWaitingCount(),
    work: (concurrency, handler) => work(queueName, concurrency, handler, { connection: connection() }),
    workInSandbox: (concurrency, file, useWorkerThreads = true) =>
      work(queueName, concurrency, file, { connection: connection(), useWorkerThreads }),
    async close() {
      await queue.close()
      for (const client of clients) if (client.isOpen) client.destroy()
    },
  }
}

/** A producer of flows in which one job waits for `parts` other jobs. BullMQ calls these dependencies children. */
export async function openFlows({ url, name: queueName }) {
  const client = createClient({ url })
  const producer = new FlowProducer({ connection: client, skipVersionCheck: true })
  await producer.waitUntilReady()
  return {
    addMany: (inputs, parts) =>
      producer.addBulk(
        inputs.map((data) => ({
          ...{ name: 'whole', queueName, data },
          children: Array.from({ length: parts }, () => ({ name: 'part', queueName, data })),
        })),
      ),
    async close() {
      await producer.close()
      if (client.isOpen) client.destroy()
    },
  }
}

/** A producer and a worker for flows in which the parent reads the return values of its children. */
export async function openFanOuts({ url, name: queueName, concurrency }) {
  const clients = [createClient({ url }), createClient({ url })]
  const producer = new FlowProducer({ connection: clients[0], skipVersionCheck: true })
  await producer.waitUntilReady()
  let onOutputs = () => {}
  const processor = async (job) =>
    job.name === 'part' ? job.data.index : onOutputs(Object.values(await job.getChildrenValues()))
  const worker = await openWorker(queueName, concurrency, processor, { connection: clients[1] })
  worker.start()
  return {
    /** Resolves with the values that the parent has read. */
    run: (inputs) =>
      new Promise((resolve, reject) => {
        onOutputs = resolve
        const children = inputs.map((data) => ({ name: 'part', queueName, data }))
        producer.add({ name: 'whole', queueName, data: {}, children }).catch(reject)
      }),
    async close() {
      await worker.stop()
      await producer.close()
      for (const client of clients) if (client.isOpen) client.destroy()
    },
  }
}

function work(queueName, concurrency, handler, options) {
  const processor = handler instanceof URL ? handler : (job) => handler(job.data)
  return openWorker(queueName, concurrency, processor, options)
}

async function openWorker(queueName, concurrency, processor, options) {
  const worker = new Worker(queueName, processor, {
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
