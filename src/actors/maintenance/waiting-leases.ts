/** Finds the expired leases of jobs that only waited for their batch. `WaitingLog` writes the lines that show this. */
import { isBatchClaim } from '../../backends/prefetch-rules.ts'
import type { LeaseRef, StoredLogLine } from '../../backends/protocol/index.ts'
import type { JobId } from '../../core/job.ts'
import { leaseEpochOf } from '../attempt/attempt-owner.ts'
import type { BackendActor } from '../kernel/backend-actor.ts'

/** Reapers of later Holdfast versions look for this line in the store, so it must never change. */
export const WAITING = { fields: { code: 'BATCH_WAITING' }, message: 'the last attempt is waiting for its batch' }
/** The reaper reads this many lines of a lease. A lease with more lines counts as started. */
const LINES_MAX = 50

/** Returns the ids of the expired leases whose jobs were still waiting for their batch. */
export async function findWaiting(backend: BackendActor, expired: readonly LeaseRef[]): Promise<ReadonlySet<JobId>> {
  const leases = expired.filter(({ token }) => isBatchClaim(token))
  if (leases.length === 0) return new Set()
  const { logs } = await backend.ask('job.logs', {
    queries: leases.map((lease) => ({
      id: lease.id,
      after: { leaseEpoch: leaseEpochOf(lease), number: 0 },
      limit: LINES_MAX + 1,
    })),
  })
  return new Set(leases.filter((_, index) => endsWithWaiting(logs[index] ?? [])).map(({ id }) => id))
}

function endsWithWaiting(lines: readonly StoredLogLine[]): boolean {
  const last = lines.length > LINES_MAX ? undefined : lines.at(-1)
  // A stored line is JSON that ends with `msg` and `fields` (see `serializeLogLine`); `slice` drops the opening brace.
  // Both fields are compared, so that a handler's own line is not mistaken for this one.
  return last?.text.endsWith(JSON.stringify({ msg: WAITING.message, fields: WAITING.fields }).slice(1)) === true
}
