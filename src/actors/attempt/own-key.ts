/** Handles a job whose `ctx.enqueue` was deduplicated against that job itself. */
import { invalidArgument } from '../../core/errors.ts'
import type { JobId } from '../../core/job.ts'
import { parseDuration } from '../../core/time/duration.ts'
import { parseRunAt } from '../../core/time/instant.ts'
import { resolveDeduplication } from '../../definitions/deduplication.ts'
import type { StepEnqueue } from '../../rules/steps/key.ts'
import type { AttemptOwner } from './attempt-owner.ts'

/**
 * A delayed job with the caller's own unique key is meant as its successor, and dropping it would end the chain. Other
 * duplicates can be intended, such as a crawled page that links to itself.
 */
function isSuccessor({ job, input, options }: StepEnqueue, now: number): boolean {
  const { delay = 0, runAt } = options
  const isDelayed = runAt === undefined ? parseDuration(delay, 'delay') > 0 : parseRunAt(runAt, 'runAt', now) !== null
  if (!isDelayed) return false
  const unique = resolveDeduplication(typeof job === 'string' ? { type: job } : job, input, options)?.unique
  return unique !== undefined && unique.for === undefined
}

/** Throws for a successor, and otherwise warns. The error is permanent, because every retry would meet the same key. */
export function reportOwnDuplicate({ env, job }: AttemptOwner, request: StepEnqueue, jobId: JobId): void {
  if (isSuccessor(request, env.clock.now())) {
    const problem =
      'the calling job holds this key, so its delayed successor would be dropped. Throw Snooze to run this job again later, or pass { unique: null, debounce: { key, wait } } in place of the delay. In a topic, add { unique: null }'
    throw Object.assign(invalidArgument('unique', problem, { jobId }), { permanent: true })
  }
  env.warn(
    { code: 'DEDUPLICATED_AGAINST_SELF', job_id: jobId, type: job.type },
    'ctx.enqueue created no job, because the calling job holds the same unique or idempotency key. To continue a unique job in a new job, pass { unique: null, debounce: { key, wait: 0 } }, or only { unique: null } in a topic. An idempotency key must differ for each job',
  )
}
