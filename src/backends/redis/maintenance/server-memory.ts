/** Reads what a server reveals about its memory. In a Cluster, `key` selects the server. */
import type { HoldfastError } from '../../../core/errors.ts'
import type { RedisServers } from '../connection/servers.ts'
import { textOf } from '../reply.ts'

/**
 * This script writes nothing, but its first line lacks that flag. Redis therefore rejects it with the same error as an
 * enqueue: OOM, MISCONF, READONLY or NOREPLICAS.
 */
const WRITE_CHECK = '#!lua\nreturn 1'
/** After a large argument, Redis would keep an input buffer of that size, in the memory that was just freed. */
const PIECE_BYTES = 16_000

/** The part of a session that says how much memory there is. */
export interface MemorySource {
  readonly servers: RedisServers
  readonly maxmemoryBytes?: number | undefined
}

export interface ServerMemory {
  /** Null if the host hides it. */
  readonly usedBytes: number | null
  /** Null if the host hides it and the user has not stated it. Infinity if there is no limit. */
  readonly limitBytes: number | null
  /** Null if either of them is unknown. */
  readonly usedShare: number | null
  readonly policy: string
}

export async function readServerMemory(session: MemorySource, key: string): Promise<ServerMemory> {
  const info = textOf(await session.servers.command('INFO', key, ['memory']))
  const text = (name: string): string | undefined => new RegExp(`^${name}:(\\S+)`, 'm').exec(info)?.[1]
  const bytes = (name: string): number => Number(text(name) ?? 0)
  const usedBytes = bytes('used_memory') > 0 ? bytes('used_memory') - bytes('mem_not_counted_for_evict') : null
  // The server's own limit comes first, because a stated limit may be out of date.
  const limitBytes = bytes('maxmemory') || session.maxmemoryBytes || (text('maxmemory') === '0' ? Infinity : null)
  const usedShare = usedBytes === null || limitBytes === null ? null : usedBytes / limitBytes
  return { usedBytes, limitBytes, usedShare, policy: text('maxmemory_policy') ?? 'noeviction' }
}

/** Returns the error that a write of this size would get now, or null. */
export function checkWrite({ servers }: MemorySource, key: string, bytes = 0): Promise<HoldfastError | null> {
  const padding = Array.from({ length: Math.ceil(bytes / PIECE_BYTES) }, () => Buffer.alloc(PIECE_BYTES))
  return servers.command('EVAL', key, [WRITE_CHECK, 1, key, ...padding]).then(
    () => null,
    (error: HoldfastError) => error,
  )
}
