// The program of the directed cases: a client that enqueues on command, and optionally a worker.
//
//   connectsByPool  passes the manual's pool to `connect`
//   worker          the options of its worker, if it has one
//   workMs          how long each handler sleeps. A booking sleeps between two statements of its transaction
//   queryMs         how long the first statement of a booking takes
//   blockMs         how long each handler blocks the event loop
import { setTimeout as sleep } from 'node:timers/promises'
import { blockEventLoop, readSettings, report, serve } from '../hosts/program.mjs'
import { openManualPool, openManualTransactions } from '../manual-pool.mjs'

const { entry, url, poolUrl, intervalMs, connectsByPool, worker, workMs = 0, queryMs = 0, blockMs = 0 } = readSettings()
const { connect, defineJob, handle } = await import(entry)
const hf = await connect(connectsByPool ? openManualPool(poolUrl) : url, { topics: { ordered: { partitions: 1 } } })
const jobs = {
  mail: defineJob('mail'),
  tick: defineJob('tick', { queue: 'tick' }),
  booking: defineJob('booking'),
  ordered: defineJob('ordered', { topic: 'ordered', key: () => 'key' }),
}

async function work(_, ctx) {
  report('started', { id: ctx.jobId, scheduledFor: Number(ctx.scheduledFor) })
  // The event has to leave the process before the block begins.
  await sleep(workMs)
  if (blockMs > 0) blockEventLoop(blockMs)
}

const book = (_, ctx) =>
  ctx.transaction('book', async (tx) => {
    await tx.query(`UPDATE account SET bookings = bookings + 1; SELECT pg_sleep(${queryMs / 1_000})`)
    await work(_, ctx)
    await tx.query('SELECT 1')
  })

if (worker) {
  const { types = ['mail'], ...options } = worker
  const handlers = types.map((type) => handle(jobs[type], type === 'booking' ? book : work))
  const running = await hf.worker({
    handlers,
    ...options,
    ...(poolUrl ? { transaction: openManualTransactions(poolUrl) } : {}),
  })
  running.on('completed', ({ jobId, type }) => report('completed', { id: jobId, type }))
}

const enqueue = (type = 'mail') =>
  hf.enqueue(jobs[type], null).then(
    ({ id }) => report('answer', { id }),
    ({ code, message }) => report('answer', { error: `${code}: ${message}` }),
  )
let producing
process.once('SIGTERM', () => hf.close({ deadline: '3s' }).then(() => process.exit(0)))
serve({
  enqueue,
  produce() {
    producing = setInterval(enqueue, intervalMs)
  },
  stop: () => clearInterval(producing),
  schedule: () => hf.schedule('tick', jobs.tick, null, { every: '1s' }),
  /** Concurrent calls open every connection of a pool. */
  openConnections: () => Promise.all([hf.stats(), hf.list(), hf.workers(), hf.list()]).then(() => report('opened')),
})
