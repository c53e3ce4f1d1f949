/**
 * Decides how many jobs may share a batch. A thrown error or a crash fails the whole batch, so retries run in smaller
 * batches until the job that causes it is alone.
 */
import type { AttemptCounts } from '../../backends/rules.ts'

/**
 * Returns the largest batch for a job. A first attempt gets the full `size`. From there the size falls geometrically,
 * and at least by half, to 1 for the last attempt: 500 becomes 22 and 1 with three attempts.
 */
export function batchSizeOf(size: number, { attempt, maxAttempts, crashes, maxCrashes }: AttemptCounts): number {
  const failures = attempt - 1
  if (failures === 0) return size
  const crashesLeft = maxCrashes - crashes - 1
  // The crash limit counts only for a job that has crashed, or that a single crash would dead-letter.
  const isCrashLimited = crashes > 0 || crashesLeft <= 0
  const retriesLeft = Math.max(0, Math.min(maxAttempts - attempt, isCrashLimited ? crashesLeft : maxAttempts))
  const geometric = size ** (retriesLeft / (retriesLeft + failures))
  return Math.max(1, Math.floor(Math.min(geometric, size / 2 ** failures)))
}
