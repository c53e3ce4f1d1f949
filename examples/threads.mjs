// Runs three handlers in threads: one computes, one exits its thread, and one loops forever.
// None of them blocks the main event loop or affects the others.
// Run: node examples/threads.mjs
import { connect, defineJob, inThread, retry } from 'holdfast'

process.env.HOLDFAST_LOG ??= 'silent'

const module = new URL('./threads-handler.mjs', import.meta.url)
const primes = defineJob('primes')
const crash = defineJob('crash', { retry: retry.immediate(10), maxCrashes: 3 })
const endless = defineJob('endless', { retry: retry.none(), timeout: '300ms' })

const hf = await connect('memory:')
const worker = await hf.worker({
  handlers: [primes, crash, endless].map((contract) => inThread(contract, module)),
  concurrency: 3,
})

const jobs = {
  primes: await hf.enqueue(primes, { below: 2_000_000 }),
  crash: await hf.enqueue(crash, { exit: true }),
  endless: await hf.enqueue(endless, { loop: true }),
}

let ticks = 0
const timer = setInterval(() => {
  ticks += 1
}, 5)
const count = await jobs.primes.result({ timeout: '1m' })
console.log(`primes below 2,000,000: ${count.toLocaleString('en-US')}`)

// Both jobs are dead-lettered: one after three consecutive crashes, the other after its timeout.
for (const name of ['crash', 'endless']) {
  const error = await jobs[name].result({ timeout: '1m' }).catch((reason) => reason)
  const job = await hf.get(jobs[name].id)
  console.log(`${name}: ${error.code}, dead-lettered with ${job.dlqCode}, last error ${job.lastFailure.code}`)
}
clearInterval(timer)
console.log(`the main event loop kept running: ${ticks > 0}`)

await worker.stop()
await hf.close()
