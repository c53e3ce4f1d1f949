/** Reads the ids of the jobs that are registered as children of a parent job, page by page. */
import type { StoredJob } from '../../backends/protocol/index.ts'
import type { JobId } from '../../core/job.ts'
import type { BackendActor } from './backend-actor.ts'

/** Returns the page of child ids that follows `after`. An empty page means that there are no more children. */
export async function childrenAfter(parent: JobId, after: JobId, backend: BackendActor): Promise<readonly JobId[]> {
  const { jobs } = await backend.ask('job.get', { ids: [parent], childrenAfter: after })
  return jobs[0]?.children?.ids ?? []
}

export async function childrenOf({ id, children }: StoredJob, backend: BackendActor): Promise<readonly JobId[]> {
  const { count = 0, ids: first = [] } = children ?? {}
  if (first.length >= count) return first
  const ids: JobId[] = []
  for (;;) {
    const page = await childrenAfter(id, ids.at(-1) ?? '', backend)
    if (page.length === 0) return ids
    ids.push(...page)
  }
}
