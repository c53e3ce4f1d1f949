/**
 * Finds a deadlock between topics or sequences whose jobs invoke each other. A caller waits for its sub-jobs, which wait
 * for the head of their partition or sequence. Each call checks after its enqueue, so the call that closes a cycle sees
 * all of it.
 */

import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { WITHOUT_VALUES } from '../../actors/kernel/job-reads.ts'
import { readStates } from '../../actors/kernel/store-reads.ts'
import type { StoredJob, Topic } from '../../backends/protocol/index.ts'
import { blockingHeads } from '../../backends/shared/blocking-heads.ts'
import { sequenceId } from '../../core/call-order.ts'
import { isTerminal, type JobId } from '../../core/job.ts'
import type { Warn } from '../../core/telemetry.ts'
import { triggerId } from '../../core/trigger.ts'
import { type Group, parseGroupTrigger, subJobIds } from '../../rules/steps/sub-jobs.ts'
import { eachWithTriggers } from '../dependencies/relatives.ts'

interface Deadlock {
  readonly hasSequences: boolean
  readonly topics: readonly string[]
}

async function unfinishedOf(ids: readonly JobId[], backend: BackendActor): Promise<readonly JobId[]> {
  return [...(await readStates(ids, backend))].flatMap(([id, state]) => (state === null || isTerminal(state) ? [] : id))
}

/** `followed` selects the calls that count as waiting. A handler need not await a detached call. */
export async function findDeadlock(
  group: Group,
  backend: BackendActor,
  followed: 'all' | 'attached',
): Promise<Deadlock | null> {
  const visitedTopics = new Map<string, Topic | undefined>()
  const visitedSequences = new Set<string>()
  const sequenceHead = async (job: StoredJob): Promise<readonly JobId[]> => {
    if (job.sequence === undefined || job.state !== 'waiting' || visitedSequences.has(sequenceId(job))) return []
    visitedSequences.add(sequenceId(job))
    return (await backend.ask('sequence.get', { queue: job.queue, key: job.sequence, limit: 1 })).ids
  }
  const headPositions = new Map<JobId, number | undefined>()
  // A partition number can mean the old or the new partition. No job of the new one is older than its head.
  const isInNewPartition = async (job: StoredJob, topic: Topic | undefined): Promise<boolean> => {
    const id = topic?.backlogs?.find(({ partition, isOld }) => partition === job.partition && !isOld)?.head.id
    if (id === undefined) return false
    if (!headPositions.has(id))
      headPositions.set(id, (await backend.ask('job.get', { ids: [id], ...WITHOUT_VALUES })).jobs[0]?.position)
    // A head that was just deleted proves nothing, and must not hide a cycle.
    return (headPositions.get(id) ?? 0) <= (job.position ?? 0)
  }
  const partitionHeads = async (job: StoredJob, partition: number): Promise<readonly JobId[]> => {
    const { id, queue } = job
    if (!visitedTopics.has(queue)) {
      const { topics } = await backend.ask('topic.describe', { changes: [], backlogs: [queue] })
      const topic = topics.find((each) => each.topic === queue)
      visitedTopics.set(queue, topic)
    }
    const topic = visitedTopics.get(queue)
    const heads = blockingHeads(id, partition, topic)
    return heads.length <= 1 || (await isInNewPartition(job, topic)) ? heads : heads.slice(0, 1)
  }
  // A breadth-first search over the jobs that the call waits for. Reaching the caller means that there is a cycle.
  const waiterOf = new Map<JobId, JobId | undefined>(subJobIds(group).map((id) => [id, undefined]))
  for (let visited = 0; !waiterOf.has(group.caller); ) {
    if (visited === waiterOf.size) return null
    const unfinished = await unfinishedOf([...waiterOf.keys()].slice(visited), backend)
    visited = waiterOf.size
    for await (const [job, triggers] of eachWithTriggers(unfinished, backend)) {
      const calls = triggers.filter((trigger) => trigger.startsWith(triggerId('caller'))).map(parseGroupTrigger)
      const heads = await (job.partition === null ? sequenceHead(job) : partitionHeads(job, job.partition))
      const subJobs = calls.flatMap((call) => (call.isDetached && followed === 'attached' ? [] : subJobIds(call)))
      for (const id of [...heads, ...subJobs]) if (!waiterOf.has(id)) waiterOf.set(id, job.id)
    }
  }
  const cycle: JobId[] = []
  for (let id = waiterOf.get(group.caller); id !== undefined; id = waiterOf.get(id)) cycle.push(id)
  // The reads are not atomic. If one of these jobs has finished since, their waits may never have overlapped.
  if ((await unfinishedOf(cycle, backend)).length < cycle.length) return findDeadlock(group, backend, followed)
  return { hasSequences: visitedSequences.size > 0, topics: [...visitedTopics.keys()] }
}

/** Only warns, because a handler may race its call against a timeout, or may not await a detached call. */
export function warnOfInvokeDeadlock(group: Group, { hasSequences, topics }: Deadlock, warn: Warn): void {
  if (hasSequences)
    warn(
      { code: 'SEQUENCE_DEADLOCK', job_id: group.caller },
      'a sub-job is behind a job that in turn waits for its caller, so their sequences are blocked for as long as both wait. Cancel this job to end the deadlock, and use ctx.enqueue in one direction',
    )
  else
    warn(
      { code: 'TOPIC_DEADLOCK', job_id: group.caller, topics },
      'a sub-job is behind a topic job that in turn waits for its caller, so their partitions are blocked for as long as both wait. Cancel this job to end the deadlock, and invoke between topics in one direction only',
    )
}
