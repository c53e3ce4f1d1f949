// One client on an empty namespace, with the helpers that the scenes share.
import { execFile } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'

const CONCURRENCY = 50
const POLL_MS = 20
/** Reading the store is part of a measurement if the scene has no other sign of its end. */
const STORE_POLL_MS = 100
const LIMIT_MS = 120_000

export const times = (length, make) => Array.from({ length }, (_, index) => make(index))

export async function until(isDone, everyMs = POLL_MS) {
  const endsAt = performance.now() + LIMIT_MS
  while (!(await isDone())) {
    if (performance.now() > endsAt) throw new Error(`the scene did not finish: ${isDone}`)
    await sleep(everyMs)
  }
}

export const untilStored = (isDone) => until(isDone, STORE_POLL_MS)

/** Makes `count` calls, as many concurrent requests of an application would. */
export async function burst(count, call) {
  let next = 0
  const caller = async () => {
    while (next < count) await call(next++)
  }
  await Promise.all(times(CONCURRENCY, caller))
}

export async function openStage({ checkout, holdfast, machines, load, url, namespace }) {
  const { connect, defineJob, handle, PermanentError } = holdfast
  const hf = await connect(url, { namespace, topics: { orders: { partitions: 8 } } })
  const job = defineJob('job')
  const flow = defineJob('flow', { workflow: true })
  let dashboard

  const fill = (count, definition = job, options = {}) =>
    hf.enqueueMany(times(count, (index) => ({ job: definition, input: { index }, options })))

  async function work(...handlers) {
    let completedCount = 0
    const worker = await hf.worker({ concurrency: CONCURRENCY, handlers })
    worker.on('completed', () => {
      completedCount += 1
    })
    return { worker, completed: (count) => until(() => completedCount >= count) }
  }

  /** Leaves `count` jobs in a finished state. */
  async function finish(count, state) {
    await fill(count)
    const run = () => (state === 'dlq' ? Promise.reject(new PermanentError('failed')) : 1)
    await hf.runUntilEmpty({ concurrency: CONCURRENCY, handlers: [handle(job, run)] })
  }

  /** Starts `count` workflows, and returns once all of them are suspended in `wait`. */
  async function suspend(count, waitingFor, wait) {
    const { completed } = await work(handle(flow, (_input, ctx) => wait(ctx)))
    const jobs = await fill(count, flow)
    await untilStored(async () => (await hf.count({ waitingFor })) === count)
    return { jobs, completed }
  }

  function cli(args, input = '') {
    const all = [join(checkout, 'dist/src/cli/main.js'), ...args.split(' '), '--url', url, '--namespace', namespace]
    const running = promisify(execFile)(process.execPath, [...all, '--json'], { maxBuffer: 2 ** 28 })
    running.child.stdin.end(input)
    return running
  }

  async function http(path, body) {
    dashboard ??= hf.dashboard({
      authorize: () => ({ can: ['enqueue', 'signal', 'cancel', 'retry', 'replay', 'remove'] }),
    })
    const headers = { 'content-type': 'application/json', 'x-holdfast': '1', 'sec-fetch-site': 'same-origin' }
    const post = body && { method: 'POST', headers, body: JSON.stringify(body) }
    const response = await dashboard(new Request(`http://localhost/api/${path}`, post))
    if (!response.ok) throw new Error(`${path}: ${await response.text()}`)
    return response.json()
  }

  async function operation(action, filter) {
    const request = { requestId: randomUUID(), action, filter, asOf: Date.now(), expect: null, overMs: 0 }
    const { id } = await http('operations', request)
    const hasEnded = ({ state }) => state !== 'waiting' && state !== 'running'
    await untilStored(() => http(`operations/${encodeURIComponent(id)}`).then(hasEnded))
  }

  return { ...holdfast, machines, load, hf, job, flow, fill, work, finish, suspend, cli, http, operation }
}
