/**
 * For tests that expect an expired lease to count as a crash. A reaper charges no attempt if the store was slow to
 * answer it around the expiry, and a busy machine is slow enough for a short lease. These tests therefore move the expiry
 * into the past, and recover the job with a client that did not exist then.
 */
import type { Holdfast } from 'holdfast'
import { eventually } from './event.ts'

/** Longer than a store call may take, and shorter than a clock change that the store would repair. */
const AGE_MS = 20_000

interface StoreClock {
  now(): number
  advance(ms: number): unknown
}

/** Waits until the leases of these jobs have expired, and advances the clock. Resolves with the last expiry time. */
export async function ageExpiredLeases(hf: Holdfast, clock: StoreClock, ids: readonly string[]): Promise<number> {
  const expiredAt = await eventually(async () => {
    const now = clock.now()
    const jobs = await Promise.all(ids.map((id) => hf.get(id)))
    const expiresAt = Math.max(0, ...jobs.map((job) => job?.leaseExpiresAt ?? 0))
    return expiresAt < now && expiresAt
  }, 'the leases have expired')
  await clock.advance(AGE_MS)
  return expiredAt
}
