/**
 * Releases jobs from a claim whose reply arrived after the worker stopped. The release does not use an attempt. Without
 * it, the jobs could not run until their leases expire.
 */
import type { ClaimResult } from '../../backends/protocol/index.ts'
import { ackRelease } from '../attempt/attempt.ts'
import type { DispatcherOptions } from './dispatcher-options.ts'

/** Errors are ignored: if the release fails, the reaper recovers the jobs when their leases expire. */
export function releaseClaimed(
  claimResults: readonly ClaimResult[],
  { backend, env }: Pick<DispatcherOptions, 'backend' | 'env'>,
): void {
  const acks = claimResults.flatMap(({ jobs }) => jobs).map((job) => ackRelease(env, job, null))
  if (acks.length === 0) return
  backend.ask('job.ackAndClaim', { acks, claims: [], resend: false }).catch(() => undefined)
}
