/**
 * Replays facts per job, tracking the lease holder, the expiry and the writes of each token.
 * It is independent of the stores and the lifecycle machine, so it can check both. It continues after a violation.
 */
import type { JobId, JobState, LeaseToken } from '#dist/src/core/job.js'
import type { Fact, FactOf } from './history.ts'

/** The status of a job. Here `waiting` covers every stored state before running. */
export interface Situation {
  phase: 'absent' | 'waiting' | 'running' | 'terminal'
  terminal: JobState | null
  /** The claim that may currently write. */
  held: LeaseToken | null
  expiresAt: number
  /** The ack that each token has written. */
  readonly applied: Map<LeaseToken, string>
  readonly granted: Set<LeaseToken>
  lastEpoch: number
  charged: number
  eligibleAt: number
  deadlineAt: number
  retries: number
  takenBack: number
  cancelRequested: boolean
}

const fresh = (): Situation => ({
  phase: 'absent',
  terminal: null,
  held: null,
  expiresAt: 0,
  applied: new Map(),
  granted: new Set(),
  lastEpoch: 0,
  charged: 0,
  eligibleAt: 0,
  deadlineAt: Number.POSITIVE_INFINITY,
  retries: 0,
  takenBack: 0,
  cancelRequested: false,
})

const TERMINAL_OF: Readonly<Record<string, JobState>> = { complete: 'completed', dead: 'dlq', cancel: 'cancelled' }

export const isAccepted = (fact: Fact): boolean =>
  fact.kind === 'settle'
    ? fact.ackResult === 'applied' || fact.ackResult === 'cancelled'
    : fact.kind === 'renew'
      ? fact.outcome === 'renewed' || fact.outcome === 'cancelRequested'
      : fact.kind === 'progress'
        ? fact.ackResult === 'applied'
        : false

/** The terminal state that a fact leads to, or null. */
export function endedBy(fact: Fact): JobState | null {
  if (fact.kind === 'deadLetter') return 'dlq'
  if (fact.kind === 'cancel') return fact.outcome === 'cancelled' ? 'cancelled' : null
  if (fact.kind !== 'settle' || !isAccepted(fact)) return null
  return fact.ackResult === 'cancelled' ? 'cancelled' : (TERMINAL_OF[fact.how] ?? null)
}

function end(job: Situation, state: JobState): void {
  job.phase = 'terminal'
  job.terminal = state
  job.held = null
}

function applySettlement(job: Situation, fact: FactOf<'settle'>): void {
  if (!isAccepted(fact)) return
  job.applied.set(fact.token, fact.how)
  job.held = null
  const state = endedBy(fact)
  if (state !== null) {
    end(job, state)
    return
  }
  job.phase = 'waiting'
  if (fact.how === 'retry') {
    job.eligibleAt = fact.storeNow + fact.delayMs
    job.retries += 1
  } else {
    job.takenBack += 1
    if (fact.how === 'release') job.charged -= 1
    if (fact.delayMs > 0) job.eligibleAt = fact.storeNow + fact.delayMs
  }
}

function applyGrant(job: Situation, fact: FactOf<'grant'>): void {
  // A resent claim returns the same job and does not extend its lease.
  if (fact.token === job.held) return
  job.phase = 'running'
  job.held = fact.token
  job.expiresAt = fact.expiresAt
  job.granted.add(fact.token)
  job.lastEpoch = Math.max(job.lastEpoch, Number(fact.token.split(':')[0]))
  job.charged += 1
}

function apply(job: Situation, fact: Fact): void {
  switch (fact.kind) {
    case 'enqueue':
      if (fact.outcome !== 'created' || job.phase !== 'absent') return
      job.phase = 'waiting'
      job.eligibleAt = fact.eligibleAt
      job.deadlineAt = fact.deadlineAt ?? Number.POSITIVE_INFINITY
      return
    case 'grant':
      applyGrant(job, fact)
      return
    case 'settle':
      applySettlement(job, fact)
      return
    case 'renew':
      if (isAccepted(fact) && fact.token === job.held) job.expiresAt = fact.expiresAt
      return
    case 'cancel':
      if (fact.outcome === 'requested') job.cancelRequested = true
      if (fact.outcome === 'cancelled') end(job, 'cancelled')
      return
    case 'promote':
      if (fact.outcome === 'promoted') job.eligibleAt = fact.storeNow
      return
    case 'edit':
      job.eligibleAt = fact.eligibleAt
      return
    case 'deadLetter':
      end(job, 'dlq')
      return
    case 'progress':
    case 'jump':
    case 'policy':
      return
    default:
      throw new Error(`unknown fact ${JSON.stringify(fact satisfies never)}`)
  }
}

/** Calls `visit` with each fact and the status of its job just before it. Returns the final status of every job. */
export function replay(
  facts: readonly Fact[],
  visit: (fact: Fact, before: Readonly<Situation>) => void = () => {},
): ReadonlyMap<JobId, Readonly<Situation>> {
  const jobs = new Map<JobId, Situation>()
  for (const fact of facts) {
    if (fact.kind === 'jump') {
      for (const job of jobs.values()) if (job.eligibleAt <= fact.storeNow) job.eligibleAt = Number.NEGATIVE_INFINITY
      continue
    }
    let job = jobs.get(fact.job)
    if (job === undefined) {
      job = fresh()
      jobs.set(fact.job, job)
    }
    visit(fact, job)
    apply(job, fact)
  }
  return jobs
}
