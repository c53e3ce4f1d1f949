/**
 * Jobs that come to a worker which has stopped: the answer to a claim of its, made before and answered after. They go back uncharged,
 * or nobody would run them until their leases run out.
 */
import type { ClaimResult } from '../../backends/protocol/index.ts'
import { ackRelease } from '../attempt/attempt.ts'
import type { DispatcherOptions } from './dispatcher-options.ts'

/** If the store does not hear of it, their leases run out after all. */
export function releaseClaimed(
  claimResults: readonly ClaimResult[],
  { backend, env }: Pick<DispatcherOptions, 'backend' | 'env'>,
): void {
  const acks = claimResults.flatMap(({ jobs }) => jobs).map((job) => ackRelease(env, job, null))
  if (acks.length === 0) return
  backend.ask('job.ackAndClaim', { acks, claims: [], resend: false }).catch(() => undefined)
}
