/** The table of jobs: state, type and queue, a short detail, last update, attempts and ID. */

import type { ComponentChildren } from 'preact'
import type { JobRow } from '../../job-api.ts'
import { formatDuration } from '../parts/format.ts'
import { shortId } from '../parts/job-link.tsx'
import { State } from '../parts/state.tsx'
import { type Column, RowLink, Table } from '../parts/table.tsx'
import { Text } from '../parts/text.tsx'
import { Since, Time } from '../parts/time.tsx'
import { jobPath } from '../routes.ts'
import type { JobList } from './job-list.ts'
import { isFraction } from './progress.tsx'

export function JobTable({ list }: { list: JobList }) {
  const [rows, selected, stale] = [list.rows.value, list.selected.value, list.stale.value]
  const checkbox: Column<JobRow> = {
    head: 'Select',
    isHeaderHidden: true,
    phone: 'above',
    cell: ({ id, type }) => (
      <input
        type="checkbox"
        aria-label={`Select ${type} ${id.slice(-6)}`}
        checked={selected.has(id)}
        onChange={(event) => list.select([id], event.currentTarget.checked)}
      />
    ),
  }
  const state: Column<JobRow> = {
    head: 'State',
    phone: 'above',
    cell: (job) => (stale.has(job.id) ? <span class="muted">changed</span> : <StateCell job={job} />),
  }
  const columns = [checkbox, state, ...COLUMNS]
  return (
    <div class="one-line">
      <Table name="Jobs" columns={columns} rows={rows} keyOf={({ id }) => id} opens={({ id }) => jobPath(id)} />
    </div>
  )
}

const StateCell = ({ job: { state, progress } }: { job: JobRow }) => (
  <State state={state}>{state === 'running' && isFraction(progress) && ` ${Math.round(progress * 100)} %`}</State>
)

const COLUMNS: readonly Column<JobRow>[] = [
  {
    head: 'Type and queue',
    phone: 'above',
    cell: ({ id, type, queue, message }) => (
      <span class="job-name">
        <RowLink target={jobPath(id)}>
          <Text>{message === undefined ? type : `${type} (${message})`}</Text>
          <span class="visually-hidden"> {id.slice(-6)}</span>
        </RowLink>{' '}
        <Text as="span" class="muted">
          {queue}
        </Text>
      </span>
    ),
  },
  { head: 'Details', isWide: true, phone: 'above', cell: renderDetails },
  { head: 'Updated', cell: ({ updatedAt }) => <Time at={updatedAt} /> },
  {
    head: 'Attempts',
    isNumber: true,
    cell: ({ attempts, maxAttempts }) => (attempts === 0 ? '–' : `${attempts} of ${maxAttempts}`),
  },
  { head: 'ID', phone: 'none', cell: ({ id }) => <span class="id muted">{shortId(id)}</span> },
]

function renderDetails(job: JobRow): ComponentChildren {
  const { state, failure, workerId, startedAt, finishedAt, runAt, progress } = job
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
    return startedAt !== null && finishedAt !== null && `took ${formatDuration(Math.max(0, finishedAt - startedAt))}`
  if (state === 'scheduled')
    return (
      <>
        due <Time at={runAt} />
      </>
    )
  return failure !== null && <Text>{failure}</Text>
}
