/** Recovers the result of a resent claim. The reply to the first send was lost, but its leases are in the store. */
import type { Claim, ClaimedJob } from '../../protocol/index.ts'
import { type Plan, read } from '../plan.ts'
import { readClaimed, type TimedRow } from './row.ts'

/** Returns the jobs that are leased under the claim's nonce, in the order in which they were claimed. */
export function* alreadyClaimedBy({ workerId, nonce }: Claim): Plan<ClaimedJob[]> {
  const mark = `:${workerId}:${nonce}.`
  const jobs: ClaimedJob[] = []
  for (const row of yield* read<TimedRow>('lease_held', [{ worker_id: workerId }])) {
    const token = row[17]
    if (token?.includes(mark)) jobs.push(readClaimed(row, { token, attempt: row[5], now: row[20] }))
  }
  return jobs.sort((a, b) => ordinalOf(a.token) - ordinalOf(b.token))
}

const ordinalOf = (token: string): number => Number(token.slice(token.lastIndexOf('.') + 1))
