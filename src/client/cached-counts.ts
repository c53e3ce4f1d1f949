/**
 * Counts for those who ask again and again. Where a store takes long to count job by job, it is asked for the first thousand of each queue and state,
 * and what is deeper is told as it was last counted. That is counted anew meanwhile, for a twentieth of the time at most.
 */
import type { BackendActor } from '../actors/kernel/backend-actor.ts'
import type { QueueStats } from '../backends/protocol/index.ts'
import { dueCount } from '../backends/shared/due-counts.ts'
import type { Clock } from '../core/clock.ts'
import { JOB_STATES } from '../core/job.ts'

const NEAR = 1_000
/** A count is worth keeping when it took so long for so many jobs: a store that is far away is slow for few as well. */
const SLOW = { ms: 20, jobs: 20_000 } as const
const SHARE = 20
/** An older count is told to nobody. */
const KEPT_MS = 45_000
/** Who asks for more wants them as they are now. */
const POLLED_MAX = 1_000_000

type Queues = readonly QueueStats[]
type Count = (atMost: number) => Promise<Queues>

export function polledCounts(
  backend: Pick<BackendActor, 'ask'>,
  clock: Pick<Clock, 'monotonic'>,
): (options: { readonly atMost: number }) => Promise<Queues> {
  const count: Count = async (atMost) => (await backend.ask('queue.stats', { queues: null, atMost })).queues
  const polls = new Map<number, Poll>()
  return ({ atMost }) => {
    if (atMost <= NEAR || atMost > POLLED_MAX) return count(atMost)
    const poll = polls.get(atMost) ?? new Poll(count, atMost, clock)
    polls.set(atMost, poll)
    return poll.read()
  }
}

/** Of one bound. */
class Poll {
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
    if (ageMs >= KEPT_MS) return this.#countDeep()
    const near = await this.#count(NEAR)
    if (!near.some((stats) => [...Object.values(stats.counts), dueCount(stats)].includes(NEAR + 1))) return near
    const queues = filledIn(near, last.queues)
    if (queues === null) return this.#countDeep()
    if (ageMs >= SHARE * last.tookMs && !this.#isRenewing) void this.#renew()
    return queues
  }

  async #renew(): Promise<void> {
    this.#isRenewing = true
    // Whoever asks next then counts, and is told what is wrong.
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

/** null: something has become deep since, or all that is deep is soon counted. */
function filledIn(near: Queues, deep: Queues): Queues | null {
  const known = new Map(deep.map((stats) => [stats.queue, stats]))
  const queues = near.map((stats) => ({ ...stats, counts: { ...stats.counts } }))
  let jobs = 0
  for (const stats of queues) {
    const { queue, counts } = stats
    if (dueCount(stats) === NEAR + 1) {
      const due = known.get(queue)?.due
      if (due === undefined || dueCount({ due }) <= NEAR) return null
      stats.due = due
    }
    for (const state of JOB_STATES.filter((each) => counts[each] === NEAR + 1)) {
      counts[state] = known.get(queue)?.counts[state] ?? 0
      if (counts[state] <= NEAR) return null
      jobs += counts[state]
    }
  }
  return jobs < SLOW.jobs ? null : queues
}
