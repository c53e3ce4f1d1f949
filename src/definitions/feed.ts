/** The `feed` option of `connect()`, which configures the job event feed. */

import { invalidArgument } from '../core/errors.ts'
import { parseInteger, refuseUnknown } from '../core/options/config.ts'
import type { Unset } from '../core/options/unset.ts'
import { type Duration, parseDuration } from '../core/time/duration.ts'

/**
 * Configures the job event feed, the stream `$jobs`. The feed deletes old events even if a consumer group has not read
 * them.
 */
export interface FeedOptions {
  /**
   * `'ends'` records an event when a job finishes. `'all'` records every state change. If omitted, the setting saved in
   * the store applies (`'ends'` for a new feed). On SQLite and PostgreSQL, `'all'` installs triggers. On PostgreSQL,
   * changing it waits for open transactions that have accessed jobs. On Redis, it adds a round trip to a single
   * enqueue.
   */
  readonly changes?: 'all' | 'ends' | Unset
  /** How long events are retained. If omitted, the setting saved in the store applies (1 day for a new feed). */
  readonly keep?: Duration | Unset
  /**
   * Approximate maximum number of retained events. If omitted, the setting saved in the store applies (1,000,000 for a
   * new feed).
   */
  readonly max?: number | Unset
}

export interface ParsedFeed {
  readonly isOn: boolean
  /** Null keeps the stored setting, here and in the fields below. */
  readonly changes: 'all' | 'ends' | null
  readonly retentionMs: number | null
  readonly max: number | null
}

const OPTIONS = new Set(['changes', 'keep', 'max'])
const EVENTS_MAX = 1_000_000_000

/** Returns null if the option is omitted, which keeps the stored settings. */
export function parseFeed(feed: boolean | FeedOptions | undefined): ParsedFeed | null {
  if (feed === undefined) return null
  if (typeof feed === 'boolean') return { isOn: feed, changes: null, retentionMs: null, max: null }
  if (typeof feed !== 'object' || feed === null || Array.isArray(feed))
    throw invalidArgument('feed', "expected true, false, or an object such as { keep: '1d', max: 1_000_000 }")
  refuseUnknown(feed, OPTIONS, 'feed')
  const { changes, keep, max } = feed
  if (changes !== undefined && changes !== 'all' && changes !== 'ends')
    throw invalidArgument('feed.changes', "expected 'all' or 'ends'")
  return {
    isOn: true,
    changes: changes ?? null,
    retentionMs: keep === undefined ? null : parseDuration(keep, 'feed.keep'),
    max: max === undefined ? null : parseInteger(max, 'feed.max', 1, EVENTS_MAX),
  }
}
