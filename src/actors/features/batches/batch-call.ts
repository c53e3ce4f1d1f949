/**
 * One call of a batch handler, inline or in the pool. `BatchRun` starts it. It acts as the attempt behind the handler's
 * `ctx`, and turns the handler's marks (`job.complete`, `job.fail`) into an outcome for each job. It never throws.
 */

import { decodeValue } from '../../../backends/codec.ts'
import type { ClaimedJob } from '../../../backends/protocol/index.ts'
import type { InContext } from '../../../core/async-context.ts'
import { sharedMonotonic } from '../../../core/clock.ts'
import type { HoldfastError } from '../../../core/errors.ts'
import { type Failure, failureClass, type Payload } from '../../../core/job.ts'
import { firstIdOf, isSuccessor, ownMetadata } from '../../../core/origin.ts'
import { fromCloneable, toCloneable } from '../../../core/values/structured-clone.ts'
import type { Handler, InlineHandler, ThreadHandler } from '../../../definitions/handler.ts'
import { type AttemptEnvironment, inJobContext, storedLogLevel } from '../../attempt/attempt.ts'
import type { AttemptOwner } from '../../attempt/attempt-owner.ts'
import type { AttemptUpdates } from '../../attempt/attempt-updates.ts'
import { HandlerContext } from '../../attempt/handler-context.ts'
import { jobInfoOf } from '../../attempt/inline-transport.ts'
import { lowestEnabledLevel } from '../../attempt/job-log.ts'
import { MiddlewareCall } from '../../attempt/middleware-call.ts'
import type { Activity } from '../../attempt/progress-watch.ts'
import { TempDir } from '../../attempt/temp-dirs.ts'
import { AttemptServices } from '../../attempt/thread-services.ts'
import { failureOf } from '../../attempt/user-values.ts'
import type { JobPool } from '../../pool/pool-actor.ts'
import type { ThreadOutcome, ThreadRun, ThreadTask } from '../../pool/thread-run.ts'
import { type BatchItem, type BatchOutcome, callBatch, type ItemMessage, type Mark } from './batch-arguments.ts'
import type { BatchMember } from './batch-member.ts'
import { BatchTransport } from './batch-transport.ts'

export type Members = readonly [BatchMember, ...BatchMember[]]

export class BatchCall implements AttemptOwner {
  /** A copy of the first job. Tracing looks spans up by job, and the batch has a span of its own. */
  readonly job: ClaimedJob
  readonly env: AttemptEnvironment
  /** Each job has its own value. */
  readonly lastProgress = undefined
  readonly activity: Activity | null
  isOver = false
  abortedBy: HoldfastError | null = null
  private readonly controller = new AbortController()
  private readonly transport: BatchTransport
  private folder: TempDir | null = null
  private thread: ThreadRun | null = null
  private middleware: MiddlewareCall | null = null
  /** Resolves when an inline handler has finished. */
  private inlineCall: Promise<void> = Promise.resolve()

  constructor(private readonly members: Members) {
    const [{ owner }] = members
    this.job = { ...owner.job }
    this.env = owner.env
    this.activity = owner.activity === null ? null : sharedActivity(members)
    this.transport = new BatchTransport(this, members)
  }

  /** Required by `AttemptOwner`. The transport writes logs and progress to the members instead. */
  get updates(): AttemptUpdates {
    return this.members[0].owner.updates
  }

  get durationMs(): number {
    return this.members[0].owner.durationMs
  }

  get devices(): AttemptOwner['devices'] {
    return this.members[0].owner.devices
  }

  signal(): AbortSignal {
    return this.controller.signal
  }

  tempDir(): Promise<string> {
    this.folder ??= new TempDir(this.env.tempDirs)
    return this.folder.path()
  }

  start(handler: Handler<unknown>): void {
    const { spans, pool } = this.env
    spans.on?.beginBatch(
      this.job,
      this.members.map(({ owner }) => owner.job),
    )
    if (this.env.middleware.length > 0)
      this.middleware = new MiddlewareCall(this, { input: () => undefined, batch: this.members.map(toMiddlewareItem) })
    const results = () => [
      this.middleware?.handlerFinished ?? this.inlineCall,
      ...(this.middleware?.hooksFinished ?? []),
    ]
    for (const member of this.members) member.batchResults = results
    if (handler.kind === 'inline') this.runInline(handler)
    else if (pool !== null) this.runInPool(handler, pool)
    else
      this.finish({ marks: [], thrown: { code: 'INTERNAL', message: 'the worker has a thread handler but no pool' } })
  }

  abort(reason: HoldfastError): void {
    if (this.isOver || this.abortedBy !== null) return
    this.abortedBy = reason
    this.controller.abort(reason)
    this.thread?.abort({ code: reason.code, message: reason.message })
  }

  /** Gives up on a handler that has ignored its abort. A thread is terminated, and an inline handler loses its slot. */
  terminate(reason: HoldfastError): void {
    const { thread, middleware } = this
    const giveUp = (): void => this.finish({ marks: [], thrown: failureOf(reason, this.env.clock) })
    if (thread !== null && middleware?.isInHandler !== false) {
      thread.kill()
      // The grace period is over, so the batch does not wait for the hooks.
      if (middleware !== null) void thread.outcome.then(giveUp)
      return
    }
    const { id: jobId, type, attempt } = this.job
    this.env.lostSlots.add({ jobId, type, attempt, where: 'inline' }, middleware?.abandon(reason) ?? this.inlineCall)
    giveUp()
  }

  private runInline({ run }: InlineHandler<unknown>): void {
    const { clock } = this.env
    const context = new HandlerContext(this.transport)
    const { middleware } = this
    const wrapped: typeof run = middleware === null ? run : (...args) => middleware.run(() => run(...args))
    const call = () => callBatch(wrapped, this.members.map(toBatchItem), context, (error) => failureOf(error, clock))
    this.inlineCall = inJobContext(this.env, this.job, call).then((finished) => this.finish(finished))
  }

  private runInPool(handler: ThreadHandler, pool: JobPool): void {
    const { middleware } = this
    const finish = (outcome: ThreadOutcome): void =>
      this.finish(parseThreadOutcome(outcome), outcome.kind === 'unloaded')
    if (middleware === null) {
      void this.startInPool(handler, pool, null).then(finish)
      return
    }
    let outcome: ThreadOutcome = { kind: 'succeeded', output: { marks: [], thrown: null }, omitted: null }
    const call = async (): Promise<void> => {
      outcome = await middleware.startInPool((inHooks) => this.startInPool(handler, pool, inHooks))
      const { thrown, traits } = parseThreadOutcome(outcome)
      if (thrown !== null) throw middleware.toError(thrown, traits)
    }
    middleware.run(call).then(
      () => finish(outcome),
      (error: unknown) => {
        if (middleware.isThreadError(error)) finish(outcome)
        else this.finish({ marks: parseThreadOutcome(outcome).marks, thrown: failureOf(error, this.env.clock) })
      },
    )
  }

  private startInPool(
    { module, isolation, needs }: ThreadHandler,
    pool: JobPool,
    inHooks: InContext | null,
  ): Promise<ThreadOutcome> {
    const { env, members } = this
    const restartTimeouts = (): void => {
      for (const { owner } of members) owner.restartTimeout()
    }
    const pauseTimeouts = (): void => {
      for (const { owner } of members) owner.pauseTimeout()
    }
    const services = new AttemptServices(this, inHooks, this.transport)
    const task: ThreadTask = {
      module,
      isolation,
      needs,
      input: members.map(toItemMessage),
      isBatch: true,
      logFrom: lowestEnabledLevel(env.logger, storedLogLevel(env)),
      startBefore: null,
      trace: services.traceCarrier(),
      onStart: this.job.timeoutMs === null && this.activity === null ? null : restartTimeouts,
      onWait: pauseTimeouts,
      job: jobInfoOf(this),
    }
    this.thread = pool.run(task, services)
    return this.thread.outcome
  }

  private finish({ marks, thrown }: BatchOutcome, isUnloaded = false): void {
    if (this.isOver) return
    const { members, abortedBy } = this
    this.transport.flushProgress()
    if (thrown === null) this.transport.afterReturn()
    this.isOver = true
    this.folder?.remove()
    this.env.spans.on?.endBatch(this.job, thrown)
    const failure = thrown === null || members.length === 1 ? thrown : sharedFailure(thrown, members.length)
    members.forEach((member, index) => {
      const mark = marks[index] ?? null
      if (member.owner.isOver) return
      member.batchThread = this.thread
      if (mark !== null) member.apply(mark)
      else if (failure !== null) member.owner.endWithFailure(failure, isUnloaded)
      // A handler that returns early because of its signal has not processed the unmarked jobs.
      else if (abortedBy !== null) member.owner.endWithError(abortedBy)
      else member.apply(NO_OUTPUT)
    })
  }
}

/** Each job of a batch has its own watch. */
const sharedActivity = (members: Members): Activity => ({
  touch() {
    for (const { owner } of members) owner.activity?.touch()
  },
  pauseDuring(call) {
    for (const { owner } of members) owner.activity?.pauseDuring(call)
  },
})

const NO_OUTPUT: Mark = [undefined]
const FINAL_CLASSES = new Set<unknown>(['permanent', 'deadline', 'cancelled'])

/** An error for a whole batch does not say which job caused it, so it must not finish any job that has attempts left. */
function sharedFailure(failure: Failure, size: number): Failure {
  const isFinal = failure.permanent === true || FINAL_CLASSES.has(failureClass(failure.code))
  // @guard batch-error-is-never-permanent
  if (!isFinal) return failure
  return { code: 'BATCH_FAILED', message: `a batch of ${size} jobs failed: ${failure.message}`, cause: failure }
}

function toBatchItem({ owner: { job, lastProgress }, input }: BatchMember): BatchItem {
  const { id: recordId, attempt, concurrencyKey = null } = job
  const metadata = ownMetadata(job.metadata)
  return { id: firstIdOf(job), recordId, input, attempt, metadata, concurrencyKey, lastProgress }
}

function toMiddlewareItem(member: BatchMember): BatchItem {
  return {
    ...toBatchItem(member),
    get input() {
      return member.isSentEncoded ? decodeValue(member.input as Payload) : member.input
    },
  }
}

function toItemMessage({ owner: { job, deadlineInMs, lastProgress }, input, isSentEncoded }: BatchMember): ItemMessage {
  const startBefore = deadlineInMs === null ? null : sharedMonotonic() + deadlineInMs
  const sentInput = isSentEncoded ? input : toCloneable(input)
  return [
    job.id,
    job.attempt,
    ownMetadata(job.metadata),
    job.concurrencyKey ?? null,
    sentInput,
    isSentEncoded,
    startBefore,
    lastProgress === undefined ? undefined : toCloneable(lastProgress),
    isSuccessor(job) ? firstIdOf(job) : undefined,
  ]
}

/** The marks travel as the output of the run, so they are lost if the thread dies. */
function parseThreadOutcome(outcome: ThreadOutcome): BatchOutcome {
  if (outcome.kind !== 'succeeded') return { marks: [], thrown: outcome.failure, traits: outcome.traits }
  const { marks, thrown, traits } = Object(outcome.output) as Partial<BatchOutcome>
  if (!Array.isArray(marks) || thrown === undefined)
    return { marks: [], thrown: { code: 'BAD_OUTPUT', message: outcome.omitted?.why ?? 'the batch has no outcome' } }
  return {
    marks: marks.map((mark) => (Array.isArray(mark) ? [fromCloneable(mark[0]), mark[1], mark[2]] : null)),
    thrown,
    traits,
  }
}
