// Measures how a stream of 8 MiB jobs delays the start of small jobs on the same Redis, with and without a blob store.
// Small jobs go to two workers: one runs only small jobs, and the other also runs the large ones.
// Needs a build: `node bench/large-values/run.mjs [--seconds 4] [--rounds 2] [--rate 4] [--fsync everysec]`.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { prove } from '../scenario/shared.mjs'
import { Server } from '../server.mjs'
import { quantile } from '../summary.mjs'
import { startS3 } from './s3.mjs'

const SMALL_PER_SECOND = 200
const WARM_UP_SECONDS = 1
/** Each run opens new connections. Its slow first jobs would raise the baseline, and so lower the ratios. */
const SKIPPED_SMALL_JOBS = 50
const SETUPS = ['alone', 'no blob store', 'fileBlobs', 's3Blobs']

const flag = (value) => ({ type: 'string', default: value })
const { values } = parseArgs({ options: { seconds: flag('4'), rounds: flag('2'), rate: flag('4'), fsync: flag() } })
const [seconds, rounds, rate] = ['seconds', 'rounds', 'rate'].map((name) => {
  if (!/^[1-9]\d*$/.test(values[name])) throw new Error(`--${name} must be a positive integer`)
  return Number(values[name])
})

process.env.HOLDFAST_LOG ??= 'error'
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1))
const folder = mkdtempSync(join(tmpdir(), 'holdfast-bench-'))
const redis = await Server.open({ folder, fsync: values.fsync })
const s3Port = await startS3(folder)
process.once('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }))

/** Starts a process, and returns a function that runs one of its commands. */
function startProcess() {
  const child = fork(new URL('./process.mjs', import.meta.url), [redis.url, join(folder, 'blobs'), s3Port])
  child.once('exit', () => process.exit(1))
  const ready = once(child, 'message')
  return async (...command) => {
    await ready
    child.send(command)
    return (await once(child, 'message'))[0]
  }
}

const processes = Array.from({ length: 4 }, startProcess)
const [smallProducer, largeProducer, separateWorker, sharedWorker] = processes

async function measure(setup, duration) {
  const [small, large] = [SMALL_PER_SECOND * duration, setup === 'alone' ? 0 : rate * duration]
  await Promise.all(processes.map((ask) => ask('open', setup)))
  await Promise.all([separateWorker('work', ['separate']), sharedWorker('work', ['shared', 'large'])])
  const [, , ...results] = await Promise.all([
    smallProducer('produce', ['separate', 'shared'], 2 * small, duration),
    largeProducer('produce', ['large'], large, duration),
    separateWorker('collect', small),
    sharedWorker('collect', small + large),
  ])
  await Promise.all(processes.map((ask) => ask('close')))
  await redis.clear()
  const latencies = Object.assign({}, ...results)
  for (const [queue, times] of Object.entries(latencies)) prove(queue, times.length, queue === 'large' ? large : small)
  return latencies
}

for (const setup of SETUPS) await measure(setup, WARM_UP_SECONDS)
const runs = Object.fromEntries(SETUPS.map((setup) => [setup, []]))
for (let round = 0; round < rounds; round += 1)
  for (const setup of round % 2 === 0 ? SETUPS : SETUPS.toReversed()) runs[setup].push(await measure(setup, seconds))

const timesOf = (setup, queue) =>
  runs[setup].flatMap((run) => run[queue].slice(queue === 'large' ? 0 : SKIPPED_SMALL_JOBS))

function cell(setup, queue) {
  if (timesOf(setup, queue).length === 0) return ''
  const [p50, p99] = [0.5, 0.99].map((share) => quantile(timesOf(setup, queue), share))
  const ratio = queue === 'large' ? '' : ` (${(p99 / quantile(timesOf('alone', queue), 0.99)).toFixed(2)}x)`
  return `${p50.toFixed(2)} / ${p99.toFixed(2)}${ratio}`
}

console.log({ ...(await redis.describe()), node: process.version, largePerSecond: rate })
console.log(`Enqueue to start in ms, p50 / p99, of ${timesOf('alone', 'shared').length} small jobs per cell:\n`)
console.log('| Setup | Small jobs, separate worker | Small jobs, shared worker | Large jobs |\n|---|--:|--:|--:|')
for (const setup of SETUPS)
  console.log(`| ${setup} | ${['separate', 'shared', 'large'].map((queue) => cell(setup, queue)).join(' | ')} |`)
await redis.stop()
process.exit(0)
