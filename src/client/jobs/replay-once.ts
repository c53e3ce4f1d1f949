/**
 * Idempotent bulk replays. The id of each replay is derived from its source and a mark. A repeated request, after a
 * lost reply or from another process, therefore finds the first replay and adds nothing. Bulk replays of dead letters
 * use the same mark for all callers.
 */
import { type BackendActor, weightOf } from '../../actors/kernel/backend-actor.ts'
import type { StoredJob } from '../../backends/protocol/index.ts'
import { isTerminal, type JobDefinition, type JobId } from '../../core/job.ts'
import { replayUlid, SHARED_SALT } from '../../core/replay-id.ts'
import { chunksOf } from '../../core/values/chunks.ts'
import type { ReplayedOnce, ReplayOnceOptions } from '../../dashboard/server/data-source.ts'
import type { Engine } from '../../worker/engine.ts'
import { readJobs } from '../dependencies/relatives.ts'
import { retainParents } from '../dependencies/replay-parents.ts'
import { inheritedSteps } from '../steps/replay-steps.ts'
import { requireAccepted } from './enqueue-errors.ts'
import { isJobId } from './job-id.ts'
import { replayOf } from './replay.ts'

type Context = Pick<Engine, 'backend' | 'clock' | 'payloadBytesMax'>

/** The batch is small because job records include their inputs and outputs. */
const SOURCES_AT_ONCE = 50

export async function replayOnce(
  ids: readonly JobId[],
  options: ReplayOnceOptions,
  context: Context,
): Promise<readonly ReplayedOnce[]> {
  const replayed: ReplayedOnce[] = []
  for (const some of chunksOf(ids, () => 1, { size: SOURCES_AT_ONCE })) {
    const found = await readJobs(some.filter(isJobId), context.backend)
    const planned = await Promise.all(
      some.map((id, index) => planReplay(found.get(id), { ...options, index: replayed.length + index }, context)),
    )
    const replays = await withoutOlder(planned, options.askedAt, context.backend)
    const jobs = replays.flatMap((job) => (typeof job === 'string' ? [] : [job]))
    const dropped = await store(await retainParents(jobs, context.backend), context.backend)
    for (const job of replays)
      replayed.push(typeof job === 'string' ? job : dropped.has(job.id) ? 'duplicate' : { id: job.id })
  }
  return replayed
}

type PlannedReplay = JobDefinition | Exclude<ReplayedOnce, object>

/**
 * Skips jobs that an earlier request replayed. Dead letters stay listed after a replay, so a user may press the button
 * again.
 */
async function withoutOlder(
  planned: readonly PlannedReplay[],
  askedAt: number | undefined,
  backend: BackendActor,
): Promise<readonly PlannedReplay[]> {
  if (askedAt === undefined) return planned
  const ids = planned.flatMap((job) => (typeof job === 'string' ? [] : [job.id]))
  const known = await readJobs(ids, backend)
  return planned.map((job) =>
    typeof job !== 'string' && (known.get(job.id)?.createdAt ?? askedAt) < askedAt ? 'before' : job,
  )
}

async function planReplay(
  source: StoredJob | undefined,
  { mark, askedAt, runAt, index, ...options }: ReplayOnceOptions & { readonly index: number },
  { backend, clock, payloadBytesMax }: Context,
): Promise<PlannedReplay> {
  if (source === undefined) return 'gone'
  if (!isTerminal(source.state)) return 'open'
  const isForAll = askedAt !== undefined && source.state === 'dlq'
  const at = runAt?.(index) ?? null
  const job = await replayOf(
    source,
    { ...options, ...(at !== null && { runAt: at }) },
    {
      backend,
      clock,
      definition: { payloadBytesMax, ulid: () => replayUlid(source, isForAll ? SHARED_SALT : mark) },
    },
  )
  return { ...job, ...(await inheritedSteps(source.id, options, backend)) }
}

/** Returns the ids of the replays that were dropped because another job holds their key. */
async function store(definitions: readonly JobDefinition[], backend: BackendActor): Promise<ReadonlySet<JobId>> {
  const dropped = new Set<JobId>()
  for (const jobs of chunksOf(definitions, weightOf, { size: backend.backend.limits.enqueueJobs })) {
    const { results } = await backend.ask('job.enqueue', { jobs, resend: true })
    requireAccepted(results)
    for (const [index, { id }] of jobs.entries()) if (results[index]?.outcome === 'deduplicated') dropped.add(id)
  }
  return dropped
}
