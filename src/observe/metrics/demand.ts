/**
 * Computes `holdfast_queue_demand`: the running jobs of each queue, plus the jobs and ticks that could start now.
 *
 * Every read is bounded. Work that a read cannot see makes the demand at least 1. The worker that an autoscaler then
 * starts promotes due jobs and sets blocked ones aside, which makes that work visible.
 */

import { findUnfinishedJobs, isKeyTaken } from '../../actors/features/schedules/unfinished-runs.ts'
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { WITHOUT_VALUES } from '../../actors/kernel/job-reads.ts'
import type { QueueLimits, QueuePolicy, QueueStats, Reply, StoredSchedule } from '../../backends/protocol/index.ts'
import { dueCount } from '../../backends/shared/due-counts.ts'
import { NO_LIMITS } from '../../backends/shared/limits.ts'
import { EVENTS_QUEUE } from '../../core/event-names.ts'
import { LIMITS } from '../../core/options/config.ts'
import { batchesOf } from '../../core/values/chunks.ts'
import type { PartitionInfo, TopicInfo } from '../../definitions/topic.ts'
import { partitionsBefore } from '../../partitions/partition.ts'
import { isDue } from '../../rules/schedules/evaluate.ts'
import { readRecord, type Schedule } from '../../rules/schedules/schedule.ts'

/**
 * A worker takes each token at once, so a scrape rarely sees one. A token that is this near keeps the worker. A start
 * under a limit per minute counts slightly longer than that minute.
 */
const NEXT_TOKEN_MS = 61_000
const CONCURRENT_READS = 10

/** What a scrape has read for the gauge of blocked keys. */
export interface KeyReading {
  readonly policies: readonly QueuePolicy[]
  /** The first page of keys of some queues, with its `demand`. */
  readonly pages: ReadonlyMap<string, Reply<'key.list'>>
  /** The paused keys of some queues, which may lie beyond that page. */
  readonly pausedKeys: ReadonlyMap<string, Reply<'key.list'>['keys']>
}

/** What the scrape has read already. */
export interface DemandInput {
  /** Null if that read has failed. */
  readonly keys: KeyReading | null
  readonly queues: readonly QueueStats[]
  readonly topics: readonly TopicInfo[]
  readonly hasLiveWorker: boolean
}

type RateUsage = Reply<'queue.demand'>['rates'][number]

const readyCount = (stats: QueueStats): number => stats.counts.queued + dueCount(stats)

export async function readQueueDemand(
  backend: BackendActor,
  { queues, topics, keys, hasLiveWorker }: DemandInput,
): Promise<ReadonlyMap<string, number>> {
  const [{ policies }, { ticks, hasMoreTicks, nowMs }] = await Promise.all([
    keys ?? backend.ask('queue.policy', { changes: [] }),
    readDueTicks(backend),
  ])
  const statsOf = new Map(queues.map((stats) => [stats.queue, stats]))
  const policyOf = new Map(policies.map((policy) => [policy.queue, policy]))
  const isOpen = (queue: string): boolean => policyOf.get(queue)?.paused !== true
  const withReadyJobs = queues.filter((stats) => readyCount(stats) > 0).map(({ queue }) => queue)
  const withWork = [...new Set([...withReadyJobs, ...ticks.keys()])].filter(isOpen)
  const rateLimited = withWork.filter((queue) => policyOf.get(queue)?.rate)
  const { rates, keyedQueues, handoffs } = await backend.ask('queue.demand', { queues: withWork, rateLimited })

  async function countRunnable(stats: QueueStats | undefined, { maxPerKey, ratePerKey }: QueueLimits): Promise<number> {
    if (stats === undefined) return 0
    const topic = topics.find((each) => each.topic === stats.queue)
    if (topic !== undefined) return countReadyHeads(backend, topic, stats, nowMs)
    const isKeyed = (maxPerKey ?? ratePerKey ?? null) !== null || keyedQueues.includes(stats.queue)
    if (!isKeyed) return readyCount(stats)
    const query = { queue: stats.queue, keys: null, limit: LIMITS.listLimit, cursor: null, withDemand: true } as const
    return countByKey(stats, keys?.pages.get(stats.queue) ?? (await backend.ask('key.list', query)))
  }

  // A job with an expired lease is still `running`. The series of `default` shows that the gauge could be read.
  const demand = new Map([['default', 0], ...queues.map(({ queue, counts }) => [queue, counts.running] as const)])
  await forEach(withWork, async (queue) => {
    const limits = policyOf.get(queue) ?? NO_LIMITS
    const running = demand.get(queue) ?? 0
    const runnable = (await countRunnable(statsOf.get(queue), limits)) + (ticks.get(queue) ?? 0)
    const rate = rates.find((each) => each.queue === queue)
    demand.set(queue, running + Math.min(runnable, queueAllowance(limits, running, rate)))
  })

  // Any worker fires all schedules and finishes all handoffs, so work of an unknown queue needs only one.
  const needsAnyWorker = !hasLiveWorker && (hasMoreTicks || handoffs.includes(null) || handoffs.includes(EVENTS_QUEUE))
  const needWorker = [...ticks.keys(), ...(needsAnyWorker ? demand.keys() : [])].filter(isOpen)
  for (const queue of [...needWorker, ...handoffs]) if (queue !== null) demand.set(queue, demand.get(queue) || 1)
  return demand
}

async function forEach<T>(items: readonly T[], read: (item: T) => Promise<void>): Promise<void> {
  for (const batch of batchesOf(items, CONCURRENT_READS)) await Promise.all(batch.map(read))
}

function queueAllowance({ maxInFlight }: QueueLimits, running: number, rate?: RateUsage): number {
  const tokens = rate?.tokens ?? Infinity
  const keepsWorker = running === 0 && (rate?.nextStartInMs ?? 0) <= NEXT_TOKEN_MS
  return Math.min(Math.max(0, (maxInFlight ?? Infinity) - running), Math.max(tokens, keepsWorker ? 1 : 0))
}

function countByKey(stats: QueueStats, { keys, cursor, isPartial, demand }: Reply<'key.list'>): number {
  const { counts } = stats
  const { startable = 0, keyless = 0 } = demand ?? {}
  const waiting = keys.reduce((sum, key) => sum + key.waiting, 0)
  const hasUnseenKeys = isPartial || cursor !== null
  // If the examined jobs can all start, the rest is taken to be like them.
  const isUnblocked = startable === waiting && waiting + keyless > 0
  const runnable = isUnblocked ? counts.queued : startable + keyless
  const isTokenNear = keys.some(
    (key) => key.waiting > 0 && key.blockedBy === 'rate' && (key.blockedForMs ?? 0) <= NEXT_TOKEN_MS,
  )
  // Stores index a job by its key only after they have promoted it.
  const needsWorker = counts.running === 0 && (hasUnseenKeys || isTokenNear || dueCount(stats) > 0)
  return Math.max(runnable, needsWorker ? 1 : 0)
}

async function countReadyHeads(
  backend: BackendActor,
  topic: TopicInfo,
  stats: QueueStats,
  nowMs: number,
): Promise<number> {
  const heads = (await openPartitions(backend, topic)).flatMap(({ head }) => head ?? [])
  // A transaction that commits after a repartition leaves jobs that only a worker assigns to a partition.
  if (heads.length === 0) return Math.min(1, readyCount(stats))
  const queued = heads.filter(({ state }) => state === 'queued').length
  const ids = heads.filter(({ state }) => state === 'scheduled' || state === 'retry_wait').map(({ id }) => id)
  if (ids.length === 0 || dueCount(stats) === 0) return queued
  const { jobs } = await backend.ask('job.get', { ids, ...WITHOUT_VALUES })
  return queued + jobs.filter((job) => job !== null && job.runAt <= nowMs).length
}

/** After a repartition, a new partition waits for the old ones that had its keys. */
async function openPartitions(
  backend: BackendActor,
  { topic, partitions, draining }: TopicInfo,
): Promise<readonly PartitionInfo[]> {
  if (draining.length === 0) return partitions
  const { topics } = await backend.ask('topic.describe', { changes: [], backlogs: [] })
  const before = topics.find((each) => each.topic === topic)?.partitionsBefore ?? null
  if (before === null) return partitions
  const undrained = new Set(draining.map(({ partition }) => partition))
  const isOpen = ({ partition }: PartitionInfo): boolean =>
    !partitionsBefore(partition, { before, count: partitions.length }).some((old) => undrained.has(old))
  return [...draining, ...partitions.filter(isOpen)]
}

interface DueTicks {
  /** The number of due schedules by queue. */
  readonly ticks: ReadonlyMap<string, number>
  readonly hasMoreTicks: boolean
  readonly nowMs: number
}

async function readDueTicks(backend: BackendActor): Promise<DueTicks> {
  const limit = LIMITS.listLimit
  const { schedules, nowMs } = await backend.ask('schedule.list', { due: true, after: null, limit })
  const readable = schedules.flatMap(unlessUnreadable)
  const ticks = new Map<string, number>()
  await forEach(readable, async (schedule) => {
    if (!isDue(schedule, nowMs) || (await waitsForPreviousRun(backend, schedule))) return
    const { queue } = schedule.plan.job
    ticks.set(queue, (ticks.get(queue) ?? 0) + 1)
  })
  return { ticks, hasMoreTicks: schedules.length === limit || readable.length < schedules.length, nowMs }
}

/** A worker of a later release may be able to fire the schedule. */
function unlessUnreadable(stored: StoredSchedule): readonly Schedule[] {
  try {
    return [readRecord(stored)]
  } catch {
    return []
  }
}

const waitsForPreviousRun = async (backend: BackendActor, { plan, progress }: Schedule): Promise<boolean> =>
  plan.overlap === 'queue' &&
  ((await findUnfinishedJobs(backend, progress.running)).length > 0 || isKeyTaken(backend, plan.job))
