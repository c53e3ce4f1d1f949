/**
 * Reads the data that an explanation needs besides the job. If the store cannot answer one of these reads, the
 * explanation omits that detail and does not fail.
 */
import type { BackendActor } from '../actors/kernel/backend-actor.ts'
import type { KeyUsage, QueuePolicy, StoredJob, Topic } from '../backends/protocol/index.ts'
import { NO_LIMITS } from '../backends/shared/limits.ts'
import { type AttemptRecord, isTerminal, type JobId, type JobRelative } from '../core/job.ts'
import { originOf } from '../core/origin.ts'
import { onceIdOf } from '../core/replay-id.ts'
import { partitionsBefore } from '../partitions/partition.ts'
import { infosOf, seenWorkers } from '../worker/worker-list.ts'
import type { ExplainContext, Head } from './blockers.ts'
import { type Runs, runningSteps, stepStatus } from './step-status.ts'
import { readHeads } from './step-summaries.ts'

/** The queue position is counted up to this limit. */
const QUEUE_POSITION_MAX = 1_000
/** How many running jobs of the queue are searched for those with the same concurrency key. */
const RUNNING_MAX = 500

export async function contextOf(
  job: StoredJob,
  attempts: readonly AttemptRecord[],
  backend: BackendActor,
): Promise<ExplainContext> {
  const { nowMs } = await backend.ask('store.health', {})
  const { openParents = [], children } = job
  const parents = openParents.length === 0 ? null : await orNull(statesOf(openParents, backend))
  const replay = job.state === 'dlq' ? (await orNull(statesOf([onceIdOf(job)], backend)))?.[0] : undefined
  const previous = job.followUpOf === undefined ? undefined : (await orNull(statesOf([job.followUpOf], backend)))?.[0]
  const relatives = {
    ...(previous?.state != null && { previousState: previous.state }),
    ...(replay?.state != null && { replayedAs: replay }),
    ...(parents !== null && { parents }),
    hasParents: originOf(job.metadata)?.parents !== undefined,
    ...(children !== undefined && { children: children.count }),
  }
  const blank = { nowMs, workers: null, isPaused: null, ahead: null, limits: null, ...relatives }
  if (isTerminal(job.state)) return { ...blank, ...(await stepsOf(job, backend, { running: [], attempts })) }
  const [seen, policy, position, head] = await Promise.all([
    orNull(seenWorkers(backend)),
    orNull(policyOf(job, backend)),
    job.state === 'queued' ? orNull(positionOf(job, backend)) : null,
    job.partition === null ? null : orNull(headBefore(job, job.partition, backend)),
  ])
  const owner = seen?.workers.find(({ id }) => id === job.workerId)
  const steps = await stepsOf(job, backend, { running: runningSteps(job, owner, seen?.nowMs ?? nowMs), attempts })
  return {
    ...blank,
    workers: seen && infosOf(seen),
    ahead: position,
    ...policy,
    ...(head !== null && { head }),
    ...steps,
  }
}

async function stepsOf(job: StoredJob, backend: BackendActor, runs: Runs): Promise<Pick<ExplainContext, 'steps'>> {
  if (!backend.backend.capabilities.steps) return {}
  const steps = await orNull(readHeads(job, backend).then((heads) => stepStatus(job, heads, runs)))
  return steps === null ? {} : { steps }
}

/** Resolves to null if the read fails. */
const orNull = <T>(work: Promise<T>): Promise<T | null> => work.catch(() => null)

async function statesOf(ids: readonly JobId[], backend: BackendActor): Promise<readonly JobRelative[]> {
  const { states } = await backend.ask('job.states', { ids })
  return ids.map((id, index) => ({ id, state: states[index] ?? null }))
}

type PolicyContext = Pick<ExplainContext, 'isPaused' | 'pause' | 'limits' | 'key'>

async function policyOf(job: StoredJob, backend: BackendActor): Promise<PolicyContext> {
  const { queue, concurrencyKey } = job
  const [{ policies }, key] = await Promise.all([
    backend.ask('queue.policy', { changes: [] }),
    orNull(keyUsageOf(job, backend)),
  ])
  const policy: QueuePolicy = policies.find((each) => each.queue === queue) ?? { queue, paused: false, ...NO_LIMITS }
  const { paused: isPaused, pause, maxInFlight, rate, ratePerKey = null } = policy
  const maxPerKey = key?.override?.maxInFlight ?? policy.maxPerKey
  const state = {
    isPaused,
    ...(pause !== undefined && { pause }),
    ...(key !== null && { key: { ...key, rate: key.override?.rate ?? ratePerKey } }),
  }
  if (maxInFlight === null && rate === null && maxPerKey === null) return { ...state, limits: null }
  const { usage } = await backend.ask('queue.policy', { changes: [], usage: [queue] })
  const { inFlight = null, tokens = null } = usage[0] ?? {}
  // With an empty bucket, the next token arrives within this time.
  const throttledInMs = rate !== null && tokens !== null && tokens < 1 ? Math.ceil(rate.perMs / rate.limit) : null
  const isKeyed = maxPerKey !== null && concurrencyKey !== null
  const holders = isKeyed ? await holdersOf(queue, concurrencyKey, backend) : null
  const keyLimit = { concurrencyKey, maxPerKey, keyInFlight: key?.running ?? holders?.length ?? null, holders }
  return { ...state, limits: { maxInFlight, inFlight, rate, throttledInMs, ...keyLimit } }
}

/** Returns null if no key setting can block the job. Topics have no settings per key. */
async function keyUsageOf(job: StoredJob, backend: BackendActor): Promise<KeyUsage | null> {
  const { queue, concurrencyKey, partition, state } = job
  if (concurrencyKey === null || partition !== null || state === 'running' || state === 'waiting') return null
  const { keys } = await backend.ask('key.list', { queue, keys: [concurrencyKey], limit: 1, cursor: null })
  return keys[0] ?? null
}

/**
 * Returns the job that blocks this one, or null if this job is the head. The blocker is the head of the same partition
 * or, during a resize, the head of an old partition that must drain first.
 */
async function headBefore({ id, queue }: StoredJob, partition: number, backend: BackendActor): Promise<Head | null> {
  const { topics } = await backend.ask('topic.describe', { changes: [], lines: [queue] })
  const topic = topics.find((each) => each.topic === queue)
  const lines = topic?.lines ?? []
  const own = lines.find((line) => line.partition === partition && line.head.id === id) ?? null
  const before = topic === undefined || own?.isOld === true ? [] : oldPartitions(topic, partition)
  const others = lines.filter((line) => (line.isOld ? before.includes(line.partition) : line.partition === partition))
  const first = others.find(({ head }) => head.id !== id)
  if (first === undefined) return null
  return (await backend.ask('job.get', { ids: [first.head.id] })).jobs[0] ?? null
}

const oldPartitions = ({ partitions: count, partitionsBefore: before }: Topic, partition: number): readonly number[] =>
  before === null ? [] : partitionsBefore(partition, { before, count })

async function holdersOf(queue: string, key: string, backend: BackendActor): Promise<readonly string[]> {
  const query = { queue, states: ['running'], type: null, limit: RUNNING_MAX, cursor: null } as const
  const { jobs } = await backend.ask('job.list', query)
  return jobs.filter(({ concurrencyKey }) => concurrencyKey === key).map(({ id }) => id)
}

async function positionOf({ id }: StoredJob, backend: BackendActor): Promise<ExplainContext['ahead']> {
  const { ahead: position } = await backend.ask('job.position', { ids: [id], limit: QUEUE_POSITION_MAX })
  const count = position[0] ?? null
  return count === null ? null : { count, max: QUEUE_POSITION_MAX }
}
