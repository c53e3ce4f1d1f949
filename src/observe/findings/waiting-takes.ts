/** Explains a backlog whose workers are busy with takes that wait in memory. More workers would only add waiters. */
import type { ListedWorker } from '../../worker/worker-list.ts'
import { pluralize } from '../explain/wording.ts'
import type { Finding } from './finding.ts'
import { workersServing } from './rules.ts'

export const WAITING_TAKES_ADVICE =
  'Call ctx.take before any other await of the handler, or start a step with it. The job then frees its slot while it waits.'

const KINDS = new Set<Finding['kind']>(['crowded_out', 'growing', 'wait_exceeded', 'jobs_blocked', 'jobs_hanging'])

/** Returns null unless the waits account for at least half of the workers' running handlers. */
export function describeWaitingTakes(workers: readonly ListedWorker[]): string | null {
  const count = workers.reduce((sum, { waitingTakes = 0 }) => sum + waitingTakes, 0)
  if (count === 0 || 2 * count < workers.reduce((sum, { running }) => sum + running, 0)) return null
  return `${pluralize(count, 'handler')} ${count === 1 ? 'waits' : 'wait'} in memory for a named limit`
}

export function withWaitingTakes(finding: Finding, workers: readonly ListedWorker[]): Finding {
  if (finding.queue == null || !KINDS.has(finding.kind)) return finding
  const waits = describeWaitingTakes(workersServing(finding.queue, workers))
  return waits === null ? finding : { ...finding, text: `${finding.text}; ${waits}`, advice: WAITING_TAKES_ADVICE }
}
