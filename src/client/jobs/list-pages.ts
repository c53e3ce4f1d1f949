/** Reads every job that matches a query, one page at a time. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { ListQuery, Reply, StoredJob } from '../../backends/protocol/index.ts'
import { isTerminal, JOB_STATES } from '../../core/job.ts'

/** Jobs per store call. Each call blocks other clients for a few milliseconds. */
export const BATCH_SIZE = 200
export const UNFINISHED_STATES = JOB_STATES.filter((state) => !isTerminal(state))

export async function* listPages(
  query: Omit<ListQuery, 'limit' | 'cursor'>,
  backend: BackendActor,
): AsyncGenerator<readonly StoredJob[]> {
  let cursor: string | null = null
  do {
    const page: Reply<'job.list'> = await backend.ask('job.list', { ...query, limit: BATCH_SIZE, cursor })
    if (page.jobs.length > 0) yield page.jobs
    cursor = page.cursor
  } while (cursor !== null)
}
