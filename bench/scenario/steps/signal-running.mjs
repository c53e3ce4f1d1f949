// Time from the call of `hf.signal` until `ctx.waitFor` returns in a worker process, while the job is running a step.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout } from 'node:timers/promises'
import { distribution } from '../../summary.mjs'
import { machineTime, open, prove } from '../shared.mjs'

export { extra, unit } from '../latency.mjs'

export const defaults = { concurrency: 1, jobs: 200 }

export async function run(options) {
  const hf = await open(options)
  const worker = fork(new URL('./signal-receiver.mjs', import.meta.url), [JSON.stringify({ url: options.url })])
  const exited = once(worker, 'exit')
  try {
    const failure = exited.then(() => Promise.reject(new Error('the worker process exited')))
    return distribution(await Promise.race([measure(hf, worker, options.jobs), failure]))
  } finally {
    worker.kill('SIGKILL')
    await exited
    await hf.close()
  }
}

async function measure(hf, worker, count) {
  const latencies = []
  for (let index = 0; index < count; index += 1) {
    const [, { id }] = await Promise.all([once(worker, 'message'), hf.enqueue('busy', null)])
    // The delay varies, so that it cannot synchronize with a polling interval.
    await setTimeout(20 + ((index * 7) % 51))
    const sentAt = machineTime()
    const [[{ value, at }]] = await Promise.all([once(worker, 'message'), hf.signal(id, 'stop', index)])
    prove('signal', value, index)
    latencies.push(at - sentAt)
  }
  return latencies
}
