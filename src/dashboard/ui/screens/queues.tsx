/** Every queue, those that need somebody first. */
import { useSignal } from '@preact/signals'
import type { QueueRow, Queues } from '../../api.ts'
import type { Count } from '../../job-api.ts'
import { count, listed, many, number, span } from '../parts/format.ts'
import { Head } from '../parts/head.tsx'
import { Empty, Shown } from '../parts/notice.tsx'
import { Spark } from '../parts/spark.tsx'
import { type Column, None, RowLink, Table } from '../parts/table.tsx'
import { doneIn, type QueueState, queueState } from '../queue-state.ts'
import { useAnswer } from '../requests.ts'
import { path } from '../routes.ts'

const EVERY_MS = 2_000
const FILTER_FROM = 12
/** More are found by name. */
const SHOWN_MAX = 200

type Row = QueueRow & { readonly state: QueueState }

export function QueuesScreen() {
  const look = useAnswer<Queues>('queues', { everyMs: EVERY_MS })
  const wanted = useSignal('')
  return (
    <Shown look={look}>
      {({ queues, nowMs }) => {
        const rows = queues.map((queue) => ({ ...queue, state: queueState(queue, nowMs) }))
        const found = rows.filter(({ queue }) => queue.toLowerCase().includes(wanted.value.trim().toLowerCase()))
        return (
          <>
            <Head title={headline(rows)} note={rows.length === 0 ? null : `${many(rows.length, 'queue')} in all`}>
              {rows.length > FILTER_FROM && (
                <input
                  type="search"
                  aria-label="Show queues whose name has this"
                  placeholder="Name of a queue"
                  value={wanted.value}
                  onInput={(event) => {
                    wanted.value = event.currentTarget.value
                  }}
                />
              )}
            </Head>
            {rows.length === 0 ? (
              <NoQueues />
            ) : found.length === 0 ? (
              <Empty title="No queue has that in its name" />
            ) : (
              <Table
                name="Queues"
                columns={COLUMNS}
                rows={found.slice(0, SHOWN_MAX)}
                keyOf={({ queue }) => queue}
                opens={({ queue }) => path('queues', queue)}
              />
            )}
            {found.length > SHOWN_MAX && (
              <p class="second">{many(found.length - SHOWN_MAX, 'more queue')}: find them by their names.</p>
            )}
          </>
        )
      }}
    </Shown>
  )
}

function headline(rows: readonly Row[]): string {
  if (rows.length === 0) return 'Queues'
  const needy = rows.filter(({ state }) => state.level === 'bad' || state.level === 'warn').map(({ queue }) => queue)
  if (needy.length === 0) return 'All queues get along'
  const others = needy.length > 3 ? [many(needy.length - 3, 'more queue')] : []
  return `${listed([...needy.slice(0, 3), ...others])} ${needy.length === 1 ? 'needs' : 'need'} you`
}

const NoQueues = () => (
  <Empty title="There are no queues yet">
    <p>
      A queue is there with its first job. Jobs without a <code>queue</code> of their own are in <code>default</code>:
    </p>
    <pre>
      <code>await hf.enqueue(greet, {"{ name: 'Ada' }"})</code>
    </pre>
  </Empty>
)

const orNone = (value: Count) => (value.count === 0 ? <None /> : count(value))

const COLUMNS: readonly Column<Row>[] = [
  {
    head: 'queue',
    phone: 'above',
    isWide: true,
    cell: ({ queue }) => <RowLink place={path('queues', queue)}>{queue}</RowLink>,
  },
  {
    head: 'state',
    phone: 'above',
    cell: ({ state }) => <span class={`queue-state is-${state.level}`}>{state.text}</span>,
  },
  { head: 'ready', isNumber: true, cell: ({ ready }) => orNone(ready) },
  {
    head: 'oldest',
    isNumber: true,
    cell: ({ oldestReadyMs }) => (oldestReadyMs === null ? <None /> : span(oldestReadyMs)),
  },
  {
    head: 'running',
    isNumber: true,
    cell: ({ counts, policy }) =>
      policy.maxInFlight === null
        ? orNone(counts.running)
        : `${number(counts.running.count)} of ${number(policy.maxInFlight)}`,
  },
  {
    head: 'later',
    isNumber: true,
    phone: 'none',
    cell: ({ ready, counts: { queued, scheduled, retry_wait, waiting } }) =>
      orNone({
        count: Math.max(0, scheduled.count + retry_wait.count - (ready.count - queued.count)) + waiting.count,
        isMore: scheduled.isMore || retry_wait.isMore || waiting.isMore,
      }),
  },
  { head: 'dead', isNumber: true, cell: ({ counts }) => orNone(counts.dlq) },
  {
    head: 'last hour',
    phone: 'none',
    cell: ({ lastHour }) => <Spark values={lastHour} says="ended a second in the last hour" />,
  },
  { head: 'done in', isNumber: true, phone: 'none', cell: (row) => doneIn(row, row.state) },
]
