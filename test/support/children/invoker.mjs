// Runs callers and their sub-jobs, and records both in a ledger (O_APPEND, one JSON line per write). It kills itself
// as the test's plan says. A timer alone would rarely hit the short gaps between store calls. Exits with its parent.
import { openSync, writeSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'
import { args, connect, holdfast, receivedLine } from './store.mjs'

const [ledger, options] = args
const { worker, afterRuns, delayMs, fatalCall } = JSON.parse(options)
const { defineJob, handle, retry } = holdfast
const file = openSync(ledger, 'a')
const record = (entry) => writeSync(file, `${JSON.stringify(entry)}\n`)
const settings = { maxCrashes: 1_000, retry: retry.fixed(1_000, 10) }
const multiply = defineJob('multiply', settings)

let calls = 0
const die = () => process.kill(process.pid, 'SIGKILL')
const hf = await connect((type) => {
  if (type !== fatalCall?.type) return undefined
  calls += 1
  if (calls < fatalCall.number) return undefined
  return fatalCall.isAfterReply ? die : die()
})

let runCount = 0
function countRun() {
  runCount += 1
  if (runCount === afterRuns) void setTimeout(delayMs).then(die)
}

/** The latest run of each job in this process. */
const runs = new Map()

const caller = handle(defineJob('sum', settings), async ({ factor, count, options }, ctx) => {
  countRun()
  const inputs = Array.from({ length: count }, (_, index) => ({ factor, index }))
  const results = await ctx.invokeMany('products', multiply, inputs, options)
  const sum = results.reduce((total, result) => total + (options.settle ? result.value : result), 0)
  record({ event: 'sum', factor, sum })
})

const subJob = handle(multiply, async ({ factor, index }, { jobId: id, leaseEpoch: epoch }) => {
  countRun()
  // A job that is deleted and enqueued again has the same id, but a new creation time.
  const job = await hf.get(id)
  if (job === null) throw new Error('this run has lost its lease')
  const run = { input: `${factor}/${index}`, id, epoch, createdAt: job.createdAt }
  runs.set(id, run)
  record({ event: 'start', ...run })
  await setTimeout(Math.random() * 4)
  return factor * (index + 1)
})

const running = await hf.worker({ handlers: [caller, subJob], ...worker })
running.on('completed', ({ jobId }) => runs.has(jobId) && record({ event: 'completed', ...runs.get(jobId) }))
await receivedLine('stop')
