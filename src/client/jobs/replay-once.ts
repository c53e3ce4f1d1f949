/**
 * Idempotent bulk replays for the dashboard. The id of each replay is derived from its source job and a `mark`, which
 * identifies the request. A repeated request, after a lost reply or from another process, therefore finds the first
 * replay and adds nothing. Bulk replays of dead letters use the same mark for all callers.
 */
import { type BackendActor, weightOf } from '../../actors/kernel/backend-actor.ts'
import { readInParts, WITHOUT_VALUES } from '../../actors/kernel/job-reads.ts'
import type { StoredJob } from '../../backends/protocol/index.ts'
import { isTerminal, type JobDefinition, type JobId } from '../../core/job.ts'
import { replayUlid, SHARED_SALT } from '../../core/replay-id.ts'
import { batchesOf, chunksOf } from '../../core/values/chunks.ts'
import type { ReplayedOnce, ReplayOnceOptions } from '../../dashboard/server/data-source.ts'
import { warnIfInputSkipsHooks } from '../../definitions/middleware.ts'
import type { Engine } from '../../worker/engine.ts'
import { readJobs } from '../dependencies/relatives.ts'
import { retainParents } from '../dependencies/replay-parents.ts'
import { warnOfDroppedReplay } from '../dependencies/replay-positions.ts'
import { stepsOfReplay } from '../steps/replay-steps.ts'
import { warnIfStepsRepeat, warnOfResumeAfterHook, warnOfResumedMessage } from '../steps/replay-warnings.ts'
import type { ResumeContext } from '../subjobs/replay-progress.ts'
import { requireAccepted } from './enqueue-errors.ts'
import { isJobId } from './job-id.ts'
import { buildReplay } from './replay.ts'

type Context = Pick<Engine, 'clock' | 'middleware' | 'namespace' | 'dependencyResolver'> & ResumeContext

/** The batch is small because job records include their inputs and outputs. */
const BATCH_SIZE = 50

export async function replayOnce(
  ids: readonly JobId[],
  options: ReplayOnceOptions,
  context: Context,
): Promise<readonly ReplayedOnce[]> {
  const outcomes: ReplayedOnce[] = []
  const warningScope = {}
  for await (const [batchIds, sources] of readSources(ids, context.backend)) {
    const planned = await Promise.all(
      batchIds.map((id, index) => planReplay(sources.get(id), { ...options, index: outcomes.length + index }, context)),
    )
    const replays = await skipEarlierReplays(planned, options.askedAt, context.backend)
    const jobs = replays.flatMap((job) => (typeof job === 'string' ? [] : [job]))
    const replayedSources = jobs.flatMap(({ replayOf }) => sources.get(replayOf ?? '') ?? [])
    await warnIfStepsRepeat(replayedSources, options, context, warningScope)
    const dropped = await enqueueReplays(await retainParents(jobs, context.backend), context)
    for (const job of replays) {
      if (typeof job === 'string') outcomes.push(job)
      else outcomes.push(dropped.has(job.id) ? 'duplicate' : { id: job.id })
    }
  }
  return outcomes
}

/** Yields all ids in order, in batches whose jobs fit in memory together. */
async function* readSources(
  allIds: readonly JobId[],
  backend: BackendActor,
): AsyncGenerator<readonly [readonly JobId[], ReadonlyMap<JobId, StoredJob>]> {
  for (const batch of batchesOf(allIds, BATCH_SIZE)) {
    if (batch.filter(isJobId).length === batch.length)
      for await (const { ids, jobs } of readInParts(batch, backend))
        yield [ids, new Map(jobs.flatMap((job) => (job === null ? [] : [[job.id, job]])))]
    else for (const id of batch) yield [[id], await readJobs([id].filter(isJobId), backend)]
  }
}

/** The job to enqueue, or the reason why the source is not replayed. */
type PlannedReplay = JobDefinition | Exclude<ReplayedOnce, object>

/**
 * Skips jobs that an earlier request replayed. Dead letters stay listed after a replay, so a user may press the button
 * again.
 */
async function skipEarlierReplays(
  planned: readonly PlannedReplay[],
  askedAt: number | undefined,
  backend: BackendActor,
): Promise<readonly PlannedReplay[]> {
  if (askedAt === undefined) return planned
  const ids = planned.flatMap((job) => (typeof job === 'string' ? [] : [job.id]))
  const { jobs } = await backend.ask('job.get', { ids, ...WITHOUT_VALUES })
  const storedReplays = new Map(jobs.map((job) => [job?.id, job]))
  return planned.map((job) =>
    typeof job !== 'string' && (storedReplays.get(job.id)?.createdAt ?? askedAt) < askedAt ? 'before' : job,
  )
}

async function planReplay(
  source: StoredJob | undefined,
  { mark, askedAt, runAt, index, ...options }: ReplayOnceOptions & { readonly index: number },
  context: Context,
): Promise<PlannedReplay> {
  const { backend, clock, payloadBytesMax, warn } = context
  if (source === undefined) return 'gone'
  if (!isTerminal(source.state)) return 'open'
  const usesSharedMark = askedAt !== undefined && source.state === 'dlq'
  const startAt = runAt?.(index) ?? null
  const definition = { payloadBytesMax, ulid: () => replayUlid(source, usesSharedMark ? SHARED_SALT : mark) }
  const replayOptions = { ...options, ...(startAt !== null && { runAt: startAt }) }
  const job = await buildReplay(source, replayOptions, { backend, clock, definition, warn })
  if ('input' in options) warnIfInputSkipsHooks(source.id, context.middleware, warn)
  const inherited = await stepsOfReplay(source, options, context)
  warnOfResumedMessage(source, inherited, warn)
  await warnOfResumeAfterHook(source, inherited, { backend, warn })
  return { ...job, ...inherited }
}

/** Returns the ids of the replays that were dropped because another job holds their key. */
async function enqueueReplays(replays: readonly JobDefinition[], context: Context): Promise<Set<JobId>> {
  const { backend } = context
  const dropped = new Set<JobId>()
  for (const jobs of chunksOf(replays, weightOf, { size: backend.backend.limits.enqueueJobs })) {
    const { results } = await backend.ask('job.enqueue', { jobs, resend: true })
    requireAccepted(results)
    for (const [index, job] of jobs.entries()) {
      const result = results[index]
      if (result?.outcome !== 'deduplicated') continue
      dropped.add(job.id)
      await warnOfDroppedReplay(job, result.id, context)
    }
  }
  return dropped
}
