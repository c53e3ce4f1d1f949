/** The feed as an application asks for it in `connect`. */

import { invalidArgument } from '../core/errors.ts'
import { parseInteger, refuseUnknown } from '../core/options/config.ts'
import { type Duration, parseDuration } from '../core/time/duration.ts'

/** What is written to the stream `$jobs`, and how much of it is kept, whether its groups have read it or not. */
export interface FeedOptions {
  /** `'ends'`: how each job ends. `'all'`: every state that it enters. Default: as it is stored, `'ends'` at first. */
  readonly changes?: 'all' | 'ends'
  /** Default: as it is stored, 1 day at first. */
  readonly keep?: Duration
  /** The newest so many events, about. Default: as it is stored, 1,000,000 at first. */
  readonly max?: number
}

export interface ParsedFeed {
  readonly isOn: boolean
  /** null: as it is stored. */
  readonly changes: 'all' | 'ends' | null
  readonly keepMs: number | null
  readonly max: number | null
}

const OPTIONS = new Set(['changes', 'keep', 'max'])
const EVENTS_MAX = 1_000_000_000

/** null: it stays as it is. */
export function parseFeed(feed: boolean | FeedOptions | undefined): ParsedFeed | null {
  if (feed === undefined) return null
  if (typeof feed === 'boolean') return { isOn: feed, changes: null, keepMs: null, max: null }
  if (typeof feed !== 'object' || feed === null || Array.isArray(feed))
    throw invalidArgument('feed', "expected true, false, or an object such as { keep: '1d', max: 1_000_000 }")
  refuseUnknown(feed, OPTIONS, 'feed')
  const { changes, keep, max } = feed
  if (changes !== undefined && changes !== 'all' && changes !== 'ends')
    throw invalidArgument('feed.changes', "expected 'all' or 'ends'")
  return {
    isOn: true,
    changes: changes ?? null,
    keepMs: keep === undefined ? null : parseDuration(keep, 'feed.keep'),
    max: max === undefined ? null : parseInteger(max, 'feed.max', 1, EVENTS_MAX),
  }
}
