/**
 * Keeps a unique job from starting beside the cancelled job that it replaces. The store does that for most jobs, but
 * not for a job that already waits for parents, a sequence or a partition (see `canFollowUp`).
 */

import type { Ack } from '../../backends/protocol/index.ts'
import { isTerminal, type JobId } from '../../core/job.ts'
import { originOf } from '../../core/origin.ts'
import type { JobActor, StartGate } from './job-actor.ts'
import { ackDelay } from './start-gates.ts'

/** A cancelled handler stops within its `killGrace`, so the wait is short and needs no backoff. */
const CHECK_INTERVAL_MS = 500

export const waitForReplacedJobs: StartGate = (actor) => {
  const ids = originOf(actor.job.metadata)?.replaces
  return ids === undefined ? null : delayUnlessFinished(actor, ids)
}

function delayUnlessFinished(actor: JobActor, ids: readonly JobId[]): Promise<Ack | null> {
  const delay = (): Ack => ackDelay(actor, CHECK_INTERVAL_MS)
  return actor.env.backend.ask('job.states', { ids }).then(
    ({ states }) => (states.every((state) => state === null || isTerminal(state)) ? null : delay()),
    // The worker's other calls report a failing store.
    delay,
  )
}
