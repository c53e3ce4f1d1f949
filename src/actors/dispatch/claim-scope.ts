/** Answers what the next claim asks for: which queues, in which order, and how many jobs. */
import type { ClaimPlan, Turns } from './collaborators.ts'

export interface ClaimSituation {
  /** What the worker's capacity allows. Starts beyond `freeSlots` are prefetched. */
  readonly plan: Omit<ClaimPlan, 'handlers'>
  readonly freeSlots: number
  /** The queues that may have work, in the order to serve them. */
  readonly candidates: readonly string[]
  /** How many jobs the starts of the plan need. */
  readonly wanted: number
  /** Set if idle peers should get a share of the jobs. `claims` counts the claims since the queues were last empty. */
  readonly burst: { readonly workers: number; readonly claims: number } | null
}

export interface ClaimScope {
  readonly queues: readonly string[]
  readonly limit: number
  readonly isPrefetching: boolean
  /** True if the claim leaves slots free for the sake of the peers. They must be woken if jobs remain. */
  readonly isSharing: boolean
}

export function scopeOfClaim({ plan, freeSlots, candidates, wanted, burst }: ClaimSituation): ClaimScope {
  const { starts, maxJobs = wanted, firstQueues = [], offset = 0, turns = null } = plan
  // The share doubles from the third claim on, because the woken peers need a round trip to join in.
  const share = burst === null ? wanted : Math.ceil(freeSlots / burst.workers) * 2 ** Math.max(0, burst.claims - 1)
  const isSharing = share < Math.min(wanted, freeSlots)
  const first = Math.floor(offset * candidates.length)
  const rotated = first === 0 ? candidates : [...candidates.slice(first), ...candidates.slice(0, first)]
  const ordered = turns === null ? rotated : inTurn(rotated, turns)
  return {
    queues: firstQueues.length === 0 ? ordered : [...new Set([...firstQueues, ...ordered])],
    limit: Math.min(isSharing ? share : wanted, maxJobs),
    isPrefetching: plan.usesAllowance || (starts > freeSlots && !isSharing),
    isSharing,
  }
}

function inTurn(queues: readonly string[], { yieldMs, unaffected }: Turns): readonly string[] {
  const byTurn = (a: string, b: string): number => (yieldMs.get(a) ?? 0) - (yieldMs.get(b) ?? 0)
  const sorted = queues.filter((queue) => !unaffected.has(queue)).sort(byTurn)
  let next = 0
  return queues.map((queue) => (unaffected.has(queue) ? queue : (sorted[next++] ?? queue)))
}
