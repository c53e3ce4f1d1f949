/** Serves `ref.watch()`. All watches of a client share their polls, and a finished job in the queue prompts the next. */
import { isSamePayload } from '../../backends/codec.ts'
import type { EntityQuery, StoredEntity } from '../../backends/protocol/index.ts'
import type { Payload } from '../../core/job.ts'
import type { AnyEntity } from '../../definitions/entity.ts'
import { parseHeader } from '../../entities/header.ts'
import { loadState, NO_STATE } from '../../entities/state.ts'
import { type DueJobs, JobPoller, type PollContext, type PollLimits } from '../results/job-poller.ts'
import { PolledIterator } from '../results/polled-iterator.ts'

const BACKOFF_FIRST_MS = 20
const POLL_LIMITS: PollLimits = {
  callGapMs: 2,
  retryDelayMs: 20,
  backoffFactor: 1.5,
  earlyFraction: 0.2,
  queriesMax: 100,
}

/**
 * Iterates over the states of an entity, starting with the current one. A value is undefined while the entity has no
 * state. If the state changes faster than it is read, the iterator skips to the newest state.
 */
export interface StateWatch<State = unknown> extends AsyncIterableIterator<State | undefined, void, undefined> {
  /** Ends the iteration, even while `next()` is pending. */
  return(): Promise<IteratorReturnResult<void>>
  [Symbol.asyncIterator](): StateWatch<State>
}

export const stateOf = async (entity: AnyEntity, record: StoredEntity | null): Promise<unknown> =>
  record === null || record.state === NO_STATE
    ? undefined
    : loadState(entity, record.state, parseHeader(record.header).version)

class Watch extends PolledIterator implements StateWatch {
  backoffMs = BACKOFF_FIRST_MS
  dueAt = 0
  query: EntityQuery
  #lastState: Payload | null = null

  /** `id` starts with the queue, like a job id, which is how the poller finds the notifications for it. */
  constructor(
    poller: JobPoller<Watch>,
    readonly id: string,
    private readonly entity: AnyEntity,
    key: string,
  ) {
    super(poller)
    this.query = { queue: entity.job.queue, name: entity.name, key }
  }

  /** Returns true if the state has changed. */
  onPolled(record: StoredEntity | null): boolean {
    if (!this.isWaiting || (record !== null && record.writtenBy === this.query.unlessWrittenBy)) return false
    if (record !== null) this.query = { ...this.query, unlessWrittenBy: record.writtenBy }
    const state = record?.state ?? NO_STATE
    if (isSamePayload(state, this.#lastState)) return false
    this.#lastState = state
    this.backoffMs = BACKOFF_FIRST_MS
    // Notifications are missed until the next call of `next()`, so that call must poll at once.
    this.dueAt = 0
    this.resolvePending({ done: false, value: record })
    return true
  }

  override async next(): Promise<IteratorResult<unknown, void>> {
    const next = await super.next()
    return next.done ? next : { done: false, value: await stateOf(this.entity, next.value as StoredEntity | null) }
  }
}

export class StateWatches {
  readonly #poller: JobPoller<Watch>
  #openedCount = 0

  constructor(private readonly context: PollContext) {
    this.#poller = new JobPoller(context, { ...POLL_LIMITS, read: (due) => this.#poll(due) })
  }

  open(entity: AnyEntity, key: string): StateWatch {
    this.#openedCount += 1
    return new Watch(this.#poller, `${entity.job.queue}/${this.#openedCount}`, entity, key)
  }

  close(): void {
    this.#poller.close()
  }

  async #poll(due: DueJobs<Watch>): Promise<void> {
    const watches = [...due.values()].flat()
    const { entities } = await this.context.backend.ask('entity.get', { queries: watches.map(({ query }) => query) })
    for (const [index, watch] of watches.entries())
      if (watch.onPolled(entities[index] ?? null)) this.#poller.resetHintBackoff(watch.id)
  }
}
