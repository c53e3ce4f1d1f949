// A producer and a worker on one queue, for timed scenarios. The producer either saturates the worker or enqueues at a
// fixed rate. Counts enqueued and finished jobs, and measures the latency from enqueue to handler start.
import { inputs } from '../scenario/shared.mjs'

const BATCH = 1_000
const LOW = 5_000
const TICK_MS = 50
const POLL_MS = 5

const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms))

export class Flow {
  added = 0
  done = 0
  ages = []
  #queue
  #worker
  #payloadBytes
  #producing = null
  #isProducing = false

  static async start(queue, { concurrency, payloadBytes }) {
    const flow = new Flow()
    flow.#queue = queue
    flow.#payloadBytes = payloadBytes
    flow.#worker = await queue.work(concurrency, async ({ at }) => {
      flow.done += 1
      flow.ages.push(performance.now() - at)
    })
    await flow.#worker.start()
    return flow
  }

  /** The latencies since the last call, in milliseconds. */
  takeAges() {
    const ages = this.ages
    this.ages = []
    return ages
  }

  /** Keeps about 5,000 jobs waiting, so that the worker is never idle. */
  saturate() {
    this.#produce(async () => {
      if (this.added - this.done < LOW) await this.#add(BATCH)
      else await sleep(POLL_MS)
    })
  }

  /** Enqueues `perSecond` jobs per second in 20 batches, and catches up if it falls behind. */
  pace(perSecond) {
    const startedAt = performance.now()
    let sent = 0
    this.#produce(async () => {
      const due = Math.floor(((performance.now() - startedAt) / 1_000) * perSecond)
      const count = Math.min(BATCH, due - sent)
      if (count <= 0) return sleep(TICK_MS)
      sent += count
      await this.#add(count)
      if (sent >= due) await sleep(TICK_MS)
    })
  }

  /** Resolves when the producer has stopped. */
  async pause() {
    this.#isProducing = false
    await this.#producing
    this.#producing = null
  }

  /** Stops the producer, waits for all jobs to finish, and stops the worker. */
  async drain(deadlineMs) {
    await this.pause()
    const deadline = performance.now() + deadlineMs
    while (this.done < this.added && performance.now() < deadline) await sleep(POLL_MS)
    await this.#worker.stop()
  }

  #produce(step) {
    if (this.#producing !== null) throw new Error('this flow is already producing')
    this.#isProducing = true
    this.#producing = (async () => {
      while (this.#isProducing) await step()
    })()
    // `pause` reports a failure. Until then, the rejection must not count as unhandled and end the process.
    this.#producing.catch(() => {})
  }

  async #add(count) {
    const at = performance.now()
    await this.#queue.addMany(inputs(this.added, count, this.#payloadBytes).map((input) => ({ ...input, at })))
    this.added += count
  }
}
