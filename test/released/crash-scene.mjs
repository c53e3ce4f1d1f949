// Leaves interrupted work in the namespace `crash`, through a build of release 0.6.1 or later. A process is killed while
// it holds a large claim, a batch of jobs, a topic partition, a job with steps and a stream partition. The scene also
// leaves postponed jobs, and writes from application transactions. Prints the jobs as that release reads them.
//   node crash-scene.mjs BUILD URL
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { BULK, BULK_COMPLETED, CLIENT_OPTIONS, crashHandlers, openDatabase, readJobs } from './crash-app.mjs'
import { toTagged } from './tagged.mjs'

const [build, url, role] = process.argv.slice(2)
const holdfast = await import(pathToFileURL(`${build}/dist/src/index.js`).href)
const { defineJob, handle, RateLimited, Snooze } = holdfast

// Stored stack traces would contain the paths of this machine.
Error.stackTraceLimit = 0

const hf = await holdfast.connect(url, { ...CLIENT_OPTIONS, topics: { ledger: { partitions: 1 } } })
const database = await openDatabase(url)
const isPostgres = url.startsWith('postgres')
const addEntry = (type, input) => hf.enqueue(type, input, { topic: 'ledger', key: 'account' })

async function workUntilKilled() {
  let blocked = 0
  const crashPoint = () => {
    blocked += 1
    return new Promise(() => {})
  }
  const options = { handlers: crashHandlers(holdfast, [], crashPoint), concurrency: BULK, lease: '10m' }
  const work = (queue) =>
    hf.worker({ ...options, queues: [queue], id: `${queue}-worker`, transaction: database?.transaction })
  for (const queue of ['batches', 'ledger', 'steps']) await work(queue)
  await hf.stream('orders').consume('billing', ([{ value }]) => (value === 1 ? null : crashPoint()), { batch: 1 })
  // The consumer and the three workers each block once.
  while (blocked < 4) await sleep(20)
  await work('bulk')
  while (blocked < BULK - BULK_COMPLETED + 4) await sleep(20)
  while ((await hf.list({ queue: 'bulk', state: 'completed' })).jobs.length < BULK_COMPLETED) await sleep(20)
  process.kill(process.pid, 'SIGKILL')
}

async function postponeJobs() {
  await hf.enqueue('unhandled', 'unhandled', { queue: 'postponed' })
  for (const input of ['snoozed', 'rate limited'])
    await hf.enqueue('quick', input, { queue: 'postponed', maxAttempts: 1 })
  const postpone = handle(defineJob('quick'), (input) => {
    throw input === 'snoozed' ? new Snooze('1h') : new RateLimited('1h')
  })
  await hf.runUntilEmpty({ handlers: [postpone], queues: ['postponed'], concurrency: 1, id: 'first-worker' })
  const { id } = await hf.enqueue('quick', 'draft', { queue: 'postponed' })
  await hf.update(id, { input: 'updated', priority: 5, delay: '1h' })
  await hf.maintain()
}

async function crashWorker() {
  for (let index = 0; index < BULK; index++)
    await hf.enqueue(index < BULK_COMPLETED ? 'quick' : 'slow', index, { queue: 'bulk' })
  for (const input of ['a', 'b', 'c']) await hf.enqueue('batch', input, { queue: 'batches' })
  await addEntry('slow', 'first')
  await addEntry('quick', 'second')
  const { id } = await hf.enqueue('steps', { isSql: database !== null }, { queue: 'steps' })
  await hf.signal(id, 'yes', 'approved')
  for (const value of [1, 2, 3]) await hf.stream('orders').publish('created', value)
  const [, signal] = await once(
    fork(fileURLToPath(import.meta.url), [build, url, 'worker'], { timeout: 60_000 }),
    'exit',
  )
  if (signal !== 'SIGKILL') throw new Error('the worker did not reach its crash points')
  await hf.signal(id, 'no', 'too late')
  await hf.repartition('ledger', 4)
  await addEntry('quick', 'third')
}

async function enqueueInTransaction() {
  await database.execute('BEGIN')
  await hf.enqueueTx(database.connection, 'quick', 'from a transaction', { queue: 'idle' })
  if (isPostgres)
    await database.execute(`SELECT holdfast.enqueue('quick', '"from SQL"', queue => 'idle', namespace => 'crash')`)
  await database.execute('COMMIT')
}

/** This transaction commits after the client has closed. Its event gets no offset, and its unique key is not freed. */
async function beginLastTransaction() {
  const unique = { queue: 'unique', unique: 'locked' }
  await hf.enqueue('quick', 'owner', unique)
  await database.execute('BEGIN')
  await hf.enqueueTx(database.connection, 'quick', 'duplicate', unique)
  await hf.runUntilEmpty({ handlers: crashHandlers(holdfast, []), queues: ['unique'], id: 'unique-worker' })
  await hf.publishTx(database.connection, 'orders', 'created', 4)
}

async function commitLastTransaction() {
  await database.execute('COMMIT')
  for (const table of ['event_waiting', 'deduplication_deferred', 'unknown_type']) {
    const { rowCount } = await database.execute(`SELECT FROM holdfast.${table}`)
    if (rowCount === 0) throw new Error(`the scene left no row in ${table}`)
  }
}

async function record() {
  await postponeJobs()
  await crashWorker()
  if (database !== null) await enqueueInTransaction()
  await (isPostgres ? beginLastTransaction() : hf.stream('orders').publish('created', 4))
  console.log(toTagged(await readJobs(hf)))
  await hf.close()
  if (isPostgres) await commitLastTransaction()
  await database?.close()
}

await (role === 'worker' ? workUntilKilled() : record())
