/**
 * The Redis backend. It opens the connections, checks the keyspace version, routes messages and wakes idle workers. An
 * outage needs no restart: connections reconnect automatically, and every failed call reports its outcome.
 */
import { systemTimers, withDeadline } from '../../core/clock.ts'
import { HoldfastError } from '../../core/errors.ts'
import type { Archive } from '../archive.ts'
import type { Backend, BackendOptions, HintListener, HintSubscription, LeaseTracking } from '../backend.ts'
import { ALL_FEATURES, type Capabilities } from '../capabilities.ts'
import type { LeaseTerms } from '../lease/lease-policy.ts'
import { type LeaseThread, openLeaseThread } from '../lease/lease-thread.ts'
import type { Mover } from '../mover.ts'
import type { MessageType, Reply, Request } from '../protocol/index.ts'
import { uncloneableOption } from '../shared/uncloneable-option.ts'
import { openServers } from './connection/connect.ts'
import type { RedisLocation } from './connection/location.ts'
import { checkLua } from './connection/lua-check.ts'
import { withKeyPatterns } from './connection/rights.ts'
import type { RedisServers, ServerFacts } from './connection/servers.ts'
import { keyspaceKey } from './key.ts'
import { openKeyspace } from './keyspace.ts'
import { FinishNotifications } from './notify/finish-notifications.ts'
import { Wake } from './notify/wake.ts'
import { BATCH, RedisSession } from './session.ts'
import { RedisStore } from './store.ts'

/** The capabilities of any Redis store. The actual durability depends on the server's configuration. */
export const REDIS_CAPABILITIES: Capabilities = Object.freeze({
  durableJobs: true,
  durability: 'everysec',
  sameHostProcesses: true,
  distributedWorkers: true,
  transactionalEnqueue: false,
  notifications: 'network',
  ordering: Object.freeze(['fifo'] as const),
  retention: 'stored',
  leaseKeeper: 'thread',
  ...ALL_FEATURES,
})

/**
 * Derives the durability from the server's settings, or from the value that the user declared for a managed host. Jobs
 * are durable only if writes are persisted and the server does not evict them.
 */
function deriveCapabilities(facts: ServerFacts, declared: RedisLocation['durability']): Capabilities {
  const { maxmemoryPolicy, waitReplicas } = facts
  const isEvicting = maxmemoryPolicy !== 'noeviction' && !maxmemoryPolicy.startsWith('volatile-')
  const persisted = declared ?? deriveDurability(facts)
  const durability = isEvicting || persisted === 'none' ? 'none' : waitReplicas > 0 ? 'replicated' : persisted
  return Object.freeze({ ...REDIS_CAPABILITIES, durableJobs: durability !== 'none', durability })
}

function deriveDurability({ host, isAofEnabled, appendFsync }: ServerFacts): Capabilities['durability'] {
  // MemoryDB writes to a multi-zone log before it replies, but does not report an append-only file.
  if (host === 'MemoryDB') return 'replicated'
  if (!isAofEnabled || appendFsync === 'no') return 'none'
  return appendFsync === 'always' ? 'always' : 'everysec'
}

export interface RedisBackendOptions extends BackendOptions {
  readonly location: RedisLocation
}

function keyspaceTimeoutError(namespace: string): HoldfastError {
  const message = `Redis did not return the keyspace version of namespace '${namespace}' in time; try again`
  return new HoldfastError('STORE_UNAVAILABLE', message, { details: { outcome: 'notDone' } })
}

interface BackendParts {
  readonly servers: RedisServers
  readonly store: RedisStore
  readonly wake: Wake
  readonly finishNotifications: FinishNotifications
  readonly leases: LeaseThread | null
  readonly location: RedisLocation
}

export class RedisBackend implements Backend {
  readonly name = 'redis'
  readonly capabilities: Capabilities
  readonly transactional = null
  readonly archive: Archive
  readonly limits = {
    enqueueJobs: BATCH.enqueueJobs * 4,
    acksPerCall: BATCH.acks,
    claimJobs: BATCH.claimJobs,
    jobsPerWrite: BATCH.moves,
    isSharded: false,
    scansBesideClaims: true,
    listsByQueue: true,
    measuresMemory: true,
  }
  private changeCount = 0
  private isClosed = false

  private constructor(private readonly parts: BackendParts) {
    this.archive = parts.store.archive
    this.limits.isSharded = parts.servers.facts().isCluster
    this.capabilities = Object.freeze({
      ...deriveCapabilities(parts.servers.facts(), parts.location.durability),
      leaseKeeper: parts.leases === null ? 'main' : 'thread',
    })
    parts.servers.onChange(() => {
      this.changeCount += 1
      parts.store.registry.forget()
      parts.store.streams.groups.invalidate()
      return Promise.resolve()
    })
  }

  /**
   * Rejects with STORE_UNAVAILABLE, STORE_DENIED, UNSUPPORTED or STORE_SCHEMA_TOO_NEW. Errors name the server but never
   * include its password.
   */
  static async open(options: RedisBackendOptions): Promise<RedisBackend> {
    const { location, namespace, clock, random } = options
    const timers = systemTimers
    const servers = await openServers(location, { ...options, timers })
    try {
      await checkLua(servers, keyspaceKey(namespace))
      const opening = openKeyspace(servers, namespace)
      await withDeadline(opening, options.openDeadlineMs, timers, () => keyspaceTimeoutError(namespace))
    } catch (error) {
      await servers.close()
      throw withKeyPatterns(error, namespace)
    }
    const session = new RedisSession(servers, namespace, location.maxmemoryBytes, location.archiveLargeJobs)
    const wake = new Wake({ session, clock, timers, random })
    const partitionQueuesOf = (stream: string, mustReread: boolean) =>
      store.streams.partitionQueuesOf(stream, mustReread)
    const finishNotifications = new FinishNotifications({ session, clock, timers, random, partitionQueuesOf })
    const store = new RedisStore(session, {
      clock,
      timers,
      random,
      queues: wake,
      warn: options.warn,
      onFinished: (queue) => finishNotifications.ended(queue),
      onJobHints: (hints) => finishNotifications.announceJobHints(hints),
    })
    const { login, ...plainLocation } = location
    const place = uncloneableOption(location.driver) ?? ({ kind: 'redis', location: plainLocation, namespace } as const)
    const leases = openLeaseThread(place, { ...options, timers, login })
    return new RedisBackend({ servers, store, wake, finishNotifications, leases, location })
  }

  call<T extends MessageType>(type: T, request: Request<T>): Promise<Reply<T>> {
    if (this.isClosed)
      return Promise.reject(new HoldfastError('CLOSED', 'the store was closed', { details: { outcome: 'refused' } }))
    const handler = this.parts.store.handlers[type] as (request: Request<T>) => Promise<Reply<T>>
    return handler(request)
  }

  subscribe(queues: readonly string[], listener: HintListener): HintSubscription {
    return this.parts.wake.subscribe(queues, listener)
  }

  onJobsFinished(queue: string, listener: () => void, partition?: number): () => void {
    return this.parts.finishNotifications.add(queue, listener, partition)
  }

  onChange(listener: () => Promise<void>): () => void {
    return this.parts.servers.onChange(listener)
  }

  serverChanges(): number {
    return this.changeCount
  }

  keepLeases(terms: LeaseTerms): LeaseTracking | null {
    return this.parts.leases?.keep(terms) ?? null
  }

  async openMover(): Promise<Mover> {
    const { RedisMover } = await import('./move/mover.ts')
    return new RedisMover(this.parts.store)
  }

  async close(): Promise<void> {
    this.isClosed = true
    this.parts.wake.close()
    this.parts.store.outbox.close()
    this.parts.finishNotifications.close()
    await this.parts.wake.flush()
    await Promise.all([this.parts.leases?.close(), this.parts.servers.close()])
  }
}
