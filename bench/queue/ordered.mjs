// Runs the `ordered` scenario on a peer without topics. Each partition is a separate queue with a single-slot worker.
import { ONE_OF } from '../scenario/ordered.mjs'
import { perSecond, prove } from '../scenario/shared.mjs'
import { fill, settled } from './work-until.mjs'

async function rateOf(module, partitions, options) {
  const each = Math.ceil(options.jobs / partitions)
  const jobs = each * partitions
  const names = Array.from({ length: partitions }, (_, index) => `ordered-${partitions}-${index}`)
  const client = partitions > 1 ? module.clientOf(options) : undefined
  const queues = await Promise.all(names.map((name) => module.open({ ...options, name, client })))
  await Promise.all(queues.map((queue) => fill(queue, each, options.payloadBytes)))
  let done = 0
  let reached = () => {}
  const all = new Promise((resolve) => {
    reached = resolve
  })
  const count = async () => {
    done += 1
    if (done === jobs) reached(performance.now())
  }
  const workers = await Promise.all(queues.map((queue) => queue.work(1, count)))
  const startedAt = performance.now()
  for (const worker of workers) worker.start()
  const elapsed = (await all) - startedAt
  await Promise.all(queues.map(settled))
  await Promise.all(workers.map((worker) => worker.stop()))
  prove('ordered', done, jobs)
  await Promise.all(queues.map((queue) => queue.close()))
  client?.destroy()
  return perSecond(jobs, elapsed)
}

export async function ordered(module, options) {
  const value = await rateOf(module, options.partitions, options)
  const one = await rateOf(module, 1, { ...options, jobs: Math.ceil(options.jobs / ONE_OF) })
  return { value, extra: { one } }
}
