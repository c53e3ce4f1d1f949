// The producer or the worker of the `media` scenario.
import { setTimeout as sleep } from 'node:timers/promises'
import { serveCommands } from '../command-process.mjs'
import compute from './handler.mjs'
import { randomInput, SIDES } from './sides.mjs'

const POLL_MS = 50
const DRAIN_MS = 120_000

const options = JSON.parse(process.argv[2])
const side = SIDES[options.side]
let client
let worker
let inputs
let ids
let completed = 0

function onError(error) {
  console.error(error)
  process.exit(1)
}

serveCommands({
  async openProducer() {
    client = await side.open(options)
  },
  async startWorker() {
    worker = await side.work(options, { onCompleted: () => (completed += 1), onError })
  },
  generate(length) {
    inputs = Array.from({ length }, () => randomInput(options))
  },
  async enqueue() {
    ids = []
    for (const input of inputs) ids.push(await client.add(input))
  },
  async drain(total) {
    const watchdog = setTimeout(() => onError(`${options.side} stalled after ${completed} of ${total} jobs`), DRAIN_MS)
    while (completed < total) await sleep(POLL_MS)
    clearTimeout(watchdog)
  },
  archive: () => worker.archive?.(),
  cpu() {
    const { user, system } = process.cpuUsage()
    return user + system
  },
  completed: () => client.completed(),
  /** Checks the first job, because the newest jobs are not archived. */
  hasRightResult: async () => compute(inputs[0]).equals(await client.result(ids[0])),
})
