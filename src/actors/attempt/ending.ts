/** The asynchronous work between the end of an attempt and its ack. A job that just returns a value needs none of it. */

import type { Ack } from '../../backends/protocol/index.ts'
import { toFailure } from '../../core/failure.ts'
import type { Failure } from '../../core/job.ts'
import { ackFailure, ackRelease, ackUnreadable, withUpdate } from './attempt.ts'
import type { AttemptOwner } from './attempt-owner.ts'

type Next = (ack: Ack | null) => void

/** Applies the retry policy. If that fails, no ack is sent, and the reaper recovers the job. */
export function decideAck({ env, job, durationMs }: AttemptOwner, failure: Failure, next: Next): void {
  ackFailure(env, job, { failure, durationMs }).then(next, (error: unknown) => {
    env.logger.error({ err: toFailure(error), job_id: job.id }, 'could not determine the outcome of an attempt')
    next(null)
  })
}

/** The `AckStep` that adds the remaining updates to the ack. Live output that does not fit in the ack is stored first. */
export function flushUpdates(attempt: AttemptOwner, ack: Ack | null, next: Next): void {
  const { updates, transfers } = attempt
  const attach = (): void => attachUpdates(attempt, ack, next)
  const drained = ack === null ? null : (updates.output?.drain(ack) ?? null)
  if (drained === null) attach()
  else if (transfers === undefined) void drained.then(attach)
  else void transfers.waitForOutput(drained).then((isStored) => (isStored ? attach() : next(abandon(attempt))))
}

/** Releases the job without its pending updates, because a checkpoint must not be stored without its live output. */
function abandon({ env, job, updates, durationMs }: AttemptOwner): Ack {
  updates.end()
  return ackRelease(env, job, durationMs)
}

function attachUpdates(attempt: AttemptOwner, ack: Ack | null, next: Next): void {
  const { env, job, updates, durationMs } = attempt
  const error = updates.output?.error ?? null
  const hasSucceeded = ack?.kind === 'complete' || ack?.kind === 'wait'
  if (error === null || !hasSucceeded) next(withUpdate(ack, updates.end(ack?.kind === 'complete')))
  else if (error.code === 'LEASE_LOST') attachUpdates(attempt, null, next)
  else if (error.code === 'VALUE_UNREADABLE' || error.code === 'BLOB_UNAVAILABLE')
    attachUpdates(attempt, ackUnreadable(env, job, error, durationMs), next)
  // The handler did not await `ctx.emit`, or ignored its error. Viewers must not take partial output for all of it.
  else decideAck(attempt, { code: error.code, message: error.message }, (failed) => flushUpdates(attempt, failed, next))
}
