// The libraries that run everyday jobs. Each is imported on demand, so a worker's memory includes only its own library.
// `open` returns a queue. Its `start(handler)` calls `handler(input, report)` for each job, where `report` stores
// progress and a log line if the library can. `completed(enqueued)` counts the completed jobs in the store.
// The libraries for Redis can also pause, count their `unfinished` jobs, and `retain` a number of completed jobs.

const QUEUE = 'orders'
const LOG_LINE = 'checked'
/** It checks little, so that the time of a schema library does not hide the cost of having a schema. */
const ORDER_SCHEMA = {
  '~standard': {
    version: 1,
    vendor: 'bench',
    validate: (value) => (Array.isArray(value?.items) ? { value } : { issues: [{ message: 'expected an order' }] }),
  },
}

async function holdfast({ scenario, url, concurrency, retain, schema }) {
  // No side prints to the console. The job's log line is still stored.
  if (scenario === 'everyday') process.env.HOLDFAST_LOG = 'silent'
  const { connect, defineJob, handle } = await import('../holdfast.mjs')
  const hf = await connect(url, retain && { retention: { completed: { count: retain } } })
  const job = defineJob(QUEUE, schema ? { input: ORDER_SCHEMA } : {})
  const reporter = (ctx) => () => {
    ctx.log.info(LOG_LINE)
    return ctx.progress(0.5)
  }
  return {
    add: (input) => hf.enqueue(job, input),
    addMany: (inputs) => hf.enqueueMany(inputs.map((input) => ({ job, input }))),
    start: (handler) =>
      hf.worker({ concurrency, handlers: [handle(job, (input, ctx) => handler(input, reporter(ctx)))] }),
    archive: () => hf.maintain(),
    async archiveAll() {
      // `holdfast archive on` would add the cost of loading the command line.
      const { clientInternals } = await import('../../dist/src/client/client-internals.js')
      await clientInternals(hf).engine.backend.backend.archive.turnOn()
      await hf.maintain()
    },
    pause: () => hf.pause('default'),
    resume: () => hf.resume('default'),
    async unfinished() {
      const { completed: _, ...others } = (await hf.stats()).counts
      return Object.values(others).reduce((sum, count) => sum + count)
    },
    waiting: async () => (await hf.stats()).counts.queued,
    completed: async () => (await hf.stats()).counts.completed,
    close: () => hf.close(),
  }
}

async function bullmq({ store, url, concurrency, retain }, createClient) {
  const { Queue, Worker, createPostgresBackend } = await import('bullmq')
  const backend = store === 'postgres' ? createPostgresBackend : undefined
  const connect = () => createClient?.({ url }) ?? (backend ? { connectionString: url, migrate: true } : { url })
  const connection = connect()
  const queue = new Queue(QUEUE, { connection }, backend)
  await queue.waitUntilReady()
  return {
    add: (input) => queue.add(QUEUE, input),
    addMany: (inputs) => queue.addBulk(inputs.map((data) => ({ name: QUEUE, data }))),
    start(handler) {
      const processor = (job) => handler(job.data, () => Promise.all([job.log(LOG_LINE), job.updateProgress(50)]))
      const settings = { connection: connect(), concurrency, ...(retain && { removeOnComplete: { count: retain } }) }
      return new Worker(QUEUE, processor, settings, backend).waitUntilReady()
    },
    pause: () => queue.pause(),
    resume: () => queue.resume(),
    unfinished: () => queue.getJobCountByTypes('waiting', 'active', 'delayed', 'failed'),
    waiting: () => queue.getWaitingCount(),
    completed: () => queue.getCompletedCount(),
    async close() {
      await queue.close()
      if (connection.isOpen) connection.destroy()
    },
  }
}

async function graphile(options, adapter) {
  const queue = await adapter.open(options)
  return {
    ...queue,
    start: async (handler) => (await queue.work(options.concurrency, (input) => handler(input))).start(),
    // Graphile Worker deletes completed jobs, and keeps all others.
    completed: async (enqueued) => enqueued - (await queue.waiting()),
  }
}

async function pgBoss({ url }, { notify, work }) {
  const { PgBoss } = await import('pg-boss')
  const boss = new PgBoss({ connectionString: url, useListenNotify: notify })
  await boss.start()
  await boss.createQueue(QUEUE, { notify })
  const count = `SELECT count(*)::int FROM pgboss.job WHERE name = $1 AND state = 'completed' AND output IS NOT NULL`
  return {
    add: (input) => boss.send(QUEUE, input),
    addMany: (inputs) =>
      boss.insert(
        QUEUE,
        inputs.map((data) => ({ data })),
      ),
    start: (handler) => work(boss, handler),
    completed: async () => (await boss.getDb().executeSql(count, [QUEUE])).rows[0].count,
    close: () => boss.stop(),
  }
}

const defaultPgBoss = ({ concurrency }) => ({
  notify: false,
  work: (boss, handler) => boss.work(QUEUE, { localConcurrency: concurrency }, ([job]) => handler(job.data)),
})

/**
 * One loop with batches of 1,000 used the least CPU in a backlog. Two loops with batches of 500 or 2,500 used 7 to 13 %
 * more, for about as much more throughput. Five loops with batches of 100 used 45 % more.
 */
function tunedPgBoss({ mode, concurrency }) {
  const settings = { batchSize: 1_000, burstWhenBatchFull: true, pollingIntervalSeconds: 0.5, perJobResults: true }
  // pg-boss does not limit concurrency within a batch.
  async function runBatch(jobs, handler) {
    const results = []
    const pending = jobs.values()
    const slot = async () => {
      for (const { id, data } of pending) results.push({ id, status: 'completed', output: await handler(data) })
    }
    await Promise.all(Array.from({ length: concurrency }, slot))
    return results
  }
  return {
    notify: mode !== 'backlog' && mode !== 'life',
    work: (boss, handler) => boss.work(QUEUE, settings, (jobs) => runBatch(jobs, handler)),
  }
}

export const SIDES = {
  holdfast: { open: holdfast },
  'bullmq-defaults': { open: bullmq },
  bullmq: {
    settings: 'node-redis as the client instead of ioredis',
    open: async (options) => bullmq(options, (await import('redis')).createClient),
  },
  'graphile-worker-defaults': {
    open: async (options) => graphile(options, await import('../queue/graphile-worker-defaults.mjs')),
  },
  'graphile-worker': {
    settings: 'localQueue of 500, completeJobBatchDelay and failJobBatchDelay 0',
    open: async (options) => graphile(options, await import('../queue/graphile-worker.mjs')),
  },
  // Each slot fetches one job every 2 s, so the usual backlog would take ten minutes.
  'pg-boss-defaults': { jobs: 500, open: (options) => pgBoss(options, defaultPgBoss(options)) },
  'pg-boss': {
    settings: 'batches of 1,000 with a result per job, no delay after a full batch, LISTEN/NOTIFY except in a backlog',
    open: (options) => pgBoss(options, tunedPgBoss(options)),
  },
}
