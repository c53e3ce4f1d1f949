/** What an attempt is to its pool: the job as its thread or process is told of it. Made by the job actor, once an attempt. */
import type { ThreadJob } from '../../../workers/handler-protocol.ts'
import type { ClaimedJob } from '../../backends/protocol/index.ts'
import { sharedMonotonic } from '../../core/clock.ts'
import { originOf, ownMetadata } from '../../core/origin.ts'
import { toCloneable } from '../../core/values/structured-clone.ts'
import type { Handler, ThreadHandler } from '../../definitions/job-definition.ts'
import type { ThreadTask } from '../pool/thread-run.ts'
import { type AttemptEnvironment, expectedAttempts, storedFrom } from './attempt.ts'
import { leaseEpochOf } from './attempt-owner.ts'
import { lowestWanted } from './job-log.ts'

export interface TaskParts {
  readonly job: ClaimedJob
  readonly env: AttemptEnvironment
  /** Monotonic time before the claim was sent: what the deadline is counted from. */
  readonly claimedAt: number
  readonly calls: { readonly onStart: (() => void) | null; readonly onUnbegun: () => void }
}

/** JSON that no schema has to see is read where the handler runs: the main thread neither parses nor clones it. */
export const crossesEncoded = ({ kind, contract }: Handler<unknown>, { payload }: ClaimedJob): boolean =>
  kind === 'thread' && contract.input === null && typeof payload === 'string' && payload !== ''

export function threadTask(
  handler: ThreadHandler,
  input: unknown,
  { job, env, claimedAt, calls }: TaskParts,
): ThreadTask {
  env.spans.on?.begin(job)
  const isEncoded = crossesEncoded(handler, job)
  return {
    module: handler.module,
    isolation: handler.isolation,
    input: isEncoded ? input : toCloneable(input),
    isEncoded,
    logFrom: lowestWanted(env.logger, storedFrom(env)),
    startBefore:
      job.deadlineInMs === null ? null : sharedMonotonic() + job.deadlineInMs - (env.clock.monotonic() - claimedAt),
    onStart: calls.onStart,
    onUnbegun: calls.onUnbegun,
    job: threadJob(env, job),
  }
}

/** The job as a thread is told of it. */
function threadJob(env: AttemptEnvironment, job: ClaimedJob): ThreadJob {
  const maxAttempts = expectedAttempts(env, job)
  const schedule = originOf(job.metadata)?.schedule
  return {
    jobId: job.id,
    type: job.type,
    queue: job.queue,
    attempt: job.attempt,
    maxAttempts,
    isLastAttempt: job.attempt >= maxAttempts,
    leaseEpoch: leaseEpochOf(job),
    workerId: env.workerId,
    deadlineAt: job.deadlineAt,
    metadata: ownMetadata(job.metadata),
    traceId: job.traceId,
    ...(schedule !== undefined && { schedule }),
  }
}
