/** Why a job is where it is, and what to do about it: each reason on a line of its own, with the button or link that cures it. */
import type { ComponentChildren } from 'preact'
import type { Blocker } from '../../../explain/blockers.ts'
import type { Job } from '../../job-api.ts'
import { Act } from '../parts/act.tsx'
import { wholeTime } from '../parts/format.ts'
import { Text } from '../parts/text.tsx'
import { tell } from '../parts/toast.tsx'
import { act, may } from '../requests.ts'
import { jobPath, path, to } from '../routes.ts'
import { zone } from '../settings.ts'
import { retryNow } from './job-actions.tsx'

const NAMED_MAX = 5
/** What the command line would do: there are buttons here. */
const COMMAND = /\s*\((?:holdfast|failHead|children)\b(?:\\'|'[^']*'|[^)'\\])*\)/g
/** The end of a wait, which is shown in the zone of the viewer. */
const UNTIL = /(?<=, until )\d{4}-\d\d-\d\dT[\d:]{8}Z(?= at the latest)/

export function Why({ job: { job, explanation, parents, cause } }: { job: Job }) {
  const { summary, suggestedAction, steps, replayedAs } = explanation
  // Of one that waits in its handler the summary says when it is due.
  const isAsleep = job.state === 'scheduled' && steps?.waits[0] !== undefined
  const blockers = explanation.blockers.filter(({ kind }) => !isAsleep || kind !== 'not_due')
  const failed = job.lastFailure?.code === 'PARENT_FAILED' ? parents.filter(hasFailed) : []
  return (
    <dl class="why">
      <dt>Why</dt>
      <dd>
        <p class="summary">
          <Text>
            {summary.replace(COMMAND, '').replace(UNTIL, (at) => (isAsleep ? wholeTime(job.runAt, zone.value) : at))}
          </Text>
        </p>
        {blockers.length > 0 && (
          <ul>
            {blockers.map((blocker, index) => (
              <li key={`${blocker.kind} ${index}`}>
                <span>
                  <Text>{blocker.text}</Text>
                </span>
                <span class="cures">{cureOf(blocker, job)}</span>
              </li>
            ))}
          </ul>
        )}
      </dd>
      {(suggestedAction !== null || cause !== null) && (
        <>
          <dt>Do</dt>
          <dd>
            {suggestedAction !== null && <Text>{suggestedAction.replace(COMMAND, '')}</Text>}{' '}
            {replayedAs !== undefined && <>{link(jobPath(replayedAs.id), 'Open the replay')} </>}
            {jobLinks(failed.map(({ id }) => id))}
            {cause !== null && <a href={to(path('dead', cause))}>All that failed like it</a>}
          </dd>
        </>
      )}
    </dl>
  )
}

const hasFailed = ({ state }: Job['parents'][number]): boolean => state === 'dlq' || state === 'cancelled'

const link = (place: string, text: string) => <a href={to(place)}>{text}</a>

const jobsIn = (queue: string, filter: string): string => `/jobs?queue=${encodeURIComponent(queue)}&${filter}`

function cureOf(blocker: Blocker, { id, queue, state }: Job['job']): ComponentChildren {
  switch (blocker.kind) {
    case 'paused':
      return may('pause') ? <Act label="Resume" about={queue} does={() => resume(queue)} /> : queueLink(queue)
    case 'no_worker':
    case 'no_handler':
    case 'mixed_handlers':
    case 'owner_silent':
    case 'lease_expired':
    case 'deadline_passed':
      return link('/workers', 'Workers')
    case 'not_due':
      return may('retry') && state !== 'queued' && <Act label="Run it now" does={() => retryNow(id)} />
    case 'waiting_for_parent':
      return jobLinks(blocker.parents.map((parent) => parent.id))
    case 'key_limit':
      return jobLinks(blocker.holders)
    case 'behind_head':
      return jobLinks([blocker.jobId])
    case 'limit':
    case 'rate':
      return queueLink(queue)
    case 'busy':
      return link(jobsIn(queue, 'state=running'), 'What runs')
    case 'behind':
      return link(jobsIn(queue, 'state=queued'), 'What is ready')
    default:
      return blocker satisfies never
  }
}

const queueLink = (queue: string) => link(path('queues', queue), 'Queue')

function jobLinks(ids: readonly string[]): ComponentChildren {
  const named = ids.slice(0, NAMED_MAX)
  return (
    <>
      {named.map((id) => (
        <a key={id} class="id" href={to(jobPath(id))}>
          …{id.slice(-6)}
        </a>
      ))}
      {ids.length > named.length && `and ${ids.length - named.length} more`}
    </>
  )
}

async function resume(queue: string): Promise<void> {
  await act(path('queues', queue).slice(1), { paused: false })
  tell(`Queue ${queue} goes on`, { undo: () => act(path('queues', queue).slice(1), { paused: true }) })
}
