/** The events that a worker emits, and the mapping from an attempt's outcome to its events. */
import type { JobActor } from '../actors/attempt/job-actor.ts'
import type { Ack } from '../backends/protocol/index.ts'
import type { HoldfastError } from '../core/errors.ts'
import type { JobState } from '../core/job.ts'
import type { JobEventFields } from '../core/telemetry.ts'
import { Listeners } from './listeners.ts'

/** Maps each worker event to the arguments of its listeners. */
export interface WorkerEvents {
  /** A job completed, and the store has its output. */
  completed: [JobEventFields]
  /** An attempt failed. A `retrying` or `dead` event follows. */
  failed: [JobEventFields]
  /** A job is waiting for its next attempt. */
  retrying: [JobEventFields]
  /** A job was dead-lettered. */
  dead: [JobEventFields]
  /** A job was cancelled while it was running, or because a parent failed. */
  cancelled: [JobEventFields]
  /** A handler reported progress. The value is stored within 250 ms. */
  progress: [ProgressEventFields]
  /** The worker lost a job's lease. The outcome of the handler, if any, was not stored. */
  lost: [{ readonly jobId: string; readonly type: string; readonly attempt: number; readonly workerId: string }]
  /**
   * The event loop was blocked for about `blockedMs` milliseconds. The worker detects this at its next lease renewal.
   */
  blocked: [{ readonly blockedMs: number; readonly workerId: string }]
  /** A handler could not be stopped and was abandoned. It counts in `lostSlots` until it finishes. */
  slotLost: [SlotEventFields]
  /** An abandoned handler has finished. */
  slotRecovered: [SlotEventFields]
  /**
   * A store call failed, or the worker hit a fatal error. The worker recovers by itself unless `hf.health()` reports a
   * fatal error.
   */
  error: [HoldfastError]
}

/** A progress update from `ctx.progress`. */
export interface ProgressEventFields {
  /** The id of the job. */
  readonly jobId: string
  /** The job type. */
  readonly type: string
  /** Attempt number, starting at 1. */
  readonly attempt: number
  /** The id of the worker that runs the job. */
  readonly workerId: string
  /** The value that the handler passed to `ctx.progress`. */
  readonly progress: unknown
}

/**
 * Describes a handler that the worker abandoned because it could not be stopped. Each such handler counts as a lost
 * slot.
 */
export interface SlotEventFields {
  /** The id of the job. */
  readonly jobId: string
  /** The job type. */
  readonly type: string
  /** Attempt number, starting at 1. */
  readonly attempt: number
  /**
   * Where the handler is stuck: on the main thread, in a thread inside a native call, or in a process that cannot be
   * killed.
   */
  readonly where: 'inline' | 'thread' | 'process'
  /** The id of the worker that runs the job. */
  readonly workerId: string
  /** The worker's number of lost slots after this event. */
  readonly lostSlots: number
}

const EVENTS = new Set<string>([
  'completed',
  'failed',
  'retrying',
  'dead',
  'cancelled',
  'progress',
  'lost',
  'blocked',
  'slotLost',
  'slotRecovered',
  'error',
] satisfies (keyof WorkerEvents)[])

/** The event for a job's state after an attempt. A released job returns to its queue without an event. */
const EVENT_BY_STATE: Partial<Record<JobState, 'completed' | 'retrying' | 'dead' | 'cancelled'>> = {
  completed: 'completed',
  retry_wait: 'retrying',
  dlq: 'dead',
  cancelled: 'cancelled',
}

export class WorkerListeners extends Listeners<WorkerEvents> {
  constructor(onThrow: (event: string, error: unknown) => void) {
    super(EVENTS, onThrow)
  }

  /** Emits the events for an acknowledged attempt. */
  emitAttemptEvents(kind: Ack['kind'], fields: JobEventFields): void {
    if (kind === 'retry' || kind === 'dead') this.emit('failed', fields)
    const event = EVENT_BY_STATE[fields.state]
    if (event !== undefined) this.emit(event, fields)
  }
}

/** Builds the fields that worker events and log lines report for a finished attempt. */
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
