/** Store options for use with a caller's ioredis client. These types are public, so they do not import the driver's. */
import { invalidArgument } from '../../../core/errors.ts'
import type { Unset } from '../../../core/options/unset.ts'

/** The durability of a managed host that persists writes by its own means, which the server cannot report. */
export type HostDurability = 'everysec' | 'always' | 'replicated'

export const HOST_DURABILITIES: readonly HostDurability[] = ['everysec', 'always', 'replicated']
export const REPLICAS_MAX = 100

/** Options for connecting with an ioredis client. With a URL, the same options are query parameters. */
export interface ClientOptions {
  /** The number of replicas that must confirm a write before it succeeds. Default 0. */
  readonly waitReplicas?: number | Unset
  /**
   * Allows connecting to a server that evicts keys when its memory is full. Such a server can lose jobs. Default false.
   */
  readonly allowEviction?: boolean | Unset
  /**
   * The durability that your Redis provider guarantees for acknowledged writes. Default: derived from the server's AOF
   * settings.
   */
  readonly durability?: HostDurability | Unset
}

const OPTIONS = new Set(['waitReplicas', 'allowEviction', 'durability'])

export interface ClientSettings extends ClientOptions {
  readonly waitReplicas: number
  readonly allowEviction: boolean
}

/** Throws INVALID_ARGUMENT naming the option. */
export function parseClientOptions(options: ClientOptions = {}): ClientSettings {
  for (const name of Object.keys(options))
    if (!OPTIONS.has(name))
      throw invalidArgument(name, `unknown option; valid options: ${[...OPTIONS].sort().join(', ')}`)
  const { waitReplicas = 0, allowEviction = false, durability } = options
  if (!Number.isInteger(waitReplicas) || waitReplicas < 0 || waitReplicas > REPLICAS_MAX)
    throw invalidArgument('waitReplicas', `expected 0 to ${REPLICAS_MAX}`)
  if (typeof allowEviction !== 'boolean') throw invalidArgument('allowEviction', 'expected true or false')
  if (durability === undefined) return { waitReplicas, allowEviction }
  if (!HOST_DURABILITIES.includes(durability))
    throw invalidArgument('durability', `expected one of ${HOST_DURABILITIES.join(', ')}`)
  return { waitReplicas, allowEviction, durability }
}
