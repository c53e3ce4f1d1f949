/** Prepares jobs for API responses: redacts user data, and converts values to the CLI's JSON encoding. */

import type { AttemptRecord, Failure, JobRecord } from '../../../core/job.ts'
import { jsonable } from '../../../core/values/json-value.ts'
import type { Explanation } from '../../../explain/explain.ts'
import { fatalReason } from '../../../explain/step-messages.ts'
import type { JobRow } from '../../job-api.ts'
import type { RouteContext } from '../context.ts'

type Redact = RouteContext['redact']

const LINE_CHARS = 300
const HIDDEN = '(hidden)'

export function redactFailure(failure: Failure, type: string, redact: Redact): Failure {
  const shown = redact(failure, { type, part: 'failure' })
  if (typeof shown === 'object' && shown !== null && 'message' in shown && typeof shown.message === 'string')
    return { ...shown, code: failure.code, message: shown.message }
  return { code: failure.code, message: typeof shown === 'string' ? shown : HIDDEN }
}

export function redactKey(key: string, type: string, redact: Redact): string {
  const shown = redact(key, { type, part: 'key' })
  return typeof shown === 'string' ? shown : HIDDEN
}

function redactMetadata({ metadata, type }: JobRecord, redact: Redact): JobRecord['metadata'] {
  if (metadata === null) return null
  const shown = jsonable(redact(metadata, { type, part: 'metadata' }))
  return typeof shown === 'object' && shown !== null ? { ...shown } : {}
}

export function redactRecord<Job extends JobRecord>(job: Job, redact: Redact): Job {
  const { type, lastFailure, progress, idempotencyKey, concurrencyKey, deduplication } = job
  return {
    ...job,
    metadata: redactMetadata(job, redact),
    idempotencyKey: idempotencyKey === null ? null : redactKey(idempotencyKey, type, redact),
    concurrencyKey: concurrencyKey === null ? null : redactKey(concurrencyKey, type, redact),
    ...(deduplication !== undefined && {
      deduplication: { ...deduplication, key: redactKey(deduplication.key, type, redact) },
    }),
    lastFailure: lastFailure === null ? null : redactFailure(lastFailure, type, redact),
    progress: progress === null ? null : jsonable(redact(progress, { type, part: 'progress' })),
  }
}

export const redactAttempt = (attempt: AttemptRecord, type: string, redact: Redact): AttemptRecord =>
  attempt.failure === null ? attempt : { ...attempt, failure: redactFailure(attempt.failure, type, redact) }

/** Builds a list row. `job` must already be redacted by `redactRecord`. */
export function rowOf(job: JobRecord): JobRow {
  const { id, type, queue, state, createdAt, updatedAt, runAt, startedAt, finishedAt } = job
  const { attempts, maxAttempts, workerId, dlqCode, replayOf, lastFailure, progress } = job
  const fields = { id, type, queue, state, attempts, maxAttempts, workerId, dlqCode, replayOf }
  const times = { createdAt, updatedAt, runAt, startedAt, finishedAt }
  return {
    ...fields,
    ...times,
    failure: lastFailure === null ? null : lineOf(lastFailure),
    progress: progressOf(progress),
  }
}

/** Formats a failure on one line: its code or error name, then its message. */
export function lineOf({ code, name, message }: Failure): string {
  const kind = code === 'HANDLER_ERROR' ? (name ?? 'Error') : code
  const text = message.replace(/\s+/g, ' ').trim()
  const line = kind === 'Error' || text.startsWith(kind) ? text : `${kind}: ${text}`
  return line.length > LINE_CHARS ? `${line.slice(0, LINE_CHARS - 1)}…` : line
}

/** Normalizes progress, which can be a fraction, a percentage, a text, `{ done, total }` or `{ percent }`. */
function progressOf(progress: unknown): number | string | null {
  if (typeof progress === 'number') return fractionOf(progress)
  if (typeof progress === 'string') return progress.slice(0, LINE_CHARS)
  if (typeof progress !== 'object' || progress === null) return null
  const { done, total, percent } = progress as Readonly<Record<string, unknown>>
  if (typeof done === 'number' && typeof total === 'number' && total > 0) return Math.min(1, Math.max(0, done / total))
  return typeof percent === 'number' ? fractionOf(percent) : JSON.stringify(progress).slice(0, LINE_CHARS)
}

const fractionOf = (value: number): number => Math.min(1, Math.max(0, value > 1 ? value / 100 : value))

/**
 * Redacts an explanation. It was built from the unredacted `job`, so sensitive strings are replaced with their
 * counterparts in `shown`.
 */
export function redactExplanation(
  explanation: Explanation,
  { job, shown, redact }: { readonly job: JobRecord; readonly shown: JobRecord; readonly redact: Redact },
): Explanation {
  const fatal = explanation.steps?.fatal
  const hidden = pairsOf(job, shown)
  const redacted = hidden.length === 0 ? explanation : (replaced(explanation, hidden) as Explanation)
  return {
    ...redacted,
    ...(fatal != null &&
      job.lastFailure?.message !== shown.lastFailure?.message && {
        // The summary quotes only part of the message, which the replacement pairs would not match.
        summary: explanation.summary.replace(`: ${fatalReason(job, fatal.name)}`, ''),
      }),
    lastError: shown.lastFailure,
    events: explanation.events.map((event) =>
      event.error === null ? event : { ...event, error: redactFailure(event.error, job.type, redact) },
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
    [job.deduplication?.key ?? '', shown.deduplication?.key ?? ''],
  ]
  return pairs.filter(([before, after]) => before !== '' && before !== after)
}

/** These fields hold no user data. A short key such as `7` would otherwise corrupt them. */
const STRUCTURAL = new Set(['id', 'jobId', 'holders', 'kind', 'state'])

function replaced(value: unknown, pairs: readonly Pair[]): unknown {
  if (typeof value === 'string') return pairs.reduce((text, [from, to]) => text.replaceAll(from, () => to), value)
  if (Array.isArray(value)) return value.map((item) => replaced(item, pairs))
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [key, STRUCTURAL.has(key) ? item : replaced(item, pairs)]),
  )
}
