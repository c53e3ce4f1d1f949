// Runs a PyTorch model on GPU 0: beside a bare loop, with errors of the device, and in turns with a second model.
// bench/README.md describes the options.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { connect, defineJob, retry } from '../../dist/src/index.js'
import { inPython } from '../../dist/src/integrations/python/python.js'
import { Server } from '../server.mjs'
import { measure } from './measure.mjs'
import { BATCH, TEXT } from './workload.mjs'

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { python: { type: 'string', default: 'python3' }, runs: { type: 'string', default: '3' } },
})
const { python } = values
const file = new URL('encoder.py', import.meta.url)

/** Drains the jobs with one model for each type, and prints what became of them. */
async function scene(name, entries, ballast = 0) {
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-gpu-'))
  const server = await Server.open({ folder, fsync: 'everysec' })
  const hf = await connect(server.url)
  try {
    const jobs = await hf.enqueueMany(entries)
    const env = { EVENTS: join(folder, 'events'), BALLAST: ballast, PYTHONDONTWRITEBYTECODE: 1 }
    const options = { python, batch: { size: BATCH }, needs: { gpu: 1 }, load: 'onDemand' }
    const handlers = [...new Set(entries.map(({ job }) => job))].map((job) =>
      inPython(job, file, { ...options, env: { ...env, MODEL: job.type } }),
    )
    const startedAt = performance.now()
    await hf.worker({ resources: { gpu: ['0'] }, handlers })
    await Promise.allSettled(jobs.map((job) => job.result({ timeout: '4m' })))
    const seconds = Math.round((performance.now() - startedAt) / 1_000)
    const outcomes = {}
    for (const { id } of jobs) {
      const { state, attempts, lastFailure } = await hf.get(id)
      const key = `${state}, attempts: ${attempts}${lastFailure ? `, ${lastFailure.message.slice(0, 60)}` : ''}`
      outcomes[key] = (outcomes[key] ?? 0) + 1
    }
    const events = readFileSync(env.EVENTS, 'utf8').split('\n')
    const usedMbAtLoads = events.filter((line) => line.startsWith('load')).map((line) => Number(line.split(' ')[1]))
    // Each load makes one call to warm up.
    const calls = events.filter((line) => line.startsWith('predict')).length - usedMbAtLoads.length
    console.log(name, { seconds, calls, usedMbAtLoads, outcomes })
  } finally {
    await hf.close()
    await server.stop()
    rmSync(folder, { recursive: true, force: true })
  }
}

const backlog = (job, batches, badInput = TEXT) =>
  Array.from({ length: batches * BATCH }, (_, index) => ({ job, input: index === 300 ? badInput : TEXT }))
const [first, second] = ['first', 'second'].map((type) => defineJob(type, { retry: retry.fixed(2, '100ms') }))

const PARTS = {
  async throughput() {
    console.log('| Tokens per job | Bare loop | Loop with a prefetch thread | Holdfast |\n|---|--:|--:|--:|')
    for (const tokens of [256, 32]) {
      const row = { python, model: 'encoder', warmup: 60 * BATCH, jobs: 160 * BATCH, env: { TOKENS: String(tokens) } }
      const cells = await measure(['bare', 'prefetch', 'holdfast'], row, Number(values.runs))
      console.log(`| ${[tokens, ...cells].join(' | ')} |`)
    }
  },
  oom: () => scene('out of memory', backlog(first, 10, 'oom')),
  assert: () => scene('device-side assert', backlog(first, 10, 'assert')),
  turns: () => scene('two models', [...backlog(first, 20), ...backlog(second, 20), ...backlog(first, 20)], 0.7),
}
for (const name of positionals.length > 0 ? positionals : Object.keys(PARTS)) await PARTS[name]()
