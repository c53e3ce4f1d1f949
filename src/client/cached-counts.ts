/**
 * Caches job counts for callers that poll, such as the dashboard and metrics. If a full count is slow, each poll counts
 * only the first 1,000 jobs per queue and state, and takes larger counts from the last full count. The full count is
 * refreshed in the background, using at most 5 % of the time.
 */
import type { BackendActor } from '../actors/kernel/backend-actor.ts'
import type { QueueStats } from '../backends/protocol/index.ts'
import { dueCount } from '../backends/shared/due-counts.ts'
import type { Clock } from '../core/clock.ts'
import { JOB_STATES } from '../core/job.ts'

const SHALLOW_LIMIT = 1_000
/**
 * A count is cached only if it was slow and covered many jobs. With high network latency, even small counts are slow.
 */
const SLOW = { ms: 20, jobs: 20_000 } as const
const REFRESH_FACTOR = 20
/** Maximum age of a cached count. */
const MAX_AGE_MS = 45_000
/** A caller that sets a higher limit wants current counts, so the cache is bypassed. */
const POLLED_MAX = 1_000_000

type Queues = readonly QueueStats[]
type Count = (atMost: number) => Promise<Queues>

export function polledCounts(
  backend: Pick<BackendActor, 'ask'>,
  clock: Pick<Clock, 'monotonic'>,
): (options: { readonly atMost: number }) => Promise<Queues> {
  const count: Count = async (atMost) => (await backend.ask('queue.stats', { queues: null, atMost })).queues
  const polls = new Map<number, CachedCount>()
  return ({ atMost }) => {
    if (atMost <= SHALLOW_LIMIT || atMost > POLLED_MAX) return count(atMost)
    const poll = polls.get(atMost) ?? new CachedCount(count, atMost, clock)
    polls.set(atMost, poll)
    return poll.read()
  }
}

/** The cached counts for one value of `atMost`. */
class CachedCount {
  readonly #count: Count
  readonly #atMost: number
  readonly #clock: Pick<Clock, 'monotonic'>
  #last: { readonly queues: Queues; readonly at: number; readonly tookMs: number } | null = null
  #isRenewing = false

  constructor(count: Count, atMost: number, clock: Pick<Clock, 'monotonic'>) {
    this.#count = count
    this.#atMost = atMost
    this.#clock = clock
  }

  async read(): Promise<Queues> {
    const last = this.#last
    if (last === null || last.tookMs < SLOW.ms) return this.#countDeep()
    const ageMs = this.#clock.monotonic() - last.at
    if (ageMs >= MAX_AGE_MS) return this.#countDeep()
    const shallow = await this.#count(SHALLOW_LIMIT)
    if (!shallow.some((stats) => [...Object.values(stats.counts), dueCount(stats)].includes(SHALLOW_LIMIT + 1)))
      return shallow
    const queues = filledIn(shallow, last.queues)
    if (queues === null) return this.#countDeep()
    if (ageMs >= REFRESH_FACTOR * last.tookMs && !this.#isRenewing) void this.#renew()
    return queues
  }

  async #renew(): Promise<void> {
    this.#isRenewing = true
    // Clearing the cache makes the next caller run the count itself and see the error.
    await this.#countDeep().catch(() => {
      this.#last = null
    })
    this.#isRenewing = false
  }

  async #countDeep(): Promise<Queues> {
    const at = this.#clock.monotonic()
    const queues = await this.#count(this.#atMost)
    this.#last = { queues, at, tookMs: this.#clock.monotonic() - at }
    return queues
  }
}

/**
 * Replaces capped counts with cached ones. Returns null if a full count is needed or cheap: a count has reached the cap
 * since it was cached, or the capped counts cover few jobs.
 */
function filledIn(shallow: Queues, deep: Queues): Queues | null {
  const known = new Map(deep.map((stats) => [stats.queue, stats]))
  const queues = shallow.map((stats) => ({ ...stats, counts: { ...stats.counts } }))
  let jobs = 0
  for (const stats of queues) {
    const { queue, counts } = stats
    if (dueCount(stats) === SHALLOW_LIMIT + 1) {
      const due = known.get(queue)?.due
      if (due === undefined || dueCount({ due }) <= SHALLOW_LIMIT) return null
      stats.due = due
    }
    for (const state of JOB_STATES.filter((each) => counts[each] === SHALLOW_LIMIT + 1)) {
      counts[state] = known.get(queue)?.counts[state] ?? 0
      if (counts[state] <= SHALLOW_LIMIT) return null
      jobs += counts[state]
    }
  }
  return jobs < SLOW.jobs ? null : queues
}
