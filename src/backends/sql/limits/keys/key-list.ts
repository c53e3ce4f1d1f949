/**
 * Lists a queue's concurrency keys with their usage, for `hf.keys`. It takes no lock, so the figures may be a moment
 * apart. A key's waiting jobs are in three places: among the queue's ready jobs, parked (set aside) under the key, or
 * parked under a *label*, which names a job type that a worker had no handler for (see `deferred-types.ts`).
 */
import { invalidArgument } from '../../../../core/errors.ts'
import { KEY_WAITING_MAX, type KeyUsage, type Reply, type Request } from '../../../protocol/index.ts'
import { keyAllowance, keyBlockerOf } from '../../../shared/key-flow.ts'
import {
  AFTER_LABELS,
  concurrencyKeyOf,
  keyedLabel,
  keyWithLabels,
  labelType,
  listDeferredTypes,
  NO_KEY,
  typeLabel,
} from '../../jobs/deferred-types.ts'
import { groupBy, type Plan, read } from '../../plan.ts'
import { byReadiness, type Candidate } from '../queue-claim.ts'
import { openKeyTable, runningCounts } from '../usage.ts'
import { byBytes, keysAfter, pluckKeys, readKeyStatus } from './key-status.ts'

/** How many ready jobs, and how many jobs under type labels, are examined. Those jobs are not indexed by key. */
const UNINDEXED_JOBS_MAX = 2_000
const CURSOR_PREFIX = 'k.'

/** Returns exactly the requested `keys`, even idle ones. If `keys` is null, returns a page of the keys in use. */
export function* listKeys(request: Request<'key.list'>): Plan<Reply<'key.list'>> {
  if (request.onlyPaused === true) return yield* listPausedKeys(request)
  const { queue, keys, limit, cursor } = request
  const { table } = yield* openKeyTable(queue)
  const { now } = yield* readKeyStatus(queue)
  const { keys: running } = yield* runningCounts(queue)
  const types = yield* listDeferredTypes(queue)
  const { unindexedJobs, isPartial } = yield* readUnindexedJobs(queue, types)
  const unindexedKeys = [...running.keys(), ...unindexedJobs.keys()].filter((key) => key !== null)
  const listedKeys = keys ?? (yield* readKeyPage({ queue, types, unindexedKeys }, parseCursor(cursor), limit + 1))
  const page = keys ?? listedKeys.slice(0, limit)
  yield* table.load(page)
  const rowsPerKey = (maxJobs: number) =>
    [...new Set(page)].flatMap((key) => keyWithLabels(key, types)).map((key) => ({ queue, key, limit: maxJobs }))
  const counts = yield* read<{ key: string; jobs: number }>('key_count', rowsPerKey(KEY_WAITING_MAX))
  const parked = groupBy(counts, ({ key }) => concurrencyKeyOf(key))
  const firstJobs = groupBy(yield* read<Candidate>('parked_first', rowsPerKey(1)), ({ key }) => key)
  const usage = page.map((key): KeyUsage => {
    const state = table.get(key)
    const ready = unindexedJobs.get(key) ?? []
    const waiting = (parked.get(key) ?? []).reduce((sum, { jobs }) => sum + jobs, ready.length)
    const [nextJob] = [...(firstJobs.get(key) ?? []), ...ready].sort(byReadiness)
    return {
      key,
      waiting: Math.min(KEY_WAITING_MAX, waiting),
      running: running.get(key) ?? 0,
      oldestReadyMs: nextJob === undefined ? null : Math.max(0, now - nextJob.run_at),
      ...keyBlockerOf(state, running.get(key) ?? 0, now),
      pause: state.pause,
      override: state.override,
    }
  })
  if (keys !== null) return { keys: usage, cursor: null, isPartial }
  const reply = {
    keys: usage.filter(isInUse),
    cursor: listedKeys.length > limit ? CURSOR_PREFIX + page.at(-1) : null,
    isPartial,
  }
  if (!request.withDemand) return reply
  const startable = usage.reduce(
    (sum, each) => sum + Math.min(each.waiting, keyAllowance(table.get(each.key), each.running, now)),
    0,
  )
  const readyKeyless = unindexedJobs.get(null) ?? []
  const parkedKeyless = yield* readParkedKeyless(queue, types)
  const [next] = [...parkedKeyless.first, ...readyKeyless].sort(byReadiness)
  const keylessReadyMs = next === undefined ? null : Math.max(0, now - next.run_at)
  return { ...reply, demand: { startable, keyless: readyKeyless.length + parkedKeyless.count, keylessReadyMs } }
}

function* readParkedKeyless(
  queue: string,
  types: readonly string[],
): Plan<{ readonly count: number; readonly first: readonly Candidate[] }> {
  const labels = [NO_KEY, ...types.map((type) => keyedLabel(type, null))]
  const rows = (limit: number) => labels.map((key) => ({ queue, key, limit }))
  const counts = yield* read<{ jobs: number }>('key_count', rows(KEY_WAITING_MAX))
  const count = counts.reduce((sum, { jobs }) => sum + jobs, 0)
  return { count, first: count === 0 ? [] : yield* read<Candidate>('parked_first', rows(1)) }
}

/** Pages through the keys that have an override or a pause, so a page can be empty and still have a cursor. */
function* listPausedKeys({ queue, limit, cursor }: Request<'key.list'>): Plan<Reply<'key.list'>> {
  const query = { queue, after: parseCursor(cursor), limit: limit + 1, with_settings: 1 }
  const configured = pluckKeys(yield* read('key_page', [query]))
  const page = configured.slice(0, limit)
  const emptyPage = {
    keys: [],
    cursor: configured.length > limit ? CURSOR_PREFIX + page.at(-1) : null,
    isPartial: false,
  }
  if (page.length === 0) return emptyPage
  const { table } = yield* openKeyTable(queue)
  yield* table.load(page)
  const keys = page.filter((key) => table.get(key).pause !== null)
  if (keys.length === 0) return emptyPage
  return { ...(yield* listKeys({ queue, keys, limit, cursor: null })), cursor: emptyPage.cursor }
}

function parseCursor(cursor: string | null): string {
  if (cursor === null) return AFTER_LABELS
  const key = cursor.slice(CURSOR_PREFIX.length)
  if (cursor.startsWith(CURSOR_PREFIX) && key > AFTER_LABELS && !key.includes('\0')) return key
  throw invalidArgument('cursor', 'expected the cursor of the previous page', { outcome: 'refused' })
}

/** A key keeps its row for a while after its timed pause has ended. */
const isInUse = ({ waiting, running, pause, override }: KeyUsage): boolean =>
  waiting + running > 0 || pause !== null || override !== null

interface KeySources {
  readonly queue: string
  readonly types: readonly string[]
  readonly unindexedKeys: readonly string[]
}

/** Returns at least the first `limit` keys after `after`, in order. */
function* readKeyPage(
  { queue, types, unindexedKeys }: KeySources,
  after: string,
  limit: number,
): Plan<readonly string[]> {
  const keys = [...(yield* keysAfter(queue, after, limit, { withSettings: true })), ...unindexedKeys]
  for (const type of types) {
    const labels = pluckKeys(yield* read('parked_keys', [{ queue, after: keyedLabel(type, after), limit }]))
    keys.push(...labels.filter((label) => labelType(label) === type).flatMap((label) => concurrencyKeyOf(label) ?? []))
  }
  return [...new Set(keys)].filter((key) => byBytes(key, after) > 0).sort(byBytes)
}

/** Returns the first waiting jobs that are not indexed by key, grouped by key. */
function* readUnindexedJobs(
  queue: string,
  types: readonly string[],
): Plan<{ readonly unindexedJobs: ReadonlyMap<string | null, readonly Candidate[]>; readonly isPartial: boolean }> {
  const ready = yield* read<Candidate>('ready_keys', [{ queue, limit: UNINDEXED_JOBS_MAX + 1 }])
  const limit = Math.ceil(UNINDEXED_JOBS_MAX / Math.max(1, types.length))
  const deferred = yield* read<Candidate>(
    'parked_first',
    types.map((type) => ({ queue, key: typeLabel(type), limit })),
  )
  const isAnyTypeTruncated = [...groupBy(deferred, ({ type }) => type).values()].some(({ length }) => length >= limit)
  return {
    unindexedJobs: groupBy([...ready, ...deferred], ({ key }) => key),
    isPartial: ready.length > UNINDEXED_JOBS_MAX || isAnyTypeTruncated,
  }
}
