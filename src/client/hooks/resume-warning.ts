/** Warns about a replay that skips steps whose effects a failure hook may undo. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { StoredJob } from '../../backends/protocol/index.ts'
import type { JobDefinition } from '../../core/job.ts'
import type { Warn } from '../../core/telemetry.ts'
import { readHookStatus } from '../../explain/hook-status.ts'

/**
 * This is not an error, because a hook may only send an alert. The state of the hook job does not matter: a hook that
 * has not run yet undoes the same steps later.
 */
export async function warnOfResumeAfterHook(
  source: StoredJob,
  { steps = [] }: Pick<JobDefinition, 'steps'>,
  { backend, warn }: { readonly backend: BackendActor; readonly warn: Warn },
): Promise<void> {
  const status = steps.length === 0 ? null : await readHookStatus(source, backend)
  if (status === null) return
  warn(
    { code: 'RESUMED_AFTER_HOOK', job_id: source.id, hook: status.hook },
    `${source.id} triggered its ${status.hook} hook '${status.type}', but the replay skips its completed steps. If the hook undoes those steps, cancel the replay and replay all steps`,
  )
}
