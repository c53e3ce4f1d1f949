/** What the dashboards of a client know of its store: one look at each thing for all viewers, none while nobody views. */
import type { QueuePolicy, QueueStats, SeriesBucket, SeriesEveryMs } from '../../backends/protocol/index.ts'
import { JOB_STATES, type JobRecord, type JobState } from '../../core/job.ts'
import type { WorkerInfo } from '../../worker/worker-list.ts'
import type { Served } from './client.ts'
import { OPERATIONS_QUEUE } from './jobs/job-access.ts'
import { COUNT_MAX, ReadyHistory } from './overview/ready-history.ts'
import type { chartsOf } from './overview/series-sum.ts'
import type { CountedQueue } from './queues/queue-rows.ts'
import { Look } from './shared-query.ts'

const EVERY_MS = {
  ...{ queues: 2_000, workers: 5_000, running: 5_000, policies: 10_000, series: 10_000 },
  whole: 20_000,
} as const
/** Of what most stores have none of. */
const RARE_MS = { some: 60_000, none: 300_000 } as const
/** The first count ends here, and goes on at once only where so few are deeper. */
const FIRST = { atMost: 1_000, deep: 4 } as const
const HOUR_MS = 3_600_000
export const RUNNING_MAX = 200
const RELEASES_MAX = 20

/** Of one kind of buckets, as far back as is shown. */
type Series = readonly SeriesBucket[]

type Charts = ReturnType<typeof chartsOf>

export type Topics = Awaited<ReturnType<Served['topics']>>
export type Schedules = Awaited<ReturnType<Served['schedules']>>

const boards = new WeakMap<Served, Board>()

/** The one of a client. */
export function boardOf(served: Served): Board {
  const board = boards.get(served) ?? new Board(served)
  boards.set(served, board)
  return board
}

export class Board {
  readonly #served: Served
  readonly queues: Look<readonly CountedQueue[]>
  readonly policies: Look<readonly QueuePolicy[]>
  readonly workers: Look<readonly WorkerInfo[]>
  /** Up to `RUNNING_MAX`, the newest of them. */
  readonly running: Look<readonly JobRecord[]>
  readonly topics: Look<Topics>
  readonly schedules: Look<Schedules>
  readonly ready = new ReadyHistory()
  readonly #releases = new Map<string, number>()
  readonly #whole: Look<readonly QueueStats[]>
  readonly #minutes: Look<Series>
  readonly #day: Look<Series>
  readonly #week: Look<Series>
  readonly #drawn = new WeakMap<Series, Map<string, Charts>>()
  /** How far the store's clock is ahead. */
  #aheadMs = 0

  constructor(served: Served) {
    this.#served = served
    const look = <T>(ask: (before: T | null) => Promise<T>, everyMs: number | ((value: T) => number)) =>
      new Look(ask, everyMs, () => served.now())
    const rarely = ({ length }: readonly unknown[]): number => (length > 0 ? RARE_MS.some : RARE_MS.none)
    const { schedules: hasSchedules, partitions: hasTopics } = served.capabilities
    this.queues = look<readonly CountedQueue[]>(
      (before) => (before === null ? this.#countFirst() : this.#lookAtQueues()),
      EVERY_MS.queues,
    )
    this.#whole = look(() => this.#countWhole(), EVERY_MS.whole)
    this.policies = look(() => served.policies(), EVERY_MS.policies)
    this.workers = look(() => this.#lookAtWorkers(), EVERY_MS.workers)
    this.running = look(
      async () => (await served.list({ state: 'running', limit: RUNNING_MAX })).jobs,
      EVERY_MS.running,
    )
    this.topics = look(async () => (hasTopics ? served.topics() : []), rarely)
    this.schedules = look(async () => (hasSchedules ? served.schedules({ next: 5 }) : []), rarely)
    this.#minutes = look((before) => this.#series(before, 60_000, 2 * HOUR_MS), EVERY_MS.series)
    this.#day = look((before) => this.#series(before, 600_000, 24 * HOUR_MS), RARE_MS.some)
    this.#week = look((before) => this.#series(before, 600_000, 168 * HOUR_MS), RARE_MS.some)
  }

  /** On the store's clock. */
  now(): number {
    return this.#served.now() + this.#aheadMs
  }

  /** Of what was seen then. */
  ageOf(at: number): number {
    return this.#served.now() - at
  }

  /** When workers of each release were first seen, the first one first. */
  get releases(): readonly { readonly name: string; readonly at: number }[] {
    return [...this.#releases].map(([name, at]) => ({ name, at })).sort((a, b) => a.at - b.at)
  }

  /** As `queues` show them: a queue that was paused or resumed since the last look at policies is looked at again. */
  async policiesOf(queues: readonly QueueStats[]): Promise<readonly QueuePolicy[]> {
    const { value } = await this.policies.latest()
    const paused = new Set(value.flatMap((policy) => (policy.paused ? [policy.queue] : [])))
    if (queues.every((stats) => stats.paused === paused.has(stats.queue))) return value
    this.policies.renew()
    return (await this.policies.latest()).value
  }

  /** Buckets that reach back at least so far. */
  async series(spanMs: number): Promise<Series> {
    const look = spanMs <= HOUR_MS ? this.#minutes : spanMs <= 24 * HOUR_MS ? this.#day : this.#week
    // Charts are not worth the rest: a user of the store may lack the right to read them.
    return look.latest().then(
      ({ value }) => value,
      () => [],
    )
  }

  /** Charts of a week are much to add up: those who see the same are given the same until there is more to draw. */
  drawn(series: Series, key: string, draw: () => Charts): Charts {
    const known = this.#drawn.get(series) ?? new Map<string, Charts>()
    this.#drawn.set(series, known)
    const charts = known.get(key) ?? draw()
    known.set(key, charts)
    return charts
  }

  /** A blank page waits for this one. No whole count begins yet: on SQLite all else that the page asks would stand behind it. */
  async #countFirst(): Promise<readonly CountedQueue[]> {
    const { atMost } = FIRST
    const first = await this.#served.stats({ atMost })
    const deep = first.flatMap(({ counts }) => Object.values(counts)).filter((count) => count === atMost + 1).length
    if (deep > FIRST.deep) return first.map((stats) => ({ ...stats, atMost }))
    const queues = deep === 0 ? first : await this.#served.stats({ atMost: COUNT_MAX })
    this.#keepReady(queues)
    return queues
  }

  async #lookAtQueues(): Promise<readonly QueueStats[]> {
    const queues = await this.#served.stats({ atMost: COUNT_MAX })
    this.#keepReady(queues)
    if (!queues.some(({ counts }) => Object.values(counts).some(isCut))) return queues
    const whole = this.#whole.glance()?.value ?? []
    return queues.map((stats) => withWhole(stats, whole.find(({ queue }) => queue === stats.queue)?.counts))
  }

  /** Takes a store that counts job by job a while: nobody waits for it. One that took too long for an answer is given its rest like any other. */
  async #countWhole(): Promise<readonly QueueStats[]> {
    const queues = await this.#served.stats({ atMost: Number.MAX_SAFE_INTEGER - 1 }).catch(() => null)
    if (queues !== null) this.#keepReady(queues)
    return queues ?? []
  }

  #keepReady(queues: readonly QueueStats[]): void {
    const depths = queues
      .filter(({ queue }) => queue !== OPERATIONS_QUEUE)
      .map(({ queue, counts: { queued } }) => [queue, isCut(queued) ? Number.POSITIVE_INFINITY : queued] as const)
    this.ready.add(this.now(), new Map(depths))
  }

  async #lookAtWorkers(): Promise<readonly WorkerInfo[]> {
    const all = await this.#served.workers()
    // Those of dashboards have no slots for anybody else.
    const workers = all.filter(({ queues }) => queues.some((queue) => queue !== OPERATIONS_QUEUE))
    for (const { release, startedAt } of workers)
      if (release !== undefined)
        this.#releases.set(release, Math.min(startedAt, this.#releases.get(release) ?? startedAt))
    for (const { name } of this.releases.slice(0, -RELEASES_MAX)) this.#releases.delete(name)
    return workers
  }

  /** Of what was there before only the newest buckets can have changed. */
  async #series(before: Series | null, everyMs: SeriesEveryMs, spanMs: number): Promise<Series> {
    const from = this.now() - spanMs
    const newest = before?.at(-1)?.at ?? from
    const since = Math.max(from, newest - everyMs)
    const { buckets, nowMs } = await this.#served.series({ everyMs, since })
    this.#aheadMs = nowMs - this.#served.now()
    return [...(before ?? []).filter(({ at }) => at >= from && at < since), ...buckets]
  }
}

/** Nobody counted further. */
const isCut = (count: number): boolean => count === COUNT_MAX + 1

const withWhole = (stats: QueueStats, whole: QueueStats['counts'] | undefined): QueueStats =>
  whole === undefined
    ? stats
    : {
        ...stats,
        counts: mapCounts(stats.counts, (count, state) => (isCut(count) ? Math.max(count, whole[state]) : count)),
      }

const mapCounts = (
  counts: QueueStats['counts'],
  to: (count: number, state: JobState) => number,
): QueueStats['counts'] =>
  Object.fromEntries(JOB_STATES.map((state) => [state, to(counts[state], state)])) as QueueStats['counts']
