/** The rows of a list of jobs as they come and change, what can be done with them, and how far was looked. */
import type { ComponentChildren } from 'preact'
import { useEffect, useLayoutEffect } from 'preact/hooks'
import type { Jobs } from '../../job-api.ts'
import { jobsData, PAGE } from '../../server/first-data.ts'
import { askedIn } from '../../server/jobs/job-address.ts'
import { Act } from '../parts/act.tsx'
import { number } from '../parts/format.ts'
import { Loading, Trouble } from '../parts/notice.tsx'
import { useAnswer } from '../requests.ts'
import { type JobList, listOf } from './job-list.ts'
import { JobTable } from './job-table.tsx'
import { listed } from './neighbours.tsx'
import { Selection } from './selection.tsx'

const EVERY_MS = 5_000
/** A look that did not find a whole page costs a store as much as it may. */
const RARE_EVERY_MS = 20_000

const pauseAfter = (answer: Jobs | null): number =>
  answer !== null && answer.jobs.length < PAGE && answer.cursor !== null ? RARE_EVERY_MS : EVERY_MS

/** The list that an address means, which goes on looking as long as it is on the screen. */
export function useJobList(query: URLSearchParams) {
  const list = listOf(askedIn(query).toString())
  const look = useAnswer<Jobs>(jobsData(query), { everyMs: pauseAfter })
  useLayoutEffect(() => {
    if (look.data !== null) list.take(look.data)
  }, [list, look.data])
  const rows = list.rows.value
  useEffect(() => {
    listed.value = rows.map(({ id }) => id)
  }, [rows])
  return { list, look }
}

export interface JobRowsProps extends ReturnType<typeof useJobList> {
  readonly query: URLSearchParams
  /** When all were looked at, and there is none. */
  readonly none: ComponentChildren
}

export function JobRows({ list, look, query, none }: JobRowsProps) {
  const isKnown = list.latest.value !== null
  return (
    <>
      {look.error !== null && <Trouble look={look} />}
      {!isKnown && look.error === null && <Loading lines={12} />}
      {isKnown && <Rows list={list} none={none} />}
      <Selection list={list} query={query} />
    </>
  )
}

export function Newer({ list }: { list: JobList }) {
  const newer = list.newer.value
  const gone = list.gone.value.size
  if (newer === 0 && gone === 0) return null
  const text = newer === 0 ? `${gone} moved on` : `${newer >= PAGE ? `${PAGE}+` : newer} newer ↑`
  return (
    <button type="button" class="button is-plain" onClick={() => list.renew()}>
      {text}
    </button>
  )
}

function Rows({ list, none }: { list: JobList; none: ComponentChildren }) {
  const rows = list.rows.value
  if (rows.length === 0 && list.cursor.value === null) return <>{none}</>
  return (
    <>
      {rows.length > 0 && (
        <JobTable
          name="Jobs"
          rows={rows}
          gone={list.gone.value}
          ticked={list.ticked.value}
          onTick={(id, isTicked) => list.tick([id], isTicked)}
        />
      )}
      <Looked list={list} />
    </>
  )
}

/** Nobody is told that there are none before all were looked at. */
function Looked({ list }: { list: JobList }) {
  const [shown, looked] = [list.rows.value.length, list.looked.value]
  const hasMore = list.cursor.value !== null
  const text =
    shown === 0
      ? `None among the newest ${number(looked)} jobs that were looked at so far.`
      : looked > shown
        ? `${number(shown)} found, ${number(looked)} looked at`
        : `${number(shown)} shown`
  return (
    <p class="looked second" role="status">
      {text}
      {hasMore ? (
        <Act
          label={list.isLooking.value ? 'Looking…' : looked > shown ? 'Look further' : 'Show more'}
          does={() => list.further()}
        />
      ) : (
        ', and there are no more'
      )}
    </p>
  )
}
