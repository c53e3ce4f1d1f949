/** Reads which concurrency keys of a queue have parked jobs or stored state. Each dialect maintains that index itself. */
import { type Plan, read } from '../../plan.ts'

/** How many keys of each kind one claim brings up to date, unless it asks for more jobs than that. */
export const KEYS_PER_BATCH = 250

export interface KeyBatchRequest {
  readonly queue: string
  readonly keysMax: number
  /**
   * The most idle keys to remove. Null indexes only the backlog of a queue that was just made fair. Hints are then left
   * to claims, because producers can add them as fast as they are taken, and the caller waits for the end.
   */
  readonly expiredMax: number | null
}

/** Indexes one batch of keys. Returns whether there may be more, or null if the queue is not served by key. */
export type IndexKeys = (request: KeyBatchRequest) => Plan<boolean | null>

/** The row of `key_status`. */
export interface KeyStatus {
  readonly has_ready: number
  readonly has_hints: number
  /** 1 if jobs are parked because a worker had no handler for their type. */
  readonly has_deferred: number
  /** When the next paused or rate-limited key may be served. */
  readonly wake_at: number | null
  /** Until when any key has a pause or a limit of its own. */
  readonly limited_until: number | null
  readonly now: number
}

export const EMPTY_STATUS: KeyStatus = {
  has_ready: 0,
  has_hints: 0,
  has_deferred: 0,
  wake_at: null,
  limited_until: null,
  now: 0,
}

export function* readKeyStatus(queue: string): Plan<KeyStatus> {
  const [status] = yield* read<KeyStatus>('key_status', [{ queue }])
  return status ?? EMPTY_STATUS
}

/** Orders keys by their UTF-8 bytes, as both databases do. */
export const byBytes = (a: string, b: string): number => Buffer.compare(Buffer.from(a), Buffer.from(b))

export const pluckKeys = (rows: readonly { readonly key: string }[]): string[] => rows.map(({ key }) => key)

/**
 * Returns the first keys after `after` that have parked jobs or a row in `key_state`. With `withSettings`, such a row
 * counts only if it has an override or a pause.
 */
export function* keysAfter(queue: string, after: string, limit: number, { withSettings = false } = {}): Plan<string[]> {
  const page = { queue, after, limit, with_settings: Number(withSettings) }
  const parked = yield* read<{ key: string }>('parked_keys', [page])
  const stored = yield* read<{ key: string }>('key_page', [page])
  return [...new Set(pluckKeys([...parked, ...stored]))].sort(byBytes).slice(0, limit)
}
