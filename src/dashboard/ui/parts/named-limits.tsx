/** The use of the named limits, which all queues share. */
import type { Queues } from '../../api.ts'
import { formatDuration, number } from './format.ts'
import { type Column, None, Table } from './table.tsx'
import { Time } from './time.tsx'

type Row = NonNullable<Queues['limits']>[number]

const COLUMNS: readonly Column<Row>[] = [
  { head: 'Limit', phone: 'above', cell: ({ name }) => name },
  { head: 'Key', cell: ({ key }) => (key === null ? <None /> : <span title={key}>{key}</span>) },
  {
    head: 'Used',
    isWide: true,
    cell: ({ windows }) => (
      <ul>
        {windows.map(({ used, limit, perMs }) => (
          <li key={perMs}>{`${number(used)} of ${number(limit)} per ${formatDuration(perMs)}`}</li>
        ))}
      </ul>
    ),
  },
  { head: 'Units waiting', isNumber: true, cell: ({ waiting }) => (waiting === 0 ? <None /> : number(waiting)) },
  { head: 'Pause ends', cell: ({ pausedUntil }) => (pausedUntil === null ? <None /> : <Time at={pausedUntil} />) },
]

export const NamedLimits = ({ limits }: { limits: readonly Row[] }) => (
  <section class="named-limits">
    <h2>Named limits</h2>
    <Table name="Named limits" columns={COLUMNS} rows={limits} keyOf={(row) => String(limits.indexOf(row))} />
  </section>
)
