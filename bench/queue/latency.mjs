// Measures the latency from the start of an enqueue to the start of its handler. The worker is idle and runs in this
// process. The producer runs in a child process.
import { Network } from '../fleet/network.mjs'
import { machineTime } from '../machine-time.mjs'
import { prove } from '../scenario/shared.mjs'
import { distribution } from '../summary.mjs'
import { Child } from './processes.mjs'
import { settled } from './work-until.mjs'

const WARM_UP = 50
/** Across a network, round trips outweigh cold code, so the warm-up only has to open the connections. */
const NETWORK_WARM_UP = 10
/** The pause after a job, in which its worker acknowledges it and becomes idle again. */
const PAUSE_ROUND_TRIPS = 4

/** With `rtt`, the producer and the worker both reach the store through a proxy that delays each round trip. */
export async function latency(module, options) {
  if (options.rtt === undefined) return measure(module, options, WARM_UP)
  const network = await Network.open(options.server, options.rtt)
  return measure(module, { ...options, url: network.url }, NETWORK_WARM_UP).finally(() => network.close())
}

async function measure(module, options, warmUp) {
  const pauseMs = 2 + PAUSE_ROUND_TRIPS * (options.rtt ?? 0)
  const queue = await module.open(options)
  let started = () => {}
  const worker = await queue.work(options.concurrency, async ({ at }) => {
    started(machineTime() - at)
  })
  await worker.start()
  const producer = await Child.start('producer', module.name, options)
  const times = []
  for (let index = 0; index < options.jobs + warmUp; index += 1) {
    const age = new Promise((resolve) => {
      started = resolve
    })
    producer.send({ type: 'add', index, wait: pauseMs + (index % 5) })
    times.push(await Promise.race([age, producer.failed]))
  }
  await producer.stop()
  await settled(queue)
  await worker.stop()
  prove('latency', times.length - (await queue.waiting()), options.jobs + warmUp)
  await queue.close()
  return distribution(times.slice(warmUp))
}
