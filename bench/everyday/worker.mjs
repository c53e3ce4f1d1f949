// The measured process of the `everyday` scenario. Its parent calls the commands at the end of this file.
import { readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { serveCommands } from '../command-process.mjs'
import { machineTime } from '../machine-time.mjs'
import { clientCpuMicroseconds } from '../process-cpu.mjs'
import { quantile } from '../summary.mjs'
import { enqueueAtRate, fill, orderOf, orders, WARM_UP_JOBS } from './input.mjs'
import { SIDES } from './sides.mjs'

const HANDLER_MS = 5
const REST_MS = 1_000
const STALL_MS = 60_000
const MB = 2 ** 20

const options = JSON.parse(process.argv[2])
const { side, store, mode, quiet, jobs, rate, seconds, settle = seconds, payloadBytes } = options
const latencies = []
let queue
let cpuAtStart
let enqueued = 0
let handled = 0
let onAllHandled = () => {}

async function handler({ items, sentAt }, report) {
  if (sentAt !== undefined) latencies.push(machineTime() - sentAt)
  await sleep(HANDLER_MS)
  if (!quiet) await report?.()
  handled += 1
  if (handled === enqueued) onAllHandled()
  return { count: items.length }
}

/** Calls `start`, and waits until `count` more handlers have run. Fails if the worker stops making progress. */
async function handleAll(count, start) {
  enqueued += count
  let watchdog
  const all = new Promise((resolve, reject) => {
    onAllHandled = resolve
    let seen = handled
    watchdog = setInterval(() => {
      if (seen === handled) reject(new Error(`${side} stalled after ${handled} of ${enqueued} jobs`))
      seen = handled
    }, STALL_MS)
  })
  await Promise.all([all, start?.()])
  clearInterval(watchdog)
}

async function warmUp() {
  await queue.start(handler)
  await handleAll(WARM_UP_JOBS, async () => {
    for (let index = 0; index < WARM_UP_JOBS; index += 1) await queue.add(orderOf(payloadBytes))
  })
  await sleep(REST_MS)
}

/** Each mode prepares a run, and returns the part to measure. */
const MODES = {
  async backlog() {
    // The parent has filled any other store.
    if (store === 'memory') await fill(queue, options)
    return () => handleAll(jobs, () => queue.start(handler))
  },
  async steady() {
    await warmUp()
    const inputs = orders(jobs, payloadBytes)
    return () => handleAll(jobs, () => enqueueAtRate(queue, inputs, rate))
  },
  life: () => MODES.backlog(),
  async warm() {
    await queue.start(handler)
    return () => handleAll(jobs, queue.resume)
  },
  async separate() {
    await queue.start(handler)
    return () => handleAll(jobs)
  },
  async idle() {
    await warmUp()
    return () => sleep(seconds * 1_000)
  },
}

/** On Linux, `maxRSS` starts at the parent's value, which includes filling the queue. */
function peakKilobytes() {
  if (process.platform !== 'linux') return process.resourceUsage().maxRSS
  return Number(/VmHWM:\s*(\d+)/.exec(readFileSync('/proc/self/status', 'utf8'))[1])
}

let measuredPart
const commands = {
  async prepare() {
    queue = await SIDES[side].open(options)
    measuredPart = await MODES[mode]()
  },
  /** Handles the warm-up jobs of a separate producer. */
  async warmUp() {
    await handleAll(WARM_UP_JOBS + rate * settle)
    await sleep(REST_MS)
    latencies.length = 0
  },
  async run() {
    cpuAtStart = clientCpuMicroseconds()
    const startedAt = performance.now()
    await measuredPart()
    return { elapsed: performance.now() - startedAt }
  },
  archive: () => queue.archive?.(),
  archiveAll: () => queue.archiveAll?.(),
  usage() {
    const cpu = clientCpuMicroseconds() - cpuAtStart
    const latency = latencies.length > 0 && { p50: quantile(latencies, 0.5), p99: quantile(latencies, 0.99) }
    return { cpu, rss: process.memoryUsage.rss() / MB, peakRss: peakKilobytes() / 1_024, ...latency }
  },
  counts: async () => ({ completed: await queue.completed(enqueued), enqueued, handled }),
}

serveCommands(commands)
