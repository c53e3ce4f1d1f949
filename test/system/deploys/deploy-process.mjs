// A worker or producer of `deploy-app.mjs`, on the build in HOLDFAST_DIST. It appends one JSON line per event to a
// ledger that all processes share. A refused call ends the process, with the error on standard error.
import { appendFileSync, readFileSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'
import { pino } from 'pino'
import { importFrom } from '../../released/import-from.mjs'
import { args, holdfast, receivedLine, say } from '../../support/children/store.mjs'
import { application, BLOCKING_PARTS } from './deploy-app.mjs'

const [, , url, namespace] = process.argv
const [ledger, role, name] = args
const PAUSE_MS = 100
/** No lease expires on a busy machine. */
const WORKER = { lease: '30m', poll: 100, reap: 500 }

const note = (event, fields) => appendFileSync(ledger, `${JSON.stringify({ event, by: name, ...fields })}\n`)
const hf = await holdfast.connect(url, { namespace, logger: pino({ level: 'error' }, process.stderr) })
let unblock
const stopping = new Promise((resolve) => {
  unblock = resolve
})

const app = application({ ...holdfast, ...(await importFrom(process.env.HOLDFAST_DIST, 'xstate/index.js')) }, run)

/** Held work continues only after its worker has stopped claiming, so the next worker has to run the other parts. */
async function run({ id, kind, isHeld }, part) {
  if (isHeld && BLOCKING_PARTS[kind].includes(part)) {
    note('held', { id })
    await stopping
  }
  note('ran', { id, part })
}

async function work() {
  const workers = [
    await hf.worker({ ...WORKER, handlers: app.handlers, concurrency: 20 }),
    await hf.worker({ ...WORKER, handlers: app.burstHandlers, concurrency: 50 }),
  ]
  // A retry would hide an attempt that failed only under one build.
  for (const worker of workers)
    for (const event of ['failed', 'stalled', 'error']) worker.on(event, (details) => console.error(event, details))
  say('ready')
  await receivedLine('stop')
  const stopped = Promise.all(workers.map((worker) => worker.stop({ deadline: '1m' })))
  unblock()
  await stopped
}

/** Returns a function that runs its callback in a transaction of the application's own connection, or null. */
async function openTransactions() {
  if (url.startsWith('redis')) return null
  const on = (connection, execute, begin) => async (callback) => {
    await execute(begin)
    const result = await callback(connection)
    await execute('COMMIT')
    return result
  }
  if (url.startsWith('sqlite:')) {
    const { default: Database } = await import('better-sqlite3')
    const database = new Database(url.slice('sqlite:'.length), { timeout: 60_000 })
    return on(database, (text) => database.exec(text), 'BEGIN IMMEDIATE')
  }
  const { Client } = await import('pg')
  const client = new Client(url.replace(/\?.*/, ''))
  await client.connect()
  return on(client, (text) => client.query(text), 'BEGIN')
}

async function produce() {
  const producers = app.producers(hf, await openTransactions())
  const begin = async (kind, round, isHeld) => {
    const work = { id: `${name} ${kind} ${round}`, kind, isHeld }
    const job = await producers[kind].begin(work)
    const accepted = { ...work, jobId: job?.id }
    note('accepted', accepted)
    return { accepted, job }
  }
  const resume = ({ id, isHeld, kind, jobId }) => producers[kind].resume?.({ id, kind, isHeld, jobId })
  const commands = {
    hold: async () => {
      for (const kind of Object.keys(producers)) {
        const { id, jobId } = (await begin(kind, 'held', true)).accepted
        if (BLOCKING_PARTS[kind].length > 0) continue
        while ((await hf.get(jobId)).state !== 'scheduled') await setTimeout(PAUSE_MS)
        note('held', { id })
      }
    },
    // Resumes the work that the previous producer has submitted to be held.
    resume: async () => {
      const entries = readFileSync(ledger, 'utf8').split('\n').slice(0, -1).map(JSON.parse)
      const held = entries.filter(({ event, isHeld }) => event === 'accepted' && isHeld)
      for (const accepted of held.filter(({ by }) => by === held.at(-1).by)) await resume(accepted)
    },
  }
  // Commands run between rounds, so that no other call falls into an open transaction.
  const pending = []
  for (const command of [...Object.keys(commands), 'stop']) void receivedLine(command).then(() => pending.push(command))

  say('ready')
  for (let round = 0; pending[0] !== 'stop'; round++) {
    const begun = {}
    for (const kind of Object.keys(producers)) begun[kind] = await begin(kind, round, false)
    // Waiting for results keeps the backlog short, however slow the workers are.
    for (const kind of ['plain', 'burst']) await begun[kind].job.result({ timeout: '2m' })
    for (const { accepted } of Object.values(begun)) await resume(accepted)
    while (pending[0] in commands) await commands[pending.shift()]()
    await setTimeout(PAUSE_MS)
  }
}

await (role === 'worker' ? work() : produce())
await hf.close()
say('stopped')
process.exit()
