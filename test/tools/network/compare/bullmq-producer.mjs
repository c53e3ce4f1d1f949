// The BullMQ counterpart of a directed case's producer.
import { randomUUID } from 'node:crypto'
import { Queue } from 'bullmq'
import { readSettings, report, serve } from '../hosts/program.mjs'

const { connection, intervalMs } = readSettings()
const queue = new Queue('mail', { connection }).on('error', () => {})
await queue.waitUntilReady()

// BullMQ's own ids are counters, which a new primary would assign again.
const enqueue = () =>
  queue.add('mail', null, { jobId: randomUUID() }).then(
    ({ id }) => report('answer', { id }),
    ({ message }) => report('answer', { error: message }),
  )
let producing
serve({
  produce() {
    producing = setInterval(enqueue, intervalMs)
  },
  stop: () => clearInterval(producing),
})
