// With many schedules, measures how late due handlers start, and the store calls of a worker while none is due.
import { openBackend } from '../../dist/src/backends/open.js'
import { connectWith } from '../../dist/src/client/client.js'
import { systemClock, systemTimers } from '../../dist/src/core/clock.js'
import { systemRandom } from '../../dist/src/core/random.js'
import { defineJob, handle } from '../holdfast.mjs'
import { perSecond, prove } from './shared.mjs'

export const unit = { name: 'ms late p99', higherIsBetter: false }
/** In this scenario, `jobs` is the number of schedules. */
const SCHEDULES = { memory: 10_000, sqlite: 10_000, redis: 10_000, postgres: 10_000 }
export const defaults = { concurrency: 10, jobs: SCHEDULES, rate: 100, seconds: 20, runs: 1, warmUp: false }
export const extra = {
  p50: { name: 'ms late p50', higherIsBetter: false },
  idleCalls: { name: 'store calls/s per worker while no schedule is due', higherIsBetter: false },
}

const AT_ONCE = 100
/** The maximum time for which an idle worker is observed, and the margin around it. */
const IDLE_MS = 10_000
const MARGIN_MS = 5_000

const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, Math.max(0, ms)))
const tick = defineJob('tick')

/** A client that reports every store call. */
async function open({ url, keepCompleted }, onCall) {
  const platform = { clock: systemClock, random: systemRandom, warn: () => {}, openDeadlineMs: 10_000 }
  const backend = await openBackend(url, { ...platform, namespace: 'default' })
  const { call } = backend
  backend.call = (...args) => {
    onCall()
    return call.apply(backend, args)
  }
  return connectWith({ ...platform, timers: systemTimers, backend, options: { keepCompleted } })
}

async function createAll(hf, { jobs: count, rate }, firstAt, name = 's') {
  const every = Math.round((count / rate) * 1_000)
  for (let from = 0; from < count; from += AT_ONCE) {
    const some = Array.from({ length: Math.min(AT_ONCE, count - from) }, (_, index) => from + index)
    const startOf = (index) => new Date(firstAt + Math.floor((index * 1_000) / rate))
    await Promise.all(
      some.map((index) => hf.schedule(`${name}${index}`, tick, index, { every, startAt: startOf(index) })),
    )
  }
}

/** Estimates the time to create all schedules from a few temporary ones. */
async function estimateCreationMs(hf, options) {
  const some = { ...options, jobs: Math.min(options.jobs, 2 * AT_ONCE) }
  const startedAt = performance.now()
  await createAll(hf, some, Date.now() + 3_600_000, 'probe')
  const eachMs = (performance.now() - startedAt) / some.jobs
  await Promise.all(Array.from({ length: some.jobs }, (_, index) => hf.unschedule(`probe${index}`)))
  return eachMs * options.jobs
}

export async function run(options) {
  let calls = 0
  const hf = await open(options, () => {
    calls += 1
  })
  const observeMs = Math.min(IDLE_MS, Math.max(1_000, options.seconds * 500))
  const firstAt = Date.now() + 1.5 * (await estimateCreationMs(hf, options)) + observeMs + MARGIN_MS
  await createAll(hf, options, firstAt)
  const late = []
  const worker = await hf.worker({
    handlers: [handle(tick, (_, { scheduledFor }) => void late.push(Date.now() - scheduledFor.getTime()))],
    concurrency: options.concurrency,
  })
  const idleMs = Math.min(observeMs, firstAt - Date.now() - MARGIN_MS / 2)
  if (idleMs < 1_000) throw new Error('schedules: creation was too slow, leaving under 1 s to measure idle calls')
  await sleep(1_000)
  const before = calls
  await sleep(idleMs)
  const idleCalls = perSecond(calls - before, idleMs)
  await sleep(firstAt + options.seconds * 1_000 - Date.now())
  const due = options.rate * options.seconds
  const until = Date.now() + 10_000
  while (late.length < due && Date.now() < until) await sleep(50)
  await worker.stop()
  await hf.close()
  prove('schedules', Math.min(late.length, due), due)
  late.sort((a, b) => a - b)
  const at = (share) => late[Math.floor(late.length * share)]
  return { value: at(0.99), extra: { p50: at(0.5), idleCalls } }
}
