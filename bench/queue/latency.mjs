// Measures the latency from the start of an enqueue to the start of its handler. The worker is idle and runs in this
// process. The producer runs in a child process.
import { machineTime, prove } from '../scenario/shared.mjs'
import { distribution } from '../summary.mjs'
import { Child } from './processes.mjs'

const WARM_UP = 50

export async function latency(module, options) {
  const queue = await module.open(options)
  let started = () => {}
  const worker = await queue.work(options.concurrency, async ({ at }) => {
    started(machineTime() - at)
  })
  await worker.start()
  const producer = await Child.start('producer', module.name, options)
  const times = []
  for (let index = 0; index < options.jobs + WARM_UP; index += 1) {
    const age = new Promise((resolve) => {
      started = resolve
    })
    producer.send({ type: 'add', index, wait: 2 + (index % 5) })
    times.push(await Promise.race([age, producer.failed]))
  }
  await producer.stop()
  await worker.stop()
  prove('latency', times.length - (await queue.waiting()), options.jobs + WARM_UP)
  await queue.close()
  return distribution(times.slice(WARM_UP))
}
