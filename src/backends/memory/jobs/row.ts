/**
 * One job in the memory store. A row changes state only through `move`, which rejects transitions that the lifecycle
 * state machine does not allow. The Lua and SQL backends must agree with that machine.
 */

import { HoldfastError } from '../../../core/errors.ts'
import type { Member } from '../../../core/in-flight-set.ts'
import type {
  AttemptRecord,
  Failure,
  JobDefinition,
  JobId,
  JobState,
  LeaseToken,
  Payload,
  RetryPolicy,
} from '../../../core/job.ts'
import { nextState } from '../../../core/job-machine.ts'
import type { JobEventType } from '../../../core/machine-shape.ts'
import type { OutputChunk, StoredLogLine } from '../../protocol/index.ts'
import { FIRST_ATTEMPTS, NEWEST_ATTEMPTS } from '../../shared/retention.ts'
import type { CheckpointStore } from '../steps/checkpoint-store.ts'
import type { Page } from './job-index.ts'

/** A page of `ExpiringRows`. */
export class ExpiryPage {
  readonly rows = new Set<JobRow>()
  /** No row of the page, and no output of one, expires earlier. */
  expiresFrom = Number.POSITIVE_INFINITY
}

/**
 * The fields that a job needs only once it has been claimed or has finished. They are allocated lazily, so that a
 * waiting job uses little memory. `token` outlives the lease so that a resent ack is recognized, and is cleared when
 * the job is taken from its worker.
 */
class RunData {
  attempts = 0
  maxAttempts: number
  crashes = 0
  retry: RetryPolicy | null
  token: LeaseToken | null = null
  leaseEpoch = 0
  leaseExpiresAt = 0
  workerId: string | null = null
  startedAt: number | null = null
  finishedAt: number | null = null
  durationMs: number | null = null
  cancelRequested = false
  lastFailure: Failure | null = null
  dlqCode: string | null = null
  output: Payload | null = null
  /** When retention removes the output. Null means together with the job. */
  outputUntil: number | null = null
  /** When retention removes the job. Null means never. */
  keepUntil: number | null = null
  /** The page of `ExpiringRows` that lists the row. */
  expiryPage: ExpiryPage | null = null
  progress: Payload | null = null
  log: StoredLogLine[] | null = null
  emitted: OutputChunk[] | null = null
  history: AttemptRecord[] | null = null
  /** Null until the job has a checkpoint or a signal. */
  steps: CheckpointStore | null = null
  /** The number of attempts that were dropped from the history. */
  leftOut = 0
  /** For a debounced job, the earlier job with the same key that had to finish first. */
  followUpOf: JobId | null = null

  constructor({ maxAttempts, retry }: JobDefinition) {
    this.maxAttempts = maxAttempts
    this.retry = retry
  }
}

/**
 * Flattens a V8 rope string by reading it. A concatenated string, such as the result of `JSON.stringify`, is a tree of
 * pieces until it is first read. Flattening it while it is young spares the garbage collector from moving both the
 * pieces and the later flat copy.
 */
function flatten(text: Payload): void {
  if (typeof text === 'string') ANYTHING.test(text)
}
const ANYTHING = /^/

/** A mutable job record, referenced by the store's map and by its queue's heaps. */
export class JobRow implements Member {
  readonly createdAt: number
  state: JobState
  updatedAt: number
  runAt: number
  /** Incremented on every state change, which invalidates the row's earlier entries in the queue's heaps. */
  version = 0
  /**
   * The row's version when a claim last set it aside, because its concurrency key was blocked (parked) or the worker
   * had no handler for it (deferred). The row is still set aside while this equals `version`.
   */
  parkedVersion = -1
  /** The row's index in the store's set of running jobs, or -1. */
  setIndex = -1
  /** The page of the queue's `JobIndex` that lists the row. */
  page: Page<this> | null = null
  private runData: RunData | null = null

  constructor(
    public definition: JobDefinition,
    readonly sequence: number,
    now: number,
  ) {
    flatten(definition.id)
    flatten(definition.payload)
    this.createdAt = now
    this.updatedAt = now
    this.runAt = definition.runAt ?? now + definition.delayMs
    const timingEvent = this.runAt > now ? 'schedule' : 'queue'
    this.state = nextState('new', definition.after === undefined ? timingEvent : 'hold') ?? 'queued'
  }

  get run(): RunData {
    this.runData ??= new RunData(this.definition)
    return this.runData
  }

  /**
   * Releases the run data. Otherwise a removed row in the old generation would keep that data alive, and make the
   * garbage collector copy it, until the next full collection.
   */
  forget(): void {
    this.runData = null
  }

  /** Read-only access to `run` that does not attach run data to the row. */
  get view(): Readonly<RunData> {
    return this.runData ?? new RunData(this.definition)
  }

  /** Changes the state. If the row becomes `queued`, set `runAt` first. */
  move(event: JobEventType, now: number): void {
    const next = nextState(this.state, event)
    if (next === null) {
      throw new HoldfastError('INTERNAL', `illegal transition ${event} from state ${this.state}`, {
        details: { id: this.definition.id },
      })
    }
    this.page?.count(this, -1)
    this.state = next
    this.page?.count(this, 1)
    this.updatedAt = now
    this.version += 1
  }

  /** Records the finish time and starts the retention period. A null `retentionMs` retains the job forever. */
  markFinished(now: number, retentionMs: number | null): void {
    this.run.finishedAt = now
    this.run.keepUntil = retentionMs === null ? null : now + retentionMs
  }

  /** Sets the initial state of a new debounced row. */
  debounce(runAt: number): void {
    this.runAt = runAt
    this.state = runAt > this.createdAt ? 'scheduled' : 'queued'
  }

  /** Makes a new row wait for the owner of its deduplication key. */
  follow(followUpOf: JobId): void {
    this.state = 'waiting'
    this.run.followUpOf = followUpOf
  }

  /** Changes a row that has not started. This invalidates its entries in the queue's heaps. */
  redefine(definition: JobDefinition, runAt: number, now: number): void {
    this.page?.count(this, -1)
    this.definition = definition
    this.runAt = runAt
    this.page?.count(this, 1)
    this.updatedAt = now
    this.version += 1
    if (this.runData === null) return
    this.runData.maxAttempts = definition.maxAttempts
    this.runData.retry = definition.retry
  }

  /** True while `token` is the current lease. An expired lease stays valid until the job is reaped or claimed again. */
  isLeasedWith(token: LeaseToken): boolean {
    return this.state === 'running' && this.run.token === token
  }
}

type FinishDetails = Pick<AttemptRecord, 'outcome' | 'durationMs' | 'failure'>

/** Appends the finishing attempt to the history. */
export function recordAttempt({ run }: JobRow, now: number, { outcome, durationMs, failure }: FinishDetails): void {
  run.history ??= []
  run.history.push({
    attempt: run.attempts,
    outcome,
    workerId: run.workerId ?? '',
    leaseEpoch: run.leaseEpoch,
    startedAt: run.startedAt ?? now,
    finishedAt: now,
    durationMs,
    failure,
  })
  if (run.history.length <= FIRST_ATTEMPTS + NEWEST_ATTEMPTS) return
  run.history.splice(FIRST_ATTEMPTS, 1)
  run.leftOut += 1
}
