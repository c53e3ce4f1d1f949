// The workers and producers of a run, each on its own host.
import { setTimeout as sleep } from 'node:timers/promises'
import { vanish } from '../hosts/packets.mjs'
import { Program } from '../hosts/program.mjs'
import { poll, prepared } from '../wait.mjs'
import { PRODUCERS, WORKERS } from './plan.mjs'

const [WORKER, PRODUCER] = ['worker.mjs', 'producer.mjs'].map((file) => new URL(file, import.meta.url))
const LOCK_WAIT_MS = 5_000

export class Fleet {
  #programs = new Map()
  #settings
  #replacing = Promise.resolve()
  #generation = 0

  constructor(settings) {
    this.#settings = settings
  }

  async start() {
    for (const name of WORKERS) await this.#add(name, WORKER)
    for (const name of PRODUCERS) await this.#add(name, PRODUCER)
    await prepared('the workers run', () => this.workers.every((worker) => worker.events('working').length > 0))
    for (const producer of this.producers) producer.send('start')
  }

  get(name) {
    return this.#programs.get(name)
  }

  get workers() {
    return WORKERS.map((name) => this.get(name))
  }

  get producers() {
    return PRODUCERS.map((name) => this.get(name))
  }

  /** Describes each process that has exited although its host is running. */
  get exits() {
    const exited = [...this.#programs.values()].filter(({ exit, host }) => exit !== null && !host.isGone)
    return exited.map(({ exit, host }) => `${host.name} exited with ${exit}`)
  }

  hostsOf(names) {
    return names.map((name) => this.get(name).host)
  }

  /**
   * Lets the hosts of these workers vanish, and starts the workers on new hosts after `downMs`. With transactional steps,
   * it first waits briefly until one of the workers holds a lock during a statement.
   */
  replace(names, downMs = 0) {
    // A worker that is still starting could not vanish.
    this.#replacing = this.#replacing.then(async () => {
      const countLocks = () => names.flatMap((name) => this.get(name).events('locked')).length
      const before = countLocks()
      if (this.#settings.poolUrl) await poll(() => countLocks() > before, LOCK_WAIT_MS, 20)
      await Promise.all(this.hostsOf(names).map(vanish))
      await sleep(downMs)
      this.#generation += 1
      await Promise.all(names.map((name) => this.#add(name, WORKER, `${name}-${this.#generation}`)))
    })
    return this.#replacing
  }

  async #add(name, file, hostName = name) {
    this.#programs.set(name, await Program.start(hostName, file, this.#settings))
  }
}
