// Schedules a nightly report and a job every second. Two processes declare both schedules, and each tick runs once.
// Run: node examples/nightly-report.mjs
// It uses a new SQLite file. Set HOLDFAST_URL for another store, such as redis://127.0.0.1:6379.
import { fork } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { connect, defineJob, handle } from 'holdfast'

process.env.HOLDFAST_LOG ??= 'silent'

const PULSES = 3
const report = defineJob('report', { timeout: '10m' })
const pulse = defineJob('pulse')

const [, , id, folder = mkdtempSync(join(tmpdir(), 'holdfast-'))] = process.argv
const url = process.env.HOLDFAST_URL || `sqlite:${join(folder, 'jobs.db')}`
const hf = await connect(url, { namespace: folder.replace(/^.*holdfast-/, 'nightly-') })

if (id === undefined) await main()
else await work()

/** Every process runs this at startup. Declaring an unchanged schedule has no effect. */
async function work() {
  await hf.schedule('nightly-report', report, { to: 'sales' }, { cron: '0 3 * * *', timeZone: 'Europe/Berlin' })
  await hf.schedule('pulse', pulse, {}, { every: '1s', overlap: 'skip' })
  const worker = await hf.worker({
    id,
    handlers: [
      handle(report, ({ to }, ctx) => `the report for ${to} of ${ctx.scheduledFor.toISOString().slice(0, 10)}`),
      handle(pulse, () => id),
    ],
  })
  process.on('message', async () => {
    await worker.stop()
    await hf.close()
    process.disconnect()
  })
}

async function main() {
  const workers = ['one', 'two'].map((name) => fork(process.argv[1], [name, folder]))
  let pulses = []
  while (pulses.length < PULSES) {
    await setTimeout(200)
    pulses = (await hf.list({ type: 'pulse', state: 'completed' })).jobs.toReversed()
  }
  for (const { scheduledFor, workerId } of pulses) console.log(`${new Date(scheduledFor).toISOString()} by ${workerId}`)
  const ticks = new Set(pulses.map(({ scheduledFor }) => scheduledFor))
  console.log(`${pulses.length} runs for ${ticks.size} ticks`)

  const [{ next }] = await hf.schedules({ next: 3 })
  console.log('next reports:', next.map((at) => new Date(at).toISOString()).join(', '))
  const byHand = await hf.runSchedule('nightly-report')
  console.log('manual run:', await byHand.result())

  for (const worker of workers) worker.send('stop')
  await Promise.all(workers.map((worker) => new Promise((resolve) => worker.once('exit', resolve))))
  await hf.close()
  rmSync(folder, { recursive: true })
}
