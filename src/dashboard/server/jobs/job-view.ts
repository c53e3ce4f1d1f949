/** Jobs as they leave the process: what belongs to users is redacted first, and written as the command line writes it. */

import type { AttemptRecord, Failure, JobRecord } from '../../../core/job.ts'
import { jsonable } from '../../../core/values/json-value.ts'
import type { Explanation } from '../../../explain/explain.ts'
import { fatalReason } from '../../../explain/step-messages.ts'
import type { JobRow } from '../../job-api.ts'
import type { Asked } from '../context.ts'

type Redact = Asked['redact']

const LINE_CHARS = 300
const HIDDEN = '(hidden)'

export function shownFailure(failure: Failure, type: string, redact: Redact): Failure {
  const shown = redact(failure, { type, part: 'failure' })
  if (typeof shown === 'object' && shown !== null && 'message' in shown && typeof shown.message === 'string')
    return { ...shown, code: failure.code, message: shown.message }
  return { code: failure.code, message: typeof shown === 'string' ? shown : HIDDEN }
}

const shownKey = (key: string | null, type: string, redact: Redact): string | null => {
  if (key === null) return null
  const shown = redact(key, { type, part: 'key' })
  return typeof shown === 'string' ? shown : HIDDEN
}

function shownMetadata({ metadata, type }: JobRecord, redact: Redact): JobRecord['metadata'] {
  if (metadata === null) return null
  const shown = jsonable(redact(metadata, { type, part: 'metadata' }))
  return typeof shown === 'object' && shown !== null ? { ...shown } : {}
}

export function shownRecord<Job extends JobRecord>(job: Job, redact: Redact): Job {
  const { type, lastFailure, progress } = job
  return {
    ...job,
    metadata: shownMetadata(job, redact),
    idempotencyKey: shownKey(job.idempotencyKey, type, redact),
    concurrencyKey: shownKey(job.concurrencyKey, type, redact),
    lastFailure: lastFailure === null ? null : shownFailure(lastFailure, type, redact),
    progress: progress === null ? null : jsonable(redact(progress, { type, part: 'progress' })),
  }
}

export const shownAttempt = (attempt: AttemptRecord, type: string, redact: Redact): AttemptRecord =>
  attempt.failure === null ? attempt : { ...attempt, failure: shownFailure(attempt.failure, type, redact) }

/** Of a job that `shownRecord` gave. */
export function rowOf(job: JobRecord): JobRow {
  const { id, type, queue, state, createdAt, updatedAt, runAt, startedAt, finishedAt } = job
  const { attempts, maxAttempts, workerId, dlqCode, replayOf, lastFailure, progress } = job
  return {
    ...{ id, type, queue, state, createdAt, updatedAt, runAt, startedAt, finishedAt },
    ...{ attempts, maxAttempts, workerId, dlqCode, replayOf },
    failure: lastFailure === null ? null : lineOf(lastFailure),
    progress: progressOf(progress),
  }
}

/** Code or name, and what was said, on one line. */
export function lineOf({ code, name, message }: Failure): string {
  const kind = code === 'HANDLER_ERROR' ? (name ?? 'Error') : code
  const said = message.replace(/\s+/g, ' ').trim()
  const line = kind === 'Error' || said.startsWith(kind) ? said : `${kind}: ${said}`
  return line.length > LINE_CHARS ? `${line.slice(0, LINE_CHARS - 1)}…` : line
}

/** Handlers tell it as a share, in percent, as a text, or as an object with one of these. */
function progressOf(progress: unknown): number | string | null {
  if (typeof progress === 'number') return shareOf(progress)
  if (typeof progress === 'string') return progress.slice(0, LINE_CHARS)
  if (typeof progress !== 'object' || progress === null) return null
  const { done, total, percent } = progress as Readonly<Record<string, unknown>>
  if (typeof done === 'number' && typeof total === 'number' && total > 0) return Math.min(1, Math.max(0, done / total))
  return typeof percent === 'number' ? shareOf(percent) : JSON.stringify(progress).slice(0, LINE_CHARS)
}

const shareOf = (value: number): number => Math.min(1, Math.max(0, value > 1 ? value / 100 : value))

/** What it says was said of the job as it is; `shown` is what may be seen of that. */
export function shownExplanation(
  explanation: Explanation,
  { job, shown, redact }: { readonly job: JobRecord; readonly shown: JobRecord; readonly redact: Redact },
): Explanation {
  const fatal = explanation.steps?.fatal
  const hidden = pairsOf(job, shown)
  const told = hidden.length === 0 ? explanation : (replaced(explanation, hidden) as Explanation)
  return {
    ...told,
    ...(fatal != null &&
      job.lastFailure?.message !== shown.lastFailure?.message && {
        // It has only a part of the message, which no pair finds.
        summary: explanation.summary.replace(`: ${fatalReason(job, fatal.name)}`, ''),
      }),
    lastError: shown.lastFailure,
    events: explanation.events.map((event) =>
      event.error === null ? event : { ...event, error: shownFailure(event.error, job.type, redact) },
    ),
  }
}

type Pair = readonly [hidden: string, shown: string]

function pairsOf(job: JobRecord, shown: JobRecord): readonly Pair[] {
  const message = ({ lastFailure }: JobRecord): string => lastFailure?.message ?? ''
  const first = (text: string): string => text.split('\n', 1)[0] ?? ''
  const pairs: readonly Pair[] = [
    [message(job), message(shown)],
    [first(message(job)), first(message(shown))],
    [job.concurrencyKey ?? '', shown.concurrencyKey ?? ''],
    [job.idempotencyKey ?? '', shown.idempotencyKey ?? ''],
  ]
  return pairs.filter(([before, after]) => before !== '' && before !== after)
}

function replaced(value: unknown, pairs: readonly Pair[]): unknown {
  if (typeof value === 'string') return pairs.reduce((text, [from, to]) => text.replaceAll(from, () => to), value)
  if (Array.isArray(value)) return value.map((item) => replaced(item, pairs))
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, replaced(item, pairs)]))
}
