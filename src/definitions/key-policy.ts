/** Flow control for single concurrency keys: overrides and listings. All values are validated here. */
import { KEY_WAITING_MAX, type KeyChange, type KeyQuery, type KeyUsage } from '../backends/protocol/index.ts'
import { invalidArgument } from '../core/errors.ts'
import {
  DEFAULTS,
  LIMITS,
  parseInteger,
  parseQueueName,
  parseText,
  refuseUnknown,
  show,
} from '../core/options/config.ts'
import type { Unset } from '../core/options/unset.ts'
import { parseCount, parseKey, parseStartRate, type StartRate } from './queue-policy.ts'

/**
 * The settings of one key to change. Null removes a setting, and an omitted setting is unchanged. An override can be
 * higher or lower than the limit of the queue, and also applies if the queue has none. It is stored until you remove
 * it.
 */
export interface KeyPolicyOptions {
  /** Maximum number of running jobs with this key, 1 to 1,000,000. It replaces the queue's `maxPerKey`. */
  readonly maxInFlight?: number | null | Unset
  /** Rate limit for starting jobs with this key. It replaces the queue's `ratePerKey`. */
  readonly rate?: StartRate | null | Unset
  /**
   * How many jobs with this key start in each round when the queue has the `fair` (round robin) policy, 1 to 1,000.
   * Default 1.
   */
  readonly weight?: number | null | Unset
}

/** Selects the concurrency keys that `keys()` returns. */
export interface KeyListOptions {
  /** Returns exactly these keys, in this order, even if they are idle. At most 500. */
  readonly keys?: readonly string[] | Unset
  /** Maximum number of keys on the page, 1 to 500. Default 100. */
  readonly limit?: number | Unset
  /** The `cursor` of the previous page. */
  readonly cursor?: string | null | Unset
}

/** The status of one concurrency key: its job counts, its settings, and any limit or pause that blocks its jobs. */
export interface KeyInfo extends KeyUsage {
  /** True if `waiting` has reached its maximum of 10,000. The real number of jobs may then be higher. */
  readonly isWaitingCapped: boolean
}

/** One page of the concurrency keys of a queue. */
export interface KeyPage {
  /** The keys on this page. */
  readonly keys: readonly KeyInfo[]
  /** Pass this to get the next page. Null on the last page. */
  readonly cursor: string | null
  /**
   * True if the backlog is so long that the store examined only its first jobs. Keys may then be missing, and `waiting`
   * may be too low. For a queue with the `fair` policy, the list is always exact.
   */
  readonly isPartial: boolean
}

const POLICY_OPTIONS = new Set(['maxInFlight', 'rate', 'weight'])
const LIST_OPTIONS = new Set(['keys', 'limit', 'cursor'])
const WEIGHT_MAX = 1_000
const CURSOR_CHARS = 2_048

export function parseKeyPolicy(key: unknown, options: KeyPolicyOptions | null): KeyChange {
  if (options === null) return { key: parseKey(key), maxInFlight: null, rate: null, weight: null }
  const parsedKey = parseKey(key)
  refuseUnknown(options, POLICY_OPTIONS, 'policy')
  const { maxInFlight, rate, weight } = options
  return {
    key: parsedKey,
    ...(maxInFlight !== undefined && { maxInFlight: parseCount(maxInFlight, 'maxInFlight') }),
    ...(rate !== undefined && { rate: parseStartRate(rate, 'rate') }),
    ...(weight !== undefined && { weight: weight === null ? null : parseInteger(weight, 'weight', 1, WEIGHT_MAX) }),
  }
}

export function parseKeyQuery(name: unknown, options: KeyListOptions): KeyQuery {
  const queue = parseQueueName(name, 'queue')
  refuseUnknown(options, LIST_OPTIONS, 'options')
  const { keys, limit, cursor = null } = options
  if (keys === undefined) {
    return {
      queue,
      keys: null,
      limit: limit === undefined ? DEFAULTS.listLimit : parseInteger(limit, 'limit', 1, LIMITS.listLimit),
      cursor: cursor === null ? null : parseText(cursor, 'cursor', CURSOR_CHARS),
    }
  }
  if (!Array.isArray(keys) || keys.length > LIMITS.listLimit) {
    const got = Array.isArray(keys) ? `${keys.length} keys` : show(keys)
    const problem = `expected an array of at most ${LIMITS.listLimit} keys; got ${got}`
    throw invalidArgument('keys', problem, { limit: LIMITS.listLimit })
  }
  if (limit !== undefined || cursor !== null)
    throw invalidArgument(cursor === null ? 'limit' : 'cursor', 'named keys are not paged. Remove this option or keys')
  const parsed = Array.from(keys, (key, index) => parseKey(key, `keys[${index}]`))
  return { queue, keys: parsed, limit: LIMITS.listLimit, cursor: null }
}

export const keyInfoOf = (usage: KeyUsage): KeyInfo => ({ ...usage, isWaitingCapped: usage.waiting >= KEY_WAITING_MAX })
