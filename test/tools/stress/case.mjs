// Runs one stress case on a private store: enqueues the jobs while workers are killed, runs its progress phase if it has
// one, and then checks the records.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Cluster } from '../../../bench/cluster.mjs'
import { Network } from '../../../bench/fleet/network.mjs'
import { PostgresServer } from '../../../bench/postgres.mjs'
import { Server } from '../../../bench/server.mjs'
import { check } from './checker.mjs'
import { Fleet } from './fleet.mjs'
import { countRecords, now, readRecords } from './journal.mjs'
import { runProgressPhase } from './progress.mjs'
import { KINDS, queueOf } from './progress-workload.mjs'
import { CONNECT_OPTIONS, defineJobs, kindOf, limitsOf, resultOf } from './workload.mjs'

const BATCH = 1_000
const RESULT_SAMPLE_STEP = 101
const STALL_MS = 60_000
const PROGRESS_QUEUES = new Set(KINDS.map(queueOf))
const STORES = {
  sqlite: { open: ({ folder }) => ({ url: `sqlite:${join(folder, 'jobs.db')}`, stop() {} }) },
  postgres: PostgresServer,
  redis: Server,
  cluster: Cluster,
}

/** Returns the number of each accepted job by its id. */
async function produce(hf, definitions, jobs) {
  const numbers = new Map()
  for (let first = 0; first < jobs; first += BATCH) {
    const inputs = Array.from({ length: BATCH }, (_, index) => first + index)
    const accepted = await hf.enqueueMany(inputs.map((input) => ({ job: definitions[kindOf(input)], input })))
    for (const [index, { id }] of accepted.entries()) numbers.set(id, first + index)
  }
  return numbers
}

/** Spreads the faults over the jobs. Ends when all have completed, when none runs for a minute, or when they loop. */
async function disturb(hf, fleet, { mayFreeze, jobs, folder }) {
  const jobsPerKill = Math.min(25_000, jobs / 10)
  let last = { counts: new Map(), runs: 0, at: now() }
  while (now() - last.at < STALL_MS && last.runs < 2 * jobs) {
    await sleep(100)
    const counts = countRecords(folder, 'runs')
    const runs = [...counts.values()].reduce((sum, count) => sum + count, 0)
    if (runs > last.runs) {
      // Most workers of a large fleet are idle, and a fault there would interrupt no job.
      const busy = [...counts.keys()].filter((pid) => counts.get(pid) > (last.counts.get(pid) ?? 0))
      last = { counts, runs, at: now() }
      if (runs < (fleet.kills + 1) * jobsPerKill || runs >= jobs) continue
      fleet.killOne(busy)
      if (mayFreeze) fleet.freezeOne(busy)
    } else if (runs >= jobs) {
      if ((await hf.stats()).counts.completed >= jobs) return
      await sleep(500)
    }
  }
}

async function readStore(hf, numbers, jobs) {
  const [stored, strays] = [Array.from({ length: jobs }), []]
  let cursor = null
  do {
    const page = await hf.list({ limit: 500, cursor })
    for (const { id, queue, state, leaseEpoch, startedAt } of page.jobs) {
      if (PROGRESS_QUEUES.has(queue)) continue
      const number = numbers.get(id)
      if (number === undefined || stored[number] !== undefined) strays.push(id)
      else stored[number] = { state, epoch: leaseEpoch, startedAt }
    }
    cursor = page.cursor
  } while (cursor !== null)
  return { stored, strays }
}

/** Reads a sample of the results after maintenance, and returns the ids of the jobs whose result is wrong. */
async function findWrongResults(hf, numbers) {
  const wrong = []
  for (const [id, number] of numbers)
    if (number % RESULT_SAMPLE_STEP === 0 && (await hf.get(id))?.output !== resultOf(number, numbers.size))
      wrong.push(id)
  return wrong
}

/** `entry` is the URL of the build's main module. */
export async function runCase(each, { entry, seed }) {
  const { store, workers, jobs, delayMs = 0, checksProgress, awaitsMaintenance } = each
  const startedAt = now()
  const holdfast = await import(entry)
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-stress-'))
  const server = await STORES[store].open({ folder, processes: workers + 10 })
  const network = delayMs > 0 ? await Network.open(server, delayMs) : null
  // A frozen process could hold SQLite's only write lock, and then no other worker would take its jobs.
  const mayFreeze = store !== 'sqlite' && workers > 1
  const fleet = new Fleet({
    entry,
    url: (network ?? server).url,
    folder,
    jobs,
    seed,
    checksProgress,
    awaitsMaintenance,
  })
  const removeFolder = () => rmSync(folder, { recursive: true, force: true, maxRetries: 5 })
  process.once('exit', removeFolder)
  // With a hundred processes on a few cores, a call can wait longer than the default deadline.
  const hf = await holdfast.connect(server.url, { ...CONNECT_OPTIONS, callDeadline: '2m' })
  const { maxInFlight, maxPerKey, burst, perSecond } = limitsOf(jobs)
  await hf.setPolicy('capped', { maxInFlight, maxPerKey })
  await hf.setPolicy('rated', { rate: { limit: perSecond, per: '1s', burst } })
  await fleet.start(workers)
  const [numbers] = await Promise.all([
    produce(hf, defineJobs(holdfast), jobs),
    disturb(hf, fleet, { mayFreeze, jobs, folder }),
  ])
  const phase = { url: server.url, folder, workers, mayFreeze, awaitsMaintenance }
  const progress = checksProgress ? await runProgressPhase(holdfast, hf, fleet, phase) : null
  await fleet.stop()
  const { stored, strays } = await readStore(hf, numbers, jobs)
  const wrongResults = awaitsMaintenance ? await findWrongResults(hf, numbers) : []
  const [runs, acks, takes] = ['runs', 'acks', 'takes'].map((name) => readRecords(folder, name))
  await hf.close()
  network?.close()
  await server.stop()
  process.off('exit', removeFolder)
  removeFolder()
  const broken = check({ stored, strays, runs, acks, takes, wrongResults, checksProgress, ...progress })
  if (fleet.exits.length > 0) broken.push({ rule: 'exit', violations: fleet.exits })
  if (fleet.kills === 0) broken.push({ rule: 'faults', violations: ['no worker was killed'] })
  const completed = stored.filter((job) => job?.state === 'completed').length
  const seconds = Math.round((now() - startedAt) / 1_000)
  return { broken, completed, kills: fleet.kills, freezes: fleet.freezes, reruns: runs.length - completed, seconds }
}
