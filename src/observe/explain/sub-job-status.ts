/** Explains the link between a caller and its sub-jobs, in both directions. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { readStates, readSteps } from '../../actors/kernel/store-reads.ts'
import type { StoredJob } from '../../backends/protocol/index.ts'
import { isTerminal, type JobId, type JobRecord, type JobRelative, type JobState } from '../../core/job.ts'
import { originOf } from '../../core/origin.ts'
import { isTrigger } from '../../core/trigger.ts'
import { parseGroupTrigger, type StoredCall, storedCalls, subJobIds } from '../../rules/steps/sub-jobs.ts'
import { readHeads } from './step-summaries.ts'
import { pluralize } from './wording.ts'

/** The progress of one `ctx.invoke` or `ctx.invokeMany` call. */
export interface SubJobProgress {
  /** The step name of the call. */
  readonly step: string
  /** The job type of the sub-jobs. */
  readonly type: string
  /** The queue of the sub-jobs. */
  readonly queue: string
  /** The number of inputs. */
  readonly count: number
  /** The number of sub-jobs that have completed. */
  readonly completed: number
  /** The number of sub-jobs that are running. */
  readonly running: number
  /** The number of sub-jobs that are ready, delayed, suspended or blocked, or are not stored. */
  readonly waiting: number
  /** The number of sub-jobs that were dead-lettered or cancelled. */
  readonly failed: number
  /** The unfinished sub-job that best shows why the call is not done, or null if there is none. */
  readonly jobId: JobId | null
}

/** The caller of a sub-job. */
export interface CallerStatus extends JobRelative {
  /** The call's `concurrency`, if the sub-job is waiting for it. */
  readonly concurrency?: number
  /** True if the sub-job was cancelled because the caller had finished or was removed. */
  readonly causedCancellation: boolean
}

/** A job that is waiting for the call's concurrency limit says the least about the call. */
const STATES_BY_RELEVANCE: readonly JobState[] = ['queued', 'retry_wait', 'scheduled', 'running', 'waiting']

export async function readSubJobProgress(
  job: StoredJob,
  stepNames: readonly string[],
  backend: BackendActor,
): Promise<readonly SubJobProgress[]> {
  // Only a replay needs the values of its checkpoints, which list the inherited sub-jobs.
  const checkpoints = job.replayOf === null ? (await readHeads(job, backend)).steps : await readSteps(job.id, backend)
  const calls = storedCalls(job.id, checkpoints).filter(({ name }) => stepNames.includes(name))
  const states = await readStates(
    calls.flatMap(({ group }) => subJobIds(group)),
    backend,
  )
  return calls.map((call) => countSubJobs(call, states))
}

function countSubJobs(call: StoredCall, states: ReadonlyMap<JobId, JobState | null>): SubJobProgress {
  const { type, queue, count } = call.head
  const ids = subJobIds(call.group)
  const withState = (state: JobState): readonly JobId[] => ids.filter((id) => states.get(id) === state)
  const completed = withState('completed').length + call.inherited.length
  const running = withState('running').length
  const failed = withState('dlq').length + withState('cancelled').length
  const [jobId = null] = STATES_BY_RELEVANCE.flatMap(withState)
  const waiting = count - completed - running - failed
  return { step: call.name, type, queue, count, completed, running, waiting, failed, jobId }
}

export function describeProgress(progress: SubJobProgress): string {
  const counts = (['completed', 'running', 'waiting', 'failed'] as const)
    .filter((state) => progress[state] > 0)
    .map((state) => `${progress[state].toLocaleString('en-US')} ${state}`)
  if (progress.waiting > 0 && progress.jobId === null)
    counts.push('not stored yet: check for a full store or an enqueueRate')
  return `waiting for ${pluralize(progress.count, 'sub-job')} in step '${progress.step}' (${counts.join(', ')})`
}

/** Returns null if the job is not a sub-job. */
export async function readCallerStatus(job: StoredJob, backend: BackendActor): Promise<CallerStatus | null> {
  const id = originOf(job.metadata)?.invokedBy
  if (id === undefined) return null
  const state = (await readStates([id], backend)).get(id) ?? null
  const limit = job.state === 'waiting' ? job.blockingParents?.find(isTrigger) : undefined
  const mayBeOrphan = job.state === 'cancelled' && (state === null || isTerminal(state))
  return {
    id,
    state,
    ...(limit !== undefined && { concurrency: parseGroupTrigger(limit).concurrency }),
    causedCancellation: mayBeOrphan && (await wasCancelledWithCaller(job, id, backend)),
  }
}

/** A cancellation stores no reason, so it is inferred. A removed caller has left nothing to infer it from. */
async function wasCancelledWithCaller(job: StoredJob, callerId: JobId, backend: BackendActor): Promise<boolean> {
  const [caller = null] = (await backend.ask('job.get', { ids: [callerId] })).jobs
  if (caller === null || (caller.finishedAt ?? 0) > (job.finishedAt ?? 0)) return false
  // The reverse case: the cancelled sub-job has failed its caller.
  if (caller.lastFailure?.message.includes(job.id) === true) return false
  const calls = storedCalls(callerId, (await readHeads(caller, backend)).steps)
  return calls.some(({ group }) => job.id.startsWith(group.idPrefix) && !group.isDetached)
}

const ENDINGS: Readonly<Partial<Record<JobState, string>>> = {
  completed: 'completed without waiting for it',
  cancelled: 'was cancelled',
  dlq: 'was dead-lettered',
}

/** Returns the part of the summary about the caller. Empty unless the caller explains a cancellation. */
export function describeCaller({ state }: JobRecord, caller: CallerStatus | undefined): string {
  if (caller === undefined || state !== 'cancelled') return ''
  if (caller.state === null)
    return `; its caller ${caller.id} is no longer stored, and a caller that ends cancels its sub-jobs unless they are detached`
  return caller.causedCancellation ? `; it was cancelled because its caller ${caller.id} ${ENDINGS[caller.state]}` : ''
}
