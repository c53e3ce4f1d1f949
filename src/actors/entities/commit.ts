/**
 * Computes what the completion of an entity's job must store: the entity's record and any new jobs. It does no I/O.
 *
 * A timer takes two jobs. A delayed job waits for the due time. Its completion enqueues the timer's message, behind the
 * entity's other messages. The record lists the current timers, and both jobs do nothing if their timer is not listed.
 */
import type { ClaimedJob, CompletionEffects } from '../../backends/protocol/index.ts'
import type { EntityMessage, JobDefinition, JobId, Payload } from '../../core/job.ts'
import { LIMITS } from '../../core/options/config.ts'
import { originOf, ownMetadata, withOrigin } from '../../core/origin.ts'
import type { AnyEntity } from '../../definitions/entity.ts'
import { tooManyTimers } from '../../entities/draft.ts'
import { type EntityChanges, type NewTimer, type OutgoingMessage, outgoingMessage } from '../../entities/exchange.ts'
import { type EntityHeader, IDLE_TIMER, type StoredTimer } from '../../entities/header.ts'
import { NO_STATE } from '../../entities/state.ts'
import { type SpanSwitch, traced } from '../kernel/spans.ts'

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

/** One instance builds one commit. `now` is on the store's clock. */
export class CommitBuilder {
  readonly #jobs: JobDefinition[] = []
  /** The stored timers, except the one whose message this is. */
  readonly #earlierTimers: readonly StoredTimer[]
  #timers: StoredTimer[]

  constructor(
    private readonly loaded: LoadedMessage,
    private readonly prepare: PrepareMessage,
    private readonly now: number,
  ) {
    this.#earlierTimers = loaded.header.timers.filter(({ id }) => id !== loaded.address.timer?.id)
    this.#timers = [...this.#earlierTimers]
  }

  /** The application's handler has succeeded with these changes. */
  afterHandler({ state, clearedTimers, timers, sends, machine }: EntityChanges): Commit {
    const { version, idleMs } = this.loaded.entity
    this.#timers = this.#timers.filter(({ name }) => clearedTimers !== 'all' && !clearedTimers.includes(name))
    for (const send of sends) this.#jobs.push(this.prepare(send, false))
    const dueAt = ({ due }: NewTimer): number => ('until' in due ? due.until : this.now + due.spanMs)
    // `EntityCall` makes a due timer wait for the jobs of earlier timers, so those jobs must be stored first.
    for (const timer of timers.toSorted((left, right) => dueAt(left) - dueAt(right)))
      this.#addTimer(timer.name, dueAt(timer), timer)
    if (this.#timers.filter(({ name }) => name !== IDLE_TIMER).length > LIMITS.entityTimers) throw tooManyTimers()
    if (idleMs !== null && state !== NO_STATE) this.#checkIdleBy(this.now + idleMs)
    return this.#buildCommit(state, { version, activeAt: this.now, ...(machine && { machine }) })
  }

  /** Deletes the record, and with it the state and all timers. */
  deletion(): Commit {
    this.#timers = []
    return this.#buildCommit(NO_STATE, this.loaded.header)
  }

  /** Deletes the entity if it was idle at `dueAt`. Otherwise checks again at the earliest time at which it can be. */
  afterIdleTimer(dueAt: number): Commit {
    const { entity, header, state } = this.loaded
    if (entity.idleMs !== null) {
      // An entity with a pending timer is not idle. The timers are sorted, so the last one is due last.
      const idleAt = Math.max(header.activeAt, this.#timers.at(-1)?.dueAt ?? 0) + entity.idleMs
      // `retryNow` can run the timer early, which must not delete an entity that is still in use.
      if (idleAt <= Math.min(dueAt, this.now)) return this.deletion()
      this.#checkIdleBy(idleAt)
    }
    return this.#buildCommit(state, header)
  }

  /** The job of a due timer only adds the timer's message to the sequence. */
  dueTimer(spans: SpanSwitch): Commit {
    const { entity, job, address } = this.loaded
    const outgoing = outgoingMessage(entity, address.key, address.message, job.payload)
    const message = this.prepare(this.#toOwnQueue({ ...outgoing, address, metadata: ownMetadata(job.metadata) }), true)
    // Given the context of the handler that set the timer, the tracer starts a new trace that links to it.
    const trace = originOf(job.metadata)?.trace
    const jobs =
      trace === undefined
        ? [message]
        : traced(spans, [{ ...message, metadata: withOrigin(message.metadata, { trace }) }], (linked) => linked)
    return { effects: { entity: null, jobs }, obsoleteTimers: [] }
  }

  /** An earlier check can stay, so that most messages of a busy entity need no new timer. */
  #checkIdleBy(time: number): void {
    const pending = this.#timers.find(({ name }) => name === IDLE_TIMER)
    if (pending !== undefined && pending.dueAt > this.now && pending.dueAt <= time) return
    this.#timers = this.#timers.filter((timer) => timer !== pending)
    this.#addTimer(IDLE_TIMER, time, outgoingMessage(this.loaded.entity, this.loaded.address.key, IDLE_TIMER, ''))
  }

  /** The delayed job runs no application code, so it has no hooks, and crashes of its worker must not dead-letter it. */
  #addTimer(name: string, dueAt: number, { job: { hooks: _hooks, ...job }, ...message }: OutgoingMessage): void {
    const { sequence: _sequence, ...prepared } = this.prepare(
      this.#toOwnQueue({ ...message, job }),
      name === IDLE_TIMER,
    )
    const { id } = prepared
    this.#timers.push({ name, id, dueAt, message: message.address.message })
    this.#jobs.push({
      ...prepared,
      runAt: dueAt > this.now ? dueAt : null,
      maxAttempts: LIMITS.attempts,
      maxAttemptsFixed: true,
      maxCrashes: LIMITS.attempts,
      metadata: withOrigin(prepared.metadata, { entity: { ...message.address, timer: { name, id } } }),
    })
  }

  /** The record is in the queue of the claimed job, even if the definition now names another queue. */
  #toOwnQueue(message: OutgoingMessage): OutgoingMessage {
    return { ...message, job: { ...message.job, queue: this.loaded.job.queue } }
  }

  #buildCommit(state: Payload, fields: Omit<EntityHeader, 'timers'>): Commit {
    const timers = this.#timers.sort((left, right) => left.dueAt - right.dueAt)
    const header: EntityHeader = { ...fields, timers }
    const content = state === NO_STATE && timers.length === 0 ? null : { header: JSON.stringify(header), state }
    const { entity, address } = this.loaded
    return {
      effects: { entity: { name: entity.name, key: address.key, content }, jobs: this.#jobs },
      obsoleteTimers: this.#earlierTimers.filter((timer) => !timers.includes(timer)).map(({ id }) => id),
    }
  }
}
