// Drains a backlog through a named limit, against a local server that answers 429 above its quota. Worker processes
// are killed meanwhile. bench/README.md describes the options.

import { fork } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { connect } from '../../dist/src/index.js'
import { PostgresServer } from '../postgres.mjs'
import { Server } from '../server.mjs'

const DEFAULTS = { store: 'redis', workers: '50', jobs: '10000', limit: '1000', per: '20000' }
const options = Object.fromEntries(
  Object.entries(DEFAULTS).map(([name, value]) => [name, { type: 'string', default: value }]),
)
const { values } = parseArgs({ options })
const [workers, jobs, limit, per] = ['workers', 'jobs', 'limit', 'per'].map((name) => Number(values[name]))
const [PROCESSES, KILLS, QUEUES] = [5, 4, ['a', 'b', 'c']]

const [accepted, served, latencies] = [[], new Map(), []]
const totals = { refused: 0, kills: 0, limitCalls: 0, checks: 0, runs: 0 }
const provider = fork(new URL('provider.mjs', import.meta.url), [limit, per])
const [port] = await once(provider, 'message')
provider.on('message', ({ path, at, isRefused }) => {
  if (isRefused) totals.refused += 1
  else {
    accepted.push(at)
    if (!served.has(path)) served.set(path, at)
  }
})
const folder = mkdtempSync(join(tmpdir(), 'holdfast-quota-'))
// As root, PostgreSQL runs as another user.
chmodSync(folder, 0o755)
const store = await { redis: Server, postgres: PostgresServer }[values.store]?.open({ folder, processes: workers })
const url = store?.url ?? values.store
const hf = await connect(url)

function startProcess(index) {
  const queues = Array.from({ length: workers }, (_, n) => QUEUES[n % 3]).filter((_, n) => n % PROCESSES === index)
  const settings = { url, queues, limit, per, port }
  return fork(new URL('worker.mjs', import.meta.url), [JSON.stringify(settings)]).on(
    'message',
    ({ unrelated, ...counts }) => {
      if (unrelated !== undefined) latencies.push(unrelated)
      for (const [name, count] of Object.entries(counts)) totals[name] += count
    },
  )
}

const children = Array.from({ length: PROCESSES }, (_, index) => startProcess(index))
try {
  await Promise.all(children.map((child) => once(child, 'message', { signal: AbortSignal.timeout(180_000) })))
  await hf.enqueueMany(
    Array.from({ length: jobs }, (_, n) => ({ job: 'call', input: n, options: { queue: QUEUES[n % 3] } })),
  )
  const deadline = performance.now() + 2 * (jobs / limit) * per + 30_000
  for (let tick = 0; served.size < jobs && performance.now() < deadline; tick += 1) {
    await hf.enqueue('unrelated', Date.now(), { queue: QUEUES[tick % 3] })
    if (totals.kills < KILLS && served.size > ((totals.kills + 1) * jobs) / (KILLS + 2)) {
      children[totals.kills].kill('SIGKILL')
      children[totals.kills] = startProcess(totals.kills)
      totals.kills += 1
    }
    await sleep(100)
  }
  await sleep(300)
} finally {
  for (const child of children) child.kill('SIGKILL')
  provider.kill()
  await hf.close()
  await store?.stop()
  rmSync(folder, { recursive: true, force: true })
}

// Calls come in one burst per window, so the rate is taken between the middles of the first and the last full burst.
// Up to the very last call, one grant that a killed worker wasted would count as a whole unused window.
const [from, to] = [Math.floor(limit / 2), served.size - Math.ceil(limit / 2)]
const firstCalls = [...served.values()]
const quotaUsed = (to - from) / (((firstCalls[to] - firstCalls[from]) / per) * limit)
const perTake = (count) => Number((count / accepted.length).toFixed(2))
// Each job of the backlog runs once to get its ticket. The first unrelated job of a queue is behind all those runs.
const firstOfQueues = latencies.sort((a, b) => a.enqueuedAt - b.enqueuedAt).slice(0, QUEUES.length)
const backlogWaitsAt = Math.max(...firstOfQueues.map(({ startedAt }) => startedAt))
function percentiles(unrelated) {
  const sorted = unrelated.map(({ enqueuedAt, startedAt }) => startedAt - enqueuedAt).sort((a, b) => a - b)
  const at = (share) => sorted[Math.floor(share * (sorted.length - 1))]
  return { p50: at(0.5), p90: at(0.9), p99: at(0.99), max: at(1) }
}
console.log({
  ...{ store: values.store, workers, served: served.size, refused: totals.refused, kills: totals.kills },
  quotaUsed: Number(quotaUsed.toFixed(3)),
  seconds: Math.round((accepted.at(-1) - accepted[0]) / 1_000),
  perTake: { limitCalls: perTake(totals.limitCalls), checks: perTake(totals.checks), runs: perTake(totals.runs) },
  unrelatedLatencyMs: {
    all: percentiles(latencies),
    whileBacklogWaits: percentiles(latencies.filter(({ enqueuedAt }) => enqueuedAt > backlogWaitsAt)),
  },
})
process.exitCode = served.size === jobs && totals.refused === 0 && quotaUsed >= 0.9 ? 0 : 1
