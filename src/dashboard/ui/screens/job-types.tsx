/** The list of job types, with their outcomes and percentiles in the selected time range. */

import type { JobTypeRow, JobTypes } from '../../../admin/type-api.ts'
import { compactNumber, formatDuration, plural } from '../parts/format.ts'
import { Empty, Loaded } from '../parts/notice.tsx'
import { ScreenHeader } from '../parts/screen-header.tsx'
import { type Column, None, RowLink, Table } from '../parts/table.tsx'
import { rangeName, selectedHours, TimeRange } from '../parts/time-range.tsx'
import { useResource } from '../requests.ts'
import { type ScreenProps, typePath } from '../routes.ts'
import { cancelledText, percentFailed } from './job-type.tsx'

const EVERY_MS = 5_000
/** A longer name would leave no room for the type. The type's page has the full name. */
const QUEUE_CHARS_MAX = 20

export function JobTypesScreen({ query }: ScreenProps) {
  const hours = selectedHours(query)
  const resource = useResource<JobTypes>(`types?hours=${hours}`, { everyMs: EVERY_MS, keepPrevious: true })
  const pathOf = ({ type }: JobTypeRow): string => `${typePath(type)}${hours === 'auto' ? '' : `?hours=${hours}`}`
  return (
    <>
      <ScreenHeader title="Job types" subtitle={resource.data && `Last ${rangeName(resource.data.hours)}`}>
        <TimeRange path="/types" hours={hours} />
      </ScreenHeader>
      <Loaded resource={resource}>
        {({ types }) =>
          types.length === 0 ? (
            <Empty title="No finished attempts">
              <p>
                A job type appears here once an attempt of it has finished, or a job of it was cancelled, in the
                selected time range.
              </p>
            </Empty>
          ) : (
            <Table
              name="Job types"
              rows={types}
              keyOf={({ type }) => type}
              opens={pathOf}
              columns={[
                {
                  head: 'Type',
                  isWide: true,
                  phone: 'above',
                  cell: (row) => <RowLink target={pathOf(row)}>{row.type}</RowLink>,
                },
                ...FIGURE_COLUMNS,
              ]}
            />
          )
        }
      </Loaded>
    </>
  )
}

const duration = (ms: number | null) => (ms === null ? <None /> : formatDuration(ms))

function queuesOf({ queues }: JobTypeRow): string {
  const [queue = ''] = queues
  if (queues.length > 1) return plural(queues.length, 'queue')
  return queue.length > QUEUE_CHARS_MAX ? `${queue.slice(0, QUEUE_CHARS_MAX - 1)}…` : queue
}

const FIGURE_COLUMNS: readonly Column<JobTypeRow>[] = [
  { head: 'Queue', cell: queuesOf },
  { head: 'Completed', isNumber: true, cell: ({ totals }) => compactNumber(totals.completed) },
  {
    head: 'Failure rate',
    isNumber: true,
    cell: ({ totals }) => (totals.failed > 0 ? percentFailed(totals) : <None />),
  },
  {
    head: 'Dead-lettered',
    isNumber: true,
    cell: ({ totals: { dead } }) => (dead > 0 ? compactNumber(dead) : <None />),
  },
  {
    head: 'Cancelled',
    isNumber: true,
    cell: ({ totals }) => (totals.cancelled > 0 ? cancelledText(totals) : <None />),
  },
  { head: 'p95 duration', isNumber: true, cell: ({ runP95Ms }) => duration(runP95Ms) },
  { head: 'p95 queue latency', isNumber: true, cell: ({ waitP95Ms }) => duration(waitP95Ms) },
]
