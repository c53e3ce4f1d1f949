/**
 * The job that somebody means: by its id, by the id without its queue, or by the last letters of it, which tables highlight. Every command
 * that takes an id asks here.
 */
import type { Holdfast, JobId } from '../../index.ts'
import { UsageError } from './arguments.ts'

/** The letters of an id, at least as many as tables highlight; a queue may stand before them. */
const TYPED = /^(?:([^/]+)\/)?([0-9A-HJKMNP-TV-Z]{6,26})$/i
const ID_CHARS = 26
/** Letters at the end of an id are found by reading it: so many of the newest jobs are looked at. */
const PAGES_MAX = 20
const PAGE_JOBS = 500
const SHOWN_MAX = 4

/** What is no part of an id is given back as it is: the library says that no job has it. */
export async function findJob(store: Holdfast, typed: string): Promise<JobId> {
  const text = typed.trim()
  const [, queue, letters] = TYPED.exec(text) ?? []
  if (letters === undefined) return text
  const tail = letters.toUpperCase()
  if (queue !== undefined && tail.length === ID_CHARS) return `${queue}/${tail}`
  const found = tail.length === ID_CHARS ? await inAnyQueue(store, tail) : await endingWith(store, tail, queue)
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

async function endingWith(store: Holdfast, tail: string, queue: string | undefined): Promise<readonly JobId[]> {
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
