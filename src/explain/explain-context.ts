/** Gathers what an explanation needs beside the job. What a store refuses or cannot tell is left out: an explanation says less, and never fails for it. */
import type { BackendActor } from '../actors/kernel/backend-actor.ts'
import type { StoredJob, Topic } from '../backends/protocol/index.ts'
import { type AttemptRecord, isTerminal, type JobId, type JobRelative } from '../core/job.ts'
import { originOf } from '../core/origin.ts'
import { onceIdOf } from '../core/replay-id.ts'
import { partitionsBefore } from '../partitions/partition.ts'
import { infosOf, seenWorkers } from '../worker/worker-list.ts'
import type { ExplainContext, Head } from './blockers.ts'
import { type Runs, runningSteps, stepStanding } from './step-status.ts'
import { readHeads } from './step-summaries.ts'

/** Jobs ahead are counted up to this. */
const AHEAD_MAX = 1_000
/** Running jobs of the queue that are looked at for those of one key. */
const RUNNING_MAX = 500

export async function contextOf(
  job: StoredJob,
  attempts: readonly AttemptRecord[],
  backend: BackendActor,
): Promise<ExplainContext> {
  const { nowMs } = await backend.ask('store.health', {})
  const { openParents = [], children } = job
  const parents = openParents.length === 0 ? null : await known(standingOf(openParents, backend))
  const replay = job.state === 'dlq' ? (await known(standingOf([onceIdOf(job)], backend)))?.[0] : undefined
  const relatives = {
    ...(replay?.state != null && { replayedAs: replay }),
    ...(parents !== null && { parents }),
    hasParents: originOf(job.metadata)?.parents !== undefined,
    ...(children !== undefined && { children: children.count }),
  }
  const blank = { nowMs, workers: null, isPaused: null, ahead: null, limits: null, ...relatives }
  if (isTerminal(job.state)) return { ...blank, ...(await stepsOf(job, backend, { running: [], attempts })) }
  const [seen, policy, ahead, head] = await Promise.all([
    known(seenWorkers(backend)),
    known(policyOf(job, backend)),
    job.state === 'queued' ? known(aheadOf(job, backend)) : null,
    job.partition === null ? null : known(headBefore(job, job.partition, backend)),
  ])
  const owner = seen?.workers.find(({ id }) => id === job.workerId)
  const steps = await stepsOf(job, backend, { running: runningSteps(job, owner, seen?.nowMs ?? nowMs), attempts })
  return { ...blank, workers: seen && infosOf(seen), ahead, ...policy, ...(head !== null && { head }), ...steps }
}

async function stepsOf(job: StoredJob, backend: BackendActor, runs: Runs): Promise<Pick<ExplainContext, 'steps'>> {
  if (!backend.backend.capabilities.steps) return {}
  const steps = await known(readHeads(job, backend).then((heads) => stepStanding(job, heads, runs)))
  return steps === null ? {} : { steps }
}

/** null: the store did not say. */
const known = <T>(work: Promise<T>): Promise<T | null> => work.catch(() => null)

async function standingOf(ids: readonly JobId[], backend: BackendActor): Promise<readonly JobRelative[]> {
  const { states } = await backend.ask('job.states', { ids })
  return ids.map((id, index) => ({ id, state: states[index] ?? null }))
}

async function policyOf(
  job: StoredJob,
  backend: BackendActor,
): Promise<Pick<ExplainContext, 'isPaused' | 'pause' | 'limits'>> {
  const { queue, concurrencyKey } = job
  const { policies } = await backend.ask('queue.policy', { changes: [] })
  const policy = policies.find((each) => each.queue === queue)
  if (policy === undefined) return { isPaused: false, limits: null }
  const { paused: isPaused, pause, maxInFlight, rate, maxPerKey } = policy
  const standing = { isPaused, ...(pause !== undefined && { pause }) }
  if (maxInFlight === null && rate === null && maxPerKey === null) return { ...standing, limits: null }
  const { usage } = await backend.ask('queue.policy', { changes: [], usage: [queue] })
  const { inFlight = null, tokens = null } = usage[0] ?? {}
  // A token comes within this time when there is none.
  const throttledInMs = rate !== null && tokens !== null && tokens < 1 ? Math.ceil(rate.perMs / rate.limit) : null
  const isKeyed = maxPerKey !== null && concurrencyKey !== null
  const holders = isKeyed ? await holdersOf(queue, concurrencyKey, backend) : null
  const key = { concurrencyKey, maxPerKey, keyInFlight: holders?.length ?? null, holders }
  return { ...standing, limits: { maxInFlight, inFlight, rate, throttledInMs, ...key } }
}

/** The head of its partition, or of one from before a change of their number that has to be empty first; null: it is the head. */
async function headBefore({ id, queue }: StoredJob, partition: number, backend: BackendActor): Promise<Head | null> {
  const { topics } = await backend.ask('topic.describe', { changes: [], lines: [queue] })
  const topic = topics.find((each) => each.topic === queue)
  const lines = topic?.lines ?? []
  const own = lines.find((line) => line.partition === partition && line.head.id === id) ?? null
  const before = topic === undefined || own?.isOld === true ? [] : oldOnes(topic, partition)
  const others = lines.filter((line) => (line.isOld ? before.includes(line.partition) : line.partition === partition))
  const first = others.find(({ head }) => head.id !== id)
  if (first === undefined) return null
  return (await backend.ask('job.get', { ids: [first.head.id] })).jobs[0] ?? null
}

const oldOnes = ({ partitions: count, partitionsBefore: before }: Topic, partition: number): readonly number[] =>
  before === null ? [] : partitionsBefore(partition, { before, count })

async function holdersOf(queue: string, key: string, backend: BackendActor): Promise<readonly string[]> {
  const query = { queue, states: ['running'], type: null, limit: RUNNING_MAX, cursor: null } as const
  const { jobs } = await backend.ask('job.list', query)
  return jobs.filter(({ concurrencyKey }) => concurrencyKey === key).map(({ id }) => id)
}

async function aheadOf({ id }: StoredJob, backend: BackendActor): Promise<ExplainContext['ahead']> {
  const { ahead } = await backend.ask('job.position', { ids: [id], limit: AHEAD_MAX })
  const count = ahead[0] ?? null
  return count === null ? null : { count, max: AHEAD_MAX }
}
