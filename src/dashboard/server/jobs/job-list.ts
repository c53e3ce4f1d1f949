/** `GET jobs`: a page of those that a filter means, the newest first. It ends after a while, and says how far it looked. */
import { setTimeout as pause } from 'node:timers/promises'
import { JOB_STATES, type JobRecord } from '../../../core/job.ts'
import type { JobPage } from '../../../definitions/job-requests.ts'
import type { Count, JobFilter, Jobs } from '../../job-api.ts'
import { boardOf } from '../cache.ts'
import type { Asked } from '../context.ts'
import { countsOf } from '../queues/queue-rows.ts'
import { sharedPage } from '../shared-pages.ts'
import { maySee, numberIn, OPERATIONS_QUEUE } from './job-access.ts'
import { jobsById } from './job-by-id.ts'
import { filterOf, isMeant, listed } from './job-filter.ts'
import { rowOf, shownRecord } from './job-view.ts'

const PAGE = { min: 1, max: 200, usual: 50 }
const WITHIN_MS = 200
/** Jobs of one look, where most of them are not meant. */
const LOOK = 200
/** Counts that are not older are as good as new ones, which may take a store long. */
const COUNTED_MS = 10_000

export async function listJobs(asked: Asked): Promise<Jobs> {
  const { served, access, query, redact } = asked
  const nowMs = served.now()
  const filter = filterOf(query, nowMs)
  if (filter.queue !== undefined && !maySee(access, filter.queue))
    return { nowMs, jobs: [], cursor: null, looked: 0, total: null }
  const limit = numberIn(query, 'limit', PAGE)
  const isWanted = isMeant(filter, (job) => shownRecord(job, redact))
  const isVisible = ({ queue }: JobRecord): boolean =>
    maySee(access, queue) && (queue !== OPERATIONS_QUEUE || filter.queue === queue)
  const cursor = query.get('cursor') || null
  const named = cursor === null ? (await jobsById(asked, filter)).filter(isWanted) : []
  if (named.length > 0) {
    const jobs = named.map((job) => rowOf(shownRecord(job, redact)))
    return { nowMs, jobs, cursor: null, looked: named.length, total: { count: named.length, isMore: false } }
  }
  const look = () => lookFor({ asked, filter, limit, cursor, isMeant: (job) => isVisible(job) && isWanted(job) })
  const isShared = query.has('watched') && cursor === null && isPlain(filter)
  const [page, total] = await Promise.all([
    isShared ? sharedPage(served, JSON.stringify([filter, limit, access.queues]), look) : look(),
    cursor === null ? Promise.race([countOf(asked, filter), pause(WITHIN_MS, null, { ref: false })]) : null,
  ])
  return { nowMs, ...page, jobs: page.jobs.map((job) => rowOf(shownRecord(job, redact))), total }
}

/** Whether it chooses by what is shown to all alike. */
const isPlain = ({ states: _states, queue: _queue, type: _type, ...others }: JobFilter): boolean =>
  Object.keys(others).length === 0

interface Search {
  readonly asked: Asked
  readonly filter: JobFilter
  readonly limit: number
  readonly cursor: string | null
  readonly isMeant: (job: JobRecord) => boolean
}

interface Found {
  readonly jobs: readonly JobRecord[]
  readonly cursor: string | null
  readonly looked: number
}

async function lookFor({ asked: { served, access }, filter, limit, cursor: first, isMeant }: Search): Promise<Found> {
  const { queues } = access
  const options = { ...(queues?.length === 1 && { queue: queues[0] as string }), ...listed(filter) }
  const isRare = filter.text !== undefined || filter.cause !== undefined || (queues !== null && queues.length > 1)
  const endAt = performance.now() + WITHIN_MS
  const jobs: JobRecord[] = []
  let cursor = first
  let looked = 0
  do {
    const left = limit - jobs.length
    const within = Math.max(1, endAt - performance.now())
    const ask = (size: number): Promise<JobPage> => served.list({ ...options, cursor, limit: size, within })
    let page = await ask(isRare ? LOOK : left)
    const meant = page.jobs.flatMap((job, index) => (isMeant(job) ? [index] : []))
    // A cursor stands behind a whole page of the store: the same again, up to the last job that has room here.
    if (meant.length > left) page = await ask((meant[left - 1] ?? 0) + 1)
    jobs.push(...page.jobs.filter(isMeant))
    looked += page.looked ?? page.jobs.length
    cursor = page.cursor
  } while (cursor !== null && jobs.length < limit && performance.now() < endAt)
  return { jobs, cursor, looked }
}

/** From what all viewers share. null: no counter knows it. */
async function countOf({ served, access }: Asked, filter: JobFilter): Promise<Count | null> {
  const { states, queue, ...others } = filter
  if (Object.keys(others).length > 0) return null
  const board = boardOf(served)
  const last = board.queues.glance()
  const { value } = last !== null && board.ageOf(last.at) <= COUNTED_MS ? last : await board.queues.latest()
  const queues = value.filter(
    (each) =>
      maySee(access, each.queue) && (queue === undefined ? each.queue !== OPERATIONS_QUEUE : each.queue === queue),
  )
  const counts = countsOf(queues)
  const wanted = (states ?? JOB_STATES).map((state) => counts[state])
  return { count: wanted.reduce((sum, { count }) => sum + count, 0), isMore: wanted.some(({ isMore }) => isMore) }
}
