/**
 * Looks up a search text that is a job ID directly, without a scan. An ID without its queue is looked up in every
 * queue.
 */
import type { JobRecord } from '../../../core/job.ts'
import type { JobFilter } from '../../job-api.ts'
import type { RouteContext } from '../context.ts'
import { canView } from './job-access.ts'

const ID = /^(?:([A-Za-z0-9_.-]{1,128})\/)?([0-9A-Z]{26})$/i
/** Limits the number of lookups that one search can cause. */
const QUEUES_MAX = 200

/** Returns the jobs with this ID, usually one. Returns an empty list if the text is not the ID of a job. */
export async function jobsById(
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
