/**
 * The `ctx` of an inline handler. Everything costly (the signal, the logger) is made when it is first touched, so that a
 * handler which needs none of it pays for none of it.
 */

import { encodeValue } from '../../backends/codec.ts'
import type { JobId } from '../../core/job.ts'
import { originOf, ownMetadata } from '../../core/origin.ts'
import { race } from '../../core/steps/awaited.ts'
import { requireFunction } from '../../core/steps/misuse.ts'
import type {
  EnqueueOptions,
  InlineHandler,
  JobContext,
  JobContract,
  JobLogger,
} from '../../definitions/job-definition.ts'
import { commitStep } from '../../transactions/step-commit.ts'
import { enqueueFrom, insideOf } from '../steps/step-call.ts'
import { StepRun } from '../steps/step-run.ts'
import { expectedAttempts, storedFrom } from './attempt.ts'
import { type AttemptOwner, leaseEpochOf, leaseLost } from './attempt-owner.ts'
import { createJobLog } from './job-log.ts'
import { lineText } from './log-line.ts'

export class HandlerContext implements JobContext<unknown> {
  readonly #owner: AttemptOwner
  #log: JobLogger | null = null
  #steps: StepRun | null = null

  constructor(owner: AttemptOwner) {
    this.#owner = owner
  }

  get jobId(): JobId {
    return this.#owner.job.id
  }
  get type(): string {
    return this.#owner.job.type
  }
  get lane(): string {
    return this.queue
  }

  get queue(): string {
    return this.#owner.job.queue
  }
  get attempt(): number {
    return this.#owner.job.attempt
  }
  get maxAttempts(): number {
    return expectedAttempts(this.#owner.env, this.#owner.job)
  }
  get isLastAttempt(): boolean {
    return this.attempt >= this.maxAttempts
  }
  get leaseEpoch(): number {
    return leaseEpochOf(this.#owner.job)
  }
  get workerId(): string {
    return this.#owner.env.workerId
  }
  get signal(): AbortSignal {
    return this.#owner.signal()
  }
  get deadlineAt(): Date | null {
    const { deadlineAt } = this.#owner.job
    return deadlineAt === null ? null : new Date(deadlineAt)
  }
  get scheduleId(): string | null {
    return originOf(this.#owner.job.metadata)?.schedule?.id ?? null
  }
  get scheduledFor(): Date | null {
    const { schedule } = originOf(this.#owner.job.metadata) ?? {}
    return schedule === undefined ? null : new Date(schedule.at)
  }
  get metadata(): Readonly<Record<string, unknown>> | null {
    return ownMetadata(this.#owner.job.metadata)
  }
  get traceId(): string | null {
    return this.#owner.job.traceId
  }
  get context(): unknown {
    return this.#owner.env.context
  }
  get log(): JobLogger {
    this.#log ??= this.#createLog()
    return this.#log
  }

  #createLog(): JobLogger {
    const { env, job } = this.#owner
    const child = env.logger.child({
      job_id: job.id,
      type: job.type,
      attempt: job.attempt,
      worker_id: env.workerId,
      trace_id: job.traceId,
    })
    return createJobLog(child, storedFrom(env), (level, fields, message) => {
      // Not made for an attempt that is over: it could not be stored.
      if (!this.#owner.isOver)
        this.#owner.notes.log(lineText({ at: env.clock.now(), level, attempt: job.attempt, fields, message }))
    })
  }

  // Bound, so that `const { progress } = ctx` works, as it does in a thread.
  get progress(): (value: unknown) => Promise<void> {
    return (value) => this.#report(value)
  }

  /** Makes no promise of its own: a handler may report a hundred thousand times before anything else can run. */
  #report(value: unknown): Promise<void> {
    const { env, job, notes } = this.#owner
    try {
      this.#requireLease()
      const progress = encodeValue(value, 'progress', env.payloadBytesMax)
      const stored = notes.report(progress)
      env.onProgress(job, progress)
      return stored
    } catch (error) {
      return rejected(error)
    }
  }

  get enqueue(): JobContext<unknown>['enqueue'] {
    return (contract, input, options: EnqueueOptions = {}) =>
      this.#withLease(async (owner) => {
        const job = contract as JobContract | string
        const { id, deduplicated } = await enqueueFrom(owner, { job, input, options: options ?? {} })
        // Plain data, as in a thread: a handler may return it.
        return { id, deduplicated }
      })
  }

  get publish(): JobContext<unknown>['publish'] {
    return (stream, type, value, options) => this.#withLease(({ env }) => env.publish(stream, { type, value }, options))
  }

  get parents(): JobContext<unknown>['parents'] {
    return () =>
      this.#withLease(({ env, job }) => env.parents({ id: job.id, metadata: job.metadata, attempt: this.#owner }))
  }

  get step(): JobContext<unknown>['step'] {
    return (name, run, options) =>
      this.#inSteps((steps) => steps.unawaited.step(name, steps.step(name, run, options))) as Promise<never>
  }

  get transaction(): JobContext<unknown>['transaction'] {
    return (name, run) =>
      this.#inSteps((steps) => {
        requireFunction('transaction', name, run)
        const { transaction: open, clock } = this.#owner.env
        const inside = (call: () => unknown): unknown => insideOf(this.#owner, name, call)
        const answer = steps.transaction(name, (order, askNumber) =>
          commitStep({ order, askNumber, open, run, inside, clock }),
        )
        return steps.unawaited.step(name, answer)
      }) as Promise<never>
  }

  get sleep(): JobContext<unknown>['sleep'] {
    return (name, until) => this.#inSteps((steps) => steps.sleep(name, until)) as Promise<never>
  }

  get waitFor(): JobContext<unknown>['waitFor'] {
    return (name, options) => this.#inSteps((steps) => steps.waitFor(name, options)) as Promise<never>
  }

  get race(): JobContext<unknown>['race'] {
    return race
  }

  #inSteps(call: (steps: StepRun) => Promise<unknown>): Promise<unknown> {
    try {
      this.#steps ??= new StepRun(this.#owner)
      return call(this.#steps)
    } catch (error) {
      return rejected(error)
    }
  }

  #requireLease(): void {
    const { job, isOver, abortedBy } = this.#owner
    // @guard lost-lease-blocks-writes
    if (abortedBy?.code === 'LEASE_LOST') throw abortedBy
    if (isOver) throw leaseLost(job, 'this attempt is over')
  }

  /** A handler may leave the promise alone, as in a thread: its rejection must not end the process. */
  #withLease<T>(call: (owner: AttemptOwner) => Promise<T>): Promise<T> {
    const promise = this.#settled(call)
    promise.catch(() => undefined)
    return promise
  }

  /** What throws at once rejects as well. */
  async #settled<T>(call: (owner: AttemptOwner) => Promise<T>): Promise<T> {
    this.#requireLease()
    return await call(this.#owner)
  }
}

/** Where its worker was made, and in the trace of its job. */
export function callHandler(owner: AttemptOwner, { run }: InlineHandler<unknown>, input: unknown): unknown {
  const { env, job } = owner
  const { on } = env.spans
  if (on === null) return env.inContext(run, input, new HandlerContext(owner))
  on.begin(job)
  return env.inContext(() => on.within(job, () => run(input, new HandlerContext(owner))))
}

function rejected(error: unknown): Promise<never> {
  const promise = Promise.reject(error)
  promise.catch(() => undefined)
  return promise
}
