/** `inspectJobs`: shows stored jobs in an XState inspector, from any process. */
import type { Inspect } from '../../../actors/attempt/lifecycle.ts'
import type { Holdfast } from '../../../client/client.ts'
import { clientInternals } from '../../../client/client-internals.ts'
import { isJobId } from '../../../client/jobs/job-id.ts'
import type { TimerHandle } from '../../../core/clock.ts'
import { HoldfastError, invalidArgument, isHoldfastError } from '../../../core/errors.ts'
import { toFailure } from '../../../core/failure.ts'
import type { JobId } from '../../../core/job.ts'
import { parseQueueName, refuseUnknown, show } from '../../../core/options/config.ts'
import type { Unset } from '../../../core/options/unset.ts'
import { caughtCode } from '../../../core/telemetry.ts'
import { type Duration, parseDuration } from '../../../core/time/duration.ts'
import { parseFunction } from '../../../definitions/entity.ts'
import { requireClient } from '../durable-actor.ts'
import type { DurableSubscription } from '../subscription.ts'
import { JobFollower } from './job-follower.ts'

/** Selects the jobs of `inspectJobs`. Set either `id` or `queue`. */
export interface InspectJobsOptions {
  /** Follows this job until it has finished or is removed. */
  readonly id?: JobId | Unset
  /** Follows the newest and the running jobs of this queue, at most 200 at a time. */
  readonly queue?: string | Unset
  /** The time between two reads of the store, from 10 ms to 10 s. Default: 1 s. */
  readonly poll?: Duration | Unset
}

/** An observer of inspection events, such as `inspector.inspect` of `@statelyai/inspect`. */
export interface JobInspector {
  /** Receives each inspection event. If it throws, the subscription ends. */
  readonly next?: Inspect | Unset
  /** Receives `JOB_NOT_FOUND`, an error of `next`, and the first error of a store outage. Default: logs a warning. */
  readonly error?: ((error: unknown) => void) | Unset
  /** Called when the job with `id` has finished or was removed. */
  readonly complete?: (() => void) | Unset
}

const OPTIONS = new Set(['id', 'queue', 'poll'])
const POLL_MS_MIN = 10
/** Only a read notices that the client has closed, so a long interval would delay the exit of the process. */
const POLL_MS_MAX = 10_000

/**
 * Follows one job or a queue in the store, and reports each job as one actor of `jobMachine`, starting with its
 * transitions so far. The actor's context is `{ type, attempt, error }`. Inputs and outputs are never reported. The
 * subscription continues after a store outage, and ends at the first read after the client has closed.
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
  const { backend, timers, warn } = clientInternals(hf).engine
  let isActive = true
  let isFailing = false
  let timer: TimerHandle | undefined

  const unsubscribe = (): void => {
    isActive = false
    if (timer !== undefined) timers.clear(timer)
  }
  const log = (error: unknown): void => {
    const failure = toFailure(error)
    warn({ code: caughtCode(failure), err: failure.message }, 'an inspection of jobs had an error')
  }
  const onError = observer.error?.bind(observer) ?? log
  const follower = new JobFollower(backend, (event) => {
    try {
      if (isActive) observer.next?.(event)
    } catch (error) {
      unsubscribe()
      onError(error)
    }
  })
  const onReadError = (error: unknown): 'failed' => {
    if (isHoldfastError(error) && error.code === 'CLOSED') unsubscribe()
    if (isActive && !isFailing) onError(error)
    return 'failed'
  }
  const poll = async (): Promise<void> => {
    const read = 'id' in target ? follower.pollJob(target.id) : follower.pollQueue(target.queue)
    const status = await read.catch(onReadError)
    isFailing = status === 'failed'
    if (!isActive) return
    if (status === 'ended') observer.complete?.()
    else if (status === 'missing')
      onError(new HoldfastError('JOB_NOT_FOUND', `there is no job ${options.id} to inspect`, { details: target }))
    else timer = timers.set(() => void poll().catch(log), pollMs)
  }
  return { ready: poll().catch(log), unsubscribe }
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
