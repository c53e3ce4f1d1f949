/**
 * Resolves a typed job ID for every command that takes one. It accepts a full ID, an ID without its queue, or the last
 * characters of an ID, which tables highlight.
 */
import type { Holdfast, JobId } from '../../index.ts'
import { UsageError } from './arguments.ts'

/** An optional queue, then at least as many ID characters as tables highlight. */
const TYPED = /^(?:([^/]+)\/)?([0-9A-HJKMNP-TV-Z]{6,26})$/i
const ID_CHARS = 26
/** Finding an ID by its suffix needs a scan, which is limited to this many pages of the newest jobs. */
const PAGES_MAX = 20
const PAGE_JOBS = 500
const SHOWN_MAX = 4

/** Text that matches no job is returned unchanged, so that the library reports the job as not found. */
export async function findJob(store: Holdfast, typed: string): Promise<JobId> {
  const text = typed.trim()
  const [, queue, letters] = TYPED.exec(text) ?? []
  if (letters === undefined) return text
  const tail = letters.toUpperCase()
  if (queue !== undefined && tail.length === ID_CHARS) return `${queue}/${tail}`
  const found = tail.length === ID_CHARS ? await inAnyQueue(store, tail) : await findBySuffix(store, tail, queue)
  if (found.length > 1) {
    const shown = found.slice(0, SHOWN_MAX).join(', ')
    const more = found.length > SHOWN_MAX ? ` and ${found.length - SHOWN_MAX} more` : ''
    throw new UsageError(`${found.length} jobs have an id that ends with ${tail}: ${shown}${more}`)
  }
  return found[0] ?? text
}

async function inAnyQueue(store: Holdfast, ulid: string): Promise<readonly JobId[]> {
  const ids = (await store.queues()).map(({ queue }) => `${queue}/${ulid}`)
  const jobs = await Promise.all(ids.map((id) => store.get(id)))
  return jobs.flatMap((job) => (job === null ? [] : [job.id]))
}

async function findBySuffix(store: Holdfast, tail: string, queue: string | undefined): Promise<readonly JobId[]> {
  const found: JobId[] = []
  let cursor: string | null = null
  for (let page = 0; page < PAGES_MAX; page += 1) {
    const { jobs, cursor: next } = await store.list({
      limit: PAGE_JOBS,
      cursor,
      ...(queue === undefined ? {} : { queue }),
    })
    found.push(...jobs.flatMap(({ id }) => (id.endsWith(tail) ? [id] : [])))
    if (next === null) break
    cursor = next
  }
  return found
}
