/** Warns when an enqueue is resent and the store may no longer recognize the first try. */
import type { JobDefinition } from '../../core/job.ts'
import type { Warn } from '../../core/telemetry.ts'
import { type Retention, retentionOf } from '../../definitions/retention.ts'

/** Longer than a call is retried by default. */
const SAFE_RETENTION_MS = 60_000

export function warnOfUnsafeResend(jobs: readonly JobDefinition[], retention: Retention, warn: Warn): void {
  // A store forgets a debounce key when its jobs finish, and remembers only the latest senders of a key.
  const debounced = jobs.find(({ deduplication }) => deduplication?.kind === 'debounce')
  if (debounced !== undefined)
    warn(
      { code: 'DEBOUNCE_RESENT', type: debounced.type, queue: debounced.queue },
      'resending a debounced enqueue whose reply was lost; if other clients have enqueued the same key since then, its input may run after their newer input',
    )
  const atRisk = jobs.filter((job) => (retentionOf(retention, job).completedMs ?? Infinity) < SAFE_RETENTION_MS)
  const [first] = atRisk
  if (first === undefined) return
  warn(
    { code: 'ENQUEUE_MAY_REPEAT', job_id: first.id, queue: first.queue, jobs: atRisk.length },
    'resending an enqueue whose reply was lost; a job that has already completed and been deleted will run again. Retain completed jobs for at least a minute',
  )
}
