// Shared scenario helpers: a client, payloads of a given size, and the check that every job ran.
import { connect, defineJob } from '../holdfast.mjs'

export const noop = defineJob('noop')

export function open({ url, keepCompleted, namespace }) {
  return connect(url, { keepCompleted, namespace })
}

/** An input whose JSON is `bytes` long. */
export function inputOf(bytes, index) {
  const empty = JSON.stringify({ index, pad: '' }).length
  return { index, pad: 'x'.repeat(Math.max(0, bytes - empty)) }
}

export function inputs(from, count, payloadBytes) {
  return Array.from({ length: count }, (_, index) => inputOf(payloadBytes, from + index))
}

export async function fill(hf, count, payloadBytes, job = noop) {
  const batch = 5_000
  for (let from = 0; from < count; from += batch) {
    const size = Math.min(batch, count - from)
    await hf.enqueueMany(inputs(from, size, payloadBytes).map((input) => ({ job, input })))
  }
}

export function prove(what, done, expected) {
  if (done !== expected) throw new Error(`${what}: ${done} of ${expected} jobs were done`)
}

export const perSecond = (count, ms) => (count / ms) * 1_000

/** Runs `body` and returns the cost per job: client and server CPU in microseconds, and other server figures. */
export async function measured({ server, jobs }, body) {
  const costs = await server?.watch()
  const before = process.cpuUsage()
  await body()
  const { user, system } = process.cpuUsage(before)
  return { nodeCpu: (user + system) / jobs, ...(await costs?.(jobs)) }
}

/** The throughput of `body` and its cost per job. */
export async function timed(options, body) {
  let elapsed = 0
  const extra = await measured(options, async () => {
    const startedAt = performance.now()
    await body()
    elapsed = performance.now() - startedAt
  })
  return { value: perSecond(options.jobs, elapsed), extra }
}

/** The units of the figures that `measured` returns. Each store reports only some of them. */
export const costs = {
  nodeCpu: { name: 'µs of Node CPU/job', higherIsBetter: false },
  serverCpu: { name: 'µs of server CPU/job', higherIsBetter: false },
  walBytes: { name: 'bytes of write-ahead log/job', higherIsBetter: false },
  slowScripts: { name: 'scripts over 5 ms per run' },
}
