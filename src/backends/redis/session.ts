/**
 * The state that all Redis message handlers share (connections, scripts and queue keys), and helpers that group job ids
 * by queue.
 */

import { isHoldfastError } from '../../core/errors.ts'
import { chunksOf as inChunks } from '../../core/values/chunks.ts'
import {
  type LuaCatalog,
  loadCatalog,
  loadDependencyCatalog,
  loadEnqueue,
  loadTopicCatalog,
  type ScriptName,
} from '../../lua/catalog.ts'
import { ScriptError } from '../../lua/key-map/codes.ts'
import { Key, Meta } from '../../lua/key-map/keys.ts'
import type { Variant } from '../../lua/loader.ts'
import type { LuaScript } from '../../lua/script.ts'
import type { FullStoreRule } from '../protocol/index.ts'
import { replyWordOf } from './connection/errors.ts'
import type { RedisArgument, RedisReply, RedisServers } from './connection/servers.ts'
import { DependencyQueues } from './dependencies/dependency-queues.ts'
import { namespaceKey, namespaceKeys, QueueKeys, registryKey } from './key.ts'
import { Reserve } from './maintenance/reserve.ts'
import { listOf, numberOf } from './reply.ts'

/** The maximum jobs and bytes per script call. See `docs/internals/decisions/0007-redis-batches.md` for the reasons. */
export const BATCH = {
  enqueueJobs: 250,
  acks: 200,
  /** Acks other than completions, each of which takes several commands. */
  otherAcks: 50,
  claimJobs: 200,
  leases: 500,
  updates: 100,
  /** Jobs that one call cancels, promotes, removes or signals. */
  moves: 50,
  deadLetters: 50,
  /** Children that are notified of a finished parent, each of which may change state. */
  notifications: 100,
  reads: 100,
  /** Sequences that one round of maintenance checks. */
  sequences: 250,
  /** Jobs that are read with their payloads, logs or progress. */
  values: 20,
  bytes: 524_288,
} as const

/** A function builds arguments that depend on whether the queue has dependencies, which a first try can reveal. */
type ScriptArguments = readonly RedisArgument[] | (() => readonly RedisArgument[])

export class RedisSession {
  readonly scripts: LuaCatalog = loadCatalog()
  readonly dependencyQueues = new DependencyQueues()
  private readonly keysByQueue = new Map<string, QueueKeys>()
  private reserve: Reserve | null = null

  constructor(
    readonly servers: RedisServers,
    readonly namespace: string,
    /** The memory limit of each server, if the user has stated it. */
    readonly maxmemoryBytes?: number,
    readonly archivesLargeJobs: boolean = true,
  ) {}

  /** Returns a view of this session whose scripts on queues follow the request's rule for a full server. */
  following({ whenFull }: FullStoreRule): RedisSession {
    if (whenFull === undefined) return this
    this.reserve ??= new Reserve(this)
    return Object.create(this, { runScript: { value: this.reserve.runner(whenFull) } })
  }

  private runScript(script: LuaScript, keys: readonly string[], args: readonly RedisArgument[]): Promise<RedisReply> {
    return this.servers.run(script, keys, args)
  }

  keys(queue: string): QueueKeys {
    let keys = this.keysByQueue.get(queue)
    if (keys === undefined) {
      keys = new QueueKeys(this.namespace, queue)
      this.keysByQueue.set(queue, keys)
    }
    return keys
  }

  /** True if the queue is on a Cluster primary that is down, while others are up. */
  isDown(queue: string): boolean {
    return this.servers.isDown?.(this.keys(queue).key(Key.meta)) === true
  }

  /**
   * Runs `work` on a queue, for a request that also serves other queues. Returns undefined if the queue's primary is
   * down. If it went down during the call, the work may have been applied.
   */
  unlessDown<T>(queue: string, work: () => Promise<T>): Promise<T | undefined> {
    if (this.servers.isDown === undefined) return work()
    if (this.isDown(queue)) return Promise.resolve(undefined)
    return work().catch((error: unknown) => {
      if (isHoldfastError(error) && error.retryable && this.isDown(queue)) return undefined
      throw error
    })
  }

  /** Whether this process knows that the queue is a topic. */
  isTopic(queue: string): boolean {
    return this.keys(queue).isTopic
  }

  /** Records that the queue is a topic. A topic never becomes a plain queue again. */
  markTopic(queue: string): void {
    if (!this.isTopic(queue)) this.keysByQueue.set(queue, new QueueKeys(this.namespace, queue, true))
  }

  /** Call this after deleting all data of the namespace. */
  forgetTopics(): void {
    this.keysByQueue.clear()
  }

  /** Returns whether the queue is a topic, querying Redis unless that is already known. */
  async detectTopic(queue: string): Promise<boolean> {
    if (this.isTopic(queue)) return true
    const meta = new QueueKeys(this.namespace, queue, true).key(Key.meta)
    if (numberOf(await this.servers.command('HEXISTS', meta, [meta, Meta.GENERATION])) === 1) this.markTopic(queue)
    return this.isTopic(queue)
  }

  /**
   * Runs a script that addresses jobs by id. If jobs are missing, the queue may be a topic that this process has not
   * seen yet. In that case the script is run again with the topic's keys.
   */
  async runOnJobs(
    name: ScriptName,
    queue: string,
    args: ScriptArguments,
    isMissing: (reply: RedisReply) => boolean,
    extraKey: string | null = null,
  ): Promise<RedisReply> {
    const wasTopic = this.isTopic(queue)
    const reply = await this.runFinishing(name, queue, args, extraKey)
    if (wasTopic || !isMissing(reply) || !(await this.detectTopic(queue))) return reply
    return this.runFinishing(name, queue, args)
  }

  /**
   * Runs a script that may finish jobs. In a queue with dependencies, the plain variant rejects the call and
   * changes nothing. So does an ack that was encoded for a queue with only the feed. This process then remembers the
   * queue and runs the dependency-aware variant.
   */
  async runFinishing(
    name: ScriptName,
    queue: string,
    args: ScriptArguments,
    extraKey: string | null = null,
  ): Promise<RedisReply> {
    const argsOf = typeof args === 'function' ? args : () => args
    try {
      return await this.run(name, queue, argsOf(), extraKey)
    } catch (error) {
      if (replyWordOf(error) !== ScriptError.HAS_DEPENDENCIES) throw error
      this.dependencyQueues.add(queue)
      return this.run(name, queue, argsOf())
    }
  }

  /** Runs a script on the namespace-level keys. */
  runShared(name: ScriptName, args: readonly RedisArgument[]): Promise<RedisReply> {
    const script = this.scripts[name]
    return this.servers.run(script, namespaceKeys(this.namespace, script), args)
  }

  /** Runs a script on the keys of a queue. `extraKey` is an additional key for scripts that accept one. */
  run(
    name: ScriptName,
    queue: string,
    args: readonly RedisArgument[],
    extraKey: string | null = null,
  ): Promise<RedisReply> {
    const queueKeys = this.keys(queue)
    if (this.dependencyQueues.needsVariant(queue) || name === 'dependency_notify') {
      const variant = loadDependencyCatalog(queueKeys.isTopic).ending.get(name)
      if (variant !== undefined) return this.runWithDependencies(variant, queueKeys, args)
    }
    const script = queueKeys.isTopic ? (loadTopicCatalog().get(name) ?? this.scripts[name]) : this.scripts[name]
    const keys = queueKeys.of(script)
    return this.runScript(script, extraKey === null ? keys : [...keys, extraKey], args)
  }

  /** Runs a variant of the enqueue script. The variants for topics and dependencies take no `wakeKey`. */
  enqueue(
    queue: string,
    variant: Variant,
    args: readonly RedisArgument[],
    wakeKey: string | null,
  ): Promise<RedisReply> {
    const keys = this.keys(queue)
    const script = loadEnqueue(keys.isTopic, variant)
    if (variant.dependencies !== undefined) this.dependencyQueues.add(queue)
    return this.runScript(script, wakeKey === null ? keys.of(script) : [...keys.of(script), wakeKey], args)
  }

  private async runWithDependencies(
    script: LuaScript,
    keys: QueueKeys,
    args: readonly RedisArgument[],
  ): Promise<RedisReply> {
    const [reply = null, ...extra] = listOf(await this.servers.run(script, keys.of(script), args))
    this.dependencyQueues.readReply(keys.queue, extra)
    return reply
  }
}

/** Returns the time of the server that owns `key`, or by default the namespace-level keys. */
export async function serverTimeMs(
  { servers, namespace }: RedisSession,
  key = registryKey(namespace),
): Promise<number> {
  const [seconds, microseconds] = listOf(await servers.command('TIME', key, []))
  return numberOf(seconds) * 1_000 + Math.floor(numberOf(microseconds) / 1_000)
}

/** A job id split into its queue and its name within that queue. An id without a slash matches no job. */
export interface SplitJobId {
  readonly queue: string
  readonly idInQueue: string
}

export function splitJobId(id: string): SplitJobId | null {
  const slash = id.indexOf('/')
  return slash <= 0 ? null : { queue: id.slice(0, slash), idInQueue: id.slice(slash + 1) }
}

/** The items of one queue, with their original indexes so that replies can be put back in request order. */
export interface QueueGroup<T> {
  readonly queue: string
  readonly items: { readonly item: T; readonly idInQueue: string; readonly index: number }[]
}

/** Groups items by queue, and skips items whose id has no queue. */
export function groupByQueue<T>(items: readonly T[], idOf: (item: T) => string): readonly QueueGroup<T>[] {
  const groups = new Map<string, QueueGroup<T>>()
  let group: QueueGroup<T> | undefined
  let prefix = ''
  for (const [index, item] of items.entries()) {
    const id = idOf(item)
    // Consecutive items are nearly always in the same queue.
    if (group === undefined || !id.startsWith(prefix)) {
      const name = splitJobId(id)
      if (name === null) continue
      prefix = `${name.queue}/`
      group = groups.get(name.queue) ?? { queue: name.queue, items: [] }
      groups.set(name.queue, group)
    }
    group.items.push({ item, idInQueue: id.slice(prefix.length), index })
  }
  return [...groups.values()]
}

/** Yields the jobs in chunks of one queue each, for scripts that change their state. */
export function* moveBatches(ids: readonly string[]) {
  for (const { queue, items } of groupByQueue(ids, (id) => id))
    for (const chunk of chunksOf(items, BATCH.moves))
      yield { queue, chunk, idsInQueue: chunk.map(({ idInQueue }) => idInQueue) }
}

interface BatchOptions<T, R> {
  readonly idOf: (item: T) => string
  readonly maxItems: number
  readonly sizeOf?: (item: T) => number
  /** The result for an item whose id has no queue. */
  readonly fallback: R
}

/** Makes one concurrent `call` per chunk of a queue's items, and returns their results in the order of `items`. */
export async function mapInBatches<T, R>(
  items: readonly T[],
  { idOf, maxItems, sizeOf, fallback }: BatchOptions<T, R>,
  call: (queue: string, chunk: readonly QueueGroup<T>['items'][number][]) => Promise<readonly R[]>,
): Promise<readonly R[]> {
  const results = items.map(() => fallback)
  const calls = groupByQueue(items, idOf).flatMap((group) =>
    chunksOf(group.items, maxItems, ({ item }) => sizeOf?.(item) ?? 0).map(async (chunk) => {
      const chunkResults = await call(group.queue, chunk)
      for (const [position, { index }] of chunk.entries()) results[index] = chunkResults[position] ?? fallback
    }),
  )
  await Promise.all(calls)
  return results
}

/** Splits items into chunks of at most `count` items and roughly `BATCH.bytes` bytes. */
export const chunksOf = <T>(
  items: readonly T[],
  count: number,
  sizeOf: (item: T) => number = () => 0,
): readonly (readonly T[])[] => inChunks(items, sizeOf, { count, size: BATCH.bytes })

export async function isClosedByMove({ servers, namespace }: RedisSession): Promise<boolean> {
  const key = namespaceKey(namespace, Key.closed)
  return (await servers.command('EXISTS', key, [key])) === 1
}
