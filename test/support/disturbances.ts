/** Stops, deploys, adds and fills workers at random, for tests whose outcome must not depend on any of that. */
import { defineJob, type Handler, type Holdfast, handle, type Worker } from 'holdfast'
import { gate } from './event.ts'
import type { SeededRandom } from './simulation/random.ts'
import type { Harness } from './suites/harness.ts'

export const BUSY = defineJob('busy')
const KINDS = ['stop', 'deploy', 'second worker', 'fill slots'] as const

export class Disturbances {
  #workers: Worker[] = []
  #slots = gate<void>()
  #kinds: (typeof KINDS)[number][] = []
  /** False while no worker has a free slot. */
  isWorking = false

  constructor(
    private readonly harness: Harness,
    private readonly hf: Holdfast,
    private readonly options: { handlers: readonly Handler[]; concurrency: number; random: SeededRandom },
  ) {}

  /** Ends the last disturbance and begins another. Every kind occurs once in four calls. */
  async next(): Promise<void> {
    if (this.#kinds.length === 0) this.#kinds = [...KINDS]
    const [kind] = this.#kinds.splice(this.options.random.integer(0, this.#kinds.length - 1), 1)
    await this.end()
    const old = kind === 'stop' || kind === 'deploy' ? this.#workers.splice(0) : []
    if (kind === 'deploy' || kind === 'second worker') await this.#start()
    await Promise.all(old.map((worker) => worker.stop({ deadline: 0 })))
    this.isWorking = kind !== 'stop' && kind !== 'fill slots'
    if (kind !== 'fill slots') return
    this.#slots = gate<void>()
    const slots = Array.from({ length: this.#workers.length * this.options.concurrency })
    await Promise.all(slots.map(() => this.hf.enqueue(BUSY, null, { priority: 1 })))
  }

  async end(): Promise<void> {
    this.#slots.open()
    if (this.#workers.length === 0) await this.#start()
    this.isWorking = true
  }

  async #start(): Promise<void> {
    const { concurrency } = this.options
    const handlers = [...this.options.handlers, handle(BUSY, () => this.#slots.passed)]
    // The tests advance the store's clock, which must not expire a lease.
    const options = { handlers, concurrency, lease: '1d', prefetch: 0 }
    this.#workers.push(await this.harness.worker(await this.harness.connect(), options))
  }
}
