// Three processes handle the orders of eight customers, in order per customer. One process is killed midway.
// Run: node examples/ordered-orders.mjs
// It uses a new SQLite file. Set HOLDFAST_URL for another store, such as redis://127.0.0.1:6379.
import { fork } from 'node:child_process'
import { appendFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { connect, defineJob, handle } from 'holdfast'

process.env.HOLDFAST_LOG ??= 'silent'

const CUSTOMERS = ['Ada', 'Blaise', 'Carl', 'Dorothy', 'Emmy', 'Fermat', 'Grace', 'Hypatia']
const STEPS = 12
const processOrder = defineJob('order.process', { topic: 'orders', key: ({ customer }) => customer })

const [, , id, folder = mkdtempSync(join(tmpdir(), 'holdfast-'))] = process.argv
const journal = join(folder, 'journal')
const url = process.env.HOLDFAST_URL || `sqlite:${join(folder, 'jobs.db')}`
const namespace = folder.replace(/^.*holdfast-/, 'ordered-')
const hf = await connect(url, { namespace, topics: { orders: { partitions: 16 } } })

if (id === undefined) await main()
else await work()

/** Runs in each worker process. With a stable worker id, it gets the same partitions after a restart. */
async function work() {
  const handler = handle(processOrder, async ({ customer, step }) => {
    appendFileSync(journal, `${customer} ${step} ${id}\n`)
    await setTimeout(20)
  })
  const worker = await hf.worker({ id, handlers: [handler], concurrency: 4, lease: '1s', reap: '200ms' })
  process.on('message', async () => {
    await worker.stop()
    await hf.close()
    process.disconnect()
  })
}

async function main() {
  const start = (name) => fork(process.argv[1], [name, folder])
  const workers = new Map(['one', 'two', 'three'].map((name) => [name, start(name)]))
  const orders = Array.from({ length: STEPS }, (_, index) =>
    CUSTOMERS.map((customer) => ({ job: processOrder, input: { customer, step: index + 1 } })),
  ).flat()
  const jobs = await hf.enqueueMany(orders)

  // Kill and restart the process that handles the first customer.
  await jobs[2 * CUSTOMERS.length].result({ timeout: '30s' })
  const victim = readJournal().findLast(({ customer }) => customer === CUSTOMERS[0]).worker
  workers.get(victim).kill('SIGKILL')
  workers.set(victim, start(victim))
  await Promise.all(jobs.map((job) => job.result({ timeout: '60s' })))

  const runs = readJournal()
  const rows = CUSTOMERS.map((customer) => {
    const own = runs.filter((run) => run.customer === customer)
    const steps = own.map(({ step }) => step)
    // The interrupted job runs again before any later job of its customer.
    const isNext = (step, index) => step === steps[index - 1] || step === (steps[index - 1] ?? 0) + 1
    const isInOrder = steps.every(isNext) && steps.at(-1) === STEPS
    return { customer, steps: steps.join(' '), by: [...new Set(own.map(({ worker }) => worker))].join(', '), isInOrder }
  })
  console.log(`process ${victim} was killed in the middle`)
  console.table(rows)
  console.log(`${rows.filter(({ isInOrder }) => isInOrder).length} of ${rows.length} customers in order`)
  for (const worker of workers.values()) worker.send('stop')
  await Promise.all([...workers.values()].map((worker) => new Promise((resolve) => worker.once('exit', resolve))))
  await hf.close()
  rmSync(folder, { recursive: true })
  process.exitCode = rows.every(({ isInOrder }) => isInOrder) ? 0 : 1
}

function readJournal() {
  const lines = readFileSync(journal, 'utf8').trim().split('\n')
  return lines.map((line) => {
    const [customer, step, worker] = line.split(' ')
    return { customer, step: Number(step), worker }
  })
}
