/**
 * The screen for one error group of dead letters: a chart of occurrences, the latest error in full, and the affected
 * jobs.
 */
import type { CauseInfo, Causes, Job } from '../../job-api.ts'
import { actOnCause, Cause, causesPollInterval } from '../job/cause-parts.tsx'
import { FailureText } from '../job/failure.tsx'
import { JobRows, RefreshButton, useJobList } from '../job/job-rows.tsx'
import { ActionButton } from '../parts/action-button.tsx'
import { LazyChart } from '../parts/chart.tsx'
import { number, plural } from '../parts/format.ts'
import { Empty, ErrorNotice, Loaded, Loading } from '../parts/notice.tsx'
import { ScreenHeader } from '../parts/screen-header.tsx'
import { Text } from '../parts/text.tsx'
import { Time } from '../parts/time.tsx'
import { isAllowed, useResource } from '../requests.ts'
import { href, jobApiPath, jobPath, type ScreenProps } from '../routes.ts'

const HOUR_MS = 3_600_000
const PARENT = { name: 'Dead letters', path: '/dead' }

export function CauseScreen({ params: { cause: id = '' } }: ScreenProps) {
  const resource = useResource<Causes>('causes', { everyMs: causesPollInterval })
  const cause = resource.data?.causes.find((candidate) => candidate.id === id)
  if (resource.data !== null && cause !== undefined)
    return <CauseDetails key={id} cause={cause} causes={resource.data} />
  return (
    <>
      <ScreenHeader parent={PARENT} title="Error group" />
      <ErrorNotice resource={resource} />
      {resource.error === null && resource.data?.isOver !== true && <Loading />}
      {resource.data?.isOver === true && (
        <Empty title="No dead letters with this error">
          <p>The jobs were removed, or the link is incomplete.</p>
          <a class="button is-plain" href={href('/dead')}>
            All dead letters
          </a>
        </Empty>
      )}
    </>
  )
}

function CauseDetails({ cause, causes: { nowMs, isOver } }: { cause: CauseInfo; causes: Causes }) {
  const { id, count, types, firstAt, lastAt, lastDay, sample } = cause
  const query = new URLSearchParams({ state: 'dlq', cause: id })
  const jobList = useJobList(query)
  const from = (Math.floor(nowMs / HOUR_MS) - lastDay.length + 1) * HOUR_MS
  return (
    <div class="one-cause">
      <ScreenHeader
        parent={PARENT}
        title={<Cause cause={cause} />}
        subtitle={
          <>
            {!isOver && 'At least '}
            {plural(count, 'dead letter')} of <Text>{types.join(', ')}</Text>, first seen <Time at={firstAt} />, last
            seen <Time at={lastAt} />
          </>
        }
      >
        {isAllowed('replay') && (
          <ActionButton
            label={`Replay ${number(count)}${isOver ? '' : '+'}…`}
            kind="main"
            run={() => actOnCause('replay', cause, { asOf: nowMs, isOver })}
          />
        )}
        {isAllowed('remove') && (
          <ActionButton label="Remove…" run={() => actOnCause('remove', cause, { asOf: nowMs, isOver })} />
        )}
      </ScreenHeader>
      <LazyChart
        title="Dead letters per hour"
        data={{ from, everyMs: HOUR_MS, lines: [{ name: 'dead letters', values: lastDay }] }}
        format={(value) => number(Math.round(value))}
      />
      <LatestError id={sample} />
      <section>
        <header class="between">
          <h2>Affected jobs</h2>
          <RefreshButton list={jobList.list} />
        </header>
        <JobRows {...jobList} emptyState={<p class="muted">No jobs remain in this group.</p>} />
      </section>
    </div>
  )
}

function LatestError({ id }: { id: string }) {
  const resource = useResource<Job>(jobApiPath(id))
  return (
    <section>
      <header class="between">
        <h2>Latest error</h2>
        <a href={href(jobPath(id))}>Open job</a>
      </header>
      <Loaded resource={resource} lines={3}>
        {({ job: { lastFailure } }) =>
          lastFailure === null ? (
            <p class="muted">This job has no recorded error.</p>
          ) : (
            <FailureText failure={lastFailure} />
          )
        }
      </Loaded>
    </section>
  )
}
