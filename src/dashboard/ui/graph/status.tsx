/** The icon and label of a node's status. */
import type { JobState } from '../../../core/job.ts'
import type { NodeStatus, StatusCounts } from '../../graph-api.ts'
import { STATE_LABELS, StateIcon } from '../parts/state.tsx'

const LABELS: Readonly<Record<NodeStatus, string>> = {
  ...STATE_LABELS,
  // A sub-job also has this state while it waits for its turn.
  waiting: 'waiting',
  // A card has no room for the full label and a count.
  scheduled: 'awaits event or time',
  pending: 'not enqueued yet',
  removed: 'removed',
  hidden: 'no access',
}

/** The statuses that need attention come first. */
export const STATUS_ORDER: readonly NodeStatus[] = [
  'dlq',
  'retry_wait',
  'running',
  'queued',
  'scheduled',
  'waiting',
  'pending',
  'completed',
  'cancelled',
  'removed',
  'hidden',
]

export const statusLabel = (status: NodeStatus): string => LABELS[status]

export const isStored = (status: NodeStatus): status is JobState => status in STATE_LABELS

export const sortedCounts = (counts: StatusCounts): readonly (readonly [status: NodeStatus, count: number])[] =>
  STATUS_ORDER.map((status) => [status, counts[status] ?? 0] as const).filter(([, count]) => count > 0)

export const StatusIcon = ({ status }: { status: NodeStatus }) =>
  isStored(status) ? (
    <StateIcon state={status} size={14} />
  ) : (
    <svg class="icon muted" width={14} height={14} viewBox="0 0 16 16" aria-hidden="true">
      <circle cx="8" cy="8" r="5.3" stroke-dasharray="1 3.2" />
    </svg>
  )
