/** Workers by release: whether they are heard of, what they take, and what they run. */
import type { Workers } from '../../api.ts'
import { age, listed, many, number } from '../parts/format.ts'
import { Head } from '../parts/head.tsx'
import { Icon } from '../parts/icon.tsx'
import { JobLink } from '../parts/job-link.tsx'
import { Empty, Shown } from '../parts/notice.tsx'
import { type Column, Table } from '../parts/table.tsx'
import { Since } from '../parts/time.tsx'
import { Slots, WorkerState } from '../parts/worker-rows.tsx'
import { useAnswer } from '../requests.ts'
import { jobPath } from '../routes.ts'
import { byRelease, type ReleaseGroup, typesThatGo, type WorkerRow, workersHeadline } from '../worker-groups.ts'

const EVERY_MS = 3_000
const TYPES_SHOWN = 40

export function WorkersScreen() {
  const look = useAnswer<Workers>('workers', { everyMs: EVERY_MS })
  return (
    <Shown look={look}>
      {({ workers }) => {
        const alive = workers.filter(({ isAlive }) => isAlive)
        const sum = (of: 'running' | 'concurrency'): string =>
          number(alive.reduce((total, worker) => total + worker[of], 0))
        return (
          <>
            <Head
              title={workersHeadline(workers)}
              note={alive.length > 0 && `${sum('running')} of ${sum('concurrency')} slots of live workers are in use`}
            />
            {workers.length === 0 && <NoWorkers />}
            <Silent workers={workers.filter(({ isAlive }) => !isAlive)} />
            <Going types={typesThatGo(workers)} />
            {byRelease(workers).map((group) => (
              <Release key={group.release} {...group} />
            ))}
          </>
        )
      }}
    </Shown>
  )
}

const NoWorkers = () => (
  <Empty title="Jobs wait until a worker takes them">
    <p>A worker is heard of within 5 s of its start, and forgotten 5 min after its last word. This starts one:</p>
    <pre>
      <code>{'await hf.worker({ handlers: [handle(greet, async ({ name }) => ({ hello: name }))] })'}</code>
    </pre>
  </Empty>
)

function Silent({ workers }: { workers: readonly WorkerRow[] }) {
  const held = workers.reduce((sum, { jobs }) => sum + jobs.length, 0)
  if (workers.length === 0) return null
  return (
    <p class="story is-bad">
      <Icon name="warn" />
      <span>
        {workers.length === 1 ? 'It' : 'They'} died, hang{workers.length === 1 && 's'}, or cannot reach the store.{' '}
        {held === 0
          ? 'No job is held up by that.'
          : `${many(held, 'job')} that ${held === 1 ? 'it runs' : 'run there'} will be taken back when the leases end, and then run again on a worker that lives.`}
      </span>
    </p>
  )
}

const Going = ({ types }: { types: readonly string[] }) =>
  types.length === 0 ? null : (
    <p class="story is-warn">
      <Icon name="warn" />
      <span>
        Only workers that are stopping handle {listed(types.slice(0, 5))}
        {types.length > 5 && ` and ${many(types.length - 5, 'more type')}`}. Jobs of{' '}
        {types.length === 1 ? 'this type' : 'these types'} will wait until another worker has a handler.
      </span>
    </p>
  )

const Release = ({ release, workers }: ReleaseGroup) => (
  <section class="part">
    {release !== null && <h2>{release}</h2>}
    <Table
      name={release === null ? 'Workers' : `Workers of ${release}`}
      columns={COLUMNS}
      rows={workers}
      keyOf={({ id }) => id}
      details={(worker) => <Details worker={worker} />}
    />
  </section>
)

const COLUMNS: readonly Column<WorkerRow>[] = [
  { head: 'worker', phone: 'above', cell: ({ id }) => id },
  { head: 'state', phone: 'above', cell: (worker) => <WorkerState worker={worker} /> },
  { head: 'slots', cell: (worker) => <Slots worker={worker} /> },
  {
    head: 'queues',
    isWide: true,
    phone: 'none',
    cell: ({ queues, moreQueues }) => `${queues.join(', ')}${moreQueues > 0 ? ` and ${moreQueues} more` : ''}`,
  },
  { head: 'up for', isNumber: true, cell: ({ startedAt }) => <Since at={startedAt} /> },
  { head: 'heard of', isNumber: true, phone: 'none', cell: ({ lastBeatMs }) => `${age(lastBeatMs)} ago` },
  { head: 'host', phone: 'none', cell: ({ host, pid }) => `${host} · ${pid}` },
]

function Details({ worker }: { worker: WorkerRow }) {
  const { jobs, types, moreTypes, queues, host, pid, nodeVersion, version, running } = worker
  return (
    <div class="columns is-two">
      <section>
        <h2>What it runs</h2>
        {jobs.length === 0 ? (
          <p class="second">Nothing now.</p>
        ) : (
          <Table
            isNarrow
            name={`Jobs of ${worker.id}`}
            rows={jobs}
            keyOf={({ id }) => id}
            opens={({ id }) => jobPath(id)}
            columns={[
              { head: 'job', cell: ({ id }) => <JobLink id={id} /> },
              { head: 'type', isWide: true, cell: ({ type }) => type },
              { head: 'for', isNumber: true, cell: ({ startedAt }) => startedAt !== null && <Since at={startedAt} /> },
            ]}
          />
        )}
        {running > jobs.length && jobs.length > 0 && (
          <p class="second">and {many(running - jobs.length, 'more job')}</p>
        )}
      </section>
      <section>
        <h2>What it is</h2>
        <dl class="facts">
          <div>
            <dt>Queues</dt>
            <dd>{queues.join(', ') || 'none'}</dd>
          </div>
          <div>
            <dt>Types</dt>
            <dd>
              {types.slice(0, TYPES_SHOWN).join(', ')}
              {types.length + moreTypes > TYPES_SHOWN && ` and ${types.length + moreTypes - TYPES_SHOWN} more`}
            </dd>
          </div>
          <div>
            <dt>Process</dt>
            <dd>
              {pid} on {host}
            </dd>
          </div>
          <div>
            <dt>Versions</dt>
            <dd>
              Node {nodeVersion.replace(/^v/, '')}, Holdfast {version}
            </dd>
          </div>
        </dl>
      </section>
    </div>
  )
}
