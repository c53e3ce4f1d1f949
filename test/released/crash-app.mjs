// The application behind the fixtures of `crash-scene.mjs`. The release that writes a fixture and the current build both
// run it.
import Database from 'better-sqlite3'
import pg from 'pg'

export const CLIENT_OPTIONS = /** @type {const} */ ({ namespace: 'crash', keepCompleted: 'forever' })

/** Enough jobs for a batch lease on PostgreSQL. The first `BULK_COMPLETED` of them complete before the crash. */
export const BULK = 40
export const BULK_COMPLETED = 4

/** Handlers push each side effect to `effects`. They await `crashPoint()` where the release's worker is killed. */
export function crashHandlers({ defineJob, handle, handleBatch }, effects, crashPoint, isOnRedis = false) {
  const perform = (input) => {
    effects.push(input)
    return input
  }
  const completeAll = async (jobs) => {
    await crashPoint()
    for (const job of jobs) job.complete(perform(job.input))
  }
  return [
    handle(defineJob('quick'), perform),
    handle(defineJob('slow'), async (input) => {
      await crashPoint()
      return perform(input)
    }),
    handleBatch(defineJob('batch'), completeAll, { size: 3, maxWait: '1s' }),
    handle(defineJob('steps'), async ({ isSql }, ctx) => {
      await ctx.step('notify', () => ctx.enqueue('quick', 'from a step', { queue: 'idle' }))
      const booked = await ctx[isSql && !isOnRedis ? 'transaction' : 'step']('book', () => perform('booked'))
      const winner = await Promise.race([ctx.waitFor('no', { timeout: '1h' }), ctx.waitFor('yes', { timeout: '1h' })])
      await crashPoint()
      return [booked, winner]
    }),
  ]
}

/** The application's own connection to a SQL store. Returns null for Redis. */
export async function openDatabase(url) {
  if (url.startsWith('redis')) return null
  if (url.startsWith('sqlite:')) {
    const connection = new Database(url.slice('sqlite:'.length))
    return {
      connection,
      execute: (text) => connection.exec(text),
      transaction: (work) => connection.transaction(work).immediate(connection),
      close: () => connection.close(),
    }
  }
  const connection = new pg.Client(url)
  await connection.connect()
  return {
    connection,
    execute: (text) => connection.query(text),
    transaction: async (work) => {
      await connection.query('BEGIN')
      // PostgreSQL treats the COMMIT of a failed transaction as a ROLLBACK.
      return work(connection).finally(() => connection.query('COMMIT'))
    },
    close: () => connection.end(),
  }
}

export async function readJobs(hf) {
  const { jobs } = await hf.list({ limit: 100 })
  return Promise.all(jobs.map(async ({ id }) => ({ job: await hf.get(id), steps: await hf.steps(id) })))
}
