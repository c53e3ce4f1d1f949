// The commands of one member of a fleet, which holds either the producer or many workers.
import { orderOf } from '../everyday/input.mjs'
import { SIDES } from './sides.mjs'

/** After its event loop was blocked, a worker does not rely on its peers for this long (see `claim-timer.ts`). */
const DISTRUST_MS = 60_000
const EVERYDAY_BYTES = 3_000

/** Returns a function that runs a command, and resolves with the job runs since the last command. */
export function commandRunner(options, { now, sleep, connect }) {
  const side = SIDES[options.side](options, connect)
  const pad = 'x'.repeat(options.payloadBytes)
  const runs = []
  let producer
  let blockedAt = Number.NEGATIVE_INFINITY

  async function handler({ id, dueAt, workMs, items }, scheduledFor, report) {
    const latency = now() - (dueAt ?? Number(scheduledFor))
    if (workMs > 0) await sleep(workMs)
    if (items !== undefined) await report()
    runs.push({ id, latency })
    return items && { count: items.length }
  }

  const withInput = ({ id, workMs, isEveryday, flags, ...job }) => {
    const payload = isEveryday ? orderOf(EVERYDAY_BYTES) : { pad }
    return { ...job, input: { id, workMs, dueAt: now() + (job.delay ?? 0), ...flags, ...payload } }
  }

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
    async addInTurn(jobs) {
      for (const job of jobs) await commands.add(job)
    },
    archive: () => producer.archive?.(),
    limit: (limit) => producer.limit(limit),
    schedule: (ids) => Promise.all(ids.map(producer.schedule)),
    async unschedule(ids) {
      for (const id of ids) await producer.unschedule(id)
    },
    report() {},
  }

  return async (command, argument) => {
    await commands[command](argument)
    return runs.splice(0)
  }
}
