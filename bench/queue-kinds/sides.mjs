// The libraries and their kinds of queue. `openProducer` and `startWorker` each open a client with its own connections.
// An input is `{ id, key }`. `completed(enqueued)` counts the completed jobs in the store, and `startWorker` resolves
// with a function that stops the worker.

const QUEUE = 'work'
const UNREACHED = 1_000_000
const UNREACHED_RATE = { limit: UNREACHED, per: '1s' }
const MAX_PER_KEY = 2

const holdfast = {
  kinds: {
    plain: {},
    maxInFlight: { policy: { maxInFlight: UNREACHED } },
    rate: { policy: { rate: UNREACHED_RATE } },
    fair: { policy: { fair: true }, hasKeys: true },
    maxPerKey: { policy: { maxPerKey: MAX_PER_KEY }, hasKeys: true },
    ratePerKey: { policy: { ratePerKey: UNREACHED_RATE }, hasKeys: true },
    'named-limit': { takesLimit: true },
  },
  async openProducer({ url, policy, hasKeys }) {
    const { connect, defineJob } = await import('../holdfast.mjs')
    const hf = await connect(url)
    const job = defineJob(QUEUE, { queue: QUEUE, ...(hasKeys && { concurrencyKey: ({ key }) => key }) })
    if (policy !== undefined) await hf.setPolicy(QUEUE, policy)
    return {
      addMany: (inputs) => hf.enqueueMany(inputs.map((input) => ({ job, input }))),
      completed: async () => (await hf.stats()).counts.completed,
      close: () => hf.close(),
    }
  },
  async startWorker({ url, slots, takesLimit }, handler) {
    const { connect, defineJob, defineLimit, handle } = await import('../holdfast.mjs')
    const hf = await connect(url)
    const limit = defineLimit('api', [UNREACHED_RATE])
    const work = handle(defineJob(QUEUE, { queue: QUEUE }), async (input, ctx) => {
      if (takesLimit) await ctx.take(limit)
      await handler(input)
    })
    // As in the fleet scenario, clients that share a process have no lease threads.
    await hf.worker({ handlers: [work], concurrency: slots, maxBlocked: 0 })
    return () => hf.close()
  },
}

async function openPgBoss(url) {
  const { PgBoss } = await import('pg-boss')
  return new PgBoss(url).start()
}

const pgBoss = {
  kinds: { plain: {}, 'group-limit': { hasKeys: true } },
  async openProducer({ url, hasKeys }) {
    const boss = await openPgBoss(url)
    await boss.createQueue(QUEUE)
    const jobOf = (data) => ({ data, ...(hasKeys && { group: { id: data.key } }) })
    const count = `SELECT count(*)::int FROM pgboss.job WHERE name = $1 AND state = 'completed'`
    return {
      addMany: (inputs) => boss.insert(QUEUE, inputs.map(jobOf)),
      completed: async () => (await boss.getDb().executeSql(count, [QUEUE])).rows[0].count,
      close: () => boss.stop(),
    }
  },
  async startWorker({ url, slots, hasKeys }, handler) {
    const boss = await openPgBoss(url)
    // By default, pg-boss fetches one job every 2 s.
    const settings = { batchSize: slots, burstWhenBatchFull: true, pollingIntervalSeconds: 0.5 }
    await boss.work(QUEUE, { ...settings, ...(hasKeys && { groupConcurrency: MAX_PER_KEY }) }, async (jobs) => {
      await Promise.all(jobs.map(({ data }) => handler(data)))
    })
    return () => boss.stop()
  },
}

/**
 * The local queue has the size that the release notes of Graphile Worker recommend. A fetch locks the available named
 * queues, so a concurrent fetch can find nothing and wait for the next poll. Named queues were slower with a poll
 * interval of 500 ms or the default of 2 s, and slowest without batching.
 */
async function openGraphile({ url, slots }) {
  const { graphile } = await import('../queue/graphile.mjs')
  const batching = { localQueue: { size: slots + 1 }, completeJobBatchDelay: 0, failJobBatchDelay: 0 }
  return graphile(() => ({ ...batching, pollInterval: 50 }))({ url })
}

const graphileWorker = {
  kinds: { plain: {}, 'named-queues': { hasKeys: true } },
  async openProducer(options) {
    const queue = await openGraphile(options)
    return {
      addMany: (inputs) => queue.addMany(inputs, ({ key }) => (options.hasKeys ? key : undefined)),
      completed: async (enqueued) => enqueued - (await queue.waiting()),
      close: queue.close,
    }
  },
  async startWorker(options, handler) {
    const queue = await openGraphile(options)
    const worker = await queue.work(options.slots, handler)
    // The worker has a pool of its own.
    await queue.close()
    await worker.start()
    return worker.stop
  },
}

export const SIDES = {
  postgres: { label: 'Holdfast on PostgreSQL', store: 'postgres', ...holdfast },
  redis: { label: 'Holdfast on Redis', store: 'redis', ...holdfast },
  'pg-boss': { label: 'pg-boss', store: 'postgres', ...pgBoss },
  'graphile-worker': { label: 'Graphile Worker', store: 'postgres', ...graphileWorker },
}
