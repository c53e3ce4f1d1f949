/** Builds the fields that worker events and log lines report for a finished attempt. */
import type { JobActor } from '../actors/attempt/job-actor.ts'
import type { Ack } from '../backends/protocol/index.ts'
import type { JobState } from '../core/job.ts'
import type { JobEventFields } from '../core/telemetry.ts'

export function attemptFields({ job, env }: JobActor, ack: Ack, state: JobState): JobEventFields {
  return {
    jobId: job.id,
    type: job.type,
    queue: job.queue,
    lane: job.queue,
    attempt: job.attempt,
    workerId: env.workerId,
    durationMs: ack.durationMs,
    state,
    traceId: job.traceId,
    failure: 'failure' in ack ? ack.failure : null,
    retryInMs: ack.kind === 'retry' && state === 'retry_wait' ? ack.delayMs : null,
    dlqCode: ack.kind === 'dead' ? ack.code : null,
  }
}
