/**
 * Applies the retention limits of job definitions that an ack cannot apply: counts, and the age of dead letters that no
 * attempt has produced. A sweep lists the finished jobs of a type and expires the surplus, which maintenance deletes.
 */
import type { Heartbeat, QueueType, Reply, StoredJob } from '../../backends/protocol/index.ts'
import type { Clock } from '../../core/clock.ts'
import type { RetentionLimits } from '../../core/job.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import { originOf } from '../../core/origin.ts'
import { RETENTION_MIN_MS } from '../../definitions/job-retention.ts'
import { SCHEDULED_JOB_MIN_MS } from '../../definitions/retention.ts'
import type { BackendActor } from '../kernel/backend-actor.ts'
import { listWorkers } from '../kernel/store-reads.ts'

type Publisher = Pick<Heartbeat, 'queues' | 'definitions'>

interface Rule extends QueueType, RetentionLimits {
  readonly state: 'completed' | 'dlq'
}

interface SweepContext {
  readonly backend: BackendActor
  readonly clock: Clock
}

const PAGE = { limit: 500, timeLimitMs: 200 } as const
/** Stores have no index by type. A sweep rests this many times as long as it has spent reading the jobs that remain. */
const REST_FACTOR = 50
const BRIEF_SWEEP_MS = 1_000

/** Returns the rules by a key that identifies their jobs. If workers disagree, the last one wins. */
function rulesOf(workers: readonly Publisher[]): ReadonlyMap<string, Rule> {
  const rules: Rule[] = []
  for (const { queues, definitions = [] } of workers)
    for (const { type, queue: onlyQueue, retention: { completed, dead } = {} } of definitions)
      for (const queue of queues.filter((each) => each === (onlyQueue ?? each))) {
        if (completed?.count !== undefined) rules.push({ queue, type, state: 'completed', count: completed.count })
        if (dead?.count !== undefined || dead?.ageMs != null) rules.push({ queue, type, state: 'dlq', ...dead })
      }
  return new Map(rules.map((rule) => [`${rule.state}/${rule.queue}/${rule.type}`, rule]))
}

/** `rank` is the number of newer jobs. */
function isSurplus({ finishedAt, metadata }: StoredJob, rank: number, rule: Rule, nowMs: number): boolean {
  const ageMs = nowMs - (finishedAt ?? nowMs)
  if (ageMs < (originOf(metadata)?.schedule === undefined ? RETENTION_MIN_MS : SCHEDULED_JOB_MIN_MS)) return false
  return rank >= (rule.count ?? Infinity) || ageMs >= (rule.ageMs ?? Infinity)
}

/** Returns the time that was spent on pages without a surplus job. `nowMs` is the store's time. */
async function sweep(
  { backend, clock }: SweepContext,
  rule: Rule,
  nowMs: number,
  isActive: () => boolean,
): Promise<number> {
  const { queue, type, state } = rule
  let [rank, idleMs] = [0, 0]
  let cursor: string | null = null
  do {
    const startedAt = clock.monotonic()
    const page: Reply<'job.list'> = await backend.ask('job.list', { ...PAGE, queue, type, states: [state], cursor })
    const ids = page.jobs.filter((job, index) => isSurplus(job, rank + index, rule, nowMs)).map(({ id }) => id)
    if (ids.length > 0) await backend.ask('job.expire', { ids, state })
    else idleMs += clock.monotonic() - startedAt
    rank += page.jobs.length
    cursor = page.cursor
  } while (cursor !== null && isActive())
  return idleMs
}

/** Lists the live workers, oldest first. */
async function liveWorkers(backend: BackendActor): Promise<Reply<'worker.list'>> {
  const { workers, nowMs } = await listWorkers(backend, DEFAULTS.workerForgetMs)
  const live = workers.filter(({ heartbeatAgoMs, isStopping }) => heartbeatAgoMs < DEFAULTS.workerLiveMs && !isStopping)
  return { nowMs, workers: live.toSorted((a, b) => b.upMs + b.heartbeatAgoMs - a.upMs - a.heartbeatAgoMs) }
}

/** Applies the limits of all live workers once. The first heartbeat of a `local` worker may not be stored yet. */
export async function sweepAllTypes(context: SweepContext, local: readonly Publisher[]): Promise<void> {
  const { workers, nowMs } = await liveWorkers(context.backend)
  for (const rule of rulesOf([...workers, ...local]).values()) await sweep(context, rule, nowMs, () => true)
}

/** For `runUntilEmpty`, whose worker may not live until its first periodic sweep. Each rule has a time limit. */
export async function sweepBriefly(context: SweepContext, worker: Publisher): Promise<void> {
  const rules = rulesOf([worker])
  if (rules.size === 0) return
  const { nowMs } = await liveWorkers(context.backend)
  for (const rule of rules.values()) {
    const endsAt = context.clock.monotonic() + BRIEF_SWEEP_MS
    await sweep(context, rule, nowMs, () => context.clock.monotonic() < endsAt)
  }
}

/** The periodic sweep of one worker. Only the oldest worker with a rule applies it, so a fleet scans each type once. */
export class TypeRetention {
  readonly #rules: ReadonlyMap<string, Rule>
  #restsUntil = 0

  constructor(
    private readonly context: SweepContext,
    private readonly workerId: string,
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
    const { workers, nowMs } = await liveWorkers(backend)
    const position = workers.findIndex(({ id }) => id === this.workerId)
    const ofOlderWorkers = rulesOf(position === -1 ? workers : workers.slice(0, position))
    let idleMs = 0
    for (const [key, rule] of this.#rules)
      if (!ofOlderWorkers.has(key) && isActive()) idleMs += await sweep(this.context, rule, nowMs, isActive)
    this.#restsUntil = clock.monotonic() + idleMs * REST_FACTOR
  }
}
