/**
 * The memory backend. Clients in one process that open the same name share a store. An unnamed store is private to its
 * client.
 */
import type { Backend, BackendOptions, CancelListener, HintListener, HintSubscription } from '../backend.ts'
import { ALL_FEATURES, type Capabilities } from '../capabilities.ts'
import type { MessageType, Reply, Request } from '../protocol/index.ts'
import { FinishListeners, jobHintsOf, queuesWithFinishedJobs } from '../shared/finish-listeners.ts'
import { hintOthers, localSubscription, neverChanges, noLeaseTracking } from '../shared/local.ts'
import { MemoryStore } from './store.ts'
import { runAndWake } from './wake-hints.ts'

export const MEMORY_CAPABILITIES: Capabilities = Object.freeze({
  durableJobs: false,
  durability: 'none',
  sameHostProcesses: false,
  distributedWorkers: false,
  transactionalEnqueue: false,
  notifications: 'process',
  ordering: Object.freeze(['fifo'] as const),
  retention: 'process',
  leaseKeeper: 'main',
  ...ALL_FEATURES,
})

/** A store and the listeners of all clients that have opened it. */
interface SharedStore {
  readonly store: MemoryStore
  readonly listeners: Set<HintListener>
  readonly cancelListeners: Set<CancelListener>
  readonly finishListeners: FinishListeners
}

/** The named stores of this process, by name and namespace. Like a database, they outlive their clients. */
const namedStores = new Map<string, SharedStore>()

function openSharedStore(name: string, { namespace, clock }: BackendOptions): SharedStore {
  const key = `${name}\n${namespace}`
  const shared = namedStores.get(key) ?? {
    store: new MemoryStore(clock),
    listeners: new Set(),
    cancelListeners: new Set(),
    finishListeners: new FinishListeners(),
  }
  if (name !== '') namedStores.set(key, shared)
  return shared
}

export class MemoryBackend implements Backend {
  readonly name = 'memory'
  readonly capabilities = MEMORY_CAPABILITIES
  readonly transactional = null
  readonly limits = { enqueueJobs: 10_000, acksPerCall: 10_000, claimJobs: 10_000 }
  readonly onChange = neverChanges
  readonly keepLeases = noLeaseTracking
  private readonly shared: SharedStore

  constructor(name: string, options: BackendOptions) {
    this.shared = openSharedStore(name, options)
  }

  call<T extends MessageType>(type: T, request: Request<T>): Promise<Reply<T>> {
    try {
      const { store, finishListeners } = this.shared
      const reply = runAndWake(store, type, request, this.hint)
      if (finishListeners.isAwaited) {
        finishListeners.notify(queuesWithFinishedJobs(type, request))
        finishListeners.notify(jobHintsOf(type, request, reply))
      }
      if (type === 'job.cancel') for (const listener of this.shared.cancelListeners) listener()
      return Promise.resolve(reply)
    } catch (error) {
      return Promise.reject(error)
    }
  }

  private readonly hint = (queue: string | null): void => {
    for (const listener of this.shared.listeners) listener(queue)
  }

  subscribe(_queues: readonly string[], listener: HintListener, onCancel?: CancelListener): HintSubscription {
    const { listeners, cancelListeners } = this.shared
    listeners.add(listener)
    if (onCancel !== undefined) cancelListeners.add(onCancel)
    const subscription = localSubscription(() => {
      listeners.delete(listener)
      if (onCancel !== undefined) cancelListeners.delete(onCancel)
    })
    return { ...subscription, receivesCancels: true, handOver: () => hintOthers(listeners, listener) }
  }

  onJobsFinished(queue: string, listener: () => void): () => void {
    return this.shared.finishListeners.add(queue, listener)
  }

  close(): Promise<void> {
    return Promise.resolve()
  }
}
