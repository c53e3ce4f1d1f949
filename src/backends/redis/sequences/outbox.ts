/**
 * Delivers the jobs that completions enqueue. A script can write only to its own queue's slot, so the ack saves these
 * jobs in that queue's outbox, with increasing numbers. Any process can relay them: it reads the oldest jobs for one
 * target queue, enqueues them, and trims the outbox.
 *
 * The target keeps a receipt with the last number from each source, and every relay starts at the oldest job. So a relay
 * that is repeated, concurrent or late can neither duplicate nor reorder jobs.
 *
 * A completion is visible before its jobs are relayed. A process that sends a message to an entity therefore first
 * relays the jobs that wait for that queue, because its message may be a reaction to their completion.
 */

import { type Timers, withDeadline } from '../../../core/clock.ts'
import { HoldfastError, isHoldfastError } from '../../../core/errors.ts'
import type { JobDefinition } from '../../../core/job.ts'
import { originOf } from '../../../core/origin.ts'
import type { Warn } from '../../../core/telemetry.ts'
import { Key } from '../../../lua/key-map/keys.ts'
import { Sender } from '../../../lua/key-map/records.ts'
import type { Ack } from '../../protocol/index.ts'
import { asTopicJob } from '../../rules.ts'
import { coalesced } from '../coalesced.ts'
import type { RedisReply } from '../connection/servers.ts'
import { type EnqueueContext, enqueueMany } from '../jobs/enqueue.ts'
import { decodeJobs } from '../jobs/job-json.ts'
import { listOf, textOf } from '../reply.ts'
import { BATCH, groupByQueue } from '../session.ts'
import { readGroups } from './member-groups.ts'
import { PendingSources } from './pending-sources.ts'

/** How long a reply waits for relays. A slower relay continues in the background. */
const WAIT_MS = 1_000
const RETRY_MS = 500

interface OutboxContext extends EnqueueContext {
  readonly timers: Timers
  readonly warn?: Warn
}

/** The jobs from one queue to another. Each route is relayed separately, so an unavailable target delays no other. */
interface Route {
  readonly source: string
  readonly target: string
  readonly drain: () => Promise<void>
  /** True from a failed or slow relay until the next successful one. Acks do not wait for such a route. */
  isFailing: boolean
  isRetryScheduled: boolean
}

interface OutboxEntry {
  readonly number: number
  readonly job: JobDefinition
}

export const hasEffects = (ack: Ack): boolean => ack.kind === 'complete' && ack.effects !== undefined

export const isEntityMessage = ({ sequence, metadata }: JobDefinition): boolean =>
  sequence !== undefined && originOf(metadata)?.entity !== undefined

export class Outbox {
  private readonly routes = new Map<string, Route>()
  private readonly pendingSources: PendingSources
  private isClosed = false

  constructor(private readonly context: OutboxContext) {
    this.pendingSources = new PendingSources(context)
  }

  /** Relays the jobs that these messages must not overtake. If this rejects, the messages must not be stored. */
  async beforeEnqueue(jobs: readonly JobDefinition[]): Promise<void> {
    const targets = new Set(jobs.filter(isEntityMessage).map(({ queue }) => queue))
    try {
      await Promise.all([...targets].map((target) => this.drainInto(target)))
    } catch (error) {
      if (!isHoldfastError(error) || error.details.outcome !== 'unknown') throw error
      // Only the outcome of the relay is unknown.
      throw new HoldfastError(error.code, error.message, {
        details: { ...error.details, outcome: 'notDone' },
        cause: error,
      })
    }
  }

  /** Never rejects, because an unavailable queue must not hold back the acks of the others. */
  private async beforeAck({ source, target, isFailing }: Route): Promise<void> {
    if (isFailing) return
    await this.inTime(this.drainInto(target, source)).catch((error: unknown) =>
      this.warn({ queue: source, target }, error),
    )
  }

  /** The outbox of `ownSource` is skipped, because new jobs join its end. */
  private async drainInto(target: string, ownSource?: string): Promise<void> {
    const sources = (await this.pendingSources.find(target)).filter((source) => source !== ownSource)
    await Promise.all(sources.map((source) => this.route(source, target).drain()))
  }

  /** Registers the queues of these acks, so that other processes find their effects. Then acknowledges, and relays. */
  async withEffects<T>(acks: readonly Ack[], acknowledge: (skippedQueues: string[]) => Promise<T>): Promise<T> {
    const routes = new Set<Route>()
    const messageRoutes = new Set<Route>()
    const skippedQueues: string[] = []
    for (const { queue, items } of groupByQueue(acks.filter(hasEffects), ({ id }) => id)) {
      if (this.context.session.isDown(queue) || !(await this.context.registry.registerEffects(queue))) {
        skippedQueues.push(queue)
        continue
      }
      for (const job of items.flatMap(({ item }) => (item.kind === 'complete' ? (item.effects?.jobs ?? []) : []))) {
        const route = this.route(queue, job.queue)
        routes.add(route)
        if (isEntityMessage(job)) messageRoutes.add(route)
      }
    }
    await Promise.all([...messageRoutes].map((route) => this.beforeAck(route)))
    const reply = await acknowledge(skippedQueues)
    await Promise.all([...routes].map((route) => (route.isFailing ? this.retrySoon(route) : this.relay(route))))
    return reply
  }

  /** Relays the jobs that any process has left behind, in the queues of the registry's last listing. Never rejects. */
  async relayAll(): Promise<void> {
    const { session, registry } = this.context
    const relays = registry.effectQueues.map(async (source) => {
      try {
        const targets = await this.inTime(readGroups(session.servers, session.keys(source).key(Key.outbox), ' '))
        await Promise.all(targets.map((target) => this.relay(this.route(source, target))))
      } catch (error) {
        this.warn({ queue: source }, error)
      }
    })
    await Promise.all(relays)
  }

  deliverWithin(queue: string): Promise<void> {
    return this.route(queue, queue).drain()
  }

  close(): void {
    this.isClosed = true
  }

  private route(source: string, target: string): Route {
    const name = `${source} ${target}`
    let route = this.routes.get(name)
    if (route === undefined) {
      const drain = coalesced(() => this.drain(source, target))
      route = { source, target, drain, isFailing: false, isRetryScheduled: false }
      this.routes.set(name, route)
    }
    return route
  }

  /** Never rejects, because the jobs are safe in the outbox. */
  private async relay(route: Route): Promise<void> {
    try {
      await this.inTime(route.drain())
      route.isFailing = false
    } catch (error) {
      route.isFailing = true
      this.warn({ queue: route.source, target: route.target }, error)
      this.retrySoon(route)
    }
  }

  private retrySoon(route: Route): void {
    if (route.isRetryScheduled) return
    route.isRetryScheduled = true
    const retry = (): void => {
      route.isRetryScheduled = false
      if (!this.isClosed) void this.relay(route)
    }
    this.context.timers.set(retry, RETRY_MS, true)
  }

  private inTime<T>(work: Promise<T>): Promise<T> {
    const timedOut = (): HoldfastError => new HoldfastError('STORE_TIMEOUT', `the relay took over ${WAIT_MS} ms`)
    return withDeadline(work, WAIT_MS, this.context.timers, timedOut)
  }

  private warn(fields: { readonly queue: string; readonly target?: string }, error: unknown): void {
    if (this.isClosed) return
    const message = `Jobs from the entities of queue '${fields.queue}' are delayed, and will be relayed again: ${error}`
    this.context.warn?.({ code: 'RELAY_DELAYED', ...fields }, message)
  }

  private async drain(source: string, target: string): Promise<void> {
    const { session } = this.context
    for (;;) {
      const [members, hasMore] = listOf(
        await session.run('outbox_read', source, [target, BATCH.enqueueJobs, BATCH.bytes]),
      )
      const entries = listOf(members).map(decodeEntry)
      const last = entries.at(-1)
      if (last === undefined) return
      await this.deliver(source, target, entries)
      await session.run('outbox_trim', source, [target, last.number])
      if (hasMore !== 1) return
    }
  }

  private async deliver(source: string, target: string, entries: readonly OutboxEntry[]): Promise<void> {
    const { session } = this.context
    const isTopic = session.isTopic(target)
    const jobs = entries.map(({ job }) => (isTopic ? asTopicJob(job) : job))
    const numbering = { sender: Sender.RELAY_PREFIX + source, numbers: entries.map(({ number }) => number) }
    const { results } = await enqueueMany(this.context, { jobs }, numbering)
    if (results.every(({ outcome }) => outcome === 'created')) return
    // The enqueue has revealed that the target is a topic.
    if (session.isTopic(target) !== isTopic) return this.deliver(source, target, entries)
    throw new HoldfastError('STORE_CORRUPT', `Queue '${target}' did not accept a relayed job`)
  }
}

/** Decodes an `OutboxMember`. */
function decodeEntry(member: RedisReply): OutboxEntry {
  const [, number, json = ''] = /^\S+ (\d+) (.*)$/s.exec(textOf(member)) ?? []
  const job = decodeJobs(json)?.[0]
  if (job === undefined) throw new HoldfastError('STORE_CORRUPT', 'A job in the outbox is corrupt')
  return { number: Number(number), job }
}
