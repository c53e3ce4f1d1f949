/**
 * Protocol messages for flow control per concurrency key: overrides, pauses and usage.
 *
 * A job may start if its queue's limits allow it, and its key is not paused and is below its own concurrency limit and
 * rate limit. A key's override replaces the queue's `maxPerKey` and `ratePerKey`, and also applies if the queue has
 * neither. Jobs without a key have no key limits. In a fair queue, they share one turn with weight 1.
 *
 * A store keeps state for a key only while the key has an override, a pause, waiting jobs, or a token bucket that is not
 * full. `store.maintain` removes the rest.
 */
import type { Pause, PauseChange, RateLimit } from './store-messages.ts'

/** The settings of one key. Null means that the queue's setting applies. */
export interface KeyOverride {
  /** The maximum number of running jobs with this key, across all workers. */
  readonly maxInFlight: number | null
  /** The rate limit for starting jobs with this key. */
  readonly rate: RateLimit | null
  /**
   * How many jobs with this key start in each round when the queue has the `fair` (round robin) policy. Null means 1.
   */
  readonly weight: number | null
}

/** A partial update of one key. Omitted fields are unchanged. */
export interface KeyChange extends Partial<KeyOverride>, PauseChange {
  readonly key: string
}

/** Why a key's next job cannot start. If several reasons apply, the first in this list is reported. */
export type KeyBlocker = 'paused' | 'maxInFlight' | 'rate'

/** A store may stop counting a key's waiting jobs at this number. */
export const KEY_WAITING_MAX = 10_000

/** The backlog of one concurrency key, and the reason why it is blocked, if it is. */
export interface KeyUsage {
  /** The concurrency key. */
  readonly key: string
  /**
   * The number of jobs with this key that are ready to run, counted up to 10,000. Delayed and retrying jobs are not
   * counted.
   */
  readonly waiting: number
  /** The number of running jobs with this key. */
  readonly running: number
  /** How long the key's next job has been ready. Null if no job is waiting. */
  readonly oldestReadyMs: number | null
  /**
   * The limit or pause that prevents jobs with this key from starting, or null. It is set even if no job is waiting.
   */
  readonly blockedBy: KeyBlocker | null
  /** Milliseconds until a timed pause ends, or until the rate limit lets another job start. Null in all other cases. */
  readonly blockedForMs: number | null
  /** Details of the key's pause, or null if the key is not paused. */
  readonly pause: Pause | null
  /** The settings that `setKeyPolicy()` stored for this key, or null if there are none. */
  readonly override: KeyOverride | null
}

export interface KeyQuery {
  readonly queue: string
  /** Returns exactly these keys, in this order, even if they are idle. Null lists the keys page by page. */
  readonly keys: readonly string[] | null
  /**
   * Lists only paused keys, so the store examines no jobs if there are none. `limit` then bounds the keys with an
   * override or a pause that the store checks, and a page can be empty even though it has a cursor.
   */
  readonly onlyPaused?: true
  /** Adds `demand` to the reply. Requires `keys: null`, without `onlyPaused`. */
  readonly withDemand?: true
  readonly limit: number
  /** The opaque cursor from the previous reply. Null starts at the first key. */
  readonly cursor: string | null
}

export interface KeyDemand {
  /** How many waiting jobs of the listed keys may start now, under the limits of their keys. */
  readonly startable: number
  /** The ready jobs without a key, counted like the `waiting` jobs of a key. */
  readonly keyless: number
  /** How long the next job without a key has been ready. Null if there is none. */
  readonly keylessReadyMs: number | null
}

/** The settings of a queue or key that matter for jobs which are leased but have not started. */
export interface Restrictions {
  readonly isPaused: boolean
  /** For a queue, this is `rate`. For a key, it is the key's own rate limit or the queue's `ratePerKey`. */
  readonly hasRateLimit: boolean
}

export interface KeyProtocol {
  /**
   * Returns the restrictions of a queue, and of the listed keys in order. A key does not inherit the queue's pause.
   * Workers send this message often, so it must not examine any jobs.
   */
  'queue.restrictions': {
    request: { readonly queue: string; readonly keys: readonly string[] }
    reply: { readonly queue: Restrictions; readonly keys: readonly Restrictions[] }
  }
  /**
   * Applies the changes in order. No claim that ends after the reply starts a job that the changes forbid. The client
   * does not send this message for a topic.
   */
  'key.change': {
    request: { readonly queue: string; readonly changes: readonly KeyChange[] }
    reply: Record<string, never>
  }
  /**
   * Lists each key that has ready or running jobs, an override or a pause, in an order that the store chooses. The cost
   * of a page does not depend on the backlog. In a fair queue the list is exact. In other queues, a store need not index
   * ready jobs by key. It then examines only the jobs near the front, and sets `isPartial` if there are more.
   */
  'key.list': {
    request: KeyQuery
    reply: {
      readonly keys: readonly KeyUsage[]
      readonly cursor: string | null
      readonly isPartial: boolean
      readonly demand?: KeyDemand
    }
  }
}
