/** Warns about a replay that skips steps whose effects a failure hook may undo. */
import type { StoredJob } from '../../backends/protocol/index.ts'
import { findDueHook } from '../../core/hooks.ts'
import type { JobDefinition } from '../../core/job.ts'
import type { Warn } from '../../core/telemetry.ts'

/**
 * This is not an error, because a hook may only send an alert. The state of the hook job does not matter: a hook that
 * has not run yet undoes the same steps later.
 */
export function warnOfResumeAfterHook(
  source: StoredJob,
  { steps = [] }: Pick<JobDefinition, 'steps'>,
  warn: Warn,
): void {
  const hook = steps.length === 0 ? null : findDueHook(source)
  if (hook === null) return
  warn(
    { code: 'RESUMED_AFTER_HOOK', job_id: source.id, hook: hook.name },
    `${source.id} triggered its ${hook.name} hook '${hook.settings.type}', but the replay skips its completed steps. If the hook undoes those steps, cancel the replay and replay all steps`,
  )
}
