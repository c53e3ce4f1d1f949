/** Dead letters by what they failed of: what broke, how much of it, since when, and one button to run it all again. */
import { useLocation } from 'preact-iso/router'
import type { CauseInfo, Causes } from '../../job-api.ts'
import { causeFilterIn, causesData } from '../../server/first-data.ts'
import { actOnCause, Cause, pauseAfterCauses } from '../job/cause-parts.tsx'
import { Act } from '../parts/act.tsx'
import { many, number } from '../parts/format.ts'
import { Head } from '../parts/head.tsx'
import { Empty, Shown } from '../parts/notice.tsx'
import { Spark } from '../parts/spark.tsx'
import { type Column, RowLink, Table } from '../parts/table.tsx'
import { Text } from '../parts/text.tsx'
import { Time } from '../parts/time.tsx'
import { may, useAnswer } from '../requests.ts'
import { path, to } from '../routes.ts'

/** What is left where there are too many causes to keep apart: nobody can tell its jobs from others. */
const isRest = ({ id }: CauseInfo): boolean => id === 'other'
const placeOf = ({ id }: CauseInfo): string => path('dead', id)

export function DeadScreen() {
  const { url } = useLocation()
  const query = new URLSearchParams(url.split('?')[1] ?? '')
  const asked = causeFilterIn(query)
  const look = useAnswer<Causes>(causesData(query), { everyMs: pauseAfterCauses })
  const where = [...asked.values()].join(', ')
  return (
    <div class="one-line">
      <Head title="Dead letters" note={where !== '' && <Only where={where} />}>
        <a class="button is-plain" href={to(`/jobs?state=dlq${asked.size > 0 ? `&${asked}` : ''}`)}>
          As a list
        </a>
      </Head>
      <Shown look={look}>{(causes) => <List causes={causes} />}</Shown>
    </div>
  )
}

const Only = ({ where }: { where: string }) => (
  <>
    Only of <Text>{where}</Text>. <a href={to('/dead')}>Show all</a>
  </>
)

function List({ causes: { causes, looked, isOver, nowMs } }: { causes: Causes }) {
  const total = causes.reduce((sum, { count }) => sum + count, 0)
  if (total === 0 && isOver)
    return (
      <Empty title="No dead letters">
        <p>Jobs that use up their attempts, or fail for good, wait here until somebody replays them.</p>
      </Empty>
    )
  return (
    <>
      <p class="second told-first" role="status">
        {many(total, 'dead letter')} of {many(causes.length, 'cause')}
        {!isOver && `, of the newest ${number(looked)} that were looked at so far; more come by themselves`}
      </p>
      <Table
        name="Causes"
        columns={columnsAt(nowMs, isOver)}
        rows={causes}
        keyOf={({ id }) => id}
        opens={(cause) => (isRest(cause) ? null : placeOf(cause))}
      />
    </>
  )
}

const columnsAt = (nowMs: number, isOver: boolean): readonly Column<CauseInfo>[] => [
  {
    head: 'Cause',
    phone: 'above',
    isWide: true,
    cell: (cause) =>
      isRest(cause) ? (
        <Cause cause={cause} />
      ) : (
        <RowLink place={placeOf(cause)}>
          <Cause cause={cause} />
        </RowLink>
      ),
  },
  { head: 'Type', phone: 'below', cell: ({ types }) => <Types types={types} /> },
  { head: 'Jobs', isNumber: true, cell: ({ count }) => <b>{number(count)}</b> },
  { head: 'Last', cell: ({ lastAt }) => <Time at={lastAt} /> },
  { head: '24 h', phone: 'none', cell: ({ lastDay }) => <Spark values={lastDay} says="Dead letters in an hour" /> },
  {
    head: 'Do',
    phone: 'above',
    cell: (cause) =>
      may('replay') &&
      !isRest(cause) && (
        <Act
          label={`Replay ${number(cause.count)}${isOver ? '' : '+'}…`}
          about={cause.text}
          does={() => actOnCause('replay', cause, { asOf: nowMs, isOver })}
        />
      ),
  },
]

function Types({ types }: { types: readonly string[] }) {
  const [first = '', ...others] = types
  return (
    <span class="whose">
      <Text>{first}</Text>
      {others.length > 0 && <span title={others.join(', ')}> +{others.length}</span>}
    </span>
  )
}
