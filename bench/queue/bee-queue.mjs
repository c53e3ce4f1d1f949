// Adapts Bee-Queue to the common queue interface, with the fastest settings that its README recommends:
// - `getEvents` and `sendEvents` are off, so there is no PUBLISH per job and no subscription.
// - `storeJobs` is off, so the producer keeps no map of its jobs.
// - `removeOnSuccess` and `removeOnFailure` delete a finished job in the command that acknowledges it.
// - The producer sets `isWorker: false`, so it has no blocking connection. Bulk enqueues use `saveAll` (one pipeline).
// Bee-Queue uses its bundled node_redis 3. It does not recognise ioredis 5 or 6 clients, and would connect to its
// default address instead.
// Also tried: splitting the slots between 2 or 4 workers in one process (slower), less frequent checks for stalled jobs
// (no change), and concurrent single saves instead of `saveAll` (no faster).
import Queue from 'bee-queue'
import { peerVersion } from '../setup.mjs'

export const name = 'bee-queue'
export const version = peerVersion('bee-queue')
export const settings =
  'bundled node_redis 3, getEvents, sendEvents and storeJobs false, removeOnSuccess, removeOnFailure, saveAll for bulk, one worker with all slots'

export async function open({ url }) {
  const { hostname, port } = new URL(url)
  const common = {
    redis: { host: hostname, port: Number(port) },
    getEvents: false,
    sendEvents: false,
    storeJobs: false,
    removeOnSuccess: true,
    removeOnFailure: true,
  }
  const queue = new Queue('noop', { ...common, isWorker: false })
  await queue.ready()
  return {
    add: (input) => queue.createJob(input).save(),
    async addMany(inputs) {
      const errors = await queue.saveAll(inputs.map((input) => queue.createJob(input)))
      if (errors.size > 0) throw errors.values().next().value
    },
    waiting: async () => (await queue.checkHealth()).waiting,
    work: (concurrency, handler) => work(common, concurrency, handler),
    close: () => queue.close(),
  }
}

async function work(common, concurrency, handler) {
  const worker = new Queue('noop', common)
  worker.on('error', (error) => console.error('bee-queue:', error))
  await worker.ready()
  return {
    start() {
      worker.process(concurrency, (job) => handler(job.data))
    },
    stop: () => worker.close(),
  }
}
