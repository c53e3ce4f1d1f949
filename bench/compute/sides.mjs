// The libraries that run compute jobs. Each is imported on demand, so a worker's heap includes only its own library.
// `work` starts a worker, and returns its `stop` and `archive`. `open` returns a client of the side's store.
import { randomBytes } from 'node:crypto'
import { fileURLToPath } from 'node:url'

const QUEUE = 'compute'
const HANDLER = new URL('./handler.mjs', import.meta.url)
const BULLMQ_HANDLER = fileURLToPath(new URL('./bullmq-handler.mjs', import.meta.url))

export const randomInput = ({ payloadBytes, iterations }) => ({ bytes: randomBytes(payloadBytes), iterations })

async function connectHoldfast(url, blobFolder) {
  process.env.HOLDFAST_LOG ??= 'error'
  const { connect, defineJob, inThread } = await import('../holdfast.mjs')
  const blobs = blobFolder && (await import('../../dist/src/integrations/blobs/blobs.js')).fileBlobs(blobFolder)
  return { hf: await connect(url, { blobs }), job: defineJob(QUEUE), inThread }
}

const holdfast = {
  async open({ url, blobFolder }) {
    const { hf, job } = await connectHoldfast(url, blobFolder)
    return {
      add: async (input) => (await hf.enqueue(job, input)).id,
      result: (id) => hf.result(id),
      completed: async () => (await hf.stats()).counts.completed,
      close: () => hf.close(),
    }
  },
  async work({ url, blobFolder, concurrency, isolation, needs }, { onCompleted, onError }) {
    const { hf, job, inThread } = await connectHoldfast(url, blobFolder)
    // With `needs`, the cores limit the worker instead of its slots, as in the guide.
    const size = needs ? { concurrency: Math.max(64, concurrency), resources: { cpu: concurrency } } : { concurrency }
    const handler = inThread(job, HANDLER, { isolation, ...(needs && { needs: { cpu: 1 } }) })
    const worker = await hf.worker({ ...size, handlers: [handler] })
    worker.on('completed', onCompleted)
    worker.on('failed', onError)
    return { stop: () => hf.close(), archive: () => hf.maintain() }
  },
}

async function bullmqOnCluster(url) {
  const { Cluster } = await import('ioredis')
  const connection = new Cluster(url.split('//')[1].split(','), { redisOptions: { maxRetriesPerRequest: null } })
  return { connection, prefix: '{bull}' }
}

const bullmq = (connectionOf) => ({
  async open({ url, cluster }) {
    const { Queue } = await import('bullmq')
    const queue = new Queue(QUEUE, cluster ? await bullmqOnCluster(url) : { connection: { url } })
    return {
      add: async (input) => (await queue.add(QUEUE, { ...input, bytes: input.bytes.toString('base64') })).id,
      result: async (id) => Buffer.from((await queue.getJob(id)).returnvalue, 'base64'),
      completed: () => queue.getCompletedCount(),
      close: () => queue.close(),
    }
  },
  async work({ url, cluster, concurrency, isolation }, { onCompleted, onError }) {
    const { Worker } = await import('bullmq')
    const store = cluster ? await bullmqOnCluster(url) : { connection: await connectionOf(url) }
    const settings = { ...store, concurrency, useWorkerThreads: isolation === 'thread' }
    const worker = new Worker(QUEUE, BULLMQ_HANDLER, settings)
    worker.on('completed', onCompleted)
    worker.on('failed', (_job, error) => onError(error))
    return { stop: () => worker.close() }
  },
})

const piscina = {
  settings: 'threads, without a queue or a store',
  async work(options, { onCompleted, onError }) {
    const { Piscina } = await import('piscina')
    const { concurrency, backlog } = options
    const pool = new Piscina({ filename: HANDLER.href, minThreads: concurrency, maxThreads: concurrency })
    // Piscina clones the input when it hands a task to a thread, so waiting tasks cost no copy.
    const input = randomInput(options)
    for (let index = 0; index < backlog; index += 1) pool.run(input).then(onCompleted, onError)
    return { stop: () => pool.destroy() }
  },
}

export const SIDES = {
  holdfast,
  piscina,
  'bullmq-defaults': { settings: 'sandboxed processor, bytes as base64', ...bullmq((url) => ({ url })) },
  bullmq: {
    settings: 'sandboxed processor, bytes as base64, node-redis as the client instead of ioredis',
    ...bullmq(async (url) => (await import('redis')).createClient({ url })),
  },
}
