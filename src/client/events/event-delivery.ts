/**
 * Reads events, and delivers them as signals. An event is a job that never runs, and its idempotency key makes the first
 * value win. It is `waiting` until its subscribers have their signals, so the store reports it for a poll if its sender
 * dies. It is then cancelled with `keep` as its retention.
 */

import type { EventContent, EventService, Subscription } from '../../actors/attempt/steps/event-service.ts'
import type { FiredTrigger, TriggerHandler } from '../../actors/features/dependencies/triggers.ts'
import { loadField } from '../../actors/kernel/blobs.ts'
import { type Dependency, type StoredJob, validationField } from '../../backends/protocol/index.ts'
import { requireReadable } from '../../backends/value/envelope.ts'
import { addressInSignal, EVENTS_QUEUE } from '../../core/event-names.ts'
import type { JobDefinition, JobId } from '../../core/job.ts'
import { ownMetadata } from '../../core/origin.ts'
import { warnOfError } from '../../core/telemetry.ts'
import { triggerId } from '../../core/trigger.ts'
import { batchesOf, groupBy } from '../../core/values/chunks.ts'
import type { Engine } from '../../worker/engine.ts'
import type { DefinitionContext } from '../jobs/enqueue.ts'
import { SignalSender } from './signal-sender.ts'
import { LIST_POLL, toSubscription, WaitLists } from './wait-lists.ts'

export interface EventContext extends Pick<Engine, 'backend' | 'warn'> {
  readonly definition: DefinitionContext
}

const EVENT_POLL = triggerId('event', 'send')
const CONCURRENT_EVENTS = 10

export const asUndelivered = (job: JobDefinition): JobDefinition => ({
  ...job,
  after: { parents: [EVENT_POLL], onFailure: 'run' },
})

const keepMsOf = ({ metadata }: StoredJob): number => Number(metadata?.keepMs)

export class EventDelivery implements EventService, TriggerHandler {
  readonly #lists: WaitLists

  constructor(private readonly context: EventContext) {
    this.#lists = new WaitLists(context.backend, { ...context.definition, middleware: [] })
  }

  async read(signal: string): ReturnType<EventService['read']> {
    const key = addressInSignal(signal)
    const { id } = await this.context.backend.ask('job.idempotencyOwner', { queue: EVENTS_QUEUE, key })
    const event = id === null ? null : await this.get(id)
    return event && { at: event.createdAt, ...(await this.#contentOf(event)) }
  }

  subscribe(subscription: Subscription): Promise<void> {
    return this.#lists.join(addressInSignal(subscription.signal), subscription)
  }

  /** Removes an expired event that maintenance has not deleted yet, which frees its key. */
  async get(id: JobId): Promise<StoredJob | null> {
    const { backend, definition } = this.context
    const [event = null] = (await backend.ask('job.get', { ids: [id] })).jobs
    if (event?.finishedAt == null) return event
    const expiresAt = event.finishedAt + keepMsOf(event)
    if (definition.now() < expiresAt || (await backend.ask('store.health', {})).nowMs < expiresAt) return event
    await backend.ask('job.remove', { ids: [id] })
    return null
  }

  /** Returns false if the event is not stored. Several processes may deliver one event at the same time. */
  async deliver(id: JobId): Promise<boolean> {
    const event = await this.get(id)
    if (event?.state !== 'waiting') return event !== null
    const list = await this.#lists.find(event.idempotencyKey ?? '')
    if (list !== null) {
      // The removal alone would deliver the event too, but after a crash that could take longer than `keep`.
      await this.#signalList(list, event)
      await this.#lists.remove([list])
    }
    await this.context.backend.ask('job.cancel', { ids: [id], force: false, retentionMs: keepMsOf(event) })
    return true
  }

  /**
   * Records each finished page in the event, so that a retry in any process continues after it. A job that subscribes
   * later reads the event by itself.
   */
  async #signalList(list: JobId, event: StoredJob): Promise<void> {
    const { backend } = this.context
    const sender = new SignalSender(backend, await this.#contentOf(event))
    for await (const { subscriptions, last } of this.#lists.pages(list, String(event.metadata?.deliveredTo ?? ''))) {
      await sender.send(subscriptions)
      if (last === undefined || sender.hasPostponed) continue
      const metadata = { ...ownMetadata(event.metadata), deliveredTo: last }
      await backend.ask('job.edit', { id: event.id, metadata, whenFull: 'always' })
    }
    await sender.finish()
  }

  readonly warnOfFailure = (error: unknown): void =>
    warnOfError(this.context.warn, error, 'could not deliver a stored event; the reaper will retry')

  async poll(waits: readonly Dependency[]): Promise<void> {
    const idsFor = (poll: string): JobId[] => waits.flatMap(({ parent, child }) => (parent === poll ? child : []))
    for (const ids of batchesOf(idsFor(EVENT_POLL), CONCURRENT_EVENTS))
      await Promise.all(ids.map((id) => this.deliver(id).catch(this.warnOfFailure)))
    await this.#lists.prune(idsFor(LIST_POLL))
  }

  async fire(triggers: readonly FiredTrigger[]): Promise<readonly FiredTrigger[]> {
    const postponed: FiredTrigger[] = []
    const fireList = async (list: readonly FiredTrigger[]): Promise<void> => {
      const full = await this.#signalOrMove(list.map(({ child }) => toSubscription(child))).catch(this.warnOfFailure)
      postponed.push(...list.filter(({ child }) => full?.has(toSubscription(child).id) !== false))
    }
    for (const lists of batchesOf([...groupBy(triggers, ({ parent }) => parent).values()], CONCURRENT_EVENTS))
      await Promise.all(lists.map(fireList))
    return postponed
  }

  /** Handles the subscriptions of a removed list. Returns the jobs that have no room for another signal. */
  async #signalOrMove(subscriptions: readonly Subscription[]): Promise<ReadonlySet<JobId>> {
    const needed = await this.#lists.selectNeeded(subscriptions)
    const signal = needed[0]?.signal
    if (signal === undefined) return new Set()
    let event = await this.read(signal)
    if (event === null) {
      await this.#lists.add(addressInSignal(signal), needed)
      event = await this.read(signal)
    }
    if (event === null) return new Set()
    const sender = new SignalSender(this.context.backend, event)
    await sender.send(needed)
    return sender.finish()
  }

  /** Throws if this client lacks the codec or the blob store of the value. */
  async #contentOf(event: StoredJob): Promise<EventContent> {
    const { payload } = await loadField(this.context.backend, event, 'payload')
    requireReadable(payload)
    // A wait returns `undefined` only after a timeout.
    return { value: payload === '' ? 'null' : payload, ...validationField(event.metadata?.isValidated) }
  }
}
