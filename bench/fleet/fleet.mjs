// A producer and many workers, and the record of the jobs that they ran.

const WORKERS_PER_PROCESS = 250
const KEYS = 97
const POLL_MS = 20
const STALL_MS = 60_000

export const times = (length, make) => Array.from({ length }, (_, index) => make(index))

export class Fleet {
  /** The id and the start latency of each job whose handler has finished. */
  runs = []
  /** True once enough jobs have finished for Redis to archive them. */
  hasHistory = false
  #unfinished = new Set()
  #jobCount = 0
  #members

  /** `options.kind` is what the workers serve: 'queue', 'services' (two job types in one queue), 'topic' or 'stream'. */
  constructor(options, host) {
    const { workers, processes = Math.ceil(workers / WORKERS_PER_PROCESS) } = options
    const onRun = (run) => {
      this.runs.push(run)
      this.#unfinished.delete(run.id)
    }
    this.options = options
    this.host = host
    this.services = options.kind === 'services' ? Math.min(2, workers) : 1
    this.producer = host.startMember(options, onRun)
    this.#members = times(processes, () => host.startMember(options, onRun))
  }

  async start() {
    await this.producer.call('openProducer')
    const services = times(this.options.workers, (index) => index % this.services)
    const share = Math.ceil(services.length / this.#members.length)
    await Promise.all(this.#members.map((member) => member.call('startWorkers', services.splice(0, share))))
  }

  /** Returns a job for the producer. `drain` waits for it. */
  newJob(fields) {
    const id = this.#jobCount++
    const key = id % KEYS
    this.#unfinished.add(id)
    // Services that strictly alternate would match the order in which their workers wait.
    return { id, key: `key-${key}`, service: (key ** 2 % KEYS) % this.services, ...fields }
  }

  /** Brings `runs` up to date, and returns its length. */
  async countRuns() {
    await Promise.all(this.#members.map((member) => member.call('report')))
    return this.runs.length
  }

  /** Fails if the workers stop making progress before the condition holds. */
  async until(condition) {
    let progress = { runs: -1 }
    for (;;) {
      const runs = await this.countRuns()
      if (condition()) return
      if (runs > progress.runs) progress = { runs, at: this.host.now() }
      if (this.host.now() - progress.at > STALL_MS) {
        throw new Error(`fleet: ${this.options.side} stalled with ${this.#unfinished.size} unfinished jobs`)
      }
      await this.host.sleep(POLL_MS)
    }
  }

  /** With the option `waitsAfterBlock`, waits until a blocked event loop no longer makes the workers claim more often. */
  async recover() {
    if (this.options.waitsAfterBlock) await Promise.all(this.#members.map((member) => member.call('recover')))
  }

  drain() {
    return this.until(() => this.#unfinished.size === 0)
  }

  stop() {
    return Promise.all([this.producer, ...this.#members].map((member) => member.stop()))
  }
}
