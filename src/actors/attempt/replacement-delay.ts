/**
 * Keeps a unique job from starting beside the cancelled job that it replaces. The store does that for most jobs, but
 * not for a job that already waits for parents, a sequence or a partition (see `canFollowUp`).
 */
import type { ClaimedJob } from '../../backends/protocol/index.ts'
import { isTerminal } from '../../core/job.ts'
import { originOf } from '../../core/origin.ts'
import type { BackendActor } from '../kernel/backend-actor.ts'

/** A cancelled handler stops within its `killGrace`, so the wait is short and needs no backoff. */
const CHECK_INTERVAL_MS = 500

/**
 * Resolves to the delay in milliseconds before the next check, or 0 if the job may start now. Never rejects. For a job
 * that replaces no other, returns null without calling the store.
 */
export function replacementDelay(backend: BackendActor, { metadata }: ClaimedJob): Promise<number> | null {
  const ids = originOf(metadata)?.replaces
  if (ids === undefined) return null
  return backend.ask('job.states', { ids }).then(
    ({ states }) => (states.every((state) => state === null || isTerminal(state)) ? 0 : CHECK_INTERVAL_MS),
    // The worker's other calls report a failing store.
    () => CHECK_INTERVAL_MS,
  )
}
