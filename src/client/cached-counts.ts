/**
 * Caches job counts for callers that poll, such as the dashboard and metrics. If a full count is slow, each poll counts
 * only the first 1,000 jobs per queue and state, and takes larger counts from the last full count. The full count is
 * refreshed in the background, by default using at most 5 % of the time.
 */
import type { BackendActor } from '../actors/kernel/backend-actor.ts'
import { BUDGET_FACTOR } from '../actors/kernel/read-budget.ts'
import type { QueueStats } from '../backends/protocol/index.ts'
import { dueCount } from '../backends/shared/due-counts.ts'
import type { Clock } from '../core/clock.ts'
import { JOB_STATES } from '../core/job.ts'
import { replayedField } from '../core/replayed.ts'

const QUICK_LIMIT = 1_000
/** The count that a store reports when it stopped at `QUICK_LIMIT`. */
const CAPPED = QUICK_LIMIT + 1
/** A full count is reused only if it reaches both limits. With high network latency, even small counts are slow. */
const SLOW = { ms: 20, jobs: 20_000 } as const
const MAX_AGE_MS = 45_000
/** A caller that sets a higher limit wants current counts, so the cache is bypassed. */
const POLLED_MAX = 1_000_000

type Queues = readonly QueueStats[]
type Count = (atMost: number) => Promise<Queues>

/**
 * Returns a function that counts the jobs of all queues. The store may stop each count at `atMost + 1`. A full count is
 * refreshed when its age is `refreshFactor` times its duration.
 */
export function polledCounts(
  backend: Pick<BackendActor, 'ask'>,
  clock: Pick<Clock, 'monotonic'>,
  refreshFactor = BUDGET_FACTOR,
): (options: { readonly atMost: number }) => Promise<Queues> {
  const count: Count = async (atMost) => (await backend.ask('queue.stats', { queues: null, atMost })).queues
  const caches = new Map<number, CachedCount>()
  return ({ atMost }) => {
    if (atMost <= QUICK_LIMIT || atMost > POLLED_MAX) return count(atMost)
    const cache = caches.get(atMost) ?? new CachedCount(count, atMost, clock, refreshFactor)
    caches.set(atMost, cache)
    return cache.read()
  }
}

/** A store stops counting replayed dead letters at the limit, even if it knows the number of all dead letters. */
const isReplayedCapped = ({ counts, replayed }: QueueStats): boolean =>
  counts.dlq === CAPPED || (replayed === QUICK_LIMIT && counts.dlq > QUICK_LIMIT)

/** The cached counts for one value of `atMost`. */
class CachedCount {
  #cached: { readonly queues: Queues; readonly countedAt: number; readonly tookMs: number } | null = null
  #isRefreshing = false

  constructor(
    private readonly count: Count,
    private readonly atMost: number,
    private readonly clock: Pick<Clock, 'monotonic'>,
    private readonly refreshFactor: number,
  ) {}

  async read(): Promise<Queues> {
    const cached = this.#cached
    if (cached === null || cached.tookMs < SLOW.ms) return this.#countFully()
    const ageMs = this.clock.monotonic() - cached.countedAt
    if (ageMs >= MAX_AGE_MS) return this.#countFully()
    const quickCounts = await this.count(QUICK_LIMIT)
    if (
      !quickCounts.some(
        (stats) => [...Object.values(stats.counts), dueCount(stats)].includes(CAPPED) || isReplayedCapped(stats),
      )
    )
      return quickCounts
    const queues = fillCappedCounts(quickCounts, cached.queues)
    if (queues === null) return this.#countFully()
    if (ageMs >= this.refreshFactor * cached.tookMs && !this.#isRefreshing) void this.#refresh()
    return queues
  }

  async #refresh(): Promise<void> {
    this.#isRefreshing = true
    // Clearing the cache makes the next caller run the count itself and see the error.
    await this.#countFully().catch(() => {
      this.#cached = null
    })
    this.#isRefreshing = false
  }

  async #countFully(): Promise<Queues> {
    const countedAt = this.clock.monotonic()
    const queues = await this.count(this.atMost)
    this.#cached = { queues, countedAt, tookMs: this.clock.monotonic() - countedAt }
    return queues
  }
}

/**
 * Replaces capped counts with cached ones. Returns null if a full count is needed or cheap: a count has reached the cap
 * since it was cached, or the capped counts cover few jobs.
 */
function fillCappedCounts(quickCounts: Queues, fullCounts: Queues): Queues | null {
  const fullByQueue = new Map(fullCounts.map((stats) => [stats.queue, stats]))
  const queues = quickCounts.map((stats) => ({ ...stats, counts: { ...stats.counts } }))
  let cappedJobs = 0
  for (const stats of queues) {
    const { queue, counts } = stats
    if (dueCount(stats) === CAPPED) {
      const due = fullByQueue.get(queue)?.due
      if (due === undefined || dueCount({ due }) <= QUICK_LIMIT) return null
      stats.due = due
    }
    // Both numbers must come from one count. Otherwise a purge of replayed dead letters would hide open ones.
    if (isReplayedCapped(stats)) {
      counts.dlq = CAPPED
      delete stats.replayed
      Object.assign(stats, replayedField(fullByQueue.get(queue)?.replayed))
    }
    for (const state of JOB_STATES.filter((each) => counts[each] === CAPPED)) {
      counts[state] = fullByQueue.get(queue)?.counts[state] ?? 0
      if (counts[state] <= QUICK_LIMIT) return null
      cappedJobs += counts[state]
    }
  }
  return cappedJobs < SLOW.jobs ? null : queues
}
