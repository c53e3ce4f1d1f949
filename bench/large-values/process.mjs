// A producer or a worker of the benchmark. It runs the commands that run.mjs sends.
import { randomBytes } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { S3Client } from '@aws-sdk/client-s3'
import { fileBlobs, s3Blobs } from '../../dist/src/integrations/blobs/blobs.js'
import { clientOptions } from '../../scripts/seaweedfs.mjs'
import { connect, defineJob, handle } from '../holdfast.mjs'
import { machineTime } from '../machine-time.mjs'
import { BUCKET } from './s3.mjs'

const [url, folder, s3Port] = process.argv.slice(2)
const PHOTO = randomBytes(8 * 1024 * 1024)
const STALLED_MS = 30_000
const BLOBS = {
  fileBlobs: fileBlobs(folder),
  s3Blobs: s3Blobs({ client: new S3Client(clientOptions(s3Port)), bucket: BUCKET }),
}
const jobOf = (queue) => defineJob(queue, { queue })

let hf
let latencies
let lastStartAt

const COMMANDS = {
  async open(setup) {
    hf = await connect(url, { keepCompleted: '1m', ...(setup in BLOBS ? { blobs: BLOBS[setup] } : {}) })
  },
  async work(queues) {
    latencies = Object.fromEntries(queues.map((queue) => [queue, []]))
    lastStartAt = machineTime()
    const handlers = queues.map((queue) =>
      handle(jobOf(queue), async ({ at, photo }) => {
        if (queue === 'large' && photo.length !== PHOTO.length) throw new Error('the input is incomplete')
        lastStartAt = machineTime()
        latencies[queue].push(lastStartAt - at)
      }),
    )
    await hf.worker({ handlers, concurrency: 20 })
  },
  /** Enqueues on a fixed schedule without waiting for replies, so that a stall counts for every job that it delays. */
  async produce(queues, count, seconds) {
    const [jobs, start, pending] = [queues.map(jobOf), machineTime(), []]
    for (let index = 0; index < count; index += 1) {
      const wait = start + (index * seconds * 1_000) / count - machineTime()
      if (wait > 0) await sleep(wait)
      const input = { at: machineTime(), photo: queues.includes('large') ? PHOTO : null }
      pending.push(hf.enqueue(jobs[index % jobs.length], input))
    }
    await Promise.all(pending)
  },
  async collect(count) {
    const started = () => Object.values(latencies).reduce((sum, { length }) => sum + length, 0)
    while (started() < count && machineTime() - lastStartAt < STALLED_MS) await sleep(50)
    return latencies
  },
  close: () => hf.close(),
}

process.on('message', async ([name, ...args]) => process.send((await COMMANDS[name](...args)) ?? {}))
process.on('disconnect', () => process.exit())
process.send({})
