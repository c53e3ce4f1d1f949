/**
 * Applies the retention limits of job definitions that an ack cannot apply: counts, and the age of dead letters that no
 * attempt has produced. A sweep lists the finished jobs of a type and expires the surplus, which maintenance deletes.
 */
import type { Heartbeat, QueueType, Reply, StoredJob } from '../../backends/protocol/index.ts'
import type { Clock } from '../../core/clock.ts'
import type { JobId } from '../../core/job.ts'
import { originOf } from '../../core/origin.ts'
import { mayRun } from '../../core/worker-handlers.ts'
import { RETENTION_MIN_MS } from '../../definitions/job-retention.ts'
import { SCHEDULED_JOB_MIN_MS } from '../../definitions/retention.ts'
import type { BackendActor } from '../kernel/backend-actor.ts'
import { highestLimit, isLive, readPublishers } from './published-limits.ts'

type Publisher = Pick<Heartbeat, 'queues' | 'definitions'>

/** A limit that is not set is `Infinity`. */
export interface Rule extends QueueType {
  readonly state: 'completed' | 'dlq'
  readonly count: number
  readonly ageMs: number
}

interface Candidate {
  readonly id: JobId
  readonly ageMs: number
  /** False during the job's minimum retention. */
  readonly mayExpire: boolean
}

interface SweepContext {
  readonly backend: BackendActor
  readonly clock: Clock
}

const PAGE = { limit: 500, timeLimitMs: 200 } as const
/** Stores have no index by type. A sweep rests this many times as long as it has spent reading the jobs that remain. */
const REST_FACTOR = 50
/** A sweep collects this multiple of a count before it sorts, so that a large count is not sorted for every page. */
const SORT_FACTOR = 1.05
const BRIEF_SWEEP_MS = 1_000

/** Returns the rules by a key that identifies their jobs. If workers disagree, the last one wins. */
export function rulesOf(workers: readonly Publisher[]): ReadonlyMap<string, Rule> {
  const rules: Rule[] = []
  for (const { queues, definitions = [] } of workers)
    for (const { type, queue: onlyQueue, retention: { completed, dead } = {} } of definitions)
      for (const queue of queues.filter((each) => each === (onlyQueue ?? each))) {
        if (completed?.count !== undefined)
          rules.push({ queue, type, state: 'completed', count: completed.count, ageMs: Infinity })
        if (dead?.count !== undefined || dead?.ageMs != null)
          rules.push({ queue, type, state: 'dlq', count: dead.count ?? Infinity, ageMs: dead.ageMs ?? Infinity })
      }
  return new Map(rules.map((rule) => [`${rule.state}/${rule.queue}/${rule.type}`, rule]))
}

/**
 * Raises each limit to the highest among the workers that handle the type, and drops it if one of them has none. During
 * a deployment, the old definition must not delete the jobs that the new one retains.
 */
function agreedRules(rules: Iterable<[string, Rule]>, workers: readonly Heartbeat[]): readonly Rule[] {
  const fleet = workers.map((worker) => ({ ...worker, rules: rulesOf([worker]) }))
  return [...rules].flatMap(([key, rule]) => {
    const peers = fleet.filter((worker) => worker.rules.has(key) || mayRun(worker, rule))
    const highest = (limit: 'count' | 'ageMs'): number =>
      highestLimit([rule[limit], ...peers.map((worker) => worker.rules.get(key)?.[limit])]) ?? Infinity
    const [count, ageMs] = [highest('count'), highest('ageMs')]
    return count === Infinity && ageMs === Infinity ? [] : { ...rule, count, ageMs }
  })
}

function toCandidate({ id, finishedAt, metadata }: StoredJob, nowMs: number): Candidate {
  const ageMs = nowMs - (finishedAt ?? nowMs)
  const minMs = originOf(metadata)?.schedule === undefined ? RETENTION_MIN_MS : SCHEDULED_JOB_MIN_MS
  return { id, ageMs, mayExpire: ageMs >= minMs }
}

/** Returns the time that was spent on pages without a surplus job. `nowMs` is the store's time. */
async function sweep(
  { backend, clock }: SweepContext,
  rule: Rule,
  nowMs: number,
  isActive: () => boolean,
): Promise<number> {
  const { queue, type, state, count } = rule
  const expire = async (jobs: readonly Candidate[]): Promise<void> => {
    const ids = jobs.filter(({ mayExpire }) => mayExpire).map(({ id }) => id)
    for (let start = 0; start < ids.length; start += PAGE.limit)
      await backend.ask('job.expire', { ids: ids.slice(start, start + PAGE.limit), state })
  }
  // Stores list jobs in enqueue order, but a count retains the jobs that finished last.
  const latest: Candidate[] = []
  const applyCount = (): Promise<void> => expire(latest.sort((a, b) => a.ageMs - b.ageMs).splice(count))
  let idleMs = 0
  let cursor: string | null = null
  do {
    const startedAt = clock.monotonic()
    const page: Reply<'job.list'> = await backend.ask('job.list', { ...PAGE, queue, type, states: [state], cursor })
    const jobs = page.jobs.map((job) => toCandidate(job, nowMs))
    const tooOld = jobs.filter(({ ageMs }) => ageMs >= rule.ageMs)
    if (count !== Infinity) latest.push(...jobs.filter(({ ageMs }) => ageMs < rule.ageMs))
    const hasSurplus = (latest.length > count ? jobs : tooOld).some(({ mayExpire }) => mayExpire)
    if (!hasSurplus) idleMs += clock.monotonic() - startedAt
    await expire(tooOld)
    if (latest.length > count * SORT_FACTOR) await applyCount()
    cursor = page.cursor
  } while (cursor !== null && isActive())
  if (latest.length > count) await applyCount()
  return idleMs
}

/** Applies the limits of all live workers once. The first heartbeat of a `local` worker may not be stored yet. */
export async function sweepAllTypes(context: SweepContext, local: readonly Publisher[]): Promise<void> {
  const { workers, nowMs } = await readPublishers(context.backend)
  for (const rule of agreedRules(rulesOf([...workers.filter(isLive), ...local]), workers))
    await sweep(context, rule, nowMs, () => true)
}

/** For `runUntilEmpty`, whose worker may not live until its first periodic sweep. Each rule has a time limit. */
export async function sweepBriefly(context: SweepContext, worker: Publisher, isActive: () => boolean): Promise<void> {
  const rules = rulesOf([worker])
  if (rules.size === 0) return
  const { workers, nowMs } = await readPublishers(context.backend)
  for (const rule of agreedRules(rules, workers)) {
    const endsAt = context.clock.monotonic() + BRIEF_SWEEP_MS
    if (isActive()) await sweep(context, rule, nowMs, () => isActive() && context.clock.monotonic() < endsAt)
  }
}

/** The periodic sweep of one worker. Workers with the same rules share a lock, so that only one of them sweeps. */
export class TypeRetention {
  readonly #rules: ReadonlyMap<string, Rule>
  #restsUntil = 0

  constructor(
    private readonly context: SweepContext,
    published: Publisher,
  ) {
    this.#rules = rulesOf([published])
  }

  get hasRules(): boolean {
    return this.#rules.size > 0
  }

  async run(isActive: () => boolean): Promise<void> {
    const { backend, clock } = this.context
    if (clock.monotonic() < this.#restsUntil) return
    const { workers, nowMs } = await readPublishers(backend)
    let idleMs = 0
    for (const rule of agreedRules(this.#rules, workers))
      if (isActive()) idleMs += await sweep(this.context, rule, nowMs, isActive)
    this.#restsUntil = clock.monotonic() + idleMs * REST_FACTOR
  }
}
