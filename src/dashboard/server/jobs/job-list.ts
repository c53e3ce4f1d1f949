/**
 * `GET jobs`: one page of matching jobs, newest first. The search has a time limit, and reports how many jobs it
 * scanned.
 */
import { setTimeout as pause } from 'node:timers/promises'
import { JOB_STATES, type JobRecord } from '../../../core/job.ts'
import type { JobPage } from '../../../definitions/job-requests.ts'
import type { Count, JobFilter, Jobs } from '../../job-api.ts'
import { cacheOf } from '../cache.ts'
import type { RouteContext } from '../context.ts'
import { countsOf } from '../queues/queue-rows.ts'
import { sharedPage } from '../shared-pages.ts'
import { canView, numberIn, OPERATIONS_QUEUE } from './job-access.ts'
import { filterOf, listOptionsOf, matches } from './job-filter.ts'
import { redactRecord, rowOf } from './job-view.ts'

const ID = /^(?:([A-Za-z0-9_.-]{1,128})\/)?([0-9A-Z]{26})$/i
/** Limits the number of lookups that one search can cause. */
const QUEUES_MAX = 200

const PAGE = { min: 1, max: 200, fallback: 50 }
const WITHIN_MS = 200
/** The page size for store queries when few jobs are expected to match. */
const SCAN_SIZE = 200
/** Cached counts up to this age are reused, because counting can be slow. */
const COUNT_MAX_AGE_MS = 10_000

export async function listJobs(ctx: RouteContext): Promise<Jobs> {
  const { source, access, query, redact } = ctx
  const nowMs = source.now()
  const filter = filterOf(query, nowMs)
  if (filter.queue !== undefined && !canView(access, filter.queue))
    return { nowMs, jobs: [], cursor: null, looked: 0, total: null }
  const limit = numberIn(query, 'limit', PAGE)
  const isMatch = matches(filter, (job) => redactRecord(job, redact))
  const isVisible = ({ queue }: JobRecord): boolean =>
    canView(access, queue) && (queue !== OPERATIONS_QUEUE || filter.queue === queue)
  const cursor = query.get('cursor') || null
  const byId = cursor === null ? (await jobsById(ctx, filter)).filter(isMatch) : []
  if (byId.length > 0) {
    const jobs = byId.map((job) => rowOf(redactRecord(job, redact)))
    return { nowMs, jobs, cursor: null, looked: byId.length, total: { count: byId.length, isMore: false } }
  }
  const search = () => searchJobs({ ctx, filter, limit, cursor, matches: (job) => isVisible(job) && isMatch(job) })
  const isShared = query.has('watched') && cursor === null && isShareable(filter)
  const [page, total] = await Promise.all([
    isShared ? sharedPage(source, JSON.stringify([filter, limit, access.queues]), search) : search(),
    cursor === null ? Promise.race([countOf(ctx, filter), pause(WITHIN_MS, null, { ref: false })]) : null,
  ])
  return { nowMs, ...page, jobs: page.jobs.map((job) => rowOf(redactRecord(job, redact))), total }
}

/**
 * True if the filter uses only state, queue and type. Redaction does not affect these, so viewers can share the result.
 */
const isShareable = ({ states: _states, queue: _queue, type: _type, ...others }: JobFilter): boolean =>
  Object.keys(others).length === 0

interface Search {
  readonly ctx: RouteContext
  readonly filter: JobFilter
  readonly limit: number
  readonly cursor: string | null
  readonly matches: (job: JobRecord) => boolean
}

interface Found {
  readonly jobs: readonly JobRecord[]
  readonly cursor: string | null
  readonly looked: number
}

async function searchJobs({ ctx: { source, access }, filter, limit, cursor: first, matches }: Search): Promise<Found> {
  const { queues } = access
  const options = { ...(queues?.length === 1 && { queue: queues[0] as string }), ...listOptionsOf(filter) }
  const isSparse = filter.text !== undefined || filter.cause !== undefined || (queues !== null && queues.length > 1)
  const endAt = performance.now() + WITHIN_MS
  const jobs: JobRecord[] = []
  let cursor = first
  let scanned = 0
  do {
    const left = limit - jobs.length
    const within = Math.max(1, endAt - performance.now())
    const fetchPage = (size: number): Promise<JobPage> => source.list({ ...options, cursor, limit: size, within })
    let page = await fetchPage(isSparse ? SCAN_SIZE : left)
    const indexes = page.jobs.flatMap((job, index) => (matches(job) ? [index] : []))
    // The store's cursor points past its whole page. Fetch a shorter page, so that the cursor ends at the last job that
    // fits.
    if (indexes.length > left) page = await fetchPage((indexes[left - 1] ?? 0) + 1)
    jobs.push(...page.jobs.filter(matches))
    scanned += page.looked ?? page.jobs.length
    cursor = page.cursor
  } while (cursor !== null && jobs.length < limit && performance.now() < endAt)
  return { jobs, cursor, looked: scanned }
}

/** Returns the total from the cached counts, or null if the filter uses more than state and queue. */
async function countOf({ source, access }: RouteContext, filter: JobFilter): Promise<Count | null> {
  const { states, queue, ...others } = filter
  if (Object.keys(others).length > 0) return null
  const cache = cacheOf(source)
  const last = cache.queues.peek()
  const { value } = last !== null && cache.ageOf(last.at) <= COUNT_MAX_AGE_MS ? last : await cache.queues.latest()
  const queues = value.filter(
    (each) =>
      canView(access, each.queue) && (queue === undefined ? each.queue !== OPERATIONS_QUEUE : each.queue === queue),
  )
  const counts = countsOf(queues)
  const stateCounts = (states ?? JOB_STATES).map((state) => counts[state])
  return {
    count: stateCounts.reduce((sum, { count }) => sum + count, 0),
    isMore: stateCounts.some(({ isMore }) => isMore),
  }
}

/**
 * Looks up a job ID directly, without a scan. An ID without its queue is looked up in every queue.
 * Returns the jobs with this ID, usually one. Returns an empty list if the text is not the ID of a job.
 */
async function jobsById(
  { source, access }: RouteContext,
  { text = '', queue }: JobFilter,
): Promise<readonly JobRecord[]> {
  const [, named, ulid] = ID.exec(text.trim()) ?? []
  if (ulid === undefined) return []
  const only = named ?? queue
  const queues = only === undefined ? (await source.stats({ atMost: 1 })).map((each) => each.queue) : [only]
  const visible = queues.filter((each) => canView(access, each)).slice(0, QUEUES_MAX)
  const found = await Promise.all(visible.map((each) => source.get(`${each}/${ulid.toUpperCase()}`)))
  return found.filter((job) => job !== null)
}
