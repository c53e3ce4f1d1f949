// Measures how fast the workers of one library drain a backlog across a network.
import { readFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { times } from '../fleet/fleet.mjs'
import { REAL_HOST } from '../fleet/host.mjs'
import { Network } from '../fleet/network.mjs'
import { machineTime } from '../machine-time.mjs'
import { SIDES } from './sides.mjs'

const PROCESSES = 4
const SLOTS = 6
const WORK_MS = 50
/** A named queue of Graphile Worker has one job at a time, which is prefetched, running or being acknowledged. */
const KEYS_PER_SLOT = 4
const BATCH = 1_000
/** The first workers already run jobs while the others start. */
const START_MS = 1_000
const SETTLE_MS = 200

/** Unlike `os.cpus()`, /proc/stat includes the time that the kernel spends on network packets. */
function readCpu() {
  const ticks = readFileSync('/proc/stat', 'utf8').match(/\d+/g).map(Number)
  const [user, nice, system, idle, ioWait, irq, softIrq, stolen] = ticks
  return { at: machineTime(), busy: user + nice + system + irq + softIrq + stolen, idle: idle + ioWait }
}

/** Returns when the period began and ended, and the busy share of all cores. */
async function observe(ms) {
  const before = readCpu()
  await sleep(ms)
  const after = readCpu()
  const busy = after.busy - before.busy
  return { from: before.at, to: after.at, cpu: busy / (busy + after.idle - before.idle) }
}

async function fill(producer, jobs, keys) {
  const inputs = times(jobs, (id) => ({ id, key: `key-${id % keys}` }))
  while (inputs.length > 0) await producer.addMany(inputs.splice(0, BATCH))
}

export class Drain {
  #runs = []

  constructor(side, server) {
    const program = new URL('./member.mjs', import.meta.url)
    this.side = SIDES[side]
    this.server = server
    this.members = times(PROCESSES, () => REAL_HOST.startMember({ side }, (run) => this.#runs.push(run), program))
  }

  /** Returns the throughput and the CPU use at each of the ascending `rtts`, for new workers on an empty store. */
  async measure({ kind, workers, rtts, warmUpMs, periodMs }) {
    const { side, server, members } = this
    const options = { ...side.kinds[kind], slots: SLOTS, workMs: WORK_MS }
    const keys = workers * SLOTS * KEYS_PER_SLOT
    const totalMs = START_MS + warmUpMs + rtts.length * (SETTLE_MS + periodMs)
    const jobs = workers * SLOTS * Math.ceil(totalMs / WORK_MS) + keys

    await server.clear()
    const producer = await side.openProducer({ ...options, url: server.url })
    await fill(producer, jobs, keys)
    await server.analyze?.()

    const network = await Network.open(server, rtts[0])
    const start = (index) => members[index % PROCESSES].call('startWorker', { ...options, url: network.url })
    await Promise.all(times(workers, start))
    await sleep(warmUpMs)
    const periods = []
    for (const rtt of rtts) {
      network.rtt = rtt
      await sleep(SETTLE_MS)
      periods.push(await observe(periodMs))
    }
    await Promise.all(members.map((member) => member.call('stopWorkers')))
    network.close()

    const runs = this.#runs.splice(0).filter(({ at }) => at < periods.at(-1).to)
    const completed = await producer.completed(jobs)
    await producer.close()
    const name = `${side.label}, ${kind}, ${workers} workers`
    if (runs.length > jobs - keys) throw new Error(`${name}: the backlog of ${jobs} jobs ran out`)
    if (new Set(runs.map(({ id }) => id)).size < runs.length) throw new Error(`${name}: a job ran twice`)
    if (completed < runs.length) throw new Error(`${name}: ${runs.length} jobs ran, but only ${completed} completed`)
    return periods.map(({ from, to, cpu }) => ({
      throughput: (1_000 * runs.filter(({ at }) => at >= from && at < to).length) / (to - from),
      cpu,
    }))
  }

  stop() {
    return Promise.all(this.members.map((member) => member.stop()))
  }
}
