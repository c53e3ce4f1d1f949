// The workers and producers of a run, each on its own host.
import { vanish } from '../hosts/packets.mjs'
import { Program } from '../hosts/program.mjs'
import { prepared } from '../wait.mjs'
import { PRODUCERS, WORKERS } from './plan.mjs'

const [WORKER, PRODUCER] = ['worker.mjs', 'producer.mjs'].map((file) => new URL(file, import.meta.url))

export class Fleet {
  #programs = new Map()
  #settings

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

  /** Lets a worker's host vanish, and starts the worker on another one. */
  async replace(name) {
    await vanish(this.get(name).host)
    await this.#add(name, WORKER, `${name}-new`)
  }

  async #add(name, file, hostName = name) {
    this.#programs.set(name, await Program.start(hostName, file, this.#settings))
  }
}
