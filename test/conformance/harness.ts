/**
 * The conformance harness, which every store must pass. It registers all suites and gives them clients, raw protocol
 * access, an adjustable clock, restarts and child processes. Suites may distinguish stores only by capability flags.
 *
 * Tests must not rely on the completion order, fairness or exact start times of parallel workers. They assert lower
 * bounds and final states, and wait for events or conditions with a deadline.
 */
import { resolve } from 'node:path'
import { afterEach, beforeEach, describe } from 'vitest'
import type { Backend, BackendOptions } from '#dist/src/backends/backend.js'
import type { Capabilities } from '#dist/src/backends/capabilities.js'
import { type Holdfast, openClient } from '#dist/src/client/client.js'
import type { ConnectOptions } from '#dist/src/client/connect-options.js'
import { type Clock, systemTimers } from '#dist/src/core/clock.js'
import { systemRandom } from '#dist/src/core/random.js'
import type { AppContext } from '#dist/src/definitions/app-context.js'
import type { Transaction } from '#dist/src/transactions/caller-transaction.js'
import type { NeedsContext, Worker, WorkerOptions } from '#dist/src/worker/worker.js'
import { hasOuterTurn } from '../../scripts/slice.mjs'
import { dashboardSuite } from '../dashboard/backends.suite.ts'
import { casesSuite } from '../hostile/cases.suite.ts'
import { hostileCodeSuite } from '../hostile/code.suite.ts'
import { contextSuite } from '../hostile/context.suite.ts'
import { poisonSuite } from '../hostile/poison.suite.ts'
import { shutdownSuite } from '../hostile/shutdown.suite.ts'
import { slotsSuite } from '../hostile/slots.suite.ts'
import { startsSuite } from '../hostile/starts.suite.ts'
import { typeLeaseSuite } from '../hostile/type-lease.suite.ts'
import { metricsSuite } from '../observe/backends.suite.ts'
import { logSuite } from '../results/log.suite.ts'
import { outputSuite } from '../results/output.suite.ts'
import { payloadSuite } from '../results/payload.suite.ts'
import { progressSuite } from '../results/progress.suite.ts'
import { resultSuite } from '../results/result.suite.ts'
import { snapshotSuite } from '../results/snapshot.suite.ts'
import { Child } from '../support/child.ts'
import { withoutHints } from '../support/faulty-backend.ts'
import { silent } from '../support/silent.ts'
import { codecSuite } from './codec/codec.suite.ts'
import { debounceSuite } from './deduplication/debounce.suite.ts'
import { deduplicationClientSuite } from './deduplication/deduplication-client.suite.ts'
import { uniqueSuite } from './deduplication/unique.suite.ts'
import { dependenciesSuite } from './dependencies/dependencies.suite.ts'
import { graphSuite } from './dependencies/graph.suite.ts'
import { parentRetentionSuite } from './dependencies/parent-retention.suite.ts'
import { replayJoinSuite } from './dependencies/replay-join.suite.ts'
import { triggerSuite } from './dependencies/trigger.suite.ts'
import { hookCausesSuite } from './hooks/causes.suite.ts'
import { hookDeliverySuite } from './hooks/delivery.suite.ts'
import { hookEnqueueSuite } from './hooks/enqueue.suite.ts'
import { cancelSuite } from './jobs/cancel.suite.ts'
import { deadLetterSuite } from './jobs/dead-letter.suite.ts'
import { explainSuite } from './jobs/explain.suite.ts'
import { failureSuite } from './jobs/failure.suite.ts'
import { idempotencySuite } from './jobs/idempotency.suite.ts'
import { jobClaimSuite } from './jobs/job-claim.suite.ts'
import { jobEnqueueSuite } from './jobs/job-enqueue.suite.ts'
import { lifecycleSuite } from './jobs/lifecycle.suite.ts'
import { limitSuite } from './jobs/limit.suite.ts'
import { listSuite } from './jobs/list.suite.ts'
import { removeSuite } from './jobs/remove.suite.ts'
import { retrySuite } from './jobs/retry.suite.ts'
import { retryPolicySuite } from './jobs/retry-policy.suite.ts'
import { snoozeSuite } from './jobs/snooze.suite.ts'
import { updateSuite } from './jobs/update.suite.ts'
import { fairSuite } from './limits/fair.suite.ts'
import { keyClientSuite } from './limits/key-client.suite.ts'
import { keyLimitsSuite } from './limits/key-limits.suite.ts'
import { policySuite } from './limits/policy.suite.ts'
import { policyWorkerSuite } from './limits/policy-worker.suite.ts'
import { outputHintSuite } from './live-output/output-hint.suite.ts'
import { outputProtocolSuite } from './live-output/output-protocol.suite.ts'
import { watchSuite } from './live-output/watch.suite.ts'
import { monitoringSuite } from './monitoring.suite.ts'
import { restartSuite } from './restart.suite.ts'
import { scheduleSuite } from './schedules/schedule.suite.ts'
import { scheduleClientSuite } from './schedules/schedule-client.suite.ts'
import { scheduleFireSuite } from './schedules/schedule-fire.suite.ts'
import { resumeSignalSuite } from './steps/resume-signal.suite.ts'
import { stepSuite } from './steps/step.suite.ts'
import { stepTransactionSuite } from './steps/step-transaction.suite.ts'
import { stepWaitSuite } from './steps/step-wait.suite.ts'
import { stepWorkerSuite } from './steps/step-worker.suite.ts'
import { storeSuite } from './store.suite.ts'
import { consumeSuite } from './streams/consume.suite.ts'
import { consumerProtectionSuite } from './streams/consumer-protection.suite.ts'
import { feedSuite } from './streams/feed.suite.ts'
import { feedMovesSuite } from './streams/feed-moves.suite.ts'
import { streamSuite } from './streams/stream.suite.ts'
import { streamClientSuite } from './streams/stream-client.suite.ts'
import { streamDeleteSuite } from './streams/stream-delete.suite.ts'
import { streamTraceSuite } from './streams/stream-trace.suite.ts'
import { subJobExplainSuite } from './subjobs/explain.suite.ts'
import { invokeSuite } from './subjobs/invoke.suite.ts'
import { subJobLifetimeSuite } from './subjobs/lifetime.suite.ts'
import { topicReplaySuite } from './topics/replay.suite.ts'
import { topicSuite } from './topics/topic.suite.ts'
import { batchSuite } from './worker/batch.suite.ts'
import { crashSuite } from './worker/crash.suite.ts'
import { leaseSuite } from './worker/lease.suite.ts'
import { leaseKeeperSuite } from './worker/lease-keeper.suite.ts'
import { leaseLossSuite } from './worker/lease-loss.suite.ts'
import { middlewareSuite } from './worker/middleware.suite.ts'
import { stopSuite } from './worker/stop.suite.ts'
import { unknownTypeSuite } from './worker/unknown-type.suite.ts'
import { workerSuite } from './worker/worker.suite.ts'
import { workerListSuite } from './worker/worker-list.suite.ts'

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
  monitoringSuite,
  listSuite,
  shutdownSuite,
  hostileCodeSuite,
  logSuite,
  snapshotSuite,
  outputSuite,
  payloadSuite,
  resultSuite,
  progressSuite,
  storeSuite,
  removeSuite,
  policySuite,
  policyWorkerSuite,
  fairSuite,
  keyLimitsSuite,
  keyClientSuite,
  batchSuite,
  unknownTypeSuite,
  topicSuite,
  topicReplaySuite,
  streamSuite,
  streamClientSuite,
  consumeSuite,
  consumerProtectionSuite,
  streamDeleteSuite,
  streamTraceSuite,
  feedSuite,
  feedMovesSuite,
  stepSuite,
  stepWorkerSuite,
  resumeSignalSuite,
  stepWaitSuite,
  stepTransactionSuite,
  invokeSuite,
  subJobLifetimeSuite,
  subJobExplainSuite,
  outputProtocolSuite,
  watchSuite,
  outputHintSuite,
  scheduleSuite,
  scheduleFireSuite,
  dependenciesSuite,
  scheduleClientSuite,
  graphSuite,
  replayJoinSuite,
  parentRetentionSuite,
  triggerSuite,
  explainSuite,
  dashboardSuite,
  metricsSuite,
  casesSuite,
  contextSuite,
  poisonSuite,
  slotsSuite,
  startsSuite,
  typeLeaseSuite,
  uniqueSuite,
  debounceSuite,
  updateSuite,
  deduplicationClientSuite,
  snoozeSuite,
  hookCausesSuite,
  hookEnqueueSuite,
  hookDeliverySuite,
  middlewareSuite,
  codecSuite,
] as const

/** HOLDFAST_SUITE limits the run to one suite file, given by its path from the repository root. */
const suiteFile = process.env.HOLDFAST_SUITE
const selected: unknown[] | null = suiteFile ? Object.values(await import(resolve(suiteFile))) : null

/**
 * These suites test the worker against misbehaving handlers. The worker is the same on every store, so a test slice
 * runs each suite on only some stores.
 */
const OF_WORKERS: ReadonlySet<(typeof SUITES)[number]> = new Set([
  hostileCodeSuite,
  casesSuite,
  poisonSuite,
  shutdownSuite,
  slotsSuite,
  typeLeaseSuite,
])
const STORES = ['memory', 'sqlite', 'postgres', 'redis', 'redis cluster']
const PARTS = 4

/**
 * A slice runs a quarter of the suites on SQLite, a quarter on Redis and an eighth on PostgreSQL. Redis Cluster and
 * batch leases share most of their code with those stores, so they get smaller shares. The memory store is fast, so it
 * runs a quarter of `OF_WORKERS` and all other suites.
 */
function isInSlice(suite: (typeof SUITES)[number], store: string): boolean {
  const isBatched = store === 'postgres batch lease'
  const turn = STORES.indexOf(isBatched ? 'postgres' : store) + SUITES.indexOf(suite)
  if (isBatched) return hasOuterTurn(turn + PARTS, 4 * PARTS)
  if (store === 'postgres') return hasOuterTurn(turn, 2 * PARTS)
  if (store === 'redis cluster') return hasOuterTurn(turn, 3 * PARTS)
  return hasOuterTurn(turn, PARTS) || (store === 'memory' && !OF_WORKERS.has(suite))
}

/** The optional monitoring data that a store can record. */
export type SeeingPart = 'pauses' | 'series' | 'waits'

/** A fresh store, opened by the backend's test file. */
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
  /** Runs `work` in a transaction and rolls back if it rejects. Only stores with transactional enqueue provide this. */
  transact?(work: (transaction: Transaction) => Promise<unknown>): Promise<void>
  /** Writes an invalid state into a job record. Null if the store cannot be corrupted this way. */
  readonly damageState: ((jobId: string, state: string) => Promise<void>) | null
  remove(): Promise<void>
}

export interface StoreUnderTest {
  readonly name: string
  /** The store's column in docs/reference/backends.md, if it differs from `name`. */
  readonly column?: string
  /** The capabilities that the store must declare. Suites select their tests by these flags. */
  readonly capabilities: Capabilities
  /** The optional monitoring data that this store records. */
  readonly sees?: readonly SeeingPart[]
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

  /** Advances the store's clock. Timers are not affected. */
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
    const child = new Child(script, [url, this.#namespace(), ...args])
    this.#children.push(child)
    return child
  }

  /** Kills the process, then advances the clock so that its leases expire without a real wait. */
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

/**
 * The argument of each suite. The flags are available while tests are registered, and `harness()` only inside a test.
 */
export interface SuiteContext {
  /** The store's column in docs/reference/backends.md. */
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
    for (const suite of SUITES)
      if (selected?.includes(suite) ?? isInSlice(suite, name)) suite({ column, capabilities, sees, harness })
  })
}
