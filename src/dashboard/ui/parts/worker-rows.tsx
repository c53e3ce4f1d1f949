/** A worker's status and slot usage, and the compact worker table on the queue screen. */
import type { ListedWorker } from '../../../worker/worker-list.ts'
import { formatAge, number } from './format.ts'
import { None, Table } from './table.tsx'

/** The age of a heartbeat above which a worker counts as unresponsive. */
const LIVE_MS = 15_000

/** True if the worker was alive when the list was read, but that was too long ago to tell whether it still is. */
export const isUnconfirmed = ({ isAlive, lastBeatMs }: ListedWorker): boolean => isAlive && lastBeatMs > LIVE_MS

export function WorkerState({ worker }: { worker: ListedWorker }) {
  const { isAlive, isStopping, isLoading, isPaused, lastBeatMs, problems } = worker
  if (isUnconfirmed(worker)) return <span class="queue-state is-warn">last seen {formatAge(lastBeatMs)} ago</span>
  if (!isAlive) return <span class="queue-state is-bad">no heartbeat for {formatAge(lastBeatMs)}</span>
  const state = isLoading ? 'loading' : isPaused ? 'paused' : isStopping ? 'stopping' : problems && 'degraded'
  return <span class={state ? 'queue-state is-warn' : 'queue-state is-good'}>{state || 'online'}</span>
}

/** A loading worker can have the id of its dead predecessor. */
export const workerKey = ({ id, isLoading }: ListedWorker): string => (isLoading ? `${id} loading` : id)

/** The last heartbeat of an unresponsive worker says nothing about its slots now. */
export const Slots = ({ worker }: { worker: Pick<ListedWorker, 'running' | 'concurrency' | 'isAlive'> }) =>
  worker.isAlive ? (
    <span class="slots">
      <progress value={worker.running} max={worker.concurrency} aria-label="Slots in use" />
      {number(worker.running)} of {number(worker.concurrency)}
    </span>
  ) : (
    <None />
  )

export const WorkerRows = ({ workers }: { workers: readonly ListedWorker[] }) => (
  <Table
    empty="No worker for this queue has sent a heartbeat in the last 5 minutes."
    isNarrow
    name="Workers"
    rows={workers}
    keyOf={workerKey}
    opens={() => '/workers'}
    columns={[
      { head: 'Worker', isWide: true, cell: ({ id, host }) => <span title={`on ${host}`}>{id}</span> },
      { head: 'Status', cell: (worker) => <WorkerState worker={worker} /> },
      { head: 'Slots', isNumber: true, cell: (worker) => <Slots worker={worker} /> },
    ]}
  />
)
