/** Reports jobs that finished because a parent failed. If the client has a worker, that worker emits their events. */
import type { DependencyResolverOptions } from '../../actors/dependencies/dependency-resolver.ts'
import type { JobId } from '../../core/job.ts'
import type { Runtime } from '../../worker/runtime.ts'

export function reportChildFinished(
  runtimes: ReadonlySet<Runtime>,
  onFinished: (id: JobId) => void,
): DependencyResolverOptions['onFinished'] {
  return (id, state, failure) => {
    const unattended = [...runtimes].find(({ fatal }) => fatal === null)?.unattended
    if (unattended === undefined) onFinished(id)
    else if (state === 'dlq') unattended.deadLettered([id], failure)
    else unattended.cancelled(id, failure)
  }
}
