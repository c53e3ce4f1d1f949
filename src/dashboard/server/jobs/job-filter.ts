/** What a page asks of jobs, read from an address, and whether a job is among them. Pure. */

import { invalidArgument } from '../../../core/errors.ts'
import { JOB_STATES, type JobRecord, type JobState, parseJobState } from '../../../core/job.ts'
import { parseDuration } from '../../../core/time/duration.ts'
import type { ListOptions } from '../../../definitions/job-requests.ts'
import { causeOfJob } from '../../causes.ts'
import type { JobFilter } from '../../job-api.ts'

const META = 'meta.'
const TEXTS = ['queue', 'type', 'key', 'cause', 'worker', 'text'] as const

export function filterOf(query: URLSearchParams, nowMs: number): JobFilter {
  const states = (query.get('state') ?? '').split(',').filter((word) => word !== '')
  const texts = TEXTS.flatMap((name) => {
    const text = query.get(name)
    return text === null || text === '' ? [] : [[name, text] as const]
  })
  const meta = [...query].flatMap(([name, text]) =>
    name.startsWith(META) && text !== '' ? [[name.slice(META.length), text] as const] : [],
  )
  const since = timeOf(query, 'since', nowMs)
  const until = timeOf(query, 'until', nowMs)
  return {
    ...(states.length > 0 && { states: states.map(stateOf) }),
    ...Object.fromEntries(texts),
    ...(meta.length > 0 && { meta: Object.fromEntries(meta) }),
    ...(since !== null && { since }),
    ...(until !== null && { until }),
  }
}

function stateOf(word: string): JobState {
  const state = parseJobState(word)
  if (state === null) throw invalidArgument('state', `expected some of ${JOB_STATES.join(', ')}, with commas`)
  return state
}

/** null: it is not there. */
function timeOf(query: URLSearchParams, name: 'since' | 'until', nowMs: number): number | null {
  const text = query.get(name)
  if (text === null || text === '') return null
  return /^\d+$/.test(text) ? Number(text) : nowMs - parseDuration(text, name)
}

/** What `hf.list` chooses by itself: all but cause and text. */
export const listed = ({ states, queue, type, key, worker, meta, since, until }: JobFilter): ListOptions => ({
  ...(states !== undefined && { state: states }),
  ...(queue !== undefined && { queue }),
  ...(type !== undefined && { type }),
  ...(key !== undefined && { key }),
  ...(worker !== undefined && { worker }),
  ...(meta !== undefined && { metadata: meta }),
  ...(since !== undefined && { since }),
  ...(until !== undefined && { until }),
})

type Test = (job: JobRecord) => boolean

const holds = (value: string | null | undefined, text: string): boolean => value?.toLowerCase().includes(text) ?? false

const hasText =
  (wanted: string): Test =>
  (job) => {
    const text = wanted.toLowerCase()
    return (
      [job.id, job.type, job.idempotencyKey, job.concurrencyKey, job.lastFailure?.message].some((value) =>
        holds(value, text),
      ) || Object.values(job.metadata ?? {}).some((value) => holds(wordOf(value), text))
    )
  }

const wordOf = (value: unknown): string => (typeof value === 'string' ? value : (JSON.stringify(value) ?? ''))

/** Whether a job is among those that the filter means; `text` looks at `shown`, so that nobody finds what nobody may see. */
export function isMeant(filter: JobFilter, shown: (job: JobRecord) => JobRecord = (job) => job): Test {
  const { states, queue, type, key, worker, meta, since, until, cause, text } = filter
  const tests: readonly (Test | false)[] = [
    states !== undefined && ((job) => states.includes(job.state)),
    queue !== undefined && ((job) => job.queue === queue),
    type !== undefined && ((job) => job.type === type),
    key !== undefined && ((job) => job.concurrencyKey === key || job.idempotencyKey === key),
    worker !== undefined && ((job) => job.workerId === worker),
    meta !== undefined &&
      ((job) => Object.entries(meta).every(([name, value]) => wordOf(job.metadata?.[name] ?? '') === value)),
    since !== undefined && ((job) => job.createdAt >= since),
    until !== undefined && ((job) => job.createdAt < until),
    cause !== undefined && ((job) => causeOfJob(job)?.id === cause),
    text !== undefined && ((job) => hasText(text)(shown(job))),
  ]
  const wanted = tests.filter((test) => test !== false)
  return (job) => wanted.every((test) => test(job))
}
