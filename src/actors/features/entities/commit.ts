/**
 * Computes what the completion of an entity's job must store: the entity's record and any new jobs. It does no I/O.
 *
 * A timer takes two jobs. A delayed job waits for the due time. Its completion enqueues the timer's message, behind the
 * entity's other messages. The record lists the current timers, and both jobs do nothing if their timer is not listed.
 * The message of a repeating timer only sets the next one and enqueues a tick, so a failed tick cannot end the timer.
 *
 * A task takes two jobs in the same way. The first runs the handler outside the sequence, and the second has its result.
 */
import { encodeValue } from '../../../backends/codec.ts'
import type { ClaimedJob, CompletionEffects } from '../../../backends/protocol/index.ts'
import { HoldfastError } from '../../../core/errors.ts'
import type { EntityMessage, JobDefinition, JobId, Payload } from '../../../core/job.ts'
import { LIMITS } from '../../../core/options/config.ts'
import { originOf, ownMetadata, withLabel, withOrigin } from '../../../core/origin.ts'
import type { AnyEntity } from '../../../definitions/entity.ts'
import { tooManyTimers } from '../../../rules/entities/draft.ts'
import {
  type EntityChanges,
  type NewTask,
  type NewTimer,
  type OutgoingMessage,
  outgoingMessage,
} from '../../../rules/entities/exchange.ts'
import {
  CANCEL_TASKS,
  type EntityHeader,
  IDLE_TIMER,
  type StoredTask,
  type StoredTimer,
} from '../../../rules/entities/header.ts'
import { advanceClock, type ClockReading, type Step } from '../../../rules/entities/machine-clock.ts'
import { NO_STATE } from '../../../rules/entities/state.ts'
import { taskTrigger } from '../../../rules/entities/task.ts'
import { dueTime, messageIdOf, nextTick, orderTimeOf, type TimerSchedule } from '../../../rules/entities/timers.ts'
import { type SpanSwitch, traced } from '../../kernel/spans.ts'
import { formatHeader } from './header-cache.ts'
import { CATCH_UP_MS } from './promise-runs.ts'

/** Builds the job of a message. Messages that the application did not send itself skip its enqueue middleware. */
export type PrepareMessage = (message: OutgoingMessage, isInternal: boolean) => JobDefinition

export interface Commit {
  readonly effects: CompletionEffects
  /** The jobs of the timers that were replaced or cleared. They are harmless, and are removed only to save space. */
  readonly obsoleteTimers: readonly JobId[]
}

/** A claimed job together with the record of its entity. */
export interface LoadedMessage {
  readonly entity: AnyEntity
  readonly job: ClaimedJob
  readonly address: EntityMessage
  readonly header: EntityHeader
  readonly state: Payload
}

/** The place of a message among the entity's timers. */
export interface MessageTime extends ClockReading {
  /** The earlier timers that turned out to be cancelled or dead-lettered. */
  readonly endedTimers: readonly StoredTimer[]
}

/** For jobs that run no application code. Crashes of their worker must not dead-letter them. */
const UNLIMITED_ATTEMPTS = { maxAttempts: LIMITS.attempts, maxAttemptsFixed: true, maxCrashes: LIMITS.attempts }

/** For jobs that messages wait for. No backlog or limit per key may delay them. */
const URGENT = { ...UNLIMITED_ATTEMPTS, concurrencyKey: null, priority: LIMITS.priority }

/** One instance builds one commit. `now` is on the store's clock. */
export class CommitBuilder {
  readonly #jobs: JobDefinition[] = []
  /** The stored timers, except the one whose message this is. */
  readonly #earlierTimers: readonly StoredTimer[]
  #timers: StoredTimer[]
  #tasks: StoredTask[]

  constructor(
    private readonly loaded: LoadedMessage,
    private readonly prepare: PrepareMessage,
    private readonly now: number,
    private readonly time: MessageTime,
  ) {
    this.#earlierTimers = timersAfter(
      time,
      loaded.header.timers.filter(({ id }) => id !== loaded.address.timer?.id),
    )
    this.#timers = [...this.#earlierTimers]
    this.#tasks = loaded.header.tasks?.filter(({ id }) => id !== loaded.address.task?.id) ?? []
  }

  /** The application's handler has succeeded with these changes. */
  afterHandler(changes: EntityChanges): Commit {
    const { state, clearedTimers, timers, sends, tasks, cancelledTasks, stoppedTasks = [], machine } = changes
    const { version, idleMs } = this.loaded.entity
    const { clock, skipTo } = advanceClock(this.loaded.header.clock, this.time, changes)
    const chain = skipTo === null ? this.time.chain : { ...this.time.chain, skippedTo: skipTo }
    const inChain = machine && chain && { chain }
    this.#timers = this.#timers.filter(({ name }) => clearedTimers !== 'all' && !clearedTimers.includes(name))
    for (const send of sends) this.#jobs.push(this.prepare(send, false))
    for (const timer of timers.toSorted((left, right) => dueTime(left.due, this.now) - dueTime(right.due, this.now)))
      this.#addTimer(
        { ...timer, ...inChain, ...(skipTo !== null && { lagMs: 0 }) },
        machine ? dueTime(timer.due, this.now) : this.#dueTimeOf(timer),
        timer,
      )
    this.#checkTimerCount()
    this.#cancelTasks(this.#tasks.filter(({ name }) => cancelledTasks.includes(name)))
    this.#tasks = this.#tasks.map((task) => (stoppedTasks.includes(task.name) ? this.#stopTask(task) : task))
    if (this.#tasks.filter(({ isStopped }) => !isStopped).length + tasks.length > LIMITS.entityTasks)
      throw tooManyTasks()
    for (const task of tasks) this.#addTask(task, { at: skipTo ?? this.time.sentAt, ...inChain })
    if (idleMs !== null && state !== NO_STATE) this.#checkIdleBy(this.now + idleMs)
    return this.#buildCommit(state, { version, activeAt: this.now, ...(machine && { machine, clock }) })
  }

  /** A timer that keeps setting a time before its own would stay ahead of the waiting messages forever. */
  #dueTimeOf({ due }: NewTimer): number {
    const dueAt = dueTime(due, this.now)
    return this.time.chain === null || dueAt > this.time.sentAt ? dueAt : this.now
  }

  #checkTimerCount(): void {
    const counted = this.#timers.filter(({ name, isTick }) => name !== IDLE_TIMER && !isTick)
    if (counted.length > LIMITS.entityTimers) throw tooManyTimers()
  }

  /** Applies `ref.setTimer` or `ref.clearTimer`. */
  timerChange({ name, set }: NonNullable<EntityMessage['timerChange']>): Commit {
    this.#timers = this.#timers.filter((timer) => timer.name !== name)
    if (set !== undefined) this.#addTimer({ ...set, name }, dueTime(set.due, this.time.sentAt), this.#copyAs(set.type))
    this.#checkTimerCount()
    return this.#buildCommit(this.loaded.state, this.loaded.header)
  }

  /** Enqueues the due tick of a repeating timer, and sets the next one. */
  tick({ name, dueAt, message }: StoredTimer, everyMs: number): Commit {
    const { job, state, header } = this.loaded
    const outgoing = this.#copyAs(message)
    const tick = this.prepare(this.#toOwnQueue(outgoing), true)
    const { sentAt: tickAt } = this.time
    const entity = { ...outgoing.address, timer: { name, id: tick.id }, tickAt }
    this.#jobs.push(inTraceOf(job, { ...tick, metadata: withOrigin(tick.metadata, { entity }) }))
    this.#timers.unshift({ name, id: tick.id, dueAt: tickAt, message, isTick: true })
    this.#addTimer({ name, everyMs }, nextTick(dueAt, everyMs, this.now), outgoing)
    return this.#buildCommit(state, header)
  }

  /** Returns a message with the payload and the metadata of the claimed job. Its enqueue middleware has already run. */
  #copyAs(type: string): OutgoingMessage & { readonly isCopy: true } {
    const { entity, job, address } = this.loaded
    return {
      ...outgoingMessage(entity, address.key, type, job.payload),
      metadata: ownMetadata(job.metadata),
      isCopy: true,
    }
  }

  /** Deletes the record, and with it the state, the timers and the tasks. */
  deletion(): Commit {
    this.#timers = []
    this.#cancelTasks(this.#tasks)
    return this.#buildCommit(NO_STATE, this.loaded.header)
  }

  /** Deletes the record of an entity whose tasks are already removed. */
  erasure(): Commit {
    this.#tasks = []
    return this.deletion()
  }

  /** Sets the idle timer of a dormant entity. */
  idleTimer(dueAt: number): Commit {
    this.#checkIdleBy(dueAt)
    return this.#buildCommit(this.loaded.state, this.loaded.header)
  }

  /** Deletes the entity if it was idle at `dueAt`. Otherwise checks again at the earliest time at which it can be. */
  afterIdleTimer(dueAt: number): Commit {
    const { entity, header, state } = this.loaded
    if (entity.idleMs !== null) {
      const activeAt = this.#tasks.length > 0 ? this.now : header.activeAt
      // An entity with a task or a pending timer is not idle. The timers are sorted, so the last one is due last.
      const idleAt = Math.max(activeAt, this.#timers.at(-1)?.dueAt ?? 0) + entity.idleMs
      // `retryNow` can run the timer early, which must not delete an entity that is still in use.
      if (idleAt <= Math.min(dueAt, this.now)) return this.deletion()
      this.#checkIdleBy(idleAt)
    }
    return this.#buildCommit(state, header)
  }

  /** The job of a due timer only adds the timer's message to the sequence. */
  dueTimer(timer: StoredTimer, spans: SpanSwitch): Commit {
    const { job } = this.loaded
    const message = {
      ...this.#followingMessage(job.payload),
      // A replay of this job needs a new id.
      ...(job.id === timer.id && { id: messageIdOf(timer) }),
      ...(timer.everyMs !== undefined && UNLIMITED_ATTEMPTS),
    }
    // Given the context of the handler that set the timer, the tracer starts a new trace that links to it.
    const trace = originOf(job.metadata)?.trace
    const jobs =
      trace === undefined
        ? [message]
        : traced(spans, [{ ...message, metadata: withOrigin(message.metadata, { trace }) }], (linked) => linked)
    return { effects: { entity: null, jobs }, obsoleteTimers: [] }
  }

  /** The job of a task adds its result to the sequence, in the same trace. */
  finishedTask(value: unknown, run: EntityMessage['run']): Commit {
    const { job, address } = this.loaded
    const result = encodeValue({ task: address.task?.name, value }, 'result', Number.POSITIVE_INFINITY)
    const timed = { ...address, ...(run && { run }) }
    const message = asTaskJob(inTraceOf(job, this.#followingMessage(result)), address)
    const jobs = [{ ...message, metadata: withOrigin(message.metadata, { entity: timed }) }]
    return { effects: { entity: null, jobs }, obsoleteTimers: [] }
  }

  /** Builds the message that the job of a timer or task sends. It has the address and the metadata of that job. */
  #followingMessage(payload: Payload): JobDefinition {
    const { entity, job, address } = this.loaded
    const outgoing = outgoingMessage(entity, address.key, address.message, payload)
    return this.prepare(this.#toOwnQueue({ ...outgoing, address, metadata: ownMetadata(job.metadata) }), true)
  }

  #addTask({ name, stopsClock, label, ...message }: NewTask, start: Pick<StoredTask, 'at' | 'chain'>): void {
    const job = this.#auxiliaryJob(message, false)
    const task = { name, id: job.id }
    this.#tasks.push(stopsClock ? { ...task, ...start } : task)
    this.#jobs.push(
      asTaskJob({ ...job, metadata: withLabel(job.metadata, label ?? null) }, { ...message.address, task }),
    )
  }

  /** A job does the cancelling, so that a crash cannot lose it. */
  #cancelTasks(tasks: readonly StoredTask[]): void {
    if (tasks.length === 0) return
    this.#tasks = this.#tasks.filter((task) => !tasks.includes(task))
    this.#jobs.push({ ...this.#cancellation(tasks.map(({ id }) => id)), ...URGENT })
  }

  /** The cancellation polls until the promise has had its time. It is not urgent, or it could starve that promise. */
  #stopTask({ name, id, at = 0 }: StoredTask): StoredTask {
    const cancelAfterMs = Math.min(CATCH_UP_MS, Math.max(0, this.time.sentAt - at))
    this.#jobs.push({ ...this.#cancellation([id], { cancelAfterMs }), ...UNLIMITED_ATTEMPTS, concurrencyKey: null })
    return { name, id, isStopped: true }
  }

  #cancellation(ids: readonly JobId[], delay?: Pick<EntityMessage, 'cancelAfterMs'>): JobDefinition {
    const message = outgoingMessage(this.loaded.entity, this.loaded.address.key, CANCEL_TASKS, '')
    const job = this.#auxiliaryJob({ ...message, address: { ...message.address, ...delay } }, true)
    return { ...job, payload: encodeValue(ids, 'tasks') }
  }

  /** Builds a job outside the sequence. The hooks of an entity apply only to its messages. */
  #auxiliaryJob({ job: { hooks: _hooks, ...job }, ...message }: OutgoingMessage, isInternal: boolean): JobDefinition {
    const { sequence: _sequence, ...prepared } = this.prepare(this.#toOwnQueue({ ...message, job }), isInternal)
    return prepared
  }

  /** An earlier check can stay, so that most messages of a busy entity need no new timer. */
  #checkIdleBy(time: number): void {
    const pending = this.#timers.find(({ name }) => name === IDLE_TIMER)
    if (pending !== undefined && pending.dueAt > this.now && pending.dueAt <= time) return
    this.#timers = this.#timers.filter((timer) => timer !== pending)
    this.#addTimer(
      { name: IDLE_TIMER },
      time,
      outgoingMessage(this.loaded.entity, this.loaded.address.key, IDLE_TIMER, ''),
    )
  }

  #addTimer(
    { name, everyMs, lagMs = 0, chain }: Omit<TimerSchedule, 'due'> & Step,
    dueAt: number,
    message: OutgoingMessage,
  ): void {
    const prepared = this.#auxiliaryJob(message, name === IDLE_TIMER || 'isCopy' in message)
    const { id } = prepared
    this.#timers.push({
      name,
      id,
      dueAt,
      message: message.address.message,
      ...(everyMs !== undefined && { everyMs }),
      ...(lagMs > 0 && { lagMs, setAt: this.now }),
      ...(chain && { chain }),
    })
    this.#jobs.push({
      ...prepared,
      runAt: dueAt > this.now ? dueAt : null,
      ...URGENT,
      metadata: withOrigin(prepared.metadata, { entity: { ...message.address, timer: { name, id } } }),
    })
  }

  /** The record is in the queue of the claimed job, even if the definition now names another queue. */
  #toOwnQueue(message: OutgoingMessage): OutgoingMessage {
    return { ...message, job: { ...message.job, queue: this.loaded.job.queue } }
  }

  #buildCommit(state: Payload, fields: Omit<EntityHeader, 'timers'>): Commit {
    const timers = this.#timers.sort((left, right) => left.dueAt - right.dueAt)
    const remaining = new Set(timers)
    const header: EntityHeader = { ...fields, timers, ...(this.#tasks.length > 0 && { tasks: this.#tasks }) }
    const content = state === NO_STATE && timers.length === 0 ? null : { header: formatHeader(header), state }
    const { entity, address } = this.loaded
    return {
      effects: { entity: { name: entity.name, key: address.key, content }, jobs: this.#jobs },
      obsoleteTimers: this.#earlierTimers.filter((timer) => !remaining.has(timer)).map(({ id }) => id),
    }
  }
}

/** Updates the timers that a message has passed, so that later messages need not check them again. */
function timersAfter({ sentAt, chain, endedTimers }: MessageTime, timers: readonly StoredTimer[]): StoredTimer[] {
  const ended = new Set(endedTimers)
  // A failed tick can be replayed without being listed. Otherwise a failing timer would fill the record.
  return timers
    .filter((timer) => !(timer.isTick && ended.has(timer)))
    .map((timer) => {
      if (ended.has(timer)) return { ...timer, hasEnded: true }
      return chain === null && timer.lagMs !== undefined && orderTimeOf(timer) < sentAt ? { ...timer, lagMs: 0 } : timer
    })
}

function inTraceOf(source: ClaimedJob, job: JobDefinition): JobDefinition {
  const trace = originOf(source.metadata)?.trace
  return { ...job, traceId: source.traceId, metadata: withOrigin(job.metadata, { ...(trace && { trace }) }) }
}

/** Gives the job of a task, or of its result, the address and the trigger that reports its failure. */
const asTaskJob = (job: JobDefinition, address: EntityMessage): JobDefinition => ({
  ...job,
  metadata: withOrigin(job.metadata, { entity: address }),
  children: [...(job.children ?? []), taskTrigger({ name: job.type, address })],
})

function tooManyTasks(): HoldfastError {
  const limit = LIMITS.entityTasks
  const problem = `invoke: one instance can run at most ${limit} promises at a time. Start fewer actors, or use one job that calls ctx.invokeMany`
  return new HoldfastError('INVALID_ARGUMENT', problem, { details: { field: 'invoke', limit } })
}
