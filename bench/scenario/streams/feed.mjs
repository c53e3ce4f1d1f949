// Measures the cost of the job feed by running `process` without it, with outcomes only, and with all changes, each in
// its own namespace. Timing ends when all events are readable.
import { connect, handle } from '../../holdfast.mjs'
import { fill, noop, prove, timed } from '../shared.mjs'

export const unit = { name: 'jobs/s with the feed of finished jobs', higherIsBetter: true }
export const defaults = {
  concurrency: 100,
  jobs: { memory: 50_000, sqlite: 20_000, redis: 50_000, postgres: 20_000 },
  runs: 3,
}
export const extra = {
  off: { name: 'jobs/s without the feed', higherIsBetter: true },
  endsOfOff: { name: '× the throughput without the feed, for finished jobs only', higherIsBetter: true },
  allOfOff: { name: '× the throughput without the feed, for all changes', higherIsBetter: true },
  offCpu: { name: 'µs of CPU/job without the feed, Node and server', higherIsBetter: false },
  endsCpu: { name: 'µs of CPU/job with the feed of finished jobs, Node and server', higherIsBetter: false },
}
const EVENTS_PER_JOB = { off: 0, ends: 1, all: 3 }

const eventsIn = async (hf) =>
  (await hf.streams()).flatMap(({ partitions }) => partitions).reduce((sum, { end }) => sum + end, 0)

async function processWith(changes, options) {
  const { url, keepCompleted, jobs, payloadBytes, concurrency } = options
  const hf = await connect(url, { keepCompleted, namespace: changes, feed: changes !== 'off' && { changes } })
  await fill(hf, jobs, payloadBytes)
  await eventsIn(hf)
  let done = 0
  const count = handle(noop, async () => {
    done += 1
  })
  const { value, extra } = await timed(options, async () => {
    await hf.runUntilEmpty({ handlers: [count], concurrency })
    // A job that is released and claimed again has more events.
    const least = jobs * EVENTS_PER_JOB[changes]
    prove('feed', Math.min(await eventsIn(hf), least), least)
  })
  prove('feed', done, jobs)
  await hf.close()
  return { rate: value, cpu: extra.nodeCpu + (extra.serverCpu ?? 0) }
}

export async function run(options) {
  const off = await processWith('off', options)
  const ends = await processWith('ends', options)
  const all = await processWith('all', options)
  const shares = { endsOfOff: ends.rate / off.rate, allOfOff: all.rate / off.rate }
  return { value: ends.rate, extra: { off: off.rate, ...shares, offCpu: off.cpu, endsCpu: ends.cpu } }
}
