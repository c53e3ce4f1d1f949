/**
 * The jobs that wait for an event. The *wait list* of an address is a job that never runs, and each subscription is one
 * of its triggers. A store cannot delete a single trigger, so a list is removed as a whole. That fires its triggers,
 * and the subscriptions that are still needed move to a new list.
 */

import type { Subscription } from '../../actors/attempt/steps/event-service.ts'
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { WITHOUT_VALUES } from '../../actors/kernel/job-reads.ts'
import { childrenAfter, readStates } from '../../actors/kernel/store-reads.ts'
import { CHILDREN_MAX, type EnqueueResult } from '../../backends/protocol/index.ts'
import { EVENTS_QUEUE } from '../../core/event-names.ts'
import type { JobId } from '../../core/job.ts'
import { isTrigger, parseTrigger, triggerId } from '../../core/trigger.ts'
import { type DefinitionContext, prepareJob, toTarget } from '../jobs/enqueue.ts'
import { accepted } from '../jobs/enqueue-errors.ts'

/** A list waits for this trigger, so the store reports it for a poll with backoff. */
export const LIST_POLL = triggerId('event', 'list')
const LIST_TYPE = '$event-waits'

const keyOf = (address: string): string => `~waits/${address}`

const toTrigger = ({ id, signal, until }: Subscription): string =>
  triggerId('event', `${id}:${until}:${Buffer.from(signal).toString('base64url')}`)

export function toSubscription(trigger: string): Subscription {
  const [id = '', until, signal = ''] = parseTrigger(trigger).argument.split(':')
  return { id, until: Number(until), signal: Buffer.from(signal, 'base64url').toString() }
}

interface Page {
  readonly subscriptions: readonly Subscription[]
  /** The position from which the next page is read. The final page has none. */
  readonly last: string | undefined
}

interface Batch {
  readonly subscriptions: Subscription[]
  readonly added: Promise<void>
}

export class WaitLists {
  /** The latest batch of each address. Its subscriptions are taken out when it is sent. */
  readonly #batches = new Map<string, Batch>()

  constructor(
    private readonly backend: BackendActor,
    private readonly definition: DefinitionContext,
  ) {}

  /** Every addition locks its list, so the subscriptions that arrive during one call share the next call. */
  join(address: string, subscription: Subscription): Promise<void> {
    const latest = this.#batches.get(address)
    if (latest !== undefined && latest.subscriptions.length > 0 && latest.subscriptions.length < CHILDREN_MAX) {
      latest.subscriptions.push(subscription)
      return latest.added
    }
    const subscriptions = [subscription]
    const added: Promise<void> = Promise.allSettled([latest?.added])
      .then(() => this.add(address, subscriptions.splice(0)))
      .finally(() => this.#batches.get(address)?.added === added && this.#batches.delete(address))
    this.#batches.set(address, { subscriptions, added })
    return added
  }

  async add(address: string, subscriptions: readonly Subscription[]): Promise<void> {
    const { backend } = this
    const children = subscriptions.map(toTrigger)
    const options = { queue: EVENTS_QUEUE, idempotencyKey: keyOf(address) }
    const after = { parents: [LIST_POLL], onFailure: 'run' } as const
    for (;;) {
      const jobs = [{ ...prepareJob(toTarget(LIST_TYPE), null, options, this.definition), after, children }]
      const { results } = await backend.ask('job.enqueue', { jobs, whenFull: 'always' })
      const { id, outcome } = accepted(results[0] as EnqueueResult)
      if (outcome === 'created') return
      await backend.ask('dependency.create', { dependencies: children.map((child) => ({ parent: id, child })) })
      // The edit changes nothing, but waits for a concurrent removal, which may not have seen the new triggers.
      if ((await backend.ask('job.edit', { id, priority: 0, whenFull: 'always' })).outcome === 'edited') return
      // A list that an operator has cancelled still holds its key.
      await this.remove([id])
    }
  }

  async find(address: string): Promise<JobId | null> {
    return (await this.backend.ask('job.idempotencyOwner', { queue: EVENTS_QUEUE, key: keyOf(address) })).id
  }

  async *pages(list: JobId, after: string): AsyncGenerator<Page> {
    for (let last: string | undefined = after; last !== undefined; ) {
      const page = await childrenAfter(list, last, this.backend)
      last = page[CHILDREN_MAX - 1]
      yield { subscriptions: page.filter(isTrigger).map(toSubscription), last }
    }
  }

  async remove(ids: readonly JobId[]): Promise<void> {
    if (ids.length > 0) await this.backend.ask('job.remove', { ids })
  }

  /** Removes the lists that are mostly abandoned, so the cost of moving the other subscriptions stays proportional. */
  async prune(ids: readonly JobId[]): Promise<void> {
    if (ids.length === 0) return
    const { jobs } = await this.backend.ask('job.get', { ids, ...WITHOUT_VALUES, childrenAfter: '' })
    const lists: { readonly id: JobId; readonly all: readonly Subscription[] }[] = []
    for (const { id, children } of jobs.filter((job) => job !== null)) {
      const all = (children?.ids ?? []).filter(isTrigger).map(toSubscription)
      const last = children?.ids[CHILDREN_MAX - 1]
      if (last !== undefined) for await (const page of this.pages(id, last)) all.push(...page.subscriptions)
      lists.push({ id, all })
    }
    const needed = new Set(await this.selectNeeded(lists.flatMap(({ all }) => all)))
    const abandoned = lists.filter(({ all }) => 2 * all.filter((each) => needed.has(each)).length <= all.length)
    await this.remove(abandoned.map(({ id }) => id))
  }

  /** A dead letter stays subscribed, because it keeps its signals for a replay. */
  async selectNeeded(subscriptions: readonly Subscription[]): Promise<readonly Subscription[]> {
    const ids = subscriptions.map(({ id }) => id)
    const states = await readStates(ids, this.backend)
    const open = subscriptions.filter(({ id }) => !['completed', 'cancelled'].includes(states.get(id) ?? 'cancelled'))
    if (open.every(({ until }) => until > this.definition.now())) return open
    const { nowMs } = await this.backend.ask('store.health', {})
    return open.filter(({ until }) => until > nowMs)
  }
}
