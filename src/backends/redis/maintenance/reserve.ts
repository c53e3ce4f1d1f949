/**
 * Lets the writes of running jobs pass `maxmemory`. Only finished jobs free memory, so a server that refused these writes
 * would stay full. A script is first sent as usual, so a server with room pays nothing.
 */
import { createHash } from 'node:crypto'
import { HoldfastError } from '../../../core/errors.ts'
import type { LuaScript } from '../../../lua/script.ts'
import type { WhenFull } from '../../protocol/index.ts'
import { replyWordOf } from '../connection/errors.ts'
import type { RedisArgument, RedisServers } from '../connection/servers.ts'
import { type MemorySource, readServerMemory, type ServerMemory } from './server-memory.ts'

/** The share of `maxmemory` by which running jobs may exceed it. Jobs that keep adding jobs stop there. */
const RESERVE_SHARE = 0.1

export const isBeyondReserve = ({ usedShare }: ServerMemory): boolean => (usedShare ?? 0) > 1 + RESERVE_SHARE

const variants = new WeakMap<LuaScript, LuaScript>()

/** A script that Redis refuses for memory has no other flags. */
function allowingOom(script: LuaScript): LuaScript {
  let variant = variants.get(script)
  if (variant === undefined) {
    const source = script.source.replace('#!lua', '#!lua flags=allow-oom')
    variant = { ...script, source, sha1: createHash('sha1').update(source).digest('hex') }
    variants.set(script, variant)
  }
  return variant
}

const bytesOf = (args: readonly RedisArgument[]): number =>
  args.reduce<number>((sum, each) => sum + (typeof each === 'number' ? 0 : each.length), 0)

export class Reserve {
  /** The size of this client's writes that have been granted, and that the server's usage may not include yet. */
  #pendingBytes = 0

  constructor(private readonly source: MemorySource) {}

  /** Returns a replacement for `RedisServers.run`. */
  runner(whenFull: WhenFull): RedisServers['run'] {
    return async (script, keys, args) => {
      const bytes = bytesOf(args)
      try {
        return await this.source.servers.run(script, keys, args)
      } catch (error) {
        if (replyWordOf(error) !== 'OOM') throw error
        const room = whenFull === 'always' ? Number.POSITIVE_INFINITY : await this.#readRoom(keys[0] ?? '')
        if (room === null || this.#pendingBytes + bytes > room) throw withReserve(error as HoldfastError, room)
      }
      this.#pendingBytes += bytes
      return this.source.servers.run(allowingOom(script), keys, args).finally(() => {
        this.#pendingBytes -= bytes
      })
    }
  }

  /** Returns the unused bytes of the reserve, or null if the server hides its usage or its limit. */
  async #readRoom(key: string): Promise<number | null> {
    const memory = await readServerMemory(this.source, key).catch(() => null)
    // A server that refuses writes has a limit, even if it reports none.
    if (memory?.usedBytes == null || memory.limitBytes === null || memory.limitBytes === Infinity) return null
    return memory.limitBytes * (1 + RESERVE_SHARE) - memory.usedBytes
  }
}

function withReserve({ code, message, details, cause }: HoldfastError, room: number | null): HoldfastError {
  return new HoldfastError(code, message, {
    cause,
    details: { ...details, reserve: room === null ? 'unknown' : 'used' },
  })
}
