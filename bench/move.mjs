// Times `holdfast move` with a 256 MB heap. Usage: node bench/move.mjs --from sqlite --to postgres --jobs 100000,1000000
import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs, promisify } from 'node:util'
import { connect, defineJob, handle } from '../dist/src/index.js'
import { Cluster } from './cluster.mjs'
import { PostgresServer } from './postgres.mjs'
import { Server } from './server.mjs'

const CLI = fileURLToPath(new URL('../dist/src/cli/main.js', import.meta.url))
const BATCH = 1_000
const JOBS = ['a', 'b', 'c', 'd'].map((queue) => defineJob(`job-${queue}`, { queue }))
const STORES = {
  sqlite: (folder) => ({ url: `sqlite:${join(folder, 'jobs.db')}`, stop() {} }),
  postgres: (folder) => PostgresServer.open({ folder }),
  redis: (folder) => Server.open({ folder, fsync: 'always' }),
  cluster: (folder) => Cluster.open({ folder, fsync: 'always' }),
}

async function withStore(name, work) {
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-move-'))
  const store = await STORES[name](folder)
  try {
    return await work(store.url)
  } finally {
    await store.stop()
    rmSync(folder, { recursive: true, force: true })
  }
}

async function fill(url, count) {
  const hf = await connect(url, { keepCompleted: '7d' })
  const half = Math.floor(count / 2)
  const requestOf = (index) => ({
    job: JOBS[index % JOBS.length],
    input: { index, text: 'x'.repeat(175) },
    options: {
      ...(index % 10 === 0 && { idempotencyKey: `key-${index}` }),
      ...(index >= half && index % 5 === 1 && { delay: '1d' }),
    },
  })
  const enqueue = async (from, to) => {
    for (let first = from; first < to; first += BATCH)
      await hf.enqueueMany(Array.from({ length: Math.min(BATCH, to - first) }, (_, index) => requestOf(first + index)))
  }
  await enqueue(0, half)
  await hf.runUntilEmpty({ handlers: JOBS.map((job) => handle(job, ({ index }) => index)), concurrency: 200 })
  await enqueue(half, count)
  await hf.close()
}

async function timeMove(source, target, count) {
  await fill(source, count)
  const startedAt = performance.now()
  const args = ['--max-old-space-size=256', CLI, 'move', '--url', source, '--to', target, '--json']
  const { stdout } = await promisify(execFile)(process.execPath, args)
  const moved = JSON.parse(stdout).records.job.count
  if (moved !== count) throw new Error(`expected ${count} jobs, but ${moved} were moved`)
  return (performance.now() - startedAt) / 1_000
}

const option = (fallback) => ({ type: 'string', default: fallback })
const options = { from: option('sqlite'), to: option('postgres'), jobs: option('100000,1000000') }
const { from, to, jobs } = parseArgs({ options }).values
const counts = jobs.split(',').map(Number)
if (![from, to].every((name) => Object.hasOwn(STORES, name)))
  throw new Error(`--from and --to must be one of ${Object.keys(STORES).join(', ')}`)
if (!counts.every((count) => Number.isInteger(count) && count > 0))
  throw new Error('--jobs must list positive integers')

let firstSeconds
for (const count of counts) {
  const seconds = await withStore(from, (source) => withStore(to, (target) => timeMove(source, target, count)))
  firstSeconds ??= seconds
  const ratio = `${(seconds / firstSeconds).toFixed(1)} times the first run`
  console.log(
    `${from} to ${to}: ${count} jobs in ${seconds.toFixed(1)} s, ${Math.round(count / seconds)} jobs/s, ${ratio}`,
  )
}
