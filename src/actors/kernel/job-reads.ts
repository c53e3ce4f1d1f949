/** Reads many jobs within a bounded amount of memory, although each can have megabytes of input and output. */
import type { StoredJob } from '../../backends/protocol/index.ts'
import type { JobId } from '../../core/job.ts'
import type { BackendActor } from './backend-actor.ts'
import { REPLY_BYTES_MAX } from './shared-calls.ts'

/** Add this to a `job.get` whose caller needs no input or output. */
export const WITHOUT_VALUES = { valueBytesMax: 0 } as const

/** Gives each job an equal share of the reply. A single job is always read whole. */
export const shareOfReply = ({ length }: readonly JobId[]): { readonly valueBytesMax?: number } =>
  length > 1 ? { valueBytesMax: Math.floor(REPLY_BYTES_MAX / length) } : {}

export interface JobPart {
  readonly ids: readonly JobId[]
  /** An entry is null if the job does not exist. */
  readonly jobs: readonly (StoredJob | null)[]
}

/** Yields whole jobs in order. Small jobs take one call together, and each large job is a part of its own. */
export async function* readInParts(
  ids: readonly JobId[],
  backend: Pick<BackendActor, 'ask'>,
  page: { readonly childrenAfter?: JobId } = {},
): AsyncGenerator<JobPart> {
  const { jobs } = await backend.ask('job.get', { ids, ...page, ...shareOfReply(ids) })
  let from = 0
  for (const [index, job] of jobs.entries()) {
    if (job?.hasOmittedValues !== true) continue
    if (index > from) yield { ids: ids.slice(from, index), jobs: jobs.slice(from, index) }
    yield { ids: [job.id], jobs: (await backend.ask('job.get', { ids: [job.id], ...page })).jobs }
    from = index + 1
  }
  if (from < ids.length) yield { ids: ids.slice(from), jobs: jobs.slice(from) }
}
