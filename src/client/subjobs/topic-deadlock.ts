/**
 * Finds deadlocks between topic jobs and their sub-jobs. A suspended caller waits for its sub-jobs and blocks its
 * partition, so a sub-job that is behind it, or behind a job that waits for it, never starts.
 */

import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { readStates } from '../../actors/kernel/store-reads.ts'
import type { PartitionBacklog, StoredJob } from '../../backends/protocol/index.ts'
import { invalidArgument } from '../../core/errors.ts'
import { isTerminal, type JobId } from '../../core/job.ts'
import type { Warn } from '../../core/telemetry.ts'
import { triggerId } from '../../core/trigger.ts'
import { type Group, parseGroupTrigger, subJobIds } from '../../steps/sub-jobs.ts'
import { eachWithTriggers } from '../dependencies/relatives.ts'

interface TopicCall {
  readonly caller: JobId
  readonly topic: string
  readonly isDetached: boolean
}

const SUB_JOB_TRIGGER_PREFIX = triggerId('subjob')

/**
 * Follows the callers upwards. Throws INVALID_ARGUMENT if one is in the topic. If a call in between is detached, this
 * only logs a warning, because a handler need not await such a call. Returns true if there is no such cycle, but a
 * caller blocks a partition of another topic.
 */
export async function rejectTopicCycle(call: TopicCall, backend: BackendActor, warn: Warn): Promise<boolean> {
  const { topic } = call
  let { caller: id, isDetached } = call
  let blocksOtherTopic = false
  for (;;) {
    const [job = null] = (await backend.ask('job.get', { ids: [id], childrenAfter: SUB_JOB_TRIGGER_PREFIX })).jobs
    if (job === null || isTerminal(job.state)) return blocksOtherTopic
    if (job.queue === topic) break
    blocksOtherTopic ||= job.partition !== null
    const trigger = job.children?.ids.find((child) => child.startsWith(SUB_JOB_TRIGGER_PREFIX))
    if (trigger === undefined) return blocksOtherTopic
    const group = parseGroupTrigger(trigger)
    id = group.caller
    isDetached ||= group.isDetached
  }
  const cycle = `the job ${id} has invoked this job, directly or through other sub-jobs, and blocks its partition of '${topic}' while it waits`
  const fix = 'Invoke the job in another topic or queue, or use ctx.enqueue'
  if (!isDetached) throw invalidArgument('topic', `${cycle}. ${fix}`, { jobId: id })
  warn(
    { code: 'TOPIC_CYCLE', job_id: call.caller, queue: topic },
    `${cycle}. The sub-job may never start if every detached call in between is awaited. ${fix}`,
  )
  return false
}

/**
 * Checks topics whose jobs invoke each other. It runs after each enqueue, so the call that closes a cycle sees all of it.
 * Only warns, because a handler may race its call against a timeout, or may not await a detached call.
 */
export async function warnOfTopicDeadlock(group: Group, backend: BackendActor, warn: Warn): Promise<void> {
  const backlogsByTopic = new Map<string, readonly PartitionBacklog[]>()
  const headsBefore = async ({ id, queue, partition }: StoredJob): Promise<readonly JobId[]> => {
    if (partition === null) return []
    if (!backlogsByTopic.has(queue)) {
      const { topics } = await backend.ask('topic.describe', { changes: [], backlogs: [queue] })
      backlogsByTopic.set(queue, topics.find(({ topic }) => topic === queue)?.backlogs ?? [])
    }
    const backlogs = backlogsByTopic.get(queue) ?? []
    if (backlogs.some(({ isOld, head }) => isOld && head.id === id)) return []
    // After a repartition, the new partitions wait for all old ones.
    return backlogs.filter((each) => each.isOld || each.partition === partition).map(({ head }) => head.id)
  }
  const awaited = new Set(subJobIds(group))
  for (let visited = 0; !awaited.has(group.caller); ) {
    if (visited === awaited.size) return
    const states = await readStates([...awaited].slice(visited), backend)
    visited = awaited.size
    const unfinished = [...states].flatMap(([id, state]) => (state === null || isTerminal(state) ? [] : [id]))
    for await (const [job, triggers] of eachWithTriggers(unfinished, backend)) {
      const calls = triggers.filter((trigger) => trigger.startsWith(triggerId('caller'))).map(parseGroupTrigger)
      for (const id of [...(await headsBefore(job)), ...calls.flatMap((call) => subJobIds(call))]) awaited.add(id)
    }
  }
  warn(
    { code: 'TOPIC_DEADLOCK', job_id: group.caller, topics: [...backlogsByTopic.keys()] },
    'a sub-job is behind a topic job that in turn waits for its caller, so their partitions are blocked for as long as both wait. Cancel this job to end the deadlock, and invoke between topics in one direction only',
  )
}
