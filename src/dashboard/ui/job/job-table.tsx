/** Jobs as rows: state, type and queue, what there is to say about it, when, and how often it was tried. */

import type { ComponentChildren } from 'preact'
import type { JobId } from '../../../core/job.ts'
import type { JobRow } from '../../job-api.ts'
import { span } from '../parts/format.ts'
import { State } from '../parts/state.tsx'
import { type Column, RowLink, Table } from '../parts/table.tsx'
import { Text } from '../parts/text.tsx'
import { Since, Time } from '../parts/time.tsx'
import { jobPath } from '../routes.ts'
import { isShare } from './progress.tsx'

const NONE: ReadonlySet<JobId> = new Set()

export interface JobTableProps {
  readonly name: string
  readonly rows: readonly JobRow[]
  /** Those that are ticked; absent: rows cannot be ticked. */
  readonly ticked?: ReadonlySet<JobId>
  readonly onTick?: (id: JobId, isTicked: boolean) => void
  /** Those that have changed so that they do not belong here any more. */
  readonly gone?: ReadonlySet<JobId>
}

export function JobTable({ name, rows, ticked, onTick, gone = NONE }: JobTableProps) {
  const tick: Column<JobRow> = {
    head: 'Tick',
    phone: 'above',
    cell: ({ id, type }) => (
      <input
        type="checkbox"
        aria-label={`${type} ${id.slice(-6)}`}
        checked={ticked?.has(id) ?? false}
        onChange={(event) => onTick?.(id, event.currentTarget.checked)}
      />
    ),
  }
  const state: Column<JobRow> = {
    head: 'State',
    phone: 'above',
    cell: (job) => (gone.has(job.id) ? <span class="second">has moved on</span> : <StateOf job={job} />),
  }
  const columns = [...(ticked === undefined ? [] : [tick]), state, ...COLUMNS]
  return (
    <div class="one-line">
      <Table name={name} columns={columns} rows={rows} keyOf={({ id }) => id} opens={({ id }) => jobPath(id)} />
    </div>
  )
}

const StateOf = ({ job: { state, progress } }: { job: JobRow }) => (
  <State state={state}>{state === 'running' && isShare(progress) && ` ${Math.round(progress * 100)} %`}</State>
)

const COLUMNS: readonly Column<JobRow>[] = [
  {
    head: 'Type and queue',
    phone: 'above',
    cell: ({ id, type, queue }) => (
      <span class="whose">
        <RowLink place={jobPath(id)}>
          <Text>{type}</Text>
          <span class="for-ears"> {id.slice(-6)}</span>
        </RowLink>{' '}
        <span class="second">
          <Text>{queue}</Text>
        </span>
      </span>
    ),
  },
  { head: 'What', isWide: true, phone: 'above', cell: whatOf },
  { head: 'Changed', cell: ({ updatedAt }) => <Time at={updatedAt} /> },
  {
    head: 'Attempts',
    isNumber: true,
    cell: ({ attempts, maxAttempts }) => (attempts === 0 ? '–' : `${attempts} of ${maxAttempts}`),
  },
  { head: 'Id', phone: 'none', cell: ({ id }) => <span class="id second">…{id.slice(-6)}</span> },
]

function whatOf({ state, failure, workerId, startedAt, finishedAt, runAt, progress }: JobRow): ComponentChildren {
  if (state === 'running')
    return (
      <>
        <Text>{workerId ?? 'a worker'}</Text>
        {startedAt !== null && (
          <>
            , for <Since at={startedAt} />
          </>
        )}
        {typeof progress === 'string' && (
          <>
            : <Text>{progress}</Text>
          </>
        )}
      </>
    )
  if (state === 'completed')
    return startedAt !== null && finishedAt !== null && `took ${span(Math.max(0, finishedAt - startedAt))}`
  if (state === 'scheduled')
    return (
      <>
        due <Time at={runAt} />
      </>
    )
  return failure !== null && <Text>{failure}</Text>
}
