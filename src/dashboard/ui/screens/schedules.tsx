/** Schedules: when they ran last and how that went, when they run next, and what they left out. */
import type { Schedules } from '../../api.ts'
import type { JobActed } from '../../job-api.ts'
import { cronWords } from '../cron-words.ts'
import { Act } from '../parts/act.tsx'
import { dayTime, listed, many, number, span, wholeTime } from '../parts/format.ts'
import { Head } from '../parts/head.tsx'
import { Empty, Shown } from '../parts/notice.tsx'
import { State } from '../parts/state.tsx'
import { type Column, None, Table } from '../parts/table.tsx'
import { Time } from '../parts/time.tsx'
import { tell } from '../parts/toast.tsx'
import { act, may, useAnswer } from '../requests.ts'
import { jobPath, path, to } from '../routes.ts'
import { zone } from '../settings.ts'

const EVERY_MS = 5_000

type Row = Schedules['schedules'][number]

const OVERLAPS: Readonly<Record<string, string>> = {
  allow: 'runs beside it',
  skip: 'is skipped',
  queue: 'waits for its end',
}
const CATCH_UPS: Readonly<Record<string, string>> = {
  last: 'the last one runs late',
  none: 'none of them runs',
  all: 'each of them runs late',
}

export function SchedulesScreen() {
  const look = useAnswer<Schedules>('schedules', { everyMs: EVERY_MS })
  return (
    <Shown look={look}>
      {({ schedules }) => (
        <>
          <Head
            title={headline(schedules)}
            note={schedules.length > 0 && `${many(schedules.length, 'schedule')} in all`}
          />
          {schedules.length === 0 ? (
            <Empty title="There are no schedules yet">
              <p>A schedule enqueues one job at each of its times, however many processes there are:</p>
              <pre>
                <code>
                  {"await hf.schedule('nightly', report, {}, { cron: '0 3 * * *', timeZone: 'Europe/Berlin' })"}
                </code>
              </pre>
            </Empty>
          ) : (
            <Table
              name="Schedules"
              columns={COLUMNS}
              rows={schedules}
              keyOf={({ id }) => id}
              details={(schedule) => <Details schedule={schedule} />}
            />
          )}
        </>
      )}
    </Shown>
  )
}

const isFailed = ({ last }: Row): boolean => last?.state === 'dlq' || last?.state === 'retry_wait'

function headline(schedules: readonly Row[]): string {
  if (schedules.length === 0) return 'Schedules'
  const failed = schedules.filter(isFailed).map(({ id }) => id)
  const paused = schedules.filter(({ isPaused }) => isPaused).map(({ id }) => id)
  if (failed.length > 0)
    return `The last run of ${failed.length > 3 ? many(failed.length, 'schedule') : listed(failed)} failed`
  if (paused.length > 0)
    return paused.length > 3
      ? `${paused.length} schedules are paused`
      : `${listed(paused)} ${paused.length === 1 ? 'is' : 'are'} paused`
  return 'All schedules run'
}

const whenOf = ({ cron, everyMs }: Row): string =>
  everyMs !== null ? `every ${span(everyMs)}` : cron === null ? '' : (cronWords(cron) ?? cron)

const place = (id: string, what: string): string => path('schedules', id, what).slice(1)

async function setPaused(id: string, isPaused: boolean): Promise<void> {
  await act(place(id, isPaused ? 'pause' : 'resume'))
  tell(`${id} is ${isPaused ? 'paused' : 'resumed'}.`, { undo: () => setPaused(id, !isPaused) })
}

async function runNow(id: string): Promise<void> {
  await act<JobActed>(place(id, 'run'))
  tell(`${id} runs now, beside its own times.`)
}

const COLUMNS: readonly Column<Row>[] = [
  { head: 'schedule', phone: 'above', cell: ({ id }) => id },
  {
    head: 'when',
    isWide: true,
    cell: (schedule) => (
      <>
        {whenOf(schedule)} <span class="second">{schedule.timeZone}</span>
      </>
    ),
  },
  {
    head: 'next',
    phone: 'above',
    cell: ({ isPaused, nextAt }) =>
      isPaused ? <span class="queue-state is-warn">paused</span> : nextAt === null ? <None /> : <Time at={nextAt} />,
  },
  {
    head: 'last run',
    cell: ({ last }) =>
      last === null ? (
        <None />
      ) : (
        <a class="quiet-link last-run" href={to(jobPath(last.id))}>
          <State state={last.state} /> <Time at={last.finishedAt ?? last.updatedAt} />
        </a>
      ),
  },
  { head: 'skipped', isNumber: true, cell: ({ skipped }) => (skipped === 0 ? <None /> : number(skipped)) },
  { head: 'missed', isNumber: true, cell: ({ missed }) => (missed === 0 ? <None /> : number(missed)) },
  {
    head: 'actions',
    isBare: true,
    isNumber: true,
    cell: ({ id, isPaused }) => (
      <span class="actions">
        {may('run') && <Act label="Run now" about={id} does={() => runNow(id)} />}
        {may('pause') && <Act label={isPaused ? 'Resume' : 'Pause'} about={id} does={() => setPaused(id, !isPaused)} />}
      </span>
    ),
  },
]

function Details({ schedule }: { schedule: Row }) {
  const { next, timeZone, cron, overlap, catchUp, type, queue, last } = schedule
  const isElsewhere = timeZone !== null && timeZone !== zone.value
  return (
    <div class="columns is-two">
      <section>
        <h2>Its next times{isElsewhere && <span class="second">, then those in {timeZone}</span>}</h2>
        <ul class="plain">
          {next.map((at) => (
            <li key={at}>
              {wholeTime(at, zone.value)}
              {isElsewhere && <span class="second"> · {dayTime(at, timeZone)}</span>}
            </li>
          ))}
        </ul>
      </section>
      <section>
        <h2>What it does</h2>
        <dl class="facts">
          <div>
            <dt>Enqueues</dt>
            <dd>
              <span>
                {type} in <a href={to(path('queues', queue))}>{queue}</a>
              </span>
            </dd>
          </div>
          {cron !== null && (
            <div>
              <dt>Cron</dt>
              <dd>
                <code>{cron}</code>
              </dd>
            </div>
          )}
          <div>
            <dt>While the last one is not done, the next</dt>
            <dd>{OVERLAPS[overlap] ?? overlap}</dd>
          </div>
          <div>
            <dt>Of times that nobody was there for</dt>
            <dd>{CATCH_UPS[catchUp] ?? catchUp}</dd>
          </div>
          {last?.failure && (
            <div>
              <dt>Last failure</dt>
              <dd class="error-text">{last.failure}</dd>
            </div>
          )}
        </dl>
      </section>
    </div>
  )
}
