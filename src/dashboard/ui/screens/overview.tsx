/** What is wrong and what can be done about it; below that the figures of the chosen time that show it. */
import type { Overview } from '../../api.ts'
import type { JobRow } from '../../job-api.ts'
import { LazyChart } from '../parts/charts.tsx'
import { Verdicts } from '../parts/findings.tsx'
import { count, number, rate, short, span } from '../parts/format.ts'
import { Head } from '../parts/head.tsx'
import { JobLink } from '../parts/job-link.tsx'
import { Empty, Shown } from '../parts/notice.tsx'
import { type Column, RowLink, Table } from '../parts/table.tsx'
import { Since } from '../parts/time.tsx'
import { useAnswer } from '../requests.ts'
import { path, type ScreenProps, to } from '../routes.ts'

const EVERY_MS = 2_000
const SPANS = [
  { hours: 1, name: '1 h' },
  { hours: 6, name: '6 h' },
  { hours: 24, name: '24 h' },
  { hours: 168, name: '7 d' },
] as const

export function OverviewScreen({ query }: ScreenProps) {
  const hours = SPANS.find((each) => String(each.hours) === query.hours)?.hours ?? 1
  const look = useAnswer<Overview>(`overview?hours=${hours}`, { everyMs: EVERY_MS, keeps: true })
  return (
    <Shown look={look} lines={12}>
      {(overview) =>
        isUnused(overview) ? (
          <Unused />
        ) : (
          <>
            <Verdicts overview={overview} />
            <Tiles overview={overview} />
            <Charts overview={overview} hours={hours} />
            <div class="columns">
              <Broke overview={overview} />
              <Slowest types={overview.slowest} />
              <Longest jobs={overview.longest} />
            </div>
          </>
        )
      }
    </Shown>
  )
}

/** Nobody has enqueued anything, and nothing is kept of what somebody did. */
const isUnused = ({ counts, verdicts }: Overview): boolean =>
  verdicts.length === 0 && Object.values(counts).every((each) => each.count === 0)

const Unused = () => (
  <>
    <Head title="Nothing was enqueued here yet" />
    <Empty title="The first job shows up within seconds">
      <pre>
        <code>{"const greet = defineJob('greet')\nawait hf.enqueue(greet, { name: 'Ada' })"}</code>
      </pre>
    </Empty>
  </>
)

function Tiles({ overview }: { overview: Overview }) {
  const { perSecond, waitP95Ms, ready, slots, counts } = overview
  const due = ready - counts.queued.count
  const later = Math.max(0, counts.scheduled.count + counts.retry_wait.count - due) + counts.waiting.count
  return (
    <dl class="tiles">
      <div>
        <dt>Ended a second</dt>
        <dd class="figure">{rate(perSecond.completed)}</dd>
        <dd class={perSecond.failed > 0 ? 'is-warn' : ''}>{rate(perSecond.failed)} attempts failed</dd>
      </div>
      <div>
        <dt>Wait for a start</dt>
        <dd class="figure">{waitP95Ms === null ? '–' : span(waitP95Ms)}</dd>
        <dd>{waitP95Ms === null ? 'nothing started lately' : '95 of 100 start sooner'}</dd>
      </div>
      <div>
        <dt>Ready</dt>
        <dd class="figure">
          <a class="quiet-link" href={to('/jobs?state=queued')}>
            {short(ready)}
          </a>
        </dd>
        <dd>{number(later)} later</dd>
      </div>
      <div>
        <dt>Slots in use</dt>
        <dd class="figure">
          {number(slots.used)} <small>of {number(slots.all)}</small>
        </dd>
        <dd>
          <progress value={slots.used} max={Math.max(1, slots.all)} aria-label="Slots in use" />
        </dd>
      </div>
    </dl>
  )
}

function Charts({ overview, hours }: { overview: Overview; hours: number }) {
  const { charts, releases } = overview
  return (
    <section class="charts" aria-label="Charts">
      <nav class="spans" aria-label="Time shown">
        {SPANS.map((each) => (
          <a
            key={each.hours}
            href={to(`/?hours=${each.hours}`)}
            aria-current={each.hours === hours ? 'true' : undefined}
          >
            {each.name}
          </a>
        ))}
      </nav>
      <LazyChart title="Ended a second" data={charts.ended} says={rate} unit="/s" marks={releases} />
      <LazyChart title="Wait for a start" data={charts.wait} says={span} marks={releases} />
      <LazyChart title="Ready, by queue" data={charts.ready} says={short} marks={releases} />
    </section>
  )
}

function Broke({ overview: { causes, counts } }: { overview: Overview }) {
  const { dlq } = counts
  return (
    <section>
      <h2>What dead letters failed of</h2>
      {causes.length > 0 ? (
        <Table
          isNarrow
          name="Causes of dead letters"
          rows={causes}
          keyOf={({ id }) => id}
          opens={({ id }) => path('dead', id)}
          columns={CAUSE_COLUMNS}
        />
      ) : dlq.count === 0 ? (
        <p class="second">There are no dead letters.</p>
      ) : (
        <a href={to('/dead')}>{dlq.count === 1 ? 'One dead letter' : `${count(dlq)} dead letters`}</a>
      )}
    </section>
  )
}

const CAUSE_COLUMNS: readonly Column<Overview['causes'][number]>[] = [
  {
    head: 'cause',
    isWide: true,
    cell: ({ id, text, code, isNew }) => (
      <>
        {isNew && <b class="new">new</b>} <RowLink place={path('dead', id)}>{text || code}</RowLink>
      </>
    ),
  },
  { head: 'jobs', isNumber: true, cell: count },
]

const Slowest = ({ types }: { types: Overview['slowest'] }) => (
  <section>
    <h2>Slowest types</h2>
    {types.length === 0 ? (
      <p class="second">Nothing has ended in this time.</p>
    ) : (
      <Table
        isNarrow
        name="Slowest types"
        rows={types}
        keyOf={({ queue, type }) => `${queue} ${type}`}
        opens={({ type }) => `/jobs?type=${encodeURIComponent(type)}`}
        columns={[
          {
            head: 'type',
            isWide: true,

            cell: ({ type }) => <RowLink place={`/jobs?type=${encodeURIComponent(type)}`}>{type}</RowLink>,
          },
          { head: 'runs', isNumber: true, cell: ({ count: runs }) => short(runs) },
          { head: 'p95', isNumber: true, cell: ({ p95Ms }) => span(p95Ms) },
        ]}
      />
    )}
  </section>
)

const Longest = ({ jobs }: { jobs: readonly JobRow[] }) => (
  <section>
    <h2>Running longest</h2>
    {jobs.length === 0 ? (
      <p class="second">Nothing runs now.</p>
    ) : (
      <Table
        isNarrow
        name="Running longest"
        rows={jobs}
        keyOf={({ id }) => id}
        columns={[
          { head: 'job', cell: ({ id }) => <JobLink id={id} /> },
          { head: 'type', isWide: true, cell: ({ type }) => type },
          { head: 'for', isNumber: true, cell: ({ startedAt }) => startedAt !== null && <Since at={startedAt} /> },
        ]}
      />
    )}
  </section>
)
