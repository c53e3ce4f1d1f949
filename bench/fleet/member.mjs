// One process of a fleet, which holds either the producer or many workers. Its parent calls `commands`.
import { setTimeout as sleep } from 'node:timers/promises'
import { SIDES } from './sides.mjs'

/** After its event loop was blocked, a worker does not rely on its peers for this long (see `claim-timer.ts`). */
const DISTRUST_MS = 60_000

process.env.HOLDFAST_LOG ??= 'error'
const options = JSON.parse(process.argv[2])
const side = SIDES[options.side](options)
const now = () => performance.timeOrigin + performance.now()
const pad = 'x'.repeat(options.payloadBytes)
const runs = []
let producer
let blockedAt = Number.NEGATIVE_INFINITY

async function handler({ id, dueAt, workMs }, scheduledFor) {
  const latency = now() - (dueAt ?? Number(scheduledFor))
  if (workMs > 0) await sleep(workMs)
  runs.push({ id, latency })
}

const withInput = ({ id, workMs, ...job }) => ({ ...job, input: { id, workMs, dueAt: now() + (job.delay ?? 0), pad } })

const commands = {
  async startWorkers(services) {
    const { startWorker } = await side
    // Clients that start at once in one process would use up each other's connection timeouts on a busy machine.
    for (const service of services) await startWorker(service, handler, () => (blockedAt = now()))
  },
  recover: () => sleep(Math.max(0, blockedAt + DISTRUST_MS - now())),
  async openProducer() {
    producer = await (await side).openProducer()
  },
  add: (job) => producer.add(withInput(job)),
  addMany: (jobs) => producer.addMany(jobs.map(withInput)),
  limit: (limit) => producer.limit(limit),
  schedule: (ids) => Promise.all(ids.map(producer.schedule)),
  async unschedule(ids) {
    for (const id of ids) await producer.unschedule(id)
  },
  report() {},
}

// Every reply carries the runs since the last reply. A command that fails ends this process, which fails the run.
process.on('message', async ({ id, command, argument }) => {
  await commands[command](argument)
  process.send({ id, runs: runs.splice(0) })
})
process.on('disconnect', () => process.exit())
