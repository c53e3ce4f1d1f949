// Watches a job that runs in another process, for the live output scenarios.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { defineJob } from '../../holdfast.mjs'
import { inputOf, machineTime, prove } from '../shared.mjs'

const tokens = defineJob('tokens')

/** Runs one job that emits `jobs` values. Returns the latency of each value at each viewer, in milliseconds. */
export async function watchJob(hf, { url, jobs: count, payloadBytes }, viewers) {
  // Completed jobs are retained, so that the viewers can read the last values.
  const worker = fork(new URL('./emitter.mjs', import.meta.url), [JSON.stringify({ url, keepCompleted: '1h' })])
  const exited = once(worker, 'exit')
  const latencies = []
  let connected = 0
  const view = async (id) => {
    let next = 0
    for await (const { value } of hf.watch(id)) {
      if (value.index === -1) {
        connected += 1
        if (connected === viewers) worker.send('start')
        continue
      }
      latencies.push(machineTime() - value.at)
      prove('live output', value.index, next)
      next += 1
    }
    prove('live output', next, count)
  }
  const watchAll = async () => {
    await once(worker, 'message')
    const { id } = await hf.enqueue(tokens, { count, pad: inputOf(payloadBytes, 0).pad })
    await Promise.all(Array.from({ length: viewers }, () => view(id)))
  }
  try {
    await Promise.race([watchAll(), exited.then(() => Promise.reject(new Error('the worker process exited')))])
    return latencies
  } finally {
    worker.kill('SIGKILL')
    await exited
  }
}
