/** Reads the condition of the servers that hold a namespace: refused writes, free memory and expired leases. */

import { Key } from '../../../lua/key-map/keys.ts'
import type { StoreCondition } from '../../protocol/index.ts'
import type { RedisArchive } from '../archive/archive.ts'
import { nonEmptyQueues } from '../jobs/lease.ts'
import { registryKey } from '../key.ts'
import type { QueueRegistry } from '../queue-registry.ts'
import { listOf, optionalNumber } from '../reply.ts'
import type { RedisSession } from '../session.ts'
import { readFutureTimes } from './clock.ts'
import { checkWrite, readServerMemory } from './server-memory.ts'

/** The cost grows with the number of queues, so a namespace with many of them reuses a result. */
const REUSE = { aboveQueues: 100, forMs: 10_000 } as const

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
    ...nodes.find(({ hiddenMemory }) => hiddenMemory !== undefined),
  }
}

async function inspectNode(session: RedisSession, key: string, node?: string): Promise<StoreCondition> {
  if (session.servers.isDown?.(key))
    return { refusals: [{ code: 'STORE_UNAVAILABLE', message: `Redis at ${node} is down, so its queues are waiting` }] }
  const refusal = await checkWrite(session, key)
  if (refusal !== null) return { refusals: [{ code: refusal.code, message: refusal.message }] }
  const { usedBytes, limitBytes: totalBytes, policy } = await readServerMemory(session, key)
  if (usedBytes === null || totalBytes === null) return { hiddenMemory: usedBytes === null ? 'usage' : 'limit' }
  // A server that evicts a cache's keys is normally close to its limit.
  if (totalBytes === Infinity || policy !== 'noeviction') return {}
  const name = node === undefined ? 'Redis' : `Redis at ${node}`
  return { space: [{ name, resource: 'memory', freeBytes: Math.max(0, totalBytes - usedBytes), totalBytes }] }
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
