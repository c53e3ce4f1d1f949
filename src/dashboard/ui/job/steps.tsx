/** The steps of a job as a waterfall, by run: the newest first seen, the others by pages or by name. */
import { type Signal, useSignal } from '@preact/signals'
import { Fragment } from 'preact'
import { stepWaterfall } from '../../../steps/waterfall.ts'
import type { Job, JobSteps, StepRow } from '../../job-api.ts'
import { second, storeNow } from '../clock.ts'
import { Act } from '../parts/act.tsx'
import { number } from '../parts/format.ts'
import { Shown, Trouble } from '../parts/notice.tsx'
import { Time } from '../parts/time.tsx'
import { useAnswer } from '../requests.ts'
import { jobPath } from '../routes.ts'
import { Step } from './step.tsx'

const PAGE = 25

interface View {
  /** null: the newest, and what comes. */
  readonly from: number | null
  readonly name: string
  readonly onlyFailed: boolean
}

export function Steps({ job }: { job: Job }) {
  const view = useSignal<View>({ from: null, name: '', onlyFailed: false })
  const { from, name, onlyFailed } = view.value
  const { lastNumber = 0, done = 0 } = job.explanation.steps ?? {}
  // Another address with each new record: nothing is asked while the job stands still.
  const query = new URLSearchParams({
    limit: `${PAGE}`,
    from: `${from ?? ''}`,
    name,
    failed: `${Number(onlyFailed)}`,
    seen: `${lastNumber}`,
  })
  const look = useAnswer<JobSteps>(`${jobPath(job.job.id).slice(1)}/steps?${query}`, { keeps: true })
  const { total = 0, failed = 0 } = look.data ?? {}
  return (
    <section class="steps" aria-label="Steps">
      <header>
        <h2>Steps</h2>
        <p class="second">
          {number(done)} done{failed > 0 && `, ${number(failed)} failed`}
        </p>
        {look.data !== null && total > PAGE && <Finder page={look.data} view={view} />}
      </header>
      {look.data !== null && <Trouble look={look} />}
      <Shown look={look}>{(page) => <Rows job={job} page={page} view={view} />}</Shown>
    </section>
  )
}

function Finder({ page: { from, matching, failed, steps }, view }: { page: JobSteps; view: Signal<View> }) {
  const { name, onlyFailed } = view.value
  const show = (change: Partial<View>): void => {
    view.value = { ...view.value, from: null, ...change }
  }
  const end = from + steps.length
  return (
    <>
      <div class="step-find">
        <input
          type="search"
          aria-label="Find a step"
          placeholder="Find a step"
          value={name}
          onInput={(event) => show({ name: event.currentTarget.value })}
        />
        {failed > 0 && (
          <button
            type="button"
            class="button is-plain"
            aria-pressed={onlyFailed}
            onClick={() => show({ onlyFailed: !onlyFailed })}
          >
            Only failed
          </button>
        )}
      </div>
      {matching > PAGE && (
        <div class="step-pages">
          <span class="second">
            {number(from + 1)}–{number(end)} of {number(matching)}
          </span>
          <Act label="First" isOff={from === 0} does={() => show({ from: 0 })} />
          <Act label="Earlier" isOff={from === 0} does={() => show({ from: Math.max(0, from - PAGE) })} />
          <Act label="Later" isOff={end >= matching} does={() => show({ from: end })} />
          <Act label="Newest" isOff={end >= matching} does={() => show({})} />
        </div>
      )}
    </>
  )
}

/** Steps that run have no record yet. */
function runningRows({ job, explanation }: Job, last: StepRow | undefined): readonly StepRow[] {
  const isSameRun = last !== undefined && last.run > 0 && last.at >= (job.startedAt ?? 0)
  const run = (last?.run ?? 0) + (isSameRun ? 0 : 1)
  const open = { number: 0, kind: 'step', outcome: 'open', durationMs: null, leaseEpoch: 0, failure: null } as const
  return (explanation.steps?.running ?? []).map(({ name, since }) => ({ ...open, name, at: since, run }))
}

function Rows({ job, page: { steps, from, total }, view }: { job: Job; page: JobSteps; view: Signal<View> }) {
  const running = from + steps.length === total ? runningRows(job, steps.at(-1)) : []
  const rows = [...steps, ...running.filter(({ name }) => !steps.some((step) => step.name === name))]
  if (rows.length === 0) return <p class="second">{total === 0 ? 'None so far.' : 'No step matches.'}</p>
  // What somebody reads must not be pushed off the page by newer steps.
  const stay = (): void => {
    view.value = { ...view.value, from }
  }
  return (
    <ol>
      {stepWaterfall(rows, job.job.finishedAt ?? second.value ?? storeNow()).map((bar, index) => (
        <Fragment key={bar.step.name}>
          {bar.step.run !== rows[index - 1]?.run && <RunHead step={bar.step} />}
          <Step job={job} bar={bar} onOpen={stay} />
        </Fragment>
      ))}
    </ol>
  )
}

const RunHead = ({ step: { run, at } }: { step: StepRow }) => (
  <li class="step-run second">
    {run === 0 ? (
      <b>Taken over from the job that this one replays</b>
    ) : (
      <>
        <b>Run {run}</b> <Time at={at} />
      </>
    )}
  </li>
)
