// Adapts pg-boss to the common queue interface, with the fastest settings found. Two loops fetch batches of 1,000 jobs,
// with no delay while the batches are full. Each batch is acknowledged as a whole.
// pg-boss has no concurrency limit within a batch, so the handler runs as many jobs at once as the other sides have
// slots. LISTEN and NOTIFY both reduce its throughput, so only the `latency` scenario enables them. Completed jobs are
// retained in its table.
import pg from 'pg'
import { PgBoss } from 'pg-boss'
import { keyOf } from '../scenario/sequences/sequence.mjs'
import { peerVersion } from '../setup.mjs'

export const name = 'pg-boss'
export const version = peerVersion('pg-boss')
export const settings =
  'batchSize 1000, localConcurrency 2, burstWhenBatchFull, pollingIntervalSeconds 0.5, insert for bulk, LISTEN/NOTIFY for latency only, ' +
  'no supervision, no schedules; completed jobs are retained'

export const driver = () => pg

const QUEUE = 'noop'

export async function open({ url, scenario }) {
  const notify = scenario === 'latency'
  const boss = new PgBoss({ connectionString: url, supervise: false, schedule: false, useListenNotify: notify })
  boss.on('error', (error) => console.error('pg-boss:', error))
  await boss.start()
  const isOrdered = scenario === 'sequence'
  await boss.createQueue(QUEUE, { notify, ...(isOrdered && { policy: 'key_strict_fifo' }) })
  return {
    add: (input) => boss.send(QUEUE, input),
    addMany: (inputs) =>
      boss.insert(
        QUEUE,
        inputs.map((data) => (isOrdered ? { data, singletonKey: keyOf(data) } : { data })),
      ),
    waiting: () => count(boss),
    work: async (concurrency, handler) => work(boss, concurrency, handler),
    close: () => boss.stop({ graceful: false }),
  }
}

async function count(boss) {
  const { rows } = await boss
    .getDb()
    .executeSql(`SELECT count(*)::int AS count FROM pgboss.job WHERE state < 'completed' AND name = '${QUEUE}'`, [])
  return rows[0].count
}

/** Runs the jobs of a batch, at most `concurrency` at a time. */
async function runBatch(jobs, concurrency, handler) {
  let next = 0
  const slot = async () => {
    while (next < jobs.length) await handler(jobs[next++].data)
  }
  await Promise.all(Array.from({ length: Math.min(concurrency, jobs.length) }, slot))
}

function work(boss, concurrency, handler) {
  return {
    start: () =>
      boss.work(
        QUEUE,
        { batchSize: 1_000, localConcurrency: 2, burstWhenBatchFull: true, pollingIntervalSeconds: 0.5 },
        (jobs) => runBatch(jobs, concurrency, handler),
      ),
    stop: () => boss.offWork(QUEUE, { wait: true }),
  }
}
