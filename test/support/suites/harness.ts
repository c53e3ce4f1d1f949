/**
 * The conformance harness, which every store must pass. It gives the suites clients, raw protocol access, an
 * adjustable clock, restarts and child processes. Suites may distinguish stores only by capability flags.
 *
 * Tests must not rely on the completion order, fairness or exact start times of parallel workers. They assert lower
 * bounds and final states, and wait for events or conditions with the helpers in `support/event.ts`.
 */
import type { Backend, BackendOptions } from '#dist/src/backends/backend.js'
import type { Capabilities } from '#dist/src/backends/capabilities.js'
import type { Holdfast } from '#dist/src/client/client.js'
import { openClient } from '#dist/src/client/client.js'
import type { ConnectOptions } from '#dist/src/client/connect-options.js'
import type { Clock } from '#dist/src/core/clock.js'
import { systemTimers } from '#dist/src/core/clock.js'
import { systemRandom } from '#dist/src/core/random.js'
import type { AppContext } from '#dist/src/definitions/app-context.js'
import type { Transaction } from '#dist/src/transactions/caller-transaction.js'
import type { NeedsContext, Worker, WorkerOptions } from '#dist/src/worker/worker.js'
import { Child } from '../child.ts'
import { withoutHints } from '../faulty-backend.ts'
import { silent } from '../silent.ts'

interface ChildAccess {
  readonly url: string
  /** Resolves once the server has run every request that the process sent before it died. */
  untilDrained(): Promise<unknown>
}

/** A fresh store for one test. */
export interface OpenedStore {
  /** The URL for other processes, or null if they cannot reach the store. */
  readonly url: string | null
  /** Replaces the default namespace in this test when several tests share a server. */
  readonly namespace?: string
  backend(options: BackendOptions): Promise<Backend>
  /** Reopens the store after all clients have closed. A store that is not durable comes back empty. */
  reopen(): Promise<void>
  /** Advances the store's own clock, if it has one, to match the clock of the clients. */
  advance?(ms: number): Promise<void>
  /** Stops the store's own clock, if it has one, at this time until `remove` is called. */
  freeze?(atMs: number): void
  /** Prepares a server for a child process. A store without a server stops working for a process when it dies. */
  openForChild?(): ChildAccess
  /** Runs `work` in a transaction and rolls back if it rejects. Only stores with transactional enqueue provide this. */
  transact?(work: (transaction: Transaction) => Promise<unknown>): Promise<void>
  /** Writes an invalid state into a job record. Null if the store cannot be corrupted this way. */
  readonly damageState: ((jobId: string, state: string) => Promise<void>) | null
  remove(): Promise<void>
}

export interface StoreUnderTest {
  /** The store's column in docs/operations/stores.md. */
  readonly column: string
  /** The capabilities that the store must declare. Suites select their tests by these flags. */
  readonly capabilities: Capabilities
  open(): Promise<OpenedStore>
}

export interface HarnessConnectOptions extends ConnectOptions {
  /** If false, the client receives no notifications and can only poll. */
  readonly hints?: boolean
  readonly wrap?: (backend: Backend) => Backend
}

export class Harness {
  readonly store: OpenedStore
  #offsetMs = 0
  #frozenAt: number | null = null
  #clients: Holdfast[] = []
  #raws: Backend[] = []
  readonly #workers: Worker[] = []
  readonly #children = new Map<Child, ChildAccess | undefined>()
  readonly #clock: Clock = {
    now: () => (this.#frozenAt ?? Date.now()) + this.#offsetMs,
    monotonic: () => performance.now(),
  }

  constructor(store: OpenedStore) {
    this.store = store
  }

  /** The store's clock. */
  now(): number {
    return this.#clock.now()
  }

  /** Advances the store's clock. Timers are not affected. */
  async advance(ms: number): Promise<void> {
    this.#offsetMs += ms
    await this.store.advance?.(ms)
  }

  /**
   * Stops the store's clock, so that only `advance` moves it and a stall cannot end a short delay or deadline. Timers
   * and the clocks of child processes keep running.
   */
  freeze(): void {
    this.#frozenAt ??= Date.now()
    this.store.freeze?.(this.now())
  }

  async connect({ hints = true, wrap, ...options }: HarnessConnectOptions = {}): Promise<Holdfast> {
    const namespace = this.#namespace(options.namespace)
    const opened = await this.#open(namespace)
    const heard = hints ? opened : withoutHints(opened)
    const client = await openClient({
      backend: wrap === undefined ? heard : wrap(heard),
      clock: this.#clock,
      timers: systemTimers,
      random: systemRandom,
      options: { logger: silent, ...options, namespace },
    }).catch(async (error: unknown) => {
      // Windows cannot remove the file of a store that is still open.
      await opened.close()
      throw error
    })
    this.#clients.push(client)
    return client
  }

  /** Opens a backend on its own connection, for direct protocol calls. */
  async raw(namespace?: string): Promise<Backend> {
    const backend = await this.#open(this.#namespace(namespace))
    this.#raws.push(backend)
    return backend
  }

  /** Maps a test's namespace name to the name used in the store. */
  #namespace(name = 'default'): string {
    const { namespace } = this.store
    if (namespace === undefined) return name
    return name === 'default' ? namespace : `${namespace}.${name}`
  }

  #open(namespace: string): Promise<Backend> {
    const platform = { clock: this.#clock, random: systemRandom }
    return this.store.backend({ ...platform, namespace, warn: () => {}, openDeadlineMs: 10_000 })
  }

  /** Starts a worker that polls frequently and stops with the harness. */
  async worker<Context = AppContext>(
    client: Holdfast,
    options: WorkerOptions<Context> & NeedsContext<Context>,
  ): Promise<Worker> {
    const worker = await client.worker<Context>({ poll: 20, reap: '1h', killGrace: 50, ...options })
    this.#workers.push(worker)
    return worker
  }

  /** Closes everything and opens the same store again, as a new process would. */
  async restart(): Promise<void> {
    await this.#disconnect()
    await this.store.reopen()
  }

  /** Starts a script of `test/support/children` on this store. */
  spawn(script: string, ...args: readonly string[]): Child {
    const { url } = this.store
    if (url === null) throw new Error('other processes cannot reach this store')
    const access = this.store.openForChild?.()
    const child = new Child(script, [access?.url ?? url, this.#namespace(), ...args])
    this.#children.set(child, access)
    return child
  }

  /** Kills the process, then advances the clock so that its leases expire without a real wait. */
  async killHolder(child: Child, leaseMs: number): Promise<void> {
    await child.kill()
    // A claim that the server runs after the clock has advanced would get a lease that has not expired.
    await this.#children.get(child)?.untilDrained()
    await this.advance(leaseMs)
  }

  async endChildren(): Promise<void> {
    await Promise.all([...this.#children.keys()].map((child) => child.kill()))
  }

  async close(): Promise<void> {
    await this.endChildren()
    await this.#disconnect()
    await this.store.remove()
  }

  async #disconnect(): Promise<void> {
    await Promise.all(this.#workers.splice(0).map((worker) => worker.stop({ deadline: 0 })))
    await Promise.all(this.#clients.splice(0).map((client) => client.close()))
    await Promise.all(this.#raws.splice(0).map((backend) => backend.close()))
  }
}

/**
 * The argument of each suite. The flags are available while tests are registered, and `harness()` only inside a test.
 */
export interface SuiteContext {
  /** The store's column in docs/operations/stores.md. */
  readonly column: string
  readonly capabilities: Capabilities
  harness(): Harness
}

/** True when other processes can open the store and find what this one wrote. */
export const isSharedByProcesses = ({ capabilities }: SuiteContext): boolean =>
  capabilities.durableJobs && (capabilities.sameHostProcesses || capabilities.distributedWorkers)
