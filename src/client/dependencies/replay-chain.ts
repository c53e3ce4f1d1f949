/**
 * A completed replay resolves the failed job that it replays, then the job that this one replayed, and so on. Children
 * that wait for one of these jobs are released. This module warns if a new replay cannot reach such a child.
 */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { readStates } from '../../actors/kernel/store-reads.ts'
import { REPLAY_CHAIN_MAX, type StoredJob } from '../../backends/protocol/index.ts'
import type { JobId, JobState } from '../../core/job.ts'
import type { Warn } from '../../core/telemetry.ts'
import { eachJob, readJobs } from './relatives.ts'

export interface ChainContext {
  readonly backend: BackendActor
  readonly warn: Warn
}

interface NewReplay {
  readonly source: StoredJob
  readonly queue: string
  /** The children of the source, which include those that it inherited from earlier jobs of the chain. */
  readonly children: readonly JobId[]
}

export const isFailed = (state: JobState | null | undefined): boolean => state === 'dlq' || state === 'cancelled'

export async function warnIfChildrenKeepWaiting(
  { source, queue, children }: NewReplay,
  { backend, warn }: ChainContext,
): Promise<void> {
  if (!isFailed(source.state) || (source.replayOf === null && source.queue === queue)) return
  const states = await readStates(children, backend)
  const waiting = children.filter((id) => states.get(id) === 'waiting')
  if (waiting.length === 0) return
  const { resolved, gap } = await followChain(source, queue, backend)
  if (gap === null) return
  for await (const { id, blockingParents = [] } of eachJob(waiting, backend)) {
    if (blockingParents.some((parent) => resolved.has(parent))) continue
    const parentStates = await readStates(blockingParents, backend)
    const parent = blockingParents.find((each) => isFailed(parentStates.get(each)))
    if (parent === undefined) continue
    warn(
      { code: 'REPLAY_LEAVES_CHILDREN', job_id: source.id, child_id: id, parent_id: parent },
      `job ${id} may keep waiting after the replay of ${source.id} completes, because ${gap}. Replay its parent ${parent} in that parent's own queue`,
    )
    return
  }
}

/** Returns the jobs that a replay in `queue` resolves. `gap` says why it does not resolve the earlier ones. */
async function followChain(
  source: StoredJob,
  queue: string,
  backend: BackendActor,
): Promise<{ readonly resolved: ReadonlySet<JobId>; readonly gap: string | null }> {
  const resolved = new Set<JobId>()
  for (let job = source; resolved.size < REPLAY_CHAIN_MAX; ) {
    if (job.queue !== queue) return { resolved, gap: `${job.id} is in another queue than its replay` }
    resolved.add(job.id)
    if (job.replayOf === null) return { resolved, gap: null }
    const earlier = (await readJobs([job.replayOf], backend)).get(job.replayOf)
    if (earlier === undefined) return { resolved, gap: `the earlier replay ${job.replayOf} no longer exists` }
    if (!isFailed(earlier.state)) return { resolved, gap: null }
    job = earlier
  }
  return { resolved, gap: `the chain has more than ${REPLAY_CHAIN_MAX} replays` }
}
