// The producer of the `everyday` modes that enqueue from another process. Its parent calls these commands.
import { serveCommands } from '../command-process.mjs'
import { clientCpuMicroseconds } from '../process-cpu.mjs'
import { enqueueAtRate, enqueueInBatches, orders, WARM_UP_JOBS } from './input.mjs'
import { SIDES } from './sides.mjs'

const options = JSON.parse(process.argv[2])
const { side, mode, jobs, rate, seconds, settle = seconds, payloadBytes } = options
const inputs = orders(jobs, payloadBytes)
let queue
let cpuAtStart

const commands = {
  async prepare() {
    queue = await SIDES[side].open(options)
  },
  async warmUp() {
    for (const input of orders(WARM_UP_JOBS, payloadBytes)) await queue.add(input)
    // V8 shrinks its heaps during the first 25 s, which costs as much as many jobs. Waiting for that without jobs
    // would let idle connections close.
    await enqueueAtRate(queue, orders(rate * settle, payloadBytes), rate)
  },
  async run() {
    cpuAtStart = clientCpuMicroseconds()
    await (mode === 'life' ? enqueueInBatches(queue, inputs) : enqueueAtRate(queue, inputs, rate))
  },
  usage() {
    return { cpu: clientCpuMicroseconds() - cpuAtStart }
  },
}

serveCommands(commands)
