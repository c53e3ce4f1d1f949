/**
 * Finds the cycle in which a job waits, directly or through other sub-jobs, for a job in its own topic or sequence. A
 * suspended job blocks its partition or sequence, so that sub-job may never start.
 */

import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { WITHOUT_VALUES } from '../../actors/kernel/job-reads.ts'
import type { StoredJob } from '../../backends/protocol/index.ts'
import { invalidArgument } from '../../core/errors.ts'
import { isTerminal, type JobId } from '../../core/job.ts'
import { askCycleError } from '../../core/steps/ask.ts'
import type { Warn } from '../../core/telemetry.ts'
import { triggerId } from '../../core/trigger.ts'
import { parseGroupTrigger } from '../../rules/steps/sub-jobs.ts'

interface OrderedCall {
  readonly caller: JobId
  readonly queue: string
  /** The sequence keys of the sub-jobs. Empty if the queue is a topic. */
  readonly sequences: ReadonlySet<string | undefined>
  readonly isDetached: boolean
  readonly isAsk: boolean
}

const SUB_JOB_TRIGGER_PREFIX = triggerId('subjob')

/**
 * Follows the callers upwards. Throws INVALID_ARGUMENT if one blocks the sub-jobs. If a call in between is detached,
 * this only logs a warning, because a handler need not await such a call. Returns true if there is no such cycle, but
 * a caller blocks another topic or sequence. For `ctx.ask`, the error is ASK_CYCLE, and `findDeadlock` checks a cycle
 * with a detached call.
 */
export async function rejectInvokeCycle(call: OrderedCall, backend: BackendActor, warn: Warn): Promise<boolean> {
  const { queue, sequences } = call
  let { caller: id, isDetached } = call
  let blocksOtherJobs = false
  for (;;) {
    const [job = null] = (
      await backend.ask('job.get', { ids: [id], ...WITHOUT_VALUES, childrenAfter: SUB_JOB_TRIGGER_PREFIX })
    ).jobs
    if (job === null || isTerminal(job.state)) return blocksOtherJobs
    if (job.queue === queue && (sequences.size === 0 || sequences.has(job.sequence))) {
      if (call.isAsk && !isDetached) throw askCycleError(job.type)
      if (call.isAsk) return true
      reportCycle(job, { ...call, isDetached }, warn)
      return false
    }
    blocksOtherJobs ||= job.partition !== null || job.sequence !== undefined
    // A sub-job has a trigger among its children, whose id names its caller. The topmost job has none.
    const trigger = job.children?.ids.find((child) => child.startsWith(SUB_JOB_TRIGGER_PREFIX))
    if (trigger === undefined) return blocksOtherJobs
    const group = parseGroupTrigger(trigger)
    id = group.caller
    isDetached ||= group.isDetached
  }
}

function reportCycle({ id, sequence }: StoredJob, { caller, queue, isDetached }: OrderedCall, warn: Warn): void {
  const { option, code, blocked } =
    sequence === undefined
      ? { option: 'topic', code: 'TOPIC_CYCLE' as const, blocked: `its partition of '${queue}'` }
      : { option: 'sequence', code: 'SEQUENCE_CYCLE' as const, blocked: `the sequence '${sequence}'` }
  const cycle = `the job ${id} has invoked this job, directly or through other sub-jobs, and blocks ${blocked} while it waits`
  const fix = `Invoke the job in another ${option} or queue, or use ctx.enqueue`
  if (!isDetached) throw invalidArgument(option, `${cycle}. ${fix}`, { jobId: id })
  warn(
    { code, job_id: caller, queue },
    `${cycle}. The sub-job may never start if every detached call in between is awaited. ${fix}`,
  )
}
