// The worker processes of a stress case, and their faults.
import { fork } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { availableParallelism } from 'node:os'

const LEASE_MS = 5_000
/** Long enough for the lease to expire, and for another worker to recover the job. */
const FREEZE_MS = 12_000

export class Fleet {
  kills = 0
  freezes = 0
  /** Describes each process that exited without being killed. */
  exits = []
  #settings
  #children = new Set()
  #ready = new Set()
  #thaw = null
  #killAll = () => {
    for (const child of this.#children) child.kill('SIGKILL')
  }

  constructor(settings) {
    this.#settings = { ...settings, leaseMs: LEASE_MS }
    process.once('exit', this.#killAll)
  }

  async start(size) {
    const fill = async () => {
      while (this.#children.size < size && this.exits.length === 0) await this.#add()
    }
    await Promise.all(Array.from({ length: availableParallelism() }, fill))
  }

  /** Kills a worker, and starts its replacement. Does nothing while every worker is starting or frozen. */
  killOne() {
    if (!this.#takeReady()?.kill('SIGKILL')) return
    this.kills += 1
    void this.#add()
  }

  /** Stops a worker until it has lost its leases, unless another one is still stopped. */
  freezeOne() {
    if (this.#thaw !== null) return
    const child = this.#takeReady()
    if (!child?.kill('SIGSTOP')) return
    this.freezes += 1
    this.#thaw = setTimeout(() => {
      child.kill('SIGCONT')
      this.#ready.add(child)
      this.#thaw = null
    }, FREEZE_MS)
  }

  async stop() {
    clearTimeout(this.#thaw)
    this.#killAll()
    await Promise.all([...this.#children].map((child) => once(child, 'exit')))
    process.off('exit', this.#killAll)
  }

  #takeReady() {
    const hash = createHash('sha256').update([this.#settings.seed, this.kills, this.freezes].join())
    const child = [...this.#ready][hash.digest().readUInt32BE() % this.#ready.size]
    this.#ready.delete(child)
    return child
  }

  #add() {
    const child = fork(new URL('worker.mjs', import.meta.url), [JSON.stringify(this.#settings)])
    this.#children.add(child)
    child.once('message', () => this.#ready.add(child))
    child.once('exit', (code, signal) => {
      this.#children.delete(child)
      this.#ready.delete(child)
      if (!child.killed || signal !== 'SIGKILL') this.exits.push(`a worker exited with ${signal ?? code}`)
    })
    return Promise.race([once(child, 'message'), once(child, 'exit')])
  }
}
