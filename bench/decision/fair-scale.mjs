// Measures whether flow control per key depends on the backlog or on the number of keys. Starts its own server.
// Needs a build: `node bench/decision/fair-scale.mjs STORE [backlog|keys] [SIZE] [CASE]`.
// - backlog: one key has SIZE waiting jobs (default 1,000,000). How soon does the job of a new key start?
// - keys: how long does a job take with 10 keys, and with SIZE keys (default 100,000) that are active or blocked?
//   The worker has one slot and the queue has a concurrency limit, so each job takes one ack-and-claim.
//   The first claims also index the new keys, so they are reported separately. CASE selects one case by its name.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { connect, handle } from '../holdfast.mjs'
import { SERVERS, STORES, usage } from '../options.mjs'
import { noop } from '../scenario/shared.mjs'

const [store, part, size, onlyCase] = process.argv.slice(2)
if (!Object.hasOwn(STORES, store)) usage(`the first argument is one of ${Object.keys(STORES).join(', ')}`)
const QUEUE = 'default'
const BATCH = 5_000
const NEW_KEYS = 20
const FEW_KEYS = 10
/** A claim on a SQL store indexes 250 keys, so 100,000 keys take 400 claims. */
const INDEXING_CLAIMS = Math.max(500, Math.ceil(Number(size ?? 0) / 200))
const STEADY_CLAIMS = 1_000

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

function describeGaps(times) {
  const gaps = times.slice(1).map((time, index) => time - times[index])
  const meanMs = (times.at(-1) - times[0]) / gaps.length
  return `median ${median(gaps).toFixed(2)} ms, mean ${meanMs.toFixed(2)} ms, max ${Math.max(...gaps).toFixed(1)} ms`
}

/** Describes the time between two starts, for the first claims of a worker and for the claims after them. */
async function claimCost(hf, { fair, kind, others }) {
  await hf.setPolicy(QUEUE, { fair })
  await OTHER_KEYS[kind](hf, others)
  await hf.setPolicy(QUEUE, { maxInFlight: 10 })
  const claims = INDEXING_CLAIMS + STEADY_CLAIMS
  await fill(hf, claims, (index) => `busy-${index % FEW_KEYS}`)
  await server?.analyze?.()
  const times = [performance.now()]
  await runUntil(hf, 1, () => times.push(performance.now()) > claims)
  const indexing = describeGaps(times.slice(0, INDEXING_CLAIMS + 1))
  return `indexing: ${indexing}; steady: ${describeGaps(times.slice(INDEXING_CLAIMS, claims + 1))}`
}

async function keys(count) {
  const cases = [
    [true, 'active'],
    ...[true, false].flatMap((fair) => [
      [fair, 'paused'],
      [fair, 'rate limited'],
    ]),
  ].map(([fair, kind]) => ({ fair, kind, name: `${fair ? 'fair' : 'not fair'}, ${kind}` }))
  const chosen = cases.filter(({ name }) => onlyCase === undefined || name === onlyCase)
  if (chosen.length === 0) usage(`the fourth argument is one of ${cases.map(({ name }) => `'${name}'`).join(', ')}`)
  await withClient((hf) => claimCost(hf, { fair: true, kind: 'active', others: 0 }))
  for (const { fair, kind, name } of chosen)
    for (const others of [1, count - FEW_KEYS])
      console.log(
        `${name}, ${FEW_KEYS + others} keys: ${await withClient((hf) => claimCost(hf, { fair, kind, others }))}`,
      )
}

try {
  if (part !== 'keys') await withClient((hf) => backlog(hf, Number(size ?? 1_000_000)))
  if (part !== 'backlog') await keys(Number(size ?? 100_000))
} finally {
  await server?.stop()
  rmSync(folder, { recursive: true, force: true })
}
