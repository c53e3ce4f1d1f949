/** What a client makes known of jobs that have ended because of one that they waited for. A worker of it tells of them, if there is one. */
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
