/** How a store is used beside a caller's own client of ioredis. Free of the driver's types, since it is public. */
import { invalidArgument } from '../../../core/errors.ts'

/** What an acknowledged write survives where the host sees to it in its own way, so that the server cannot tell. */
export type HostDurability = 'everysec' | 'always' | 'replicated'

export const HOST_DURABILITIES: readonly HostDurability[] = ['everysec', 'always', 'replicated']
export const REPLICAS_MAX = 100

/** What a URL says in its parameters, beside a client of ioredis. */
export interface ClientOptions {
  /** A write is answered when so many replicas have it. Default 0. */
  readonly waitReplicas?: number
  /** Opens the store though the server drops keys when it is full, and jobs with them. Default false. */
  readonly allowEviction?: boolean
  /** What the host promises for acknowledged writes. Default: what the server tells of its log. */
  readonly durability?: HostDurability
}

const OPTIONS = new Set(['waitReplicas', 'allowEviction', 'durability'])

export interface ClientSettings {
  readonly waitReplicas: number
  readonly allowEviction: boolean
  readonly durability?: HostDurability
}

/** Throws INVALID_ARGUMENT naming the option. */
export function parseClientOptions(options: ClientOptions = {}): ClientSettings {
  for (const name of Object.keys(options))
    if (!OPTIONS.has(name)) throw invalidArgument(name, `no such option; known are ${[...OPTIONS].sort().join(', ')}`)
  const { waitReplicas = 0, allowEviction = false, durability } = options
  if (!Number.isInteger(waitReplicas) || waitReplicas < 0 || waitReplicas > REPLICAS_MAX)
    throw invalidArgument('waitReplicas', `expected 0 to ${REPLICAS_MAX}`)
  if (typeof allowEviction !== 'boolean') throw invalidArgument('allowEviction', 'expected true or false')
  if (durability === undefined) return { waitReplicas, allowEviction }
  if (!HOST_DURABILITIES.includes(durability))
    throw invalidArgument('durability', `expected one of ${HOST_DURABILITIES.join(', ')}`)
  return { waitReplicas, allowEviction, durability }
}
