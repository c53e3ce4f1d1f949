/**
 * Queue and per-key concurrency limits in a simulation. They use a separate random stream, so they do not change the
 * rest of a seed's scenario. They are checked from the facts alone.
 */
import type { KeyChange, RateLimit } from '#dist/src/backends/protocol/index.js'
import { SeededRandom } from '../../support/simulation/random.ts'
import { collect, type Violation } from './checkers.ts'
import type { Fact, Run } from './history.ts'
import { isAccepted, replay } from './ledger.ts'

export interface SimulatedLimits {
  readonly queue: string
  readonly maxInFlight: number | null
  readonly maxPerKey: number | null
  readonly fair: boolean
  readonly ratePerKey: RateLimit | null
  readonly keys: readonly KeyChange[]
}

const STREAM = 2 ** 33

const KEY_CHANGES: readonly KeyChange[] = [
  { key: 'tenant-0', maxInFlight: 1 },
  { key: 'tenant-1', maxInFlight: 3, weight: 2 },
  { key: 'tenant-2', paused: true, pause: { by: null, reason: null, forMs: 3_000 } },
]

/** Returns null if there are no limits, as for most seeds. */
export function planLimits(seed: number, queues: readonly string[]): SimulatedLimits | null {
  const random = new SeededRandom(seed + STREAM)
  if (!random.chance(0.25)) return null
  const what = random.pick(['both', 'lane', 'key'] as const)
  return {
    queue: random.pick(queues),
    maxInFlight: what === 'key' ? null : random.integer(1, 4),
    maxPerKey: what === 'lane' ? null : random.integer(1, 2),
    fair: random.chance(0.5),
    ratePerKey: random.chance(0.3) ? { limit: 5, perMs: 1_000, burst: 1 } : null,
    keys: random.chance(0.5) ? KEY_CHANGES : [],
  }
}

/** The concurrency key of the job that a call enqueues. Some jobs have none. */
export function concurrencyKeyOf(ref: string | null): string | null {
  const number = Number(ref?.slice(1))
  return number % 4 === 3 ? null : `tenant-${number % 4}`
}

const ends = (fact: Fact): boolean =>
  (fact.kind === 'settle' && isAccepted(fact)) || (fact.kind === 'cancel' && fact.outcome === 'cancelled')

/** I15: A queue never has more leases than its limits allow. An expired lease counts until it is reaped. */
export function checkLimits(run: Run, { queue, maxInFlight, maxPerKey, keys: changes }: SimulatedLimits): Violation[] {
  return collect('I15', (report) => {
    const keys = new Map<string, string | null>()
    const running = new Set<string>()
    replay(run.facts, (fact, before) => {
      if (fact.kind === 'enqueue' && fact.queue === queue) keys.set(fact.job, concurrencyKeyOf(fact.ref))
      if (ends(fact)) running.delete(fact.job)
      if (fact.kind !== 'grant' || fact.token === before.held || !keys.has(fact.job)) return
      running.add(fact.job)
      if (maxInFlight !== null && running.size > maxInFlight)
        report(fact.at, fact.job, `${running.size} run at once in ${queue}; at most ${maxInFlight} may`)
      const key = keys.get(fact.job) ?? null
      const alike = [...running].filter((job) => keys.get(job) === key).length
      const max = changes.find((change) => change.key === key)?.maxInFlight ?? maxPerKey
      if (max !== null && key !== null && alike > max)
        report(fact.at, fact.job, `${alike} of ${key} run at once; at most ${max} may`)
    })
  })
}

/** I15: With a burst of 1, the claims of one key are at least one token apart on the store's clock. */
export function checkRatePerKey(run: Run, { queue, ratePerKey }: SimulatedLimits): Violation[] {
  if (ratePerKey === null) return []
  const intervalMs = ratePerKey.perMs / ratePerKey.limit
  // A clock that jumps forward and back refills the buckets, so only the claims before the first jump are compared.
  const firstJump = run.facts.findIndex(({ kind }) => kind === 'jump')
  return collect('I15/rate', (report) => {
    const keys = new Map<string, string | null>()
    const lastClaimAt = new Map<string, number>()
    replay(firstJump < 0 ? run.facts : run.facts.slice(0, firstJump), (fact, before) => {
      if (fact.kind === 'enqueue' && fact.queue === queue) keys.set(fact.job, concurrencyKeyOf(fact.ref))
      const key = keys.get(fact.job) ?? null
      if (fact.kind !== 'grant' || fact.token === before.held || key === null) return
      const elapsedMs = fact.storeNow - (lastClaimAt.get(key) ?? 0)
      if (elapsedMs < intervalMs) report(fact.at, fact.job, `claimed ${elapsedMs} ms after the last job of ${key}`)
      lastClaimAt.set(key, fact.storeNow)
    })
  })
}
