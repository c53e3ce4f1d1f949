/** Explains the link between a failed job and its hook job, in both directions. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { WITHOUT_VALUES } from '../../actors/kernel/job-reads.ts'
import type { StoredJob } from '../../backends/protocol/index.ts'
import {
  BEFORE_HOOK_TRIGGERS,
  findCancelHookMarker,
  findDueHook,
  HOOK_ENQUEUED_MARKER,
  HOOK_TRIGGER,
  hookNameFor,
} from '../../core/hooks.ts'
import { type HookName, isTerminal, type JobId, type JobRecord, type JobState } from '../../core/job.ts'
import { isClosure, originOf } from '../../core/origin.ts'
import { sharedReplayId } from '../../core/replay-id.ts'

/** The hook job of a job that was dead-lettered or cancelled. */
export interface HookStatus {
  /** The hook that applies to the failed job. */
  readonly hook: HookName
  /** The id of the hook job. It is known before the hook job is enqueued. */
  readonly id: JobId
  /** The type of the hook job. */
  readonly type: string
  /** The state of the hook job. `pending` means that it is not enqueued yet, and null that it is no longer stored. */
  readonly state: JobState | 'pending' | null
}

/** Returns null if the job has not failed, or if neither its failure nor a later `cancel` has triggered a hook. */
export async function readHookStatus(job: StoredJob, backend: BackendActor): Promise<HookStatus | null> {
  if (hookNameFor(job.state) === null) return null
  if (isClosure(job) && originOf(job.metadata)?.closure?.skipsHook) return null
  // The triggers are read first, so that a hook job that is enqueued in between is not reported as deleted.
  const { jobs } = await backend.ask('job.get', {
    ids: [job.id],
    ...WITHOUT_VALUES,
    childrenAfter: BEFORE_HOOK_TRIGGERS,
  })
  const triggerIds = jobs[0]?.children?.ids ?? []
  const due = findDueHook({ ...job, children: { ids: triggerIds } })
  if (due === null) return readHookOfClosure(job, triggerIds, backend)
  const isPending = triggerIds.includes(HOOK_TRIGGER) && !triggerIds.includes(HOOK_ENQUEUED_MARKER)
  const { states } = await backend.ask('job.states', { ids: [due.id] })
  return { hook: due.name, id: due.id, type: due.settings.type, state: states[0] ?? (isPending ? 'pending' : null) }
}

async function readHookOfClosure(
  job: StoredJob,
  triggerIds: readonly string[],
  backend: BackendActor,
): Promise<HookStatus | null> {
  const marked = findCancelHookMarker(triggerIds)
  if (marked === null) return null
  const [closure] = (await backend.ask('job.get', { ids: [sharedReplayId(job)], ...WITHOUT_VALUES })).jobs
  if (closure != null && isClosure(closure))
    return isTerminal(closure.state)
      ? readHookStatus(closure, backend)
      : { hook: 'onCancelled', ...marked, state: 'pending' }
  const [state = null] = (await backend.ask('job.states', { ids: [marked.id] })).states
  return { hook: 'onCancelled', ...marked, state }
}

/** Returns the part of the summary about hooks. Empty for a job that neither is nor has a hook job. */
export function describeHooks({ hookOf }: JobRecord, status: HookStatus | undefined): string {
  const cause = hookOf === undefined ? '' : `; it is the ${hookOf.hook} hook of ${hookOf.id}`
  if (status === undefined) return cause
  const { hook, id, type, state } = status
  if (state === 'pending') return `${cause}; its ${hook} hook '${type}' is not enqueued yet`
  return `${cause}; its ${hook} hook '${type}' is job ${id} (${state ?? 'no longer stored'})`
}
