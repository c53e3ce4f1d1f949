/** Derives the health of one local worker from its own state, without calling the store. */
import type { ClaimHealthReading } from '../actors/dispatch/claim-health.ts'

/** The health of one worker in this process, as reported by `health()`. */
export interface WorkerHealth {
  /** The id of the worker. */
  readonly workerId: string
  /** True if `problems` is empty. */
  readonly ok: boolean
  /** One sentence per problem. */
  readonly problems: readonly string[]
  /**
   * Milliseconds since the last successful claim call, or null if there was none. A worker with no free slot does not
   * claim.
   */
  readonly lastClaimMs: number | null
  /** Number of claim calls that have failed since the last successful one. */
  readonly failuresInARow: number
  /** The error message of the last claim call, or null if that call succeeded. */
  readonly lastError: string | null
  /** Maximum number of handlers that run concurrently. */
  readonly slots: number
  /** Number of handlers that are running now. */
  readonly running: number
  /** Number of handlers that could not be stopped and are still running. */
  readonly lostSlots: number
  /**
   * The longest time for which the event loop was blocked in the last minute, in milliseconds. 0 if it was never
   * blocked for a second or more.
   */
  readonly blockedMs: number
  /** True once the worker has been asked to stop. */
  readonly isStopping: boolean
  /** True while the worker is paused, which is not a problem. Absent otherwise. */
  readonly isPaused?: boolean
}

export interface WorkerFacts extends ClaimHealthReading {
  readonly workerId: string
  readonly slots: number
  readonly running: number
  readonly lostSlots: number
  /** True if every slot runs a handler that waits for a job that needs a slot. */
  readonly isDeadlocked?: boolean
  /** One sentence for each reason why some job types cannot start. */
  readonly moduleProblems: readonly string[]
  /** True if no handler has the resources for another job. */
  readonly isOutOfResources?: boolean
  /** Describes a job whose input takes longer to transfer than its lease lasts. Null if there is none. */
  readonly slowInputWarning: string | null
  readonly isStopping: boolean
  readonly isPaused?: boolean
  /** The error that stopped the worker, or null. */
  readonly fatal: Error | null
  /** How long leases survive while the event loop is blocked. */
  readonly leaseSurvivalMs: number
  /** A worker with a free slot that has been inactive for this long is stuck. */
  readonly quietMaxMs: number
}

export function assessWorkerHealth(facts: WorkerFacts): WorkerHealth {
  const { workerId, slots, running, lostSlots, isStopping, lastClaimMs, failuresInARow, lastError, blockedMs } = facts
  const problems = listProblems(facts)
  return {
    workerId,
    ok: problems.length === 0,
    problems,
    lastClaimMs: lastClaimMs === null ? null : Math.round(lastClaimMs),
    failuresInARow,
    lastError: lastError?.message ?? null,
    slots,
    running,
    lostSlots,
    blockedMs: Math.round(blockedMs),
    isStopping,
    ...(facts.isPaused && { isPaused: true }),
  }
}

function listProblems(facts: WorkerFacts): readonly string[] {
  const { slots, running, isStopping, fatal, leaseSurvivalMs, blockedMs, quietMs, quietMaxMs } = facts
  if (fatal !== null) return [`stopped after a fatal error: ${fatal.message}`]
  // Only a claim or a job could clear the other problems.
  if (facts.isPaused) return []
  const problems: string[] = [...facts.moduleProblems]
  if (facts.slowInputWarning !== null) problems.push(facts.slowInputWarning)
  if (facts.isDeadlocked === true)
    problems.push(
      'cannot claim jobs, because every running handler waits for a job that needs its slot or resources; use ctx.invoke instead of result()',
    )
  if (facts.failuresInARow > 0) problems.push(describeClaimFailures(facts))
  else if (facts.lastClaimMs === null && !isStopping) problems.push('no claim has succeeded yet')
  // A worker without a free slot or without resources does not claim, so its inactivity is normal.
  const canStartJob = running < slots && facts.isOutOfResources !== true
  if (!isStopping && canStartJob && quietMs !== null && quietMs > quietMaxMs)
    problems.push(`has a free slot but has not claimed for ${formatSeconds(quietMs)}`)
  if (blockedMs >= leaseSurvivalMs)
    problems.push(`the event loop was blocked for ${formatSeconds(blockedMs)}, long enough for leases to expire`)
  return problems
}

function describeClaimFailures({ failuresInARow, lastError, lastClaimMs }: WorkerFacts): string {
  const failedClaims = failuresInARow === 1 ? 'its last claim' : `its last ${failuresInARow} claims`
  const lastSuccess =
    lastClaimMs === null
      ? 'no claim has succeeded yet'
      : `the last successful claim was ${formatSeconds(lastClaimMs)} ago`
  return `${failedClaims} failed: ${lastError?.message ?? 'unknown error'} (${lastSuccess})`
}

export const formatSeconds = (ms: number): string => `${Math.round(ms / 100) / 10} s`
