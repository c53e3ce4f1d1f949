/**
 * One job inside the memory store. A row's state changes only through `move`, which refuses what the
 * machine does not allow: here the machine itself guards, elsewhere Lua and SQL must agree with it.
 */

import { HoldfastError } from '../../../core/errors.ts'
import type { Member } from '../../../core/in-flight-set.ts'
import type {
  AttemptRecord,
  Failure,
  JobDefinition,
  JobState,
  LeaseToken,
  Payload,
  RetryPolicy,
} from '../../../core/job.ts'
import { nextState } from '../../../core/job-machine.ts'
import type { JobEventType } from '../../../core/machine-shape.ts'
import type { StoredLine } from '../../protocol/index.ts'
import { FIRST_ATTEMPTS, NEWEST_ATTEMPTS } from '../../shared/history.ts'
import type { CheckpointStore } from '../steps/checkpoint-store.ts'
import type { Sheet } from './job-index.ts'

/**
 * What a row has once it was claimed or ended: kept apart so that a job which only waits costs little.
 * `token` outlives the lease so that a repeated settlement is recognised, and is wiped when others take the job.
 */
class Run {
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
  outputUntil: number | null = null
  keepUntil: number | null = null
  progress: Payload | null = null
  log: StoredLine[] | null = null
  history: AttemptRecord[] | null = null
  /** null: it has stored no step, and was sent no signal. */
  steps: CheckpointStore | null = null
  /** Attempts that are no longer in the history. */
  leftOut = 0

  constructor({ maxAttempts, retry }: JobDefinition) {
    this.maxAttempts = maxAttempts
    this.retry = retry
  }
}

/**
 * A text that was put together, as by `JSON.stringify`, is a tree of pieces until somebody reads it. Read while it is young, it is kept as one
 * piece; later the collector would have to move the pieces first and their copy too.
 */
function flatten(text: Payload): void {
  if (typeof text === 'string') ANYTHING.test(text)
}
const ANYTHING = /^/

/** Mutable; held by the store's map and by the orders of its queue. */
export class JobRow implements Member {
  readonly definition: JobDefinition
  readonly sequence: number
  readonly createdAt: number
  state: JobState
  updatedAt: number
  runAt: number
  /** Raised when the row enters an order again, so that entries left behind in one are known as stale. */
  ticket = 0
  /** The ticket with which it was set aside by a claim that found its key at the limit. */
  parkedTicket = -1
  place = -1
  sheet: Sheet<this> | null = null
  private ran: Run | null = null

  constructor(definition: JobDefinition, sequence: number, now: number) {
    flatten(definition.id)
    flatten(definition.payload)
    this.definition = definition
    this.sequence = sequence
    this.createdAt = now
    this.updatedAt = now
    this.runAt = definition.runAt ?? now + definition.delayMs
    const event = definition.after !== undefined ? 'hold' : this.runAt > now ? 'schedule' : 'queue'
    this.state = nextState('new', event) ?? 'queued'
  }

  get run(): Run {
    this.ran ??= new Run(this.definition)
    return this.ran
  }

  /**
   * Lets go of what the run made. A dead row that the collector has moved to the old generation would otherwise keep it
   * alive, and have it copied, until the next full collection.
   */
  forget(): void {
    this.ran = null
  }

  /** The same for reading: never made by a read. */
  get view(): Readonly<Run> {
    return this.ran ?? new Run(this.definition)
  }

  /** A row that becomes queued has its `runAt` by then. */
  move(event: JobEventType, now: number): void {
    const next = nextState(this.state, event)
    if (next === null) {
      throw new HoldfastError('INTERNAL', `illegal move ${event} from ${this.state}`, {
        details: { id: this.definition.id },
      })
    }
    this.sheet?.count(this, -1)
    this.state = next
    this.sheet?.count(this, 1)
    this.updatedAt = now
    this.ticket += 1
  }

  /** True while `token` is the valid lease: expiry alone does not end it, the next owner does. */
  isHeldBy(token: LeaseToken): boolean {
    return this.state === 'running' && this.run.token === token
  }
}

type Ending = Pick<AttemptRecord, 'outcome' | 'durationMs' | 'failure'>

/** Puts the attempt that ends now into the history. */
export function record({ run }: JobRow, now: number, { outcome, durationMs, failure }: Ending): void {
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
