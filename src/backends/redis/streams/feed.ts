/**
 * The job event feed on Redis. A script that finishes jobs can write only to its queue's slot, so each queue has its
 * own outbox (the `feed` key). Any process relays the outbox to the partitions of the feed stream and then trims it.
 * Each partition records how far it has received each queue, so an entry that is relayed twice is stored once.
 */

import type { Clock, Timers } from '../../../core/clock.ts'
import type { JobState } from '../../../core/job.ts'
import { toStored } from '../../../core/lane-aliases.ts'
import { hashOfKey, partitionOf } from '../../../partitions/partition.ts'
import { FEED, type JobChange, streamHint } from '../../protocol/index.ts'
import type { RedisArgument, RedisReply } from '../connection/servers.ts'
import { TERMINAL_STATE_CODES } from '../dependencies/dependency-queues.ts'
import type { QueueRegistry } from '../queue-registry.ts'
import { listOf, meaningOf, numberOf, textOf } from '../reply.ts'
import type { RedisSession } from '../session.ts'
import { packEvent, placeOf } from './stream-partition.ts'
import type { StreamRecords } from './stream-record.ts'

export interface FeedOptions {
  readonly session: RedisSession
  readonly registry: QueueRegistry
  readonly records: StreamRecords
  readonly clock: Clock
  readonly timers: Timers
  /** Called when events were relayed and a consumer is waiting for them. */
  readonly onPublished: (hint: string) => void
}

const STATES: Readonly<Record<string, JobState>> = {
  ...TERMINAL_STATE_CODES,
  H: 'waiting',
  S: 'scheduled',
  Q: 'queued',
  R: 'running',
  W: 'retry_wait',
}

/** The number of outbox entries to relay at once. Each entry contains the jobs that one call finished. */
const ENTRIES = 20
/** How long this process waits to batch its own events before relaying them. */
const RELAY_DELAY_MS = 20
/** How often a polling reader checks for events that other processes have not relayed. */
const RELAY_ALL_MS = 1_000

export class Feed {
  /** The queues in which this process has written events since their last relay. */
  private readonly dirty = new Set<string>()
  /** The latest requested relay of each queue, and whether it has started. */
  private readonly relays = new Map<string, { readonly done: Promise<void>; hasStarted: boolean }>()
  private isArmed = false
  private running: Promise<void> | null = null
  private next: Promise<void> | null = null
  private relayedAllAt = Number.NEGATIVE_INFINITY

  constructor(private readonly options: FeedOptions) {
    options.session.dependencyQueues.onFeedWritten = (queue) => this.isFed(queue)
  }

  /**
   * Enables or disables the feed, and resolves when the setting applies to every queue. `hasMoves` controls
   * non-terminal state changes, and is left unchanged if undefined.
   */
  async setEnabled(isOn: boolean, hasMoves: boolean | undefined): Promise<void> {
    const { session, registry } = this.options
    await registry.feed(isOn, hasMoves)
    const moves = hasMoves === undefined ? '-' : Number(hasMoves)
    const queues = await registry.list()
    await Promise.all(queues.map((queue) => session.run('queue_feed', queue, [isOn ? 1 : 0, moves])))
    if (!isOn) await this.relay()
  }

  /** Resolves when all events written before this call are in the stream. */
  relay(): Promise<void> {
    // A relay that is in progress may already have passed a queue, so another one must follow.
    if (this.running !== null) {
      this.next ??= this.running.catch(() => {}).then(() => this.start())
      return this.next
    }
    return this.start()
  }

  private start(): Promise<void> {
    this.next = null
    this.relayedAllAt = this.options.clock.monotonic()
    const running = this.relayAll().finally(() => {
      if (this.running === running) this.running = null
    })
    this.running = running
    return running
  }

  /**
   * A cheaper relay for frequent readers: it covers this process's events on every call, and all queues periodically.
   */
  async relayRecent(): Promise<void> {
    if (this.options.clock.monotonic() - this.relayedAllAt >= RELAY_ALL_MS) await this.relay()
    else await this.relayDirty()
  }

  private async relayAll(): Promise<void> {
    this.dirty.clear()
    const queues = await this.options.registry.list()
    await Promise.all(queues.map((queue) => this.relayQueue(queue)))
  }

  private async relayDirty(): Promise<void> {
    const queues = [...this.dirty]
    this.dirty.clear()
    await Promise.all(queues.map((queue) => this.relayQueue(queue)))
  }

  private isFed(queue: string): void {
    this.dirty.add(queue)
    if (this.isArmed) return
    this.isArmed = true
    this.options.timers.set(
      () => {
        this.isArmed = false
        // After a failure the events remain in the outbox for the next relay.
        this.relayDirty().catch(() => {})
      },
      RELAY_DELAY_MS,
      true,
    )
  }

  /**
   * Serializes the relays of one queue. Concurrent relays would both send the entries that neither has trimmed yet, and
   * the duplicate work would grow with the server's load.
   */
  private relayQueue(queue: string): Promise<void> {
    const before = this.relays.get(queue)
    if (before?.hasStarted === false) return before.done
    const begin = (): Promise<void> => {
      own.hasStarted = true
      return this.drain(queue).finally(() => {
        if (this.relays.get(queue) === own) this.relays.delete(queue)
      })
    }
    const own = { done: (before?.done ?? Promise.resolve()).then(begin, begin), hasStarted: false }
    this.relays.set(queue, own)
    return own.done
  }

  private async drain(queue: string): Promise<void> {
    const { session } = this.options
    const key = session.keys(queue).key('feed')
    for (;;) {
      const entries = listOf(await session.servers.command('XRANGE', key, [key, '-', '+', 'COUNT', ENTRIES])).map(
        listOf,
      )
      const last = entries.at(-1)
      if (last === undefined) return
      await this.append(queue, entries)
      const [ms, nth] = textOf(last[0]).split('-')
      await session.servers.command('XTRIM', key, [key, 'MINID', `${ms}-${Number(nth) + 1}`])
      if (entries.length < ENTRIES) return
    }
  }

  private async append(queue: string, entries: readonly (readonly RedisReply[])[]): Promise<void> {
    const { session, records, onPublished } = this.options
    const count = (await records.find(FEED))?.partitions ?? 1
    const parts = new Map<number, RedisArgument[]>()
    for (const [id, fields] of entries) {
      const place = textOf(id)
      const order = sortable(place)
      const pairs = listOf(fields).map(textOf)
      for (let at = 0; at + 1 < pairs.length; at += 2) {
        const job = readChange(queue, pairs[at] ?? '', { text: pairs[at + 1] ?? '', place })
        const partition = partitionOf(hashOfKey(job.id), count)
        const event = packEvent({ partition, type: job.state, key: job.id, payload: JSON.stringify(toStored(job)) })
        const args = parts.get(partition) ?? [queue]
        parts.set(partition, args)
        args.push(order, ...event)
      }
    }
    const replies = await Promise.all(
      [...parts].map(([partition, args]) => session.run('feed_relay', placeOf(FEED, partition), args)),
    )
    if (replies.some((reply) => numberOf(listOf(reply)[1]) === 1)) onPublished(streamHint(FEED))
  }
}

/** Pads a stream id to a fixed length, so that string order matches id order. */
const sortable = (id: string): string =>
  id
    .split('-')
    .map((part) => part.padStart(16, '0'))
    .join('-')

/** Decodes an outbox event. `place` is the entry's stream id, which starts with the timestamp. */
function readChange(
  queue: string,
  id: string,
  { text, place }: { readonly text: string; readonly place: string },
): Omit<JobChange, 'lane'> {
  const [about = '', code = '', type = ''] = text.split('\n')
  const state = meaningOf(STATES, about[0])
  const at = Number.parseInt(place, 10)
  const [jobId, attempt] = [`${queue}/${id}`, Number(about.slice(1))]
  return code === ''
    ? { id: jobId, queue, type, state, attempt, at }
    : { id: jobId, queue, type, state, attempt, code, at }
}
