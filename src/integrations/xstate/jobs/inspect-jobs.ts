/** `inspectJobs`: shows stored jobs in an XState inspector, from any process. */
import type { Inspect } from '../../../actors/attempt/lifecycle.ts'
import type { Holdfast } from '../../../client/client.ts'
import { isJobId } from '../../../client/jobs/job-id.ts'
import { invalidArgument } from '../../../core/errors.ts'
import type { JobId } from '../../../core/job.ts'
import { parseQueueName, refuseUnknown, show } from '../../../core/options/config.ts'
import type { Unset } from '../../../core/options/unset.ts'
import { type Duration, parseDuration } from '../../../core/time/duration.ts'
import { parseFunction } from '../../../definitions/entity.ts'
import { requireClient } from '../durable-actor.ts'
import { type JobInspector, startPolling } from '../inspection/polling.ts'
import type { DurableSubscription } from '../subscription.ts'
import { JobFollower } from './job-follower.ts'

/** Selects the jobs of `inspectJobs`. Set either `id` or `queue`. */
export interface InspectJobsOptions {
  /** Follows this job until it has finished or is removed. */
  readonly id?: JobId | Unset
  /** Follows the jobs of this queue that run, fail and finish. Above 50 jobs per poll, it follows a sample. */
  readonly queue?: string | Unset
  /** The time between two polls, from 10 ms to 10 s. Slow reads lengthen it. Default: 1 s. */
  readonly poll?: Duration | Unset
}

const OPTIONS = new Set(['id', 'queue', 'poll'])
const POLL_MS_MIN = 10
const POLL_MS_MAX = 10_000

/**
 * Follows one job or a queue in the store, and reports each job as one actor of `jobMachine`, starting with its
 * transitions so far. The actor's context is `{ type, attempt, error }`. Steps, waits and sub-jobs are its child
 * actors. Inputs, outputs and the values of steps and signals are never reported. The subscription continues after a
 * store outage, and ends at the first read after the client has closed.
 */
export function inspectJobs(
  hf: Holdfast,
  options: InspectJobsOptions,
  inspector: Inspect | JobInspector,
): DurableSubscription {
  requireClient(hf)
  const { target, pollMs } = parseOptions(options)
  parseFunction(Object(inspector).next ?? inspector, 'inspector', 'inspector.inspect')
  const observer: JobInspector = typeof inspector === 'function' ? { next: inspector } : inspector
  return startPolling(hf, observer, pollMs, (host) => {
    const follower = new JobFollower(host)
    return 'id' in target ? follower.followJob(target.id) : follower.followQueue(target.queue)
  })
}

function parseOptions(options: InspectJobsOptions): {
  readonly target: { readonly id: JobId } | { readonly queue: string }
  readonly pollMs: number
} {
  refuseUnknown(options, OPTIONS, 'options')
  const { id, queue, poll = '1s' } = options
  if ((id === undefined) === (queue === undefined))
    throw invalidArgument('options', "expected either id or queue, such as { queue: 'default' }")
  if (id !== undefined && !isJobId(id)) throw invalidArgument('id', `expected a job id; got ${show(id)}`)
  const pollMs = parseDuration(poll, 'poll')
  if (pollMs < POLL_MS_MIN || pollMs > POLL_MS_MAX)
    throw invalidArgument('poll', `expected ${POLL_MS_MIN} to ${POLL_MS_MAX} ms; got ${show(poll)}`)
  return { target: id === undefined ? { queue: parseQueueName(queue, 'queue') } : { id }, pollMs }
}
