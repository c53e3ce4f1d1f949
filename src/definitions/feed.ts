/** The `feed` option of `connect()`, which configures the job event feed. */

import { invalidArgument } from '../core/errors.ts'
import { parseInteger, refuseUnknown } from '../core/options/config.ts'
import { type Duration, parseDuration } from '../core/time/duration.ts'

/** Configures the job event feed, the stream `$jobs`. Retention applies even to events that a group has not read. */
export interface FeedOptions {
  /**
   * `'ends'` records an event when a job finishes. `'all'` records every state change. Default: the stored setting,
   * initially `'ends'`.
   */
  readonly changes?: 'all' | 'ends'
  /** How long events are retained. Default: the stored setting, initially 1 day. */
  readonly keep?: Duration
  /** Approximate maximum number of retained events. Default: the stored setting, initially 1,000,000. */
  readonly max?: number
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
