/** Reads the condition of the servers that hold a namespace: refused writes, free memory and expired leases. */

import type { HoldfastError } from '../../../core/errors.ts'
import { Key } from '../../../lua/key-map/keys.ts'
import type { StoreCondition, StoreSpace } from '../../protocol/index.ts'
import type { RedisArchive } from '../archive/archive.ts'
import { nonEmptyQueues } from '../jobs/lease.ts'
import { registryKey } from '../key.ts'
import type { QueueRegistry } from '../queue-registry.ts'
import { listOf, optionalNumber, textOf } from '../reply.ts'
import type { RedisSession } from '../session.ts'
import { readFutureTimes } from './clock.ts'

/** The cost grows with the number of queues, so a namespace with many of them reuses a result. */
const REUSE = { aboveQueues: 100, forMs: 10_000 } as const
/**
 * This script writes nothing, but its first line lacks that flag. Redis therefore rejects it with the same error as an
 * enqueue: OOM, MISCONF, READONLY or NOREPLICAS.
 */
const WRITE_CHECK = '#!lua\nreturn 1'

export class Inspector {
  private last: { readonly at: number; readonly condition: Promise<StoreCondition> } | null = null

  constructor(private readonly archive: RedisArchive) {}

  /** `nowMs` is the server's time. */
  async inspect(session: RedisSession, registry: QueueRegistry, nowMs: number): Promise<StoreCondition> {
    if (this.last !== null && Math.abs(nowMs - this.last.at) < REUSE.forMs) return this.last.condition
    const queues = await registry.list()
    const condition = Promise.all([readCondition(session, queues, nowMs), this.archive.inspect(queues, nowMs)]).then(
      ([ofServers, ofArchive]) => ({ ...ofServers, ...ofArchive }),
    )
    this.last = queues.length > REUSE.aboveQueues ? { at: nowMs, condition } : null
    return condition
  }
}

async function readCondition(session: RedisSession, queues: readonly string[], nowMs: number): Promise<StoreCondition> {
  const expiredLeases = await readExpiredLeases(session, queues, nowMs)
  return {
    ...(await inspectNodes(session, queues)),
    expiredLeases,
    ...(await readFutureTimes(session, queues, nowMs)),
  }
}

/** Every worker asks for this periodically, so it sends no command for each queue. */
export async function inspectSpace(session: RedisSession, registry: QueueRegistry): Promise<StoreCondition> {
  return inspectNodes(session, session.servers.facts().isCluster ? await registry.list() : [])
}

async function inspectNodes(session: RedisSession, queues: readonly string[]): Promise<StoreCondition> {
  const keys = [...queues.map((queue) => session.keys(queue).key(Key.meta)), registryKey(session.namespace)]
  const keyByNode = new Map(keys.map((key) => [session.servers.nodeOf?.(key), key]))
  const nodes = await Promise.all([...keyByNode].map(([node, key]) => inspectNode(session, key, node)))
  return {
    refusals: nodes.flatMap(({ refusals = [] }) => refusals),
    space: nodes.flatMap(({ space = [] }) => space),
  }
}

async function inspectNode({ servers }: RedisSession, key: string, node?: string): Promise<StoreCondition> {
  if (servers.isDown?.(key))
    return { refusals: [{ code: 'STORE_UNAVAILABLE', message: `Redis at ${node} is down, so its queues are waiting` }] }
  try {
    await servers.command('EVAL', key, [WRITE_CHECK, 1, key])
  } catch (error) {
    const { code, message } = error as HoldfastError
    return { refusals: [{ code, message }] }
  }
  return { space: readSpace(textOf(await servers.command('INFO', key, ['memory'])), node) }
}

function readSpace(info: string, node: string | undefined): readonly StoreSpace[] {
  const field = (name: string): number => Number(new RegExp(`^${name}:(\\d+)`, 'm').exec(info)?.[1] ?? 0)
  const totalBytes = field('maxmemory')
  // A server that evicts a cache's keys is normally close to its limit.
  if (totalBytes === 0 || !info.includes('maxmemory_policy:noeviction')) return []
  const freeBytes = Math.max(0, totalBytes - field('used_memory') + field('mem_not_counted_for_evict'))
  return [{ name: node === undefined ? 'Redis' : `Redis at ${node}`, resource: 'memory', freeBytes, totalBytes }]
}

async function readExpiredLeases(session: RedisSession, queues: readonly string[], nowMs: number) {
  const { servers } = session
  const candidates = servers.facts().isCluster
    ? queues.filter((queue) => !session.isDown(queue))
    : await nonEmptyQueues(session, queues, [Key.leases])
  const leases = candidates.map(async (queue) => {
    const key = session.keys(queue).key(Key.leases)
    // An unavailable node must not hide the others. Its write check reports it.
    const oldest = await servers.command('ZRANGE', key, [key, 0, 0, 'WITHSCORES']).catch(() => [])
    return { queue, expiredForMs: nowMs - (optionalNumber(listOf(oldest)[1]) ?? nowMs) }
  })
  return (await Promise.all(leases)).filter(({ expiredForMs }) => expiredForMs > 0)
}
