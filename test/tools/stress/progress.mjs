// The progress phase of a stress case. It follows the backlog, because a busy machine would look like a starved queue.
// Plain jobs arrive at a steady rate, while three limits are full and handlers wait for a named limit in every worker.
import { execFile } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { FREEZE_MS } from './fleet.mjs'
import { now, readRecords } from './journal.mjs'
import {
  ALLOWANCE,
  defineProgressJobs,
  LIMITED_KINDS,
  PLAIN_PER_SECOND,
  POLICIES,
  queueOf,
  SLOTS,
} from './progress-workload.mjs'

const CLI = fileURLToPath(new URL('../../../dist/src/cli/main.js', import.meta.url))
const WARM_UP_MAX_MS = 30_000
const MEASURED_MS = 15_000
const BACKLOG_SECONDS = 60
/** Maintenance runs about once a minute, and a killed worker can take a round with it. */
const MAINTENANCE_MS = 240_000

const enqueueCopies = (hf, job, length) => hf.enqueueMany(Array.from({ length }, (_, input) => ({ job, input })))

/** The workers first start the waiting handlers, and suspend the backlog of the named limit. That needs much CPU time. */
async function warmUp(hf) {
  const hasStarted = async (kind) => (await hf.stats(queueOf(kind))).counts.queued <= ALLOWANCE
  for (const deadline = now() + WARM_UP_MAX_MS; now() < deadline; await sleep(1_000))
    if ((await hasStarted('waiting')) && (await hasStarted('quota'))) return
}

/** SQL stores archive a job when it finishes. */
async function hasArchived(url) {
  if (!url.startsWith('redis')) return true
  const { stdout } = await promisify(execFile)(process.execPath, [CLI, 'archive', '--url', url, '--json'])
  return JSON.parse(stdout).bytes > 0
}

/** Waits until retention has deleted the given job, and the archive has run. Returns the tasks that miss the deadline. */
async function waitForMaintenance(hf, url, expiringId) {
  for (const deadline = now() + MAINTENANCE_MS; ; await sleep(5_000)) {
    const skipped = []
    if ((await hf.get(expiringId)) !== null) skipped.push('retention')
    if (!(await hasArchived(url))) skipped.push('the archive')
    if (skipped.length === 0 || now() >= deadline) return skipped
  }
}

/** Returns the records for the progress rules. */
export async function runProgressPhase(holdfast, hf, fleet, { url, folder, workers, mayFreeze, awaitsMaintenance }) {
  const jobs = defineProgressJobs(holdfast)
  for (const [kind, policy] of Object.entries(POLICIES)) await hf.setPolicy(queueOf(kind), policy)
  const first = await hf.enqueue(jobs.plain, 0)
  await enqueueCopies(hf, jobs.waiting, workers * SLOTS)
  for (const kind of LIMITED_KINDS) await enqueueCopies(hf, jobs[kind], ALLOWANCE * BACKLOG_SECONDS)
  // An enqueue does not wait for the previous one, so that a blocked store cannot lower the demand.
  const enqueues = []
  const producer = setInterval(() => enqueues.push(hf.enqueue(jobs.plain, 0)), 1_000 / PLAIN_PER_SECOND)
  await warmUp(hf)
  const from = now()
  await sleep(MEASURED_MS)
  // A frozen worker rightly keeps its share of `maxInFlight` until its leases expire.
  const allowanceTo = now()
  if (mayFreeze) {
    fleet.freezeOne([readRecords(folder, 'starts').reduce((one, other) => (one.from > other.from ? one : other)).pid])
    await sleep(FREEZE_MS)
  }
  const skippedMaintenance = awaitsMaintenance ? await waitForMaintenance(hf, url, first.id) : []
  const to = now()
  clearInterval(producer)
  await Promise.all(enqueues)
  return { starts: readRecords(folder, 'starts'), workers, from, allowanceTo, to, skippedMaintenance }
}
