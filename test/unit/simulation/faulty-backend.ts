/**
 * A store shared by simulated processes, and the faulty network between them.
 * The store executes one message at a time and records its effect. The checkers verify that history.
 * The network delays, drops, cuts, duplicates and reorders messages, driven by one seeded random source.
 */
import type { Backend, HintListener, HintSubscription, LeaseTracking } from '#dist/src/backends/backend.js'
import { BackgroundRenewer } from '#dist/src/backends/lease/background-renewer.js'
import type { LeaseTerms } from '#dist/src/backends/lease/lease-policy.js'
import { MEMORY_CAPABILITIES } from '#dist/src/backends/memory/backend.js'
import { MemoryStore } from '#dist/src/backends/memory/store.js'
import { runAndWake } from '#dist/src/backends/memory/wake-hints.js'
import type { Heartbeat, MessageType, Reply, Request } from '#dist/src/backends/protocol/index.js'
import { hintOthers, localSubscription, neverChanges } from '#dist/src/backends/shared/local.js'
import { withDeadline } from '#dist/src/core/clock.js'
import { type ErrorCode, HoldfastError } from '#dist/src/core/errors.js'
import type { SeededRandom } from '../../support/simulation/random.ts'
import type { VirtualProcess, World } from '../../support/simulation/virtual-time.ts'
import { FailingWorkers } from './failing-workers.ts'
import { type Fact, factsOf } from './history.ts'

/** Probabilities range from 0 to 1. Times are in milliseconds. */
export interface Faults {
  /** The maximum normal one-way latency. */
  readonly delayMs: number
  /** Chance that a request takes up to `lateMs` instead. */
  readonly late: number
  readonly lateMs: number
  /** The request never arrives, and no answer ever comes. */
  readonly loseRequest: number
  /** The store rejects the request without executing it. */
  readonly refuse: number
  /** The request is executed, then the caller sees a connection error. */
  readonly cutReply: number
  /** The request is executed, but the caller gets no reply. */
  readonly loseReply: number
  /** The request is executed, answered, and executed again up to `lateMs` later. */
  readonly duplicate: number
  readonly dropHints: number
}

export const NO_FAULTS: Faults = {
  delayMs: 1,
  late: 0,
  lateMs: 0,
  loseRequest: 0,
  refuse: 0,
  cutReply: 0,
  loseReply: 0,
  duplicate: 0,
  dropHints: 0,
}

/** Counts rare events, so that a suite can assert that they occurred. */
export type Counts = Map<string, number>

export class SimulatedStore {
  readonly world: World
  readonly clock: VirtualProcess
  readonly facts: Fact[] = []
  readonly counts: Counts = new Map()
  /** Errors thrown by the store because of an impossible request or state. */
  readonly failures: unknown[] = []
  isDown = false
  private readonly store: MemoryStore
  private readonly listeners = new Set<HintListener>()
  readonly processes = new Map<string, VirtualProcess>()
  /** When each worker last claimed or acknowledged a job, and when a job of each queue was last claimed. */
  readonly lastJobAt = new Map<string, number>()
  readonly lastStartAt = new Map<string, number>()
  readonly failingWorkers = new FailingWorkers()
  private readonly heartbeats = new Map<string, Heartbeat & { readonly origin: string }>()

  constructor(world: World) {
    this.world = world
    this.clock = world.process('store')
    this.store = new MemoryStore(this.clock)
  }

  count(what: string): void {
    this.counts.set(what, (this.counts.get(what) ?? 0) + 1)
  }

  execute<T extends MessageType>(type: T, request: Request<T>, from: { origin: string; copy: number }): Reply<T> {
    const storeNow = this.clock.now()
    if (type === 'job.ackAndClaim') this.noteMerge(request as Request<'job.ackAndClaim'>)
    try {
      const reply = runAndWake(this.store, type, request, (queue) => {
        for (const listener of this.listeners) listener(queue)
      })
      this.facts.push(...factsOf({ at: this.world.time, ...from, type, request, reply }, storeNow))
      if (type === 'worker.heartbeat') this.noteHeartbeats(request as Request<'worker.heartbeat'>, from.origin)
      if (type === 'job.ackAndClaim')
        this.noteWork(request as Request<'job.ackAndClaim'>, reply as Reply<'job.ackAndClaim'>)
      return reply
    } catch (error) {
      this.failures.push(error)
      throw error
    }
  }

  private noteHeartbeats(request: Request<'worker.heartbeat'>, origin: string): void {
    const { workers, stoppedWorkerIds } = request
    for (const worker of workers) this.heartbeats.set(worker.id, { ...worker, origin })
    this.failingWorkers.noteHeartbeat(request, this.world.time)
    for (const id of stoppedWorkerIds) this.heartbeats.delete(id)
  }

  private noteWork({ acks, claims }: Request<'job.ackAndClaim'>, { claimResults }: Reply<'job.ackAndClaim'>): void {
    this.failingWorkers.noteClaims(claims)
    const jobs = claimResults.flatMap((result) => result.jobs)
    for (const { token } of [...acks, ...jobs])
      this.lastJobAt.set(token.split(':').slice(1, -1).join(':'), this.world.time)
    for (const { queue } of jobs) this.lastStartAt.set(queue, this.world.time)
  }

  /** Unlike the store's worker list, this omits a worker as soon as its process has ended. */
  liveWorkers(): readonly Heartbeat[] {
    const isRunning = (origin: string): boolean => this.processes.get(origin)?.isKilled === false
    return [...this.heartbeats.values()].filter(({ origin, isStopping }) => !isStopping && isRunning(origin))
  }

  private noteMerge({ claims, acks }: Request<'job.ackAndClaim'>): void {
    if (claims.length > 1) this.count('merged claims')
    const owners = new Set(acks.map(({ token }) => token.split(':')[1]))
    if (owners.size > 1) this.count('merged settlements')
  }

  jumpClock(byMs: number): void {
    this.facts.push({ kind: 'jump', at: this.world.time, storeNow: this.clock.now(), job: '' })
    this.clock.jumpWallClock(byMs)
  }

  /** Reads directly from the store, bypassing the network. */
  read<T extends MessageType>(type: T, request: Request<T>): Reply<T> {
    return (this.store.handlers[type] as (request: Request<T>) => Reply<T>)(request)
  }

  listen(listener: HintListener): HintSubscription {
    this.listeners.add(listener)
    const handOver = (): void => hintOthers(this.listeners, listener)
    return { ...localSubscription(() => this.listeners.delete(listener)), handOver }
  }
}

function failure(code: ErrorCode, outcome: 'notDone' | 'unknown'): HoldfastError {
  return new HoldfastError(code, `simulated: ${code}`, { details: { outcome } })
}

/** How long the thread waits for an answer that may never come. */
const THREAD_CALL_MS = 200

type Fate = 'answered' | 'refused' | 'lost' | 'cut' | 'unheard' | 'repeated'

interface FaultyOptions {
  readonly faults: Faults
  readonly random: SeededRandom
  readonly hasCostlyCalls: boolean
  /** The thread that renews leases while the process is blocked. It has its own connection. */
  readonly thread?: VirtualProcess
}

/** One process's connection to the store. A change to `faults` applies to later calls. */
export class FaultyBackend implements Backend {
  readonly name = 'simulated'
  readonly capabilities = MEMORY_CAPABILITIES
  readonly transactional = null
  readonly limits = { enqueueJobs: 10, acksPerCall: 10, claimJobs: 10, hasCostlyCalls: false }
  readonly onChange = neverChanges
  private readonly thread: { readonly backgroundRenewer: BackgroundRenewer; readonly way: FaultyBackend } | null
  private boards = 0
  private ownFaults: Faults
  private readonly process: VirtualProcess
  private readonly store: SimulatedStore
  private readonly random: SeededRandom

  constructor(process: VirtualProcess, store: SimulatedStore, options: FaultyOptions) {
    this.process = process
    this.store = store
    store.processes.set(process.name, process)
    this.ownFaults = options.faults
    this.random = options.random
    this.limits.hasCostlyCalls = options.hasCostlyCalls
    this.thread = options.thread === undefined ? null : this.startThread(options.thread, options)
  }

  private startThread(thread: VirtualProcess, { faults, hasCostlyCalls }: FaultyOptions): FaultyBackend['thread'] {
    const way = new FaultyBackend(thread, this.store, { faults, random: this.random.fork(), hasCostlyCalls })
    const backgroundRenewer = new BackgroundRenewer({
      clock: thread,
      timers: thread,
      renew: (request) => {
        this.store.count('stand-in')
        return withDeadline(way.call('lease.renew', request), THREAD_CALL_MS, thread, () =>
          failure('STORE_TIMEOUT', 'unknown'),
        )
      },
    })
    return { backgroundRenewer, way }
  }

  get faults(): Faults {
    return this.ownFaults
  }

  set faults(faults: Faults) {
    this.ownFaults = faults
    if (this.thread !== null) this.thread.way.faults = faults
  }

  keepLeases(terms: LeaseTerms): LeaseTracking | null {
    if (this.thread === null) return null
    const { backgroundRenewer } = this.thread
    this.boards += 1
    const id = this.boards
    backgroundRenewer.add(id, terms, [])
    return {
      isReady: true,
      addPage: (memory) => backgroundRenewer.addPage(id, memory),
      stop: () => backgroundRenewer.remove(id),
    }
  }

  call<T extends MessageType>(type: T, request: Request<T>): Promise<Reply<T>> {
    const fate = this.store.isDown ? 'refused' : this.chooseFate()
    if (fate !== 'answered') this.store.count(`${fate} ${type}`)
    return new Promise((resolve, reject) => {
      if (fate === 'lost') return
      if (fate === 'refused') {
        const code = this.random.pick(['STORE_UNAVAILABLE', 'STORE_BUSY', 'STORE_FULL'] as const)
        this.process.set(() => reject(failure(code, 'notDone')), this.travel())
        return
      }
      this.store.world.after(this.requestDelay(), () => {
        this.arrive(type, request, { fate, resolve, reject })
      })
    })
  }

  private arrive<T extends MessageType>(
    type: T,
    request: Request<T>,
    { fate, resolve, reject }: { fate: Fate; resolve: (reply: Reply<T>) => void; reject: (error: unknown) => void },
  ): void {
    const origin = this.process.name
    let answer: () => void
    try {
      const reply = this.store.execute(type, request, { origin, copy: 0 })
      answer = () => resolve(reply)
    } catch (error) {
      answer = () => reject(error)
    }
    if (fate === 'repeated') {
      this.store.world.after(this.random.next() * this.faults.lateMs, () => {
        this.store.execute(type, request, { origin, copy: 1 })
      })
    }
    if (fate === 'unheard') return
    if (fate === 'cut') answer = () => reject(failure('STORE_UNAVAILABLE', 'unknown'))
    this.process.set(answer, this.travel())
  }

  private chooseFate(): Fate {
    const { loseRequest, refuse, cutReply, loseReply, duplicate } = this.faults
    const chances: readonly (readonly [Fate, number])[] = [
      ['lost', loseRequest],
      ['refused', refuse],
      ['cut', cutReply],
      ['unheard', loseReply],
      ['repeated', duplicate],
    ]
    let point = this.random.next()
    for (const [fate, chance] of chances) {
      point -= chance
      if (point < 0) return fate
    }
    return 'answered'
  }

  private travel(): number {
    return this.random.next() * this.faults.delayMs
  }

  private requestDelay(): number {
    if (!this.random.chance(this.faults.late)) return this.travel()
    this.store.count('late request')
    return this.random.next() * this.faults.lateMs
  }

  subscribe(_queues: readonly string[], listener: HintListener): HintSubscription {
    return this.store.listen((queue) => {
      if (!this.random.chance(this.faults.dropHints)) this.process.set(() => listener(queue), this.travel())
    })
  }

  /** All completion hints are dropped here, so waiters must poll. */
  onJobsFinished(): () => void {
    return () => {}
  }

  close(): Promise<void> {
    this.store.processes.delete(this.process.name)
    return Promise.resolve()
  }
}
