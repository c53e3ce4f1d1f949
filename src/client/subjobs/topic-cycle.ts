/**
 * Finds the cycle in which a topic job waits, through other sub-jobs, for a job in its own topic. A suspended job blocks
 * its partition, so that sub-job may never start.
 */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { invalidArgument } from '../../core/errors.ts'
import { isTerminal, type JobId } from '../../core/job.ts'
import type { Warn } from '../../core/telemetry.ts'
import { triggerId } from '../../core/trigger.ts'
import { parseGroupTrigger } from '../../steps/sub-jobs.ts'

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
