/**
 * The main-thread side of the SQLite backend. It posts each message to the store thread and waits for the reply. If the
 * thread or its process dies, the calls in flight fail with an unknown outcome, and the next call starts a new one.
 */
import { sharedMonotonic, systemClock, systemTimers } from '../../core/clock.ts'
import { HoldfastError } from '../../core/errors.ts'
import type {
  Backend,
  BackendOptions,
  CancelListener,
  HintListener,
  HintSubscription,
  LeaseTracking,
} from '../backend.ts'
import { ALL_FEATURES, type Capabilities } from '../capabilities.ts'
import type { LeaseTerms } from '../lease/lease-policy.ts'
import { LeaseTables } from '../lease/lease-tables.ts'
import type { Mover } from '../mover.ts'
import { isJobHint, type MessageType, type Reply, type Request } from '../protocol/index.ts'
import { FinishListeners, jobHintsOf, streamsWritten } from '../shared/finish-listeners.ts'
import { LimitedQueues } from '../shared/freed-queues.ts'
import { hintOthers, localSubscription, neverChanges } from '../shared/local.ts'
import { DeferredWakes } from '../sql/jobs/deferred-wakes.ts'
import { queuesToWake } from '../sql/jobs/wake-hints.ts'
import type { ConnectionOptions } from './connection/connection.ts'
import type { Call } from './connection/group-commit.ts'
import { LongReads } from './connection/long-reads.ts'
import { absolutePath, MEMORY_PATH } from './connection/mode.ts'
import { StoreThread } from './connection/thread.ts'
import type { WatchPurpose } from './connection/thread-messages.ts'
import { SqliteTransactional } from './transactional.ts'

export type SqliteBackendOptions = BackendOptions & ConnectionOptions

export const SQLITE_CAPABILITIES: Capabilities = Object.freeze({
  durableJobs: true,
  durability: 'power',
  sameHostProcesses: true,
  distributedWorkers: false,
  transactionalEnqueue: true,
  notifications: 'sameHost',
  ordering: Object.freeze(['fifo'] as const),
  retention: 'stored',
  leaseKeeper: 'thread',
  ...ALL_FEATURES,
})

/** The capabilities of an in-memory database. */
const SQLITE_MEMORY_CAPABILITIES: Capabilities = Object.freeze({
  ...SQLITE_CAPABILITIES,
  durableJobs: false,
  durability: 'none',
  sameHostProcesses: false,
  transactionalEnqueue: false,
  notifications: 'process',
  retention: 'process',
  leaseKeeper: 'main',
})

export class SqliteBackend implements Backend {
  readonly name = 'sqlite'
  readonly capabilities: Capabilities
  readonly transactional: SqliteTransactional | null
  readonly limits = { enqueueJobs: 1_000, acksPerCall: 1_000, claimJobs: 1_000 }
  readonly onChange = neverChanges
  private readonly limitedQueues = new LimitedQueues()
  private readonly deferredWakes = new DeferredWakes(systemTimers, (queue) => this.hint(queue))
  private readonly listeners = new Set<HintListener>()
  private readonly cancelListeners = new Set<CancelListener>()
  private readonly finishListeners = new FinishListeners()
  private readonly jobListeners = new FinishListeners()
  private thread: StoreThread | null = null
  private readonly longReads: LongReads | null
  private readonly leaseTables = new LeaseTables({
    post: (message) => this.thread?.post(message),
    isReady: () => this.thread !== null,
  })
  private readonly moveConnections: { close(): void }[] = []
  private isClosed = false

  private constructor(private readonly options: SqliteBackendOptions) {
    const isMemory = options.path === MEMORY_PATH
    this.capabilities = isMemory ? SQLITE_MEMORY_CAPABILITIES : SQLITE_CAPABILITIES
    const { path, namespace, clock, warn, readonly = false } = options
    this.transactional = isMemory ? null : new SqliteTransactional({ path, namespace, clock, warn, readonly })
    this.longReads = isMemory ? null : new LongReads({ path, namespace })
  }

  /** Opens the file, creating and migrating it if necessary. Rejects with an error that names the path. */
  static async open(options: SqliteBackendOptions): Promise<SqliteBackend> {
    const backend = new SqliteBackend({ ...options, path: absolutePath(options.path) })
    await backend.storeThread().opened
    return backend
  }

  async call<T extends MessageType>(type: T, request: Request<T>): Promise<Reply<T>> {
    if (this.isClosed) throw new HoldfastError('CLOSED', 'the store was closed', { details: { outcome: 'refused' } })
    // The store reads the system clock itself when it runs the message, which may be after it has waited for the lock.
    const nowMs = this.options.clock === systemClock ? null : this.options.clock.now()
    const reply = (await this.send({ type, request, nowMs } as Call)) as Reply<T>
    this.hintAfter(type, request, reply)
    // The file watcher only reports commits of other connections, so notify the listeners in this process here.
    if (this.finishListeners.isAwaited) this.finishListeners.notify(streamsWritten(type, request))
    if (this.jobListeners.isAwaited) this.jobListeners.notify(jobHintsOf(type, request, reply))
    return reply
  }

  /**
   * If a long read fails in the reader thread, the store thread retries it and returns the result or the real error.
   */
  private send(call: Call): Promise<Reply<MessageType>> {
    const read = this.longReads?.take(call) ?? null
    if (read === null) return this.storeThread().call(call)
    return read.catch((error: unknown) => (this.isClosed ? Promise.reject(error) : this.storeThread().call(call)))
  }

  private storeThread(): StoreThread {
    if (this.thread !== null) return this.thread
    const { path, namespace, readonly = false, create = true, busyDeadlineMs } = this.options
    const store = { path, namespace, readonly, create, ...(busyDeadlineMs === undefined ? {} : { busyDeadlineMs }) }
    const originMs = sharedMonotonic() - this.options.clock.monotonic()
    const thread: StoreThread = this.spawn({ store, task: 'serve', leaseTables: this.leaseTables.list(), originMs })
    this.thread = thread
    if (this.listeners.size > 0) thread.watch('jobs', true)
    if (this.finishListeners.isAwaited) thread.watch('finishes', true)
    if (this.jobListeners.isAwaited) thread.watch('jobHints', true)
    return thread
  }

  private spawn(data: ConstructorParameters<typeof StoreThread>[0]): StoreThread {
    const thread: StoreThread = new StoreThread(data, {
      changed: (purpose) => this.onOtherCommit(purpose),
      logPinned: (bytes) => this.warnOfLargeWal(bytes),
      ended: () => {
        if (this.thread === thread) this.thread = null
      },
    })
    return thread
  }

  private onOtherCommit(purpose: WatchPurpose): void {
    if (purpose === 'jobs') {
      this.hint(null)
      for (const listener of this.cancelListeners) listener()
    } else if (purpose === 'finishes') this.finishListeners.notify(null)
    else this.jobListeners.notify(null)
  }

  private warnOfLargeWal(bytes: number): void {
    const { path, warn } = this.options
    const problem = `the write-ahead log of ${path} has grown to ${Math.round(bytes / 1_048_576)} MiB and cannot be truncated`
    warn({ code: 'LOG_PINNED', path, bytes }, `${problem}: a process is keeping a read transaction open on the file`)
  }

  private hintAfter<T extends MessageType>(type: T, request: Request<T>, reply: Reply<T>): void {
    if (this.listeners.size === 0) return
    // These hints stay in the process, so a promotion can wake all of its workers.
    for (const queue of type === 'job.promote' ? [null] : queuesToWake(type, request, reply)) this.hint(queue)
    for (const queue of this.limitedQueues.freedBy(type, request, reply)) this.hint(queue)
    this.deferredWakes.afterCall(type, request, reply)
  }

  private hint(queue: string | null): void {
    for (const listener of this.listeners) listener(queue)
  }

  subscribe(_queues: readonly string[], listener: HintListener, onCancel?: CancelListener): HintSubscription {
    if (this.listeners.size === 0) this.thread?.watch('jobs', true)
    this.listeners.add(listener)
    if (onCancel !== undefined) this.cancelListeners.add(onCancel)
    const subscription = localSubscription(() => {
      if (onCancel !== undefined) this.cancelListeners.delete(onCancel)
      this.listeners.delete(listener)
      if (this.listeners.size === 0) this.thread?.watch('jobs', false)
    })
    return { ...subscription, receivesCancels: true, handOver: () => hintOthers(this.listeners, listener) }
  }

  /**
   * Listens for jobs that other connections finish. The client already knows about the jobs that it finishes itself.
   */
  onJobsFinished(queue: string, listener: () => void): () => void {
    const purpose = isJobHint(queue) ? 'jobHints' : 'finishes'
    const listeners = purpose === 'jobHints' ? this.jobListeners : this.finishListeners
    if (!listeners.isAwaited) this.thread?.watch(purpose, true)
    const remove = listeners.add(queue, listener)
    return () => {
      remove()
      if (!listeners.isAwaited) this.thread?.watch(purpose, false)
    }
  }

  keepLeases(terms: LeaseTerms): LeaseTracking | null {
    // The thread renews leases by the system clock, which would shorten leases that are based on another clock.
    const isPossible = this.capabilities.leaseKeeper === 'thread' && this.options.clock === systemClock
    return isPossible ? this.leaseTables.open(terms) : null
  }

  async openMover(): Promise<Mover> {
    const { SqliteMoveAccess } = await import('./move/access.ts')
    const access = new SqliteMoveAccess(this.options)
    this.moveConnections.push(access)
    return access.mover
  }

  /** Finishes the calls in flight, checkpoints the WAL and stops the threads and processes. */
  async close(): Promise<void> {
    this.isClosed = true
    this.deferredWakes.flush()
    for (const connection of this.moveConnections.splice(0)) connection.close()
    // Close the reader first. The last connection deletes the WAL file, and a read-only connection cannot do that.
    await this.longReads?.close()
    await this.thread?.close()
  }
}
