// The whole life of compute jobs with large inputs that do not compress: enqueue, run, ack and archive. The main figure
// is the CPU time of the producer, the worker and Redis, including the handler's 10 ms.
import { startProcess } from '../command-process.mjs'
import { defaults as computeDefaults, peerOf as computePeerOf } from './compute.mjs'
import { costs, prove } from './shared.mjs'

export { sharedOptions } from './compute.mjs'

const PROGRAM = new URL('../compute/media-process.mjs', import.meta.url)

export const unit = { name: 'ms CPU/job', higherIsBetter: false }
/** The newest 40 jobs stay out of the archive, so a shorter warm-up would barely run the archive's code. */
export const defaults = { ...computeDefaults, jobs: 200, warmup: 200, payloadBytes: 800_000 }
export const extra = costs

async function measure({ server, jobs, warmup }, producer, worker) {
  const nodeCpu = async () => (await producer.call('cpu')) + (await worker.call('cpu'))
  let total = 0
  async function costOf(count) {
    total += count
    await producer.call('generate', count)
    const serverCosts = await server.watch()
    const before = await nodeCpu()
    await producer.call('enqueue')
    await worker.call('drain', total)
    await worker.call('archive')
    return { nodeCpu: ((await nodeCpu()) - before) / count, ...(await serverCosts(count)) }
  }
  await Promise.all([producer.call('openProducer'), worker.call('startWorker')])
  await costOf(warmup)
  const cost = await costOf(jobs)
  prove('media', await producer.call('completed'), total)
  if (!(await producer.call('hasRightResult'))) throw new Error('media: a job has a wrong result')
  return { value: (cost.nodeCpu + cost.serverCpu) / 1_000, extra: cost }
}

export function run(options, side = 'holdfast') {
  const start = () => startProcess(PROGRAM, { ...options, side })
  const [producer, worker] = [start(), start()]
  return measure(options, producer, worker).finally(producer.stop).finally(worker.stop)
}

export const peerOf = async (name) => ({ ...(await computePeerOf(name)), run: (options) => run(options, name) })
