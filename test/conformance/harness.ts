/**
 * What every store must pass: registers all suites against a store, and gives them clients, raw access to the protocol, a
 * clock that can be moved, restarts and child processes. A store differs from another only by its capability flags.
 *
 * Assertion 131: no test relies on completion order, fairness or exact start time of parallel workers; they assert lower
 * bounds and end states, and wait for events or conditions with a deadline.
 */
import { resolve } from 'node:path'
import { afterEach, beforeEach, describe } from 'vitest'
import type { Backend, BackendOptions } from '#dist/src/backends/backend.js'
import type { Capabilities } from '#dist/src/backends/capabilities.js'
import { type Holdfast, openClient } from '#dist/src/client/client.js'
import type { ConnectOptions } from '#dist/src/client/connect-options.js'
import { type Clock, systemTimers } from '#dist/src/core/clock.js'
import { systemRandom } from '#dist/src/core/random.js'
import type { AppContext } from '#dist/src/definitions/job-definition.js'
import type { Transaction } from '#dist/src/transactions/caller-transaction.js'
import type { NeedsContext, Worker, WorkerOptions } from '#dist/src/worker/worker.js'
import { hasTurn } from '../../scripts/slice.mjs'
import { boardSuite } from '../dashboard/board.suite.ts'
import { casesSuite } from '../hostile/cases.suite.ts'
import { hostileCodeSuite } from '../hostile/code.suite.ts'
import { contextSuite } from '../hostile/context.suite.ts'
import { poisonSuite } from '../hostile/poison.suite.ts'
import { shutdownSuite } from '../hostile/shutdown.suite.ts'
import { slotsSuite } from '../hostile/slots.suite.ts'
import { startsSuite } from '../hostile/starts.suite.ts'
import { typeLeaseSuite } from '../hostile/type-lease.suite.ts'
import { logSuite } from '../results/log.suite.ts'
import { momentSuite } from '../results/moment.suite.ts'
import { outputSuite } from '../results/output.suite.ts'
import { payloadSuite } from '../results/payload.suite.ts'
import { progressSuite } from '../results/progress.suite.ts'
import { resultSuite } from '../results/result.suite.ts'
import { Child } from '../support/child.ts'
import { withoutHints } from '../support/faulty-backend.ts'
import { silent } from '../support/silent.ts'
import { cancelSuite } from './cancel.suite.ts'
import { consumeSuite } from './consume.suite.ts'
import { consumerProtectionSuite } from './consumer-protection.suite.ts'
import { crashSuite } from './crash.suite.ts'
import { deadLetterSuite } from './dead-letter.suite.ts'
import { explainSuite } from './explain.suite.ts'
import { failureSuite } from './failure.suite.ts'
import { feedSuite } from './feed.suite.ts'
import { feedMovesSuite } from './feed-moves.suite.ts'
import { graphSuite } from './graph.suite.ts'
import { idempotencySuite } from './idempotency.suite.ts'
import { jobClaimSuite } from './job-claim.suite.ts'
import { jobEnqueueSuite } from './job-enqueue.suite.ts'
import { leaseSuite } from './lease.suite.ts'
import { leaseKeeperSuite } from './lease-keeper.suite.ts'
import { leaseLossSuite } from './lease-loss.suite.ts'
import { lifecycleSuite } from './lifecycle.suite.ts'
import { limitSuite } from './limit.suite.ts'
import { linkSuite } from './link.suite.ts'
import { listSuite } from './list.suite.ts'
import { parentRetentionSuite } from './parent-retention.suite.ts'
import { policySuite } from './policy.suite.ts'
import { policyWorkerSuite } from './policy-worker.suite.ts'
import { removeSuite } from './remove.suite.ts'
import { replayJoinSuite } from './replay-join.suite.ts'
import { restartSuite } from './restart.suite.ts'
import { resumeSignalSuite } from './resume-signal.suite.ts'
import { retrySuite } from './retry.suite.ts'
import { retryPolicySuite } from './retry-policy.suite.ts'
import { scheduleSuite } from './schedule.suite.ts'
import { scheduleClientSuite } from './schedule-client.suite.ts'
import { scheduleFireSuite } from './schedule-fire.suite.ts'
import { seeingSuite } from './seeing.suite.ts'
import { stepSuite } from './step.suite.ts'
import { stepTransactionSuite } from './step-transaction.suite.ts'
import { stepWaitSuite } from './step-wait.suite.ts'
import { stepWorkerSuite } from './step-worker.suite.ts'
import { stopSuite } from './stop.suite.ts'
import { storeSuite } from './store.suite.ts'
import { streamSuite } from './stream.suite.ts'
import { streamClientSuite } from './stream-client.suite.ts'
import { streamTraceSuite } from './stream-trace.suite.ts'
import { topicSuite } from './topic.suite.ts'
import { unknownTypeSuite } from './unknown-type.suite.ts'
import { workerSuite } from './worker.suite.ts'
import { workerListSuite } from './worker-list.suite.ts'

const SUITES = [
  jobEnqueueSuite,
  lifecycleSuite,
  jobClaimSuite,
  leaseSuite,
  leaseLossSuite,
  leaseKeeperSuite,
  crashSuite,
  restartSuite,
  failureSuite,
  limitSuite,
  retrySuite,
  retryPolicySuite,
  deadLetterSuite,
  cancelSuite,
  idempotencySuite,
  workerSuite,
  stopSuite,
  workerListSuite,
  seeingSuite,
  listSuite,
  shutdownSuite,
  hostileCodeSuite,
  logSuite,
  momentSuite,
  outputSuite,
  payloadSuite,
  resultSuite,
  progressSuite,
  storeSuite,
  removeSuite,
  policySuite,
  policyWorkerSuite,
  unknownTypeSuite,
  topicSuite,
  streamSuite,
  streamClientSuite,
  consumeSuite,
  consumerProtectionSuite,
  streamTraceSuite,
  feedSuite,
  feedMovesSuite,
  stepSuite,
  stepWorkerSuite,
  resumeSignalSuite,
  stepWaitSuite,
  stepTransactionSuite,
  scheduleSuite,
  scheduleFireSuite,
  linkSuite,
  scheduleClientSuite,
  graphSuite,
  replayJoinSuite,
  parentRetentionSuite,
  explainSuite,
  boardSuite,
  casesSuite,
  contextSuite,
  poisonSuite,
  slotsSuite,
  startsSuite,
  typeLeaseSuite,
] as const

/** HOLDFAST_SUITE limits the run to one suite file, given by its path from the repository root. */
const suiteFile = process.env.HOLDFAST_SUITE
const selected: unknown[] | null = suiteFile ? Object.values(await import(resolve(suiteFile))) : null

/** Handlers that do their worst: they try the worker, which is the same on every store. Of these a slice has each on some of the stores. */
const OF_WORKERS: ReadonlySet<(typeof SUITES)[number]> = new Set([
  hostileCodeSuite,
  casesSuite,
  poisonSuite,
  shutdownSuite,
  slotsSuite,
  typeLeaseSuite,
])
const STORES = ['memory', 'sqlite', 'postgres', 'redis', 'redis cluster']
const PARTS = 3

/** What a store may keep for those who look on. */
export type SeeingPart = 'pauses' | 'series' | 'waits'

/** One fresh store, as its runner opens it. */
export interface OpenedStore {
  /** How other processes reach it; null: they cannot. */
  readonly url: string | null
  /** Where one server serves many tests: the namespace that stands for the default one in this test. */
  readonly namespace?: string
  backend(options: BackendOptions): Promise<Backend>
  /** Called when all clients are closed: the same data again, or none where nothing is kept. */
  reopen(): Promise<void>
  /** Where the store has a clock of its own: moves it, so that it goes with the clock that clients are given. */
  advance?(ms: number): Promise<void>
  /** Where the store writes through callers' transactions: does the work in one that is its own, and rolls it back when that rejects. */
  transact?(work: (transaction: Transaction) => Promise<unknown>): Promise<void>
  /** Writes a state that no release knows into the record of a job; null: nothing can be damaged. */
  readonly damageState: ((jobId: string, state: string) => Promise<void>) | null
  remove(): Promise<void>
}

export interface StoreUnderTest {
  readonly name: string
  /** Its column in docs/backends.md, where that has another name. */
  readonly column?: string
  /** What the store must declare; the suites ask these flags and nothing else. */
  readonly capabilities: Capabilities
  /** What it keeps so far for those who look on. */
  readonly sees?: readonly SeeingPart[]
  open(): Promise<OpenedStore>
}

export interface HarnessConnectOptions extends ConnectOptions {
  /** False: this client hears of nothing and can only poll. */
  readonly hints?: boolean
  readonly wrap?: (backend: Backend) => Backend
}

export class Harness {
  readonly store: OpenedStore
  #offsetMs = 0
  #clients: Holdfast[] = []
  #raws: Backend[] = []
  readonly #workers: Worker[] = []
  readonly #children: Child[] = []
  readonly #clock: Clock = { now: () => Date.now() + this.#offsetMs, monotonic: () => performance.now() }

  constructor(store: OpenedStore) {
    this.store = store
  }

  /** The store's clock. */
  now(): number {
    return this.#clock.now()
  }

  /** Moves the store's clock; timers stay as they are. */
  async advance(ms: number): Promise<void> {
    this.#offsetMs += ms
    await this.store.advance?.(ms)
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
    })
    this.#clients.push(client)
    return client
  }

  /** The protocol itself, on a connection of its own. */
  async raw(namespace?: string): Promise<Backend> {
    const backend = await this.#open(this.#namespace(namespace))
    this.#raws.push(backend)
    return backend
  }

  /** What a test calls `name`, as the store knows it. */
  #namespace(name = 'default'): string {
    const { namespace } = this.store
    if (namespace === undefined) return name
    return name === 'default' ? namespace : `${namespace}.${name}`
  }

  #open(namespace: string): Promise<Backend> {
    const platform = { clock: this.#clock, random: systemRandom }
    return this.store.backend({ ...platform, namespace, warn: () => {}, openDeadlineMs: 10_000 })
  }

  /** A worker that looks often and is stopped with the harness. */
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
    const child = new Child(script, [url, this.#namespace(), ...args])
    this.#children.push(child)
    return child
  }

  /** Ends the process and then the leases that it held, which the store's clock brings about without a wait. */
  async killHolder(child: Child, leaseMs: number): Promise<void> {
    await child.kill()
    await this.advance(leaseMs)
  }

  async endChildren(): Promise<void> {
    await Promise.all(this.#children.map((child) => child.kill()))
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

/** What a suite is given: the flags while it registers its tests, a fresh harness inside each. */
export interface SuiteContext {
  /** Of the store in docs/backends.md. */
  readonly column: string
  readonly capabilities: Capabilities
  readonly sees: readonly SeeingPart[]
  harness(): Harness
}

/** True when other processes can open the store and find what this one wrote. */
export const isSharedByProcesses = ({ capabilities }: SuiteContext): boolean =>
  capabilities.durableJobs && (capabilities.sameHostProcesses || capabilities.distributedWorkers)

export function describeBackend({ name, column = name, capabilities, sees = [], open }: StoreUnderTest): void {
  describe(name, () => {
    let current: Harness | null = null
    beforeEach(async () => {
      current = new Harness(await open())
    })
    afterEach(async () => {
      await current?.close()
      current = null
    })
    const harness = (): Harness => {
      if (current === null) throw new Error('the harness is there inside tests only')
      return current
    }
    SUITES.forEach((suite, index) => {
      const isInSlice = !OF_WORKERS.has(suite) || hasTurn(STORES.indexOf(name) + index, PARTS)
      if (selected?.includes(suite) ?? isInSlice) suite({ column, capabilities, sees, harness })
    })
  })
}
