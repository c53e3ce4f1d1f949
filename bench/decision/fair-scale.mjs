// Measures whether flow control per key depends on the backlog or on the number of keys. Starts its own server.
// Needs a build: `node bench/decision/fair-scale.mjs STORE [backlog|keys] [SIZE]`.
// - backlog: one key has SIZE waiting jobs (default 1,000,000). How soon does the job of a new key start?
// - keys: how long does a job take with 10 keys, and with SIZE keys (default 100,000) that are active or blocked?
//   The worker has one slot and the queue has a concurrency limit, so each job takes one ack-and-claim.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { connect, handle } from '../holdfast.mjs'
import { SERVERS, STORES, usage } from '../options.mjs'
import { noop } from '../scenario/shared.mjs'

const [store, part, size] = process.argv.slice(2)
if (!Object.hasOwn(STORES, store)) usage(`the first argument is one of ${Object.keys(STORES).join(', ')}`)
const QUEUE = 'default'
const BATCH = 5_000
const NEW_KEYS = 20
const FEW_KEYS = 10
const CLAIMS = 2_000

const folder = mkdtempSync(join(tmpdir(), 'holdfast-bench-'))
const server = Object.hasOwn(SERVERS, store) ? await (await SERVERS[store]()).open({ folder }) : null
let files = 0

async function withClient(body) {
  await server?.clear()
  files += 1
  const url = server?.url ?? (store === 'memory' ? 'memory:' : `sqlite:${join(folder, `${files}.db`)}`)
  const hf = await connect(url, { keepCompleted: 0 })
  try {
    return await body(hf)
  } finally {
    await hf.close()
  }
}

async function fill(hf, count, keyOf) {
  for (let from = 0; from < count; from += BATCH) {
    const keys = Array.from({ length: Math.min(BATCH, count - from) }, (_, index) => keyOf(from + index))
    await hf.enqueueMany(keys.map((key) => ({ job: noop, input: key, options: { concurrencyKey: key } })))
  }
}

const median = (values) => values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)]

/** The first new key is enqueued before any worker has run, and its time includes the start of the worker. */
async function backlog(hf, count) {
  await hf.setPolicy(QUEUE, { fair: true })
  await fill(hf, count, () => 'flood')
  await server?.analyze?.()
  let onStart = () => {}
  const handler = handle(noop, (key) => (key === 'flood' ? sleep(5) : onStart(performance.now())))
  const waits = []
  for (let index = 0; index <= NEW_KEYS; index += 1) {
    const started = new Promise((resolve) => {
      onStart = resolve
    })
    const since = performance.now()
    await hf.enqueue(noop, 'new', { concurrencyKey: `new-${index}` })
    if (index === 0) await hf.worker({ handlers: [handler], concurrency: 10 })
    waits.push((await started) - since)
    await sleep(20)
  }
  const [cold, ...warm] = waits
  const figures = [cold, median(warm), Math.max(...warm)].map((ms) => ms.toFixed(1))
  console.log(
    `${count} waiting: ${figures[0]} ms with a new worker, then median ${figures[1]} ms, max ${figures[2]} ms`,
  )
}

/** Each case adds `count` more keys with waiting jobs. The rate limit of a `rate` key allows one start. */
const OTHER_KEYS = {
  active: (hf, count) => fill(hf, count, (index) => `other-${index}`),
  async paused(hf, count) {
    for (let from = 0; from < count; from += 100) {
      const keys = Array.from({ length: Math.min(100, count - from) }, (_, index) => `other-${from + index}`)
      await Promise.all(keys.map((key) => hf.pause(QUEUE, { key })))
    }
    await fill(hf, count, (index) => `other-${index}`)
  },
  async 'rate limited'(hf, count) {
    await hf.setPolicy(QUEUE, { ratePerKey: { limit: 1, per: '1h' } })
    for (let index = 0; index < FEW_KEYS; index += 1)
      await hf.setKeyPolicy(QUEUE, `busy-${index}`, { rate: { limit: 1_000_000, per: '1s' } })
    await fill(hf, 2 * count, (index) => `other-${index % count}`)
    let done = 0
    await runUntil(hf, 100, () => ++done >= count)
  },
}

async function runUntil(hf, concurrency, isDone) {
  let stop = () => {}
  const stopped = new Promise((resolve) => {
    stop = resolve
  })
  const worker = await hf.worker({ handlers: [handle(noop, () => void (isDone() && stop()))], concurrency })
  await stopped
  await worker.stop()
}

/** Returns the median and the mean time between two starts, in microseconds. */
async function claimCost(hf, { fair, kind, others }) {
  await hf.setPolicy(QUEUE, { fair })
  if (others > 0) await OTHER_KEYS[kind](hf, others)
  await hf.setPolicy(QUEUE, { maxInFlight: 10 })
  await fill(hf, CLAIMS + 1, (index) => `busy-${index % FEW_KEYS}`)
  await server?.analyze?.()
  const starts = []
  await runUntil(hf, 1, () => starts.push(performance.now()) > CLAIMS)
  const gaps = starts.slice(1, CLAIMS + 1).map((at, index) => (at - starts[index]) * 1_000)
  return `${median(gaps).toFixed(0)} µs (mean ${(gaps.reduce((sum, gap) => sum + gap) / gaps.length).toFixed(0)})`
}

async function keys(count) {
  const cases = [
    [true, 'active'],
    ...[true, false].flatMap((fair) => [
      [fair, 'paused'],
      [fair, 'rate limited'],
    ]),
  ]
  await withClient((hf) => claimCost(hf, { fair: true, others: 0 }))
  for (const [fair, kind] of cases) {
    const few = await withClient((hf) => claimCost(hf, { fair, kind, others: 1 }))
    const many = await withClient((hf) => claimCost(hf, { fair, kind, others: count - FEW_KEYS }))
    console.log(`${fair ? 'fair' : 'not fair'}, other keys ${kind}: ${FEW_KEYS + 1} keys ${few}, ${count} keys ${many}`)
  }
}

try {
  if (part !== 'keys') await withClient((hf) => backlog(hf, Number(size ?? 1_000_000)))
  if (part !== 'backlog') await keys(Number(size ?? 100_000))
} finally {
  await server?.stop()
  rmSync(folder, { recursive: true, force: true })
}
