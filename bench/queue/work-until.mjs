// Helpers that fill a queue, run a worker in this process for a number of jobs, and wait until the queue is empty.
import { inputs } from '../scenario/shared.mjs'

const BATCH = 1_000
const SETTLE_MS = 5_000

export async function fill(queue, count, payloadBytes) {
  for (let from = 0; from < count; from += BATCH) {
    await queue.addMany(inputs(from, Math.min(BATCH, count - from), payloadBytes))
  }
}

/** Waits for the `goal`-th handler of a new worker. Returns the time since its start. */
export async function workUntil(queue, concurrency, goal) {
  let done = 0
  let reached = () => {}
  const enough = new Promise((resolve) => {
    reached = resolve
  })
  const worker = await queue.work(concurrency, async () => {
    done += 1
    if (done === goal) reached(performance.now())
  })
  const startedAt = performance.now()
  await worker.start()
  const endedAt = await enough
  return { worker, elapsed: endedAt - startedAt, done: () => done }
}

/** A worker that stops right after the last handler may release that job instead of completing it. */
export async function settled(queue) {
  const deadline = performance.now() + SETTLE_MS
  while ((await queue.waiting()) > 0 && performance.now() < deadline) {
    await new Promise((resolve) => setTimeout(resolve, 50))
  }
}
