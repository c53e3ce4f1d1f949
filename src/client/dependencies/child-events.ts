/** Reports jobs that finished because a parent failed. If the client has a worker, that worker emits their events. */
import type { DependencyResolverOptions } from '../../actors/dependencies/dependency-resolver.ts'
import type { JobId } from '../../core/job.ts'
import type { Runtime } from '../../worker/runtime.ts'

export function toldBy(
  runtimes: ReadonlySet<Runtime>,
  onEnded: (id: JobId) => void,
): DependencyResolverOptions['onEnded'] {
  return (id, state, failure) => {
    const deaths = [...runtimes].find(({ fatal }) => fatal === null)?.deaths
    if (deaths === undefined) onEnded(id)
    else if (state === 'dlq') deaths.buried([id], failure)
    else deaths.cancelled(id, failure)
  }
}
