/** Removes what a user may not see from the explanation of a caller or a sub-job. */
import { queueOf } from '../../../backends/shared/retention.ts'
import type { Blocker } from '../../../explain/blockers.ts'
import type { Explanation } from '../../../explain/explain.ts'
import { describeProgress } from '../../../explain/sub-job-status.ts'
import type { Access } from '../context.ts'
import { canView } from './job-access.ts'

/** The keys of a sub-job are redacted only on its own page. */
function isPrivate(blocker: Blocker, access: Access): boolean {
  if (blocker.kind !== 'sub_jobs') return 'concurrencyKey' in blocker || 'key' in blocker
  return !canView(access, blocker.queue) || blocker.blockers.some((each) => isPrivate(each, access))
}

export function restrictSubJobs(original: Explanation, access: Access): Explanation {
  const { caller, ...rest } = original
  const explanation = caller === undefined || canView(access, queueOf(caller.id)) ? original : rest
  if (!explanation.blockers.some((blocker) => blocker.kind === 'sub_jobs' && isPrivate(blocker, access)))
    return explanation
  const blockers = explanation.blockers.flatMap((blocker): readonly Blocker[] => {
    if (blocker.kind !== 'sub_jobs') return [blocker]
    if (!canView(access, blocker.queue)) return []
    return [{ ...blocker, blockers: [], text: `it is ${describeProgress(blocker)}` }]
  })
  return { ...explanation, blockers, summary: 'suspended until its sub-jobs finish', suggestedAction: null }
}
