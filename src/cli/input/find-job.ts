/**
 * Resolves a typed job ID for every command that takes one. It accepts a full ID, an ID without its queue, or the last
 * characters of an ID, which tables highlight.
 */
import type { Holdfast, JobId } from '../../index.ts'
import { UsageError } from './arguments.ts'

/** An optional queue, then at least as many ID characters as tables highlight. */
const JOB_ID_PATTERN = /^(?:([^/]+)\/)?([0-9A-HJKMNP-TV-Z]{6,26})$/i
const ID_CHARS = 26
/** Finding an ID by its suffix needs a scan, which is limited to this many pages of the newest jobs. */
const PAGES_MAX = 20
const PAGE_JOBS = 500
const SHOWN_MAX = 4

/** Text that matches no job is returned unchanged, so that the library reports the job as not found. */
export async function findJob(store: Holdfast, input: string): Promise<JobId> {
  const text = input.trim()
  const [, queue, idChars] = JOB_ID_PATTERN.exec(text) ?? []
  if (idChars === undefined) return text
  const suffix = idChars.toUpperCase()
  if (queue !== undefined && suffix.length === ID_CHARS) return `${queue}/${suffix}`
  const matches =
    suffix.length === ID_CHARS ? await findInAnyQueue(store, suffix) : await findBySuffix(store, suffix, queue)
  if (matches.length > 1) {
    const shown = matches.slice(0, SHOWN_MAX).join(', ')
    const more = matches.length > SHOWN_MAX ? ` and ${matches.length - SHOWN_MAX} more` : ''
    throw new UsageError(`${matches.length} jobs have an id that ends with ${suffix}: ${shown}${more}`)
  }
  return matches[0] ?? text
}

async function findInAnyQueue(store: Holdfast, ulid: string): Promise<readonly JobId[]> {
  const ids = (await store.queues()).map(({ queue }) => `${queue}/${ulid}`)
  const jobs = await Promise.all(ids.map((id) => store.get(id)))
  return jobs.flatMap((job) => (job === null ? [] : [job.id]))
}

async function findBySuffix(store: Holdfast, suffix: string, queue: string | undefined): Promise<readonly JobId[]> {
  const matches: JobId[] = []
  const queueFilter = queue === undefined ? {} : { queue }
  let cursor: string | null = null
  for (let page = 0; page < PAGES_MAX; page += 1) {
    const { jobs, cursor: next } = await store.list({ limit: PAGE_JOBS, cursor, ...queueFilter })
    matches.push(...jobs.flatMap(({ id }) => (id.endsWith(suffix) ? [id] : [])))
    if (next === null) break
    cursor = next
  }
  return matches
}
