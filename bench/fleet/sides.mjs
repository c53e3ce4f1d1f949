// The libraries that run in a fleet. `startWorker` and `openProducer` each open a client with its own connections.
// A job is `{ queue, service, key, delay, isOrdered, input }`, where `queue` and `service` are indexes.
// A worker calls `handler(input, scheduledFor, report)`, where `report` stores a log line and progress.
// With `onlyLogs` in the input, it stores no progress. With `takes`, the job first takes from a named limit.

const STREAM = 'events'
const LOG_LINE = 'checked'
/** The windows of a named limit that is never reached. They are short, so that a few seconds fill their history. */
const WINDOWS = ['2s', '3s'].map((per) => ({ limit: 1_000_000, per }))

const queueNames = ({ kind, queues }) => Array.from({ length: queues }, (_, index) => `${kind}-${index}`)

async function holdfast(options, connectOnHost) {
  const { url, namespace, kind, concurrency, partitions, prefetch, hasLeaseThreads } = options
  const { connect: connectInRealTime, defineJob, defineLimit, handle } = await import('../holdfast.mjs')
  const connect = connectOnHost ?? connectInRealTime
  const queues = queueNames(options)
  const types = ['invoice', 'email'].map((type) => defineJob(type))
  const settings = { namespace, ...(kind === 'topic' && { topics: { [queues[0]]: { partitions } } }) }
  // A connection attempt can time out while hundreds of clients start on one machine.
  const open = () => connect(url, settings).catch(() => connect(url, settings))
  const threadOptions = hasLeaseThreads ? {} : { maxBlocked: 0 }
  const provider = defineLimit('provider', WINDOWS)
  const reporter = (input, ctx) => () => {
    ctx.log.info(LOG_LINE)
    return input.onlyLogs || ctx.progress(0.5)
  }

  function entryOf({ queue = 0, service = 0, key, delay, isOrdered, input }) {
    const place = kind === 'topic' ? { topic: queues[0], key } : { queue: queues[queue] }
    return { job: types[service], input, options: { ...place, delay, ...(isOrdered && { sequence: key }) } }
  }

  return {
    async startWorker(service, handler, onBlocked) {
      const hf = await open()
      if (kind === 'stream') {
        const consume = (events) => Promise.all(events.map(({ value }) => handler(value)))
        return hf.stream(STREAM, { partitions }).consume('readers', consume, threadOptions)
      }
      async function run(input, ctx) {
        if (input.takes) await ctx.take(provider)
        return handler(input, ctx.scheduledFor, reporter(input, ctx))
      }
      const handlers = [handle(types[service], run)]
      const worker = await hf.worker({ queues, concurrency, handlers, prefetch, ...threadOptions })
      worker.on('blocked', onBlocked)
      return worker
    },
    async openProducer() {
      const hf = await open()
      const stream = kind === 'stream' ? hf.stream(STREAM, { partitions }) : null
      const scheduled = defineJob(types[0].type, { queue: queues[0] })
      const enqueue = ({ job, input, options }) => hf.enqueue(job, input, options)
      return {
        add: (job) => stream?.publish('event', job.input, { key: job.key }) ?? enqueue(entryOf(job)),
        addMany: (jobs) => hf.enqueueMany(jobs.map(entryOf)),
        limit: (limit) => hf.setPolicy(queues[0], { rate: limit === null ? null : { limit, per: '1s' } }),
        archive: () => hf.maintain(),
        schedule: (id) => hf.schedule(id, scheduled, {}, { every: '1s' }),
        unschedule: (id) => hf.unschedule(id),
      }
    },
  }
}

/** BullMQ needs a Worker for each queue. On Redis, those of one client share their non-blocking connection. */
async function bullmq(options) {
  const { url, store, cluster, concurrency } = options
  const { Queue, Worker, createPostgresBackend } = await import('bullmq')
  const { Redis, Cluster } = await import('ioredis')
  const names = queueNames(options).map((name) => (cluster ? `{${name}}` : name))
  const backend = store === 'postgres' ? createPostgresBackend : undefined

  function open({ migrate }) {
    if (store === 'postgres') return { connectionString: url, migrate }
    const redisOptions = { maxRetriesPerRequest: null }
    const seeds = url.split('//')[1].split(',')
    return (cluster ? new Cluster(seeds, { redisOptions }) : new Redis(url, redisOptions)).setMaxListeners(0)
  }

  return {
    startWorker(_service, handler) {
      const settings = { connection: open({ migrate: false }), concurrency }
      const reporter = (job) => () => Promise.all([job.log(LOG_LINE), job.data.onlyLogs || job.updateProgress(50)])
      // The id of a scheduled job ends with its due time.
      const processor = (job) => handler(job.data, job.id.split(':').at(-1), reporter(job))
      return Promise.all(names.map((name) => new Worker(name, processor, settings, backend).waitUntilReady()))
    },
    async openProducer() {
      const queue = new Queue(names[0], { connection: open({ migrate: true }) }, backend)
      await queue.waitUntilReady()
      return {
        add: ({ input, delay }) => queue.add('invoice', input, { delay }),
        addMany: (jobs) => queue.addBulk(jobs.map(({ input }) => ({ name: 'invoice', data: input }))),
        limit: (limit) => (limit === null ? queue.removeGlobalRateLimit() : queue.setGlobalRateLimit(limit, 1_000)),
        schedule: (id) => queue.upsertJobScheduler(id, { every: 1_000 }),
        unschedule: (id) => queue.removeJobScheduler(id),
      }
    },
  }
}

export const SIDES = { holdfast, 'bullmq-defaults': bullmq }
