/** A text that is an id names its job at once, however many others there are; without its queue it is looked for in each. */
import type { JobRecord } from '../../../core/job.ts'
import type { JobFilter } from '../../job-api.ts'
import type { Asked } from '../context.ts'
import { maySee } from './job-access.ts'

const ID = /^(?:([A-Za-z0-9_.-]{1,128})\/)?([0-9A-Z]{26})$/i
/** With more of them a store would be busy for a while. */
const QUEUES_MAX = 200

/** Jobs with this id, as a rule one; none: the text is no id, or that of something else. */
export async function jobsById(
  { served, access }: Asked,
  { text = '', queue }: JobFilter,
): Promise<readonly JobRecord[]> {
  const [, named, ulid] = ID.exec(text.trim()) ?? []
  if (ulid === undefined) return []
  const only = named ?? queue
  const queues = only === undefined ? (await served.stats({ atMost: 1 })).map((each) => each.queue) : [only]
  const visible = queues.filter((each) => maySee(access, each)).slice(0, QUEUES_MAX)
  const found = await Promise.all(visible.map((each) => served.get(`${each}/${ulid.toUpperCase()}`)))
  return found.filter((job) => job !== null)
}
