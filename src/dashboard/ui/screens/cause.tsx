/** One cause of dead letters: when it struck, one whole example, and its jobs. */
import type { CauseInfo, Causes, Job } from '../../job-api.ts'
import { actOnCause, Cause, pauseAfterCauses } from '../job/cause-parts.tsx'
import { FailureText } from '../job/failure.tsx'
import { JobRows, Newer, useJobList } from '../job/job-rows.tsx'
import { Act } from '../parts/act.tsx'
import { LazyChart } from '../parts/charts.tsx'
import { many, number } from '../parts/format.ts'
import { Head } from '../parts/head.tsx'
import { Empty, Loading, Shown, Trouble } from '../parts/notice.tsx'
import { Text } from '../parts/text.tsx'
import { Time } from '../parts/time.tsx'
import { may, useAnswer } from '../requests.ts'
import { jobPath, type ScreenProps, to } from '../routes.ts'

const HOUR_MS = 3_600_000
const ABOVE = { name: 'Dead letters', place: '/dead' }

export function CauseScreen({ params: { cause: id = '' } }: ScreenProps) {
  const look = useAnswer<Causes>('causes', { everyMs: pauseAfterCauses })
  const cause = look.data?.causes.find((each) => each.id === id)
  if (look.data !== null && cause !== undefined) return <Opened key={id} cause={cause} causes={look.data} />
  return (
    <>
      <Head above={ABOVE} title="Cause" />
      {look.error !== null && <Trouble look={look} />}
      {look.error === null && look.data?.isOver !== true && <Loading />}
      {look.data?.isOver === true && (
        <Empty title="No dead letter has this cause any more">
          <p>They were removed, or the address is not whole.</p>
          <a class="button is-plain" href={to('/dead')}>
            All dead letters
          </a>
        </Empty>
      )}
    </>
  )
}

function Opened({ cause, causes: { nowMs, isOver } }: { cause: CauseInfo; causes: Causes }) {
  const { id, count, types, firstAt, lastAt, lastDay, sample } = cause
  const query = new URLSearchParams({ state: 'dlq', cause: id })
  const looked = useJobList(query)
  const from = (Math.floor(nowMs / HOUR_MS) - lastDay.length + 1) * HOUR_MS
  return (
    <div class="one-cause">
      <Head
        above={ABOVE}
        title={<Cause cause={cause} />}
        note={
          <>
            {!isOver && 'At least '}
            {many(count, 'dead letter')} of <Text>{types.join(', ')}</Text>, the first <Time at={firstAt} />, the last{' '}
            <Time at={lastAt} />
          </>
        }
      >
        {may('replay') && (
          <Act
            label={`Replay ${number(count)}${isOver ? '' : '+'}…`}
            kind="main"
            does={() => actOnCause('replay', cause, { asOf: nowMs, isOver })}
          />
        )}
        {may('remove') && <Act label="Remove…" does={() => actOnCause('remove', cause, { asOf: nowMs, isOver })} />}
      </Head>
      <LazyChart
        title="Dead letters an hour"
        data={{ from, everyMs: HOUR_MS, lines: [{ name: 'dead letters', values: lastDay }] }}
        says={(value) => number(Math.round(value))}
      />
      <Example id={sample} />
      <section>
        <header class="between">
          <h2>Its jobs</h2>
          <Newer list={looked.list} />
        </header>
        <JobRows {...looked} query={query} none={<p class="second">None is left.</p>} />
      </section>
    </div>
  )
}

function Example({ id }: { id: string }) {
  const look = useAnswer<Job>(jobPath(id).slice(1))
  return (
    <section>
      <header class="between">
        <h2>The newest one</h2>
        <a href={to(jobPath(id))}>Open it</a>
      </header>
      <Shown look={look} lines={3}>
        {({ job: { lastFailure } }) =>
          lastFailure === null ? <p class="second">It never ran.</p> : <FailureText failure={lastFailure} />
        }
      </Shown>
    </section>
  )
}
