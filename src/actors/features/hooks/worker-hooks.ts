/** Attaches the failure hooks `onDead` and `onCancelled` to a worker. */

import type { ClaimedJob, Heartbeat } from '../../../backends/protocol/index.ts'
import { type HookTargets, warnOfHookOverlap } from '../../../core/hooks.ts'
import type { JobId } from '../../../core/job.ts'
import { originOf } from '../../../core/origin.ts'
import type { AttemptEnvironment } from '../../attempt/attempt.ts'
import type { StartGate } from '../../attempt/job-actor.ts'
import { ackPostponement } from '../../attempt/start-gates.ts'
import type { ReaperOptions } from '../../maintenance/reaper.ts'
import type { ServiceHost, WorkerService } from '../../worker-service.ts'

/** Attaches the hooks of workers' job definitions to jobs that lack them. `client/hooks/late-hooks.ts` implements it. */
export interface LateHookService extends Required<Pick<ReaperOptions, 'beforeExpiry'>> {
  /**
   * Stores the hooks that the job was enqueued without, or returns null if it has them all. Resolves to false if the
   * handler must not start, because the store is unavailable or the job has finished.
   */
  beforeStart(job: ClaimedJob, hooks: HookTargets): Promise<boolean> | null
  /** Enqueues the hooks of jobs that the store has dead-lettered because of their deadline. Never rejects. */
  afterDeadline(ids: readonly JobId[]): Promise<void>
  /** Warns about recent failures that should have run one of this worker's hooks. Never rejects. */
  warnOfMissed(worker: Pick<Heartbeat, 'queues' | 'definitions'>): Promise<void>
}

export function serveHooks({ env, published, track }: ServiceHost, lateHooks: LateHookService): WorkerService {
  return {
    start: () => track(lateHooks.warnOfMissed(published)),
    onDeadlined: (ids) => track(lateHooks.afterDeadline(ids)),
    onOutlived: (job, cause, hasCompleted) => warnIfHookMayOverlap(env, job, cause, hasCompleted),
  }
}

export function attachMissingHooks(lateHooks: LateHookService): StartGate {
  return (actor, { contract: { hooks } }) => {
    const attaching = hooks === undefined ? null : lateHooks.beforeStart(actor.job, hooks)
    return attaching?.then((mayStart) => (mayStart ? null : ackPostponement(actor))) ?? null
  }
}

/**
 * Warns that code which outlives its attempt may overlap an `onDead` or `onCancelled` hook. A completed job runs
 * neither hook. A sub-job always warns, because it does not know its callers' hooks.
 */
function warnIfHookMayOverlap(env: AttemptEnvironment, job: ClaimedJob, cause: string, hasCompleted = false): void {
  const { hooks = env.handlers.get(job)?.contract.hooks, invokedBy } = originOf(job.metadata) ?? {}
  if (invokedBy !== undefined || (hooks !== undefined && !hasCompleted)) warnOfHookOverlap(job.id, cause, env.warn)
}
