/** One queue: what it does and why, what can be done about it, and the figures that show it. */
import type { QueueDetail, QueueRow } from '../../api.ts'
import type { Jobs, Operation, OperationWish } from '../../job-api.ts'
import { Act } from '../parts/act.tsx'
import { LazyChart } from '../parts/charts.tsx'
import { openDialog } from '../parts/dialog.tsx'
import { count, number, rate, span } from '../parts/format.ts'
import { Head } from '../parts/head.tsx'
import { Icon } from '../parts/icon.tsx'
import { JobLink } from '../parts/job-link.tsx'
import { Menu } from '../parts/menu.tsx'
import { Shown } from '../parts/notice.tsx'
import { askToPause, resumeQueue } from '../parts/pause.tsx'
import { QueueLimits } from '../parts/queue-limits.tsx'
import { STATE_WORDS, State, StateSign } from '../parts/state.tsx'
import { Table } from '../parts/table.tsx'
import { Text } from '../parts/text.tsx'
import { Time } from '../parts/time.tsx'
import { WorkerRows } from '../parts/worker-rows.tsx'
import { queueState, queueStory } from '../queue-state.ts'
import { act, may, useAnswer } from '../requests.ts'
import { go, jobPath, path, type ScreenProps, to } from '../routes.ts'

const EVERY_MS = 2_000
const JOBS_EVERY_MS = 5_000
const NEWEST = 8
const STATES = ['queued', 'running', 'scheduled', 'waiting', 'retry_wait', 'dlq', 'completed', 'cancelled'] as const
/** What has not started, or not again. */
const PENDING = ['queued', 'scheduled', 'waiting', 'retry_wait'] as const

export function QueueScreen({ params }: ScreenProps) {
  const name = params.queue ?? ''
  const look = useAnswer<QueueDetail>(path('queues', name).slice(1), { everyMs: EVERY_MS })
  return (
    <>
      <Head title={name} above={{ name: 'Queues', place: '/queues' }}>
        {look.data && <Actions queue={look.data.queue} nowMs={look.data.nowMs} />}
      </Head>
      <Shown look={look} lines={10}>
        {(detail) => (
          <>
            <Story detail={detail} />
            <Counts queue={detail.queue} />
            <div class="charts">
              <LazyChart title="Ended a second" data={detail.chart} says={rate} unit="/s" />
            </div>
            <div class="columns is-two">
              <QueueLimits detail={detail} />
              <section>
                <h2>Workers that take its jobs</h2>
                {detail.workers.length === 0 ? (
                  <p class="second">None was heard of in the last minutes.</p>
                ) : (
                  <WorkerRows workers={detail.workers} />
                )}
              </section>
              <Types detail={detail} />
              <Newest queue={name} />
            </div>
          </>
        )}
      </Shown>
    </>
  )
}

function Story({ detail: { queue, nowMs } }: { detail: QueueDetail }) {
  const { level } = queueState(queue, nowMs)
  return (
    <p class={`story is-${level}`}>
      <Icon name={level === 'bad' || level === 'warn' ? 'warn' : 'check'} />
      <span>
        <Text>{queueStory(queue, nowMs)}</Text>
      </span>
    </p>
  )
}

function Actions({ queue, nowMs }: { queue: QueueRow; nowMs: number }) {
  const pending = PENDING.reduce((sum, state) => sum + queue.counts[state].count, 0)
  const isMore = PENDING.some((state) => queue.counts[state].isMore)
  return (
    <>
      {may('pause') &&
        (queue.policy.paused ? (
          <Act label="Resume" icon="play" kind="main" does={() => resumeQueue(queue.queue)} />
        ) : (
          <Act label="Pause…" icon="pause" does={() => askToPause(queue.queue)} />
        ))}
      {may('cancel') && pending > 0 && (
        <Menu
          name="More actions"
          label={<Icon name="more" />}
          choices={[
            {
              label: `Cancel what waits: ${count({ count: pending, isMore })}…`,
              isSuspect: true,
              does: () => askToCancel(queue.queue, { pending, isMore, nowMs }),
            },
          ]}
        />
      )}
    </>
  )
}

function askToCancel(
  queue: string,
  { pending, isMore, nowMs }: { pending: number; isMore: boolean; nowMs: number },
): void {
  const wish: Omit<OperationWish, 'requestId'> = {
    action: 'cancel',
    filter: { queue, states: PENDING },
    asOf: nowMs,
    expect: isMore ? null : pending,
    overMs: 0,
  }
  openDialog({
    title: `Cancel ${count({ count: pending, isMore })} jobs of ${queue}?`,
    body: <p>They will never run. What runs now goes on, and so does what is enqueued from now on.</p>,
    label: 'Cancel them',
    isSuspect: true,
    typed: String(pending),
    does: async () => {
      const { id } = await act<Operation>('operations', wish)
      go(jobPath(id).replace('/jobs/', '/operations/'))
    },
  })
}

const Counts = ({ queue: { queue, counts } }: { queue: QueueRow }) => (
  <ul class="counts">
    {STATES.map((state) => (
      <li key={state} class={counts[state].count === 0 ? 'is-none' : undefined}>
        <a class="quiet-link" href={to(`/jobs?queue=${encodeURIComponent(queue)}&state=${state}`)}>
          <StateSign state={state} />
          <b>{count(counts[state])}</b> <span>{STATE_WORDS[state]}</span>
        </a>
      </li>
    ))}
  </ul>
)

const Types = ({ detail: { types, queue } }: { detail: QueueDetail }) => (
  <section>
    <h2>Types in the last hour</h2>
    {types.length === 0 ? (
      <p class="second">Nothing has ended in this time.</p>
    ) : (
      <Table
        isNarrow
        name="Types"
        rows={types}
        keyOf={({ type }) => type}
        opens={({ type }) => `/jobs?queue=${encodeURIComponent(queue.queue)}&type=${encodeURIComponent(type)}`}
        columns={[
          { head: 'type', isWide: true, cell: ({ type }) => type },
          { head: 'a second', isNumber: true, cell: ({ perSecond }) => rate(perSecond) },
          { head: 'p95', isNumber: true, cell: ({ p95Ms }) => (p95Ms === null ? '–' : span(p95Ms)) },
          { head: 'failed', isNumber: true, cell: ({ failed }) => number(failed) },
        ]}
      />
    )}
  </section>
)

function Newest({ queue }: { queue: string }) {
  const look = useAnswer<Jobs>(`jobs?queue=${encodeURIComponent(queue)}&limit=${NEWEST}`, { everyMs: JOBS_EVERY_MS })
  return (
    <section>
      <h2>
        <a href={to(`/jobs?queue=${encodeURIComponent(queue)}`)}>Newest jobs</a>
      </h2>
      <Shown look={look}>
        {({ jobs }) =>
          jobs.length === 0 ? (
            <p class="second">None is kept.</p>
          ) : (
            <Table
              isNarrow
              name="Newest jobs"
              rows={jobs}
              keyOf={({ id }) => id}
              opens={({ id }) => jobPath(id)}
              columns={[
                { head: 'job', cell: ({ id }) => <JobLink id={id} /> },
                { head: 'state', isWide: true, cell: ({ state }) => <State state={state} /> },
                { head: 'enqueued', isNumber: true, cell: ({ createdAt }) => <Time at={createdAt} /> },
              ]}
            />
          )
        }
      </Shown>
    </section>
  )
}
