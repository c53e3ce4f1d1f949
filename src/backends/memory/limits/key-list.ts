/** Lists the concurrency keys of a queue in the memory store, in ascending order, with their usage and settings. */
import { invalidArgument } from '../../../core/errors.ts'
import { KEY_WAITING_MAX, type KeyQuery, type KeyUsage, type Reply } from '../../protocol/index.ts'
import { NO_LIMITS } from '../../shared/limits.ts'
import { isBefore } from '../jobs/deferred-types.ts'
import type { Queue } from '../jobs/queue.ts'
import type { JobRow } from '../jobs/row.ts'
import { keyOf, NO_KEY } from './key-index.ts'
import { countRunning, Limiter } from './limiter.ts'

const CURSOR_PREFIX = 'k.'
/** The number of jobs outside the key index that one call examines. */
const SCAN_MAX = KEY_WAITING_MAX

interface StoreState {
  readonly running: readonly JobRow[]
  readonly now: number
}

export function listKeys(queue: Queue | undefined, query: KeyQuery, { running, now }: StoreState): Reply<'key.list'> {
  if (query.onlyPaused === true) return listPausedKeys(queue, query, { running, now })
  const { index, keys: limits } = queue?.limiter ?? new Limiter(NO_LIMITS)
  const runningByKey = countRunning(running.filter(({ definition }) => definition.queue === query.queue)).keys
  const scanned = queue?.unindexedRows(SCAN_MAX + 1) ?? []
  const unindexed = groupByKey(scanned)
  const usageOf = (key: string): KeyUsage => {
    const rows = unindexed.get(key) ?? []
    const nextJob = rows.reduce<JobRow | undefined>(
      (best, row) => (best === undefined || isBefore(row, best) ? row : best),
      index.firstOf(key, null),
    )
    const runningCount = runningByKey.get(key) ?? 0
    return {
      key,
      waiting: Math.min(KEY_WAITING_MAX, rows.length + index.count(key, KEY_WAITING_MAX)),
      running: runningCount,
      oldestReadyMs: nextJob === undefined ? null : Math.max(0, now - nextJob.runAt),
      ...limits.blockOf(key, runningCount, now),
      ...limits.settingsOf(key, now),
    }
  }
  const isPartial = scanned.length > SCAN_MAX
  if (query.keys !== null) return { keys: query.keys.map(usageOf), cursor: null, isPartial }
  const after = parseCursor(query.cursor)
  const indexed = [...index.keys()].filter((key) => key > after && index.firstOf(key, null) !== undefined)
  const allKeys = new Set([...indexed, ...unindexed.keys(), ...runningByKey.keys(), ...limits.configuredKeys(now)])
  const { page, cursor } = pageOf(allKeys, query)
  const keys = page.map(usageOf)
  if (!query.withDemand) return { keys, cursor, isPartial }
  const startable = keys.reduce(
    (sum, each) => sum + Math.min(each.waiting, limits.allowanceOf(each.key, each.running, now)),
    0,
  )
  const { waiting: keyless, oldestReadyMs: keylessReadyMs } = usageOf(NO_KEY)
  return { keys, cursor, isPartial, demand: { startable, keyless, keylessReadyMs } }
}

/** Pages through the keys that have settings and returns the paused ones, so a page may be short or empty. */
function listPausedKeys(queue: Queue | undefined, query: KeyQuery, state: StoreState): Reply<'key.list'> {
  const { keys: limits } = queue?.limiter ?? new Limiter(NO_LIMITS)
  const { page, cursor } = pageOf(limits.configuredKeys(state.now), query)
  const keys = page.filter((key) => limits.settingsOf(key, state.now).pause !== null)
  if (keys.length === 0) return { keys: [], cursor, isPartial: false }
  return { ...listKeys(queue, { queue: query.queue, keys, limit: keys.length, cursor: null }, state), cursor }
}

function pageOf(keys: Iterable<string>, { cursor, limit }: KeyQuery) {
  const after = parseCursor(cursor)
  const remaining = [...keys].filter((key) => key > after).sort()
  const page = remaining.slice(0, limit)
  return { page, cursor: remaining.length > page.length ? `${CURSOR_PREFIX}${page.at(-1)}` : null }
}

/** Returns the key after which the page starts. `NO_KEY` is empty, so it sorts before every real key. */
function parseCursor(cursor: string | null): string {
  if (cursor === null) return NO_KEY
  if (cursor.startsWith(CURSOR_PREFIX)) return cursor.slice(CURSOR_PREFIX.length)
  throw invalidArgument('cursor', 'expected the cursor of the previous page', { outcome: 'refused' })
}

function groupByKey(rows: readonly JobRow[]): ReadonlyMap<string, readonly JobRow[]> {
  const groups = new Map<string, JobRow[]>()
  for (const row of rows) {
    const group = groups.get(keyOf(row)) ?? []
    group.push(row)
    groups.set(keyOf(row), group)
  }
  return groups
}
