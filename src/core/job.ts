/**
 * The vocabulary of jobs: states, failures, attempts and the record of a job.
 * These words are the same in the stores, the metrics, the machine and the docs; nothing here has behaviour but
 * small pure look-ups.
 */
import type { LaneAlias } from './lane-aliases.ts'

/** The eight states of a job. The legal moves between them are in `actors/job-machine.ts`. */
export const JOB_STATES = [
  'waiting',
  'scheduled',
  'queued',
  'running',
  'retry_wait',
  'completed',
  'cancelled',
  'dlq',
] as const

export type JobState = (typeof JOB_STATES)[number]

export const TERMINAL_STATES = ['completed', 'cancelled', 'dlq'] as const satisfies readonly JobState[]
export type TerminalState = (typeof TERMINAL_STATES)[number]

/** True when no move leaves the state. */
export function isTerminal(state: JobState): state is TerminalState {
  return state === 'completed' || state === 'cancelled' || state === 'dlq'
}

const STATE_ALIASES: Readonly<Record<string, JobState>> = {
  succeeded: 'completed',
  canceled: 'cancelled',
  failed: 'dlq',
}

/** The state that a text names, `succeeded`, `canceled` and `failed` included; null for anything else. */
export function parseJobState(text: string): JobState | null {
  const alias = Object.hasOwn(STATE_ALIASES, text) ? STATE_ALIASES[text] : undefined
  return alias ?? JOB_STATES.find((state) => state === text) ?? null
}

/** `<queue>/<ulid>`: opaque to users, self-routing for the stores. */
export type JobId = string

/** `epoch:worker:nonce`, compared whole. See `docs/semantics.md`, lease tokens. */
export type LeaseToken = string

/**
 * An encoded value: JSON text when the value is pure JSON, bytes around MessagePack when it is not, empty text for
 * `undefined`. Stores keep it unread. See `backends/codec.ts`.
 */
export type Payload = string | Uint8Array

/** Why an attempt ended badly, in the classes that decide what happens next. */
export type FailureClass = 'retryable' | 'permanent' | 'timeout' | 'system' | 'panic' | 'cancelled' | 'deadline'

/** Codes of attempts with a class of their own; any other code is `retryable`. Spelling is folded to upper case. */
export const FAILURE_CLASSES = {
  HANDLER_ERROR: 'retryable',
  TIMEOUT: 'timeout',
  DEPENDENCY_DOWN: 'system',
  DB_DEADLOCK: 'system',
  SERIALIZATION: 'system',
  RATE_LIMIT: 'system',
  DB_DISCONNECT: 'system',
  SYSTEM_FAILURE: 'system',
  LEASE_EXPIRED: 'system',
  BAD_PAYLOAD: 'permanent',
  BAD_OUTPUT: 'permanent',
  BAD_STEP: 'permanent',
  STEP_FAILED: 'permanent',
  UNKNOWN_JOB_TYPE: 'permanent',
  PERMANENT: 'permanent',
  PERMANENT_ERROR: 'permanent',
  PANIC: 'panic',
  CANCELLED: 'cancelled',
  DEADLINE_EXCEEDED: 'deadline',
  MAX_ATTEMPTS_EXCEEDED: 'permanent',
  CRASH_LOOP: 'permanent',
  HEAD_FAILED: 'permanent',
  PARENT_FAILED: 'cancelled',
  PARENT_LOST: 'permanent',
} as const satisfies Record<string, FailureClass>

/** The class of a failure code, in any letter case. */
export function failureClass(code: string): FailureClass {
  const folded = code.toUpperCase()
  return Object.hasOwn(FAILURE_CLASSES, folded) ? FAILURE_CLASSES[folded as keyof typeof FAILURE_CLASSES] : 'retryable'
}

/** How an attempt failed, as plain data. `message` is at most 2,000 characters, `stack` at most 8,000. */
export interface Failure {
  readonly code: string
  readonly message: string
  readonly name?: string
  readonly stack?: string
  readonly cause?: Failure
  /** The first few errors of an AggregateError, without their causes. */
  readonly errors?: readonly Failure[]
  /** The handler said that no retry can help, whatever the class of the code. */
  readonly permanent?: true
  /** The delay that the handler or a provider asked for, in milliseconds. */
  readonly retryAfterMs?: number
  /** The step that threw it. */
  readonly step?: string
  /** Set when the retry policy itself failed and the worker's default was used. */
  readonly policyError?: string
}

export type AttemptOutcome = 'running' | 'succeeded' | 'failed' | 'crashed' | 'cancelled' | 'released'

/** One grant of a job to a worker. `attempt` counts from 1; times are the store's, in epoch milliseconds. */
export interface AttemptRecord {
  readonly attempt: number
  readonly outcome: AttemptOutcome
  readonly workerId: string
  readonly leaseEpoch: number
  readonly startedAt: number
  readonly finishedAt: number | null
  readonly durationMs: number | null
  readonly failure: Failure | null
  /** How many attempts between the one before and this one are no longer kept. */
  readonly omittedBefore?: number
}

/** A retry policy as data. `attempts` counts all runs, the first too; delays in milliseconds; jitter is a share. */
export interface RetryPolicy {
  readonly kind: 'exponential' | 'fixed' | 'immediate' | 'none'
  readonly attempts: number
  readonly baseMs: number
  readonly capMs: number
  readonly jitter: number
}

/** What a producer asked for, immutable from then on. All times in epoch milliseconds, spans in milliseconds. */
export interface JobDefinition {
  readonly id: JobId
  readonly type: string
  readonly queue: string
  readonly payload: Payload
  readonly priority: number
  /** Absolute time of eligibility; null: `delayMs` after the store accepts the job. */
  readonly runAt: number | null
  readonly delayMs: number
  readonly deadlineAt: number | null
  readonly timeoutMs: number | null
  /** The budget in all runs, the first too: the job's own, else its contract's, else the default. */
  readonly maxAttempts: number
  /** True when the job itself fixes `maxAttempts`, so that no policy resolved later may change it. */
  readonly maxAttemptsFixed: boolean
  /** The job's own policy; null: resolved by the worker at the first failure and stored then. */
  readonly retry: RetryPolicy | null
  /** Crashes in a row (dead thread, expired lease) after which the job is dead-lettered whatever its budget. */
  readonly maxCrashes: number
  readonly idempotencyKey: string | null
  /** Jobs of a queue with the same key share its `maxPerKey`; null: the job counts for none. */
  readonly concurrencyKey: string | null
  readonly metadata: Readonly<Record<string, unknown>> | null
  readonly traceId: string | null
  /** How long the output is kept after completion; null: as long as the job itself. */
  readonly keepResultMs: number | null
  readonly replayOf: JobId | null
  /** Of a job in a topic, which is its queue: 32 bits of its key, from which the store finds the partition. Absent: a job of an ordinary queue. */
  readonly keyHash?: number
  /** It is `waiting` until all these have ended as `onFailure` wants it; its delay counts from then. Absent: it waits for nobody. */
  readonly after?: { readonly parents: readonly JobId[]; readonly onFailure: ParentPolicy }
  /** Jobs that wait for this one and are stored after it, noted under it in the same step. Absent: none. */
  readonly children?: readonly JobId[]
  /**
   * The checkpoints that a replay copies from its source. Such a replay continues the source: the store records it under
   * `replayOf`, so that later signals to the source can be forwarded.
   */
  readonly steps?: readonly Checkpoint[]
  /** The signals that the source had not consumed, oldest first. Only used together with `steps`. */
  readonly signals?: readonly { readonly name: string; readonly key: string; readonly value: Payload }[]
}

/** One record of what a job did or waits for. It may come twice: one whose number is known is stored already. */
export interface Checkpoint {
  /** 1, 2, 3 … in the job, through all of its runs. */
  readonly number: number
  /** What it is about, as JSON. */
  readonly head: string
  readonly value: Payload
  /** The signal that is taken by this, and handed to no later run any more; absent: none. */
  readonly takes?: number
}

/** What becomes of a job when one that it waits for ends badly: it is cancelled, runs all the same, or waits until a replay of that one ends well. */
export type ParentPolicy = 'cancel' | 'run' | 'wait'

/** A job as read back. Times are the store's, in epoch milliseconds. */
export interface JobRecord extends LaneAlias {
  readonly id: JobId
  readonly type: string
  readonly queue: string
  readonly state: JobState
  readonly priority: number
  readonly createdAt: number
  readonly updatedAt: number
  readonly runAt: number
  readonly deadlineAt: number | null
  readonly timeoutMs: number | null
  /** Attempts charged so far, the running one included. */
  readonly attempts: number
  readonly maxAttempts: number
  readonly crashes: number
  readonly maxCrashes: number
  readonly retry: RetryPolicy | null
  readonly idempotencyKey: string | null
  readonly concurrencyKey: string | null
  readonly metadata: Readonly<Record<string, unknown>> | null
  readonly traceId: string | null
  readonly replayOf: JobId | null
  /** The schedule that made the job, or what it replays; null: none did. */
  readonly scheduleId: string | null
  /** The tick of that schedule. */
  readonly scheduledFor: number | null
  /** Of its topic, in which jobs run one after the other; null: its queue is no topic. */
  readonly partition: number | null
  /** The worker that holds the lease, or held it last. */
  readonly workerId: string | null
  readonly leaseEpoch: number | null
  readonly leaseExpiresAt: number | null
  readonly startedAt: number | null
  readonly finishedAt: number | null
  readonly cancelRequested: boolean
  readonly lastFailure: Failure | null
  /** Why the job is in the dead letters. */
  readonly dlqCode: string | null
  readonly progress: unknown
}

/** A job with its decoded input and, once completed and kept, output. */
export interface JobDetail extends JobRecord {
  readonly input: unknown
  readonly output: unknown
  /** False when the job has not completed, or its output was not kept. */
  readonly hasOutput: boolean
  /** What it waited for, or still does, in the order of `after`. Absent: nothing. */
  readonly parents?: readonly JobRelative[]
  /** What waits for it, or did; the first 25 by id. Absent: nothing. */
  readonly children?: { readonly count: number; readonly first: readonly JobRelative[] }
}

/** A job that another one waits for, or that waits for another one. `state` null: it is not there any more. */
export interface JobRelative {
  readonly id: JobId
  readonly state: JobState | null
}

/** True of a job that never ran, since one that it waited for failed or was cancelled. */
export const isCancelledWithParent = ({ state, lastFailure }: Pick<JobRecord, 'state' | 'lastFailure'>): boolean =>
  state === 'cancelled' && lastFailure?.code === 'PARENT_FAILED'
