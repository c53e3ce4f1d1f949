/** Parses a server's INFO and CONFIG GET replies, which each connection reads once during its handshake. */

import { unsupported } from '../../shared/connection-errors.ts'
import type { RedisReply, ServerFacts } from './servers.ts'

export interface ServerReport {
  /** The `redis_version` field. For Valkey, this is the Redis version that it is compatible with. */
  readonly compatibleVersion: string
  readonly runId: string
  readonly replicationId: string
  /** Set if the server continues the history of another server, as a promoted replica does. */
  readonly isPromoted?: true
  readonly isPrimary: boolean
  readonly isLoading: boolean
  readonly maxmemory: number
  readonly facts: Omit<ServerFacts, 'waitReplicas'>
}

const OLDEST_MAJOR = 7

export function readReport(info: RedisReply, appendFsync: RedisReply): ServerReport {
  const fields = new Map<string, string>()
  for (const line of String(info).split('\r\n')) {
    const colon = line.indexOf(':')
    if (colon > 0) fields.set(line.slice(0, colon), line.slice(colon + 1))
  }
  const text = (name: string): string => fields.get(name) ?? ''
  return {
    compatibleVersion: text('redis_version'),
    runId: text('run_id'),
    replicationId: text('master_replid'),
    // `master_replid2` is the previous replication id, or all zeros if there is none.
    ...(/[^0]/.test(text('master_replid2')) && { isPromoted: true }),
    // Services behind a proxy may omit the role. If such a server is a replica, it rejects writes anyway.
    isPrimary: text('role') === 'master' || text('role') === '',
    isLoading: text('loading') === '1',
    maxmemory: Number(text('maxmemory')),
    facts: {
      version: text('valkey_version') || text('redis_version'),
      isCluster: text('cluster_enabled') === '1',
      maxmemoryPolicy: text('maxmemory_policy') || 'noeviction',
      isAofEnabled: text('aof_enabled') === '1',
      appendFsync: readFsync(appendFsync),
      ...detectManagedHost(text('os')),
    },
  }
}

function detectManagedHost(system: string): Pick<ServerFacts, 'host'> {
  const host = /^Amazon (MemoryDB|ElastiCache)/.exec(system)?.[1]
  return host === 'MemoryDB' || host === 'ElastiCache' ? { host } : {}
}

function readFsync(reply: RedisReply): ServerFacts['appendFsync'] {
  const value = Array.isArray(reply) ? String(reply[1]) : ''
  return value === 'always' || value === 'everysec' || value === 'no' ? value : 'unknown'
}

/** Returns false after a restart or a change of replication history, when unreplicated writes may have been lost. */
export function isSameServer(before: ServerReport, now: ServerReport): boolean {
  // @guard redis-detects-failover
  return before.runId === now.runId && before.replicationId === now.replicationId
}

/** Throws UNSUPPORTED for a server that is too old, because neither a retry nor different arguments can help. */
export function checkVersion({ compatibleVersion }: ServerReport, server: string): void {
  if (Number.parseInt(compatibleVersion, 10) >= OLDEST_MAJOR) return
  const message = `Redis at ${server} has version ${compatibleVersion || 'unknown'}; Holdfast needs ${OLDEST_MAJOR}.0 or later`
  throw unsupported('SERVER_VERSION', message, server)
}

const FSYNC_STRENGTH: readonly ServerFacts['appendFsync'][] = ['unknown', 'no', 'everysec', 'always']

/** Holdfast sets no expiry on jobs, so `volatile-*` policies never evict them. `allkeys-*` policies do. */
export const evictsJobs = ({ maxmemoryPolicy }: Pick<ServerFacts, 'maxmemoryPolicy'>): boolean =>
  maxmemoryPolicy.startsWith('allkeys-')

/** Merges the facts of all nodes, taking the weakest guarantee for each. */
export function weakest(reports: readonly ServerReport[], waitReplicas: number): ServerFacts {
  const nodes = reports.map(({ facts }) => facts)
  const host = nodes[0]?.host
  const evicting = nodes.find(evictsJobs) ?? nodes.find((node) => node.maxmemoryPolicy !== 'noeviction')
  return {
    version: nodes.map(({ version }) => version).sort(compareVersions)[0] ?? '',
    isCluster: nodes.length > 0 && nodes.every(({ isCluster }) => isCluster),
    maxmemoryPolicy: evicting?.maxmemoryPolicy ?? 'noeviction',
    isAofEnabled: nodes.length > 0 && nodes.every(({ isAofEnabled }) => isAofEnabled),
    appendFsync: FSYNC_STRENGTH.find((setting) => nodes.some((node) => node.appendFsync === setting)) ?? 'unknown',
    ...(host !== undefined && nodes.every((node) => node.host === host) && { host }),
    waitReplicas,
  }
}

function compareVersions(left: string, right: string): number {
  return left.localeCompare(right, 'en', { numeric: true })
}
