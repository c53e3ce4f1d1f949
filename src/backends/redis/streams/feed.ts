/**
 * The feed on Redis. A script that ends jobs can write to the slot of its queue alone, so each queue has a list of its own (`feed`), from which any process carries
 * it over to the partitions of the stream and cuts it then. A partition knows how far it has each queue: what is carried twice is there once.
 */

import type { Clock, Timers } from '../../../core/clock.ts'
import type { JobState } from '../../../core/job.ts'
import { toStored } from '../../../core/lane-aliases.ts'
import { hashOfKey, partitionOf } from '../../../partitions/partition.ts'
import { FEED, type JobChange, streamHint } from '../../protocol/index.ts'
import type { RedisArgument, RedisReply } from '../connection/servers.ts'
import { ENDED } from '../dependencies/dependency-queues.ts'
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
  /** Told when somebody waits for events. */
  readonly onPublished: (hint: string) => void
}

const STATES: Readonly<Record<string, JobState>> = {
  ...ENDED,
  H: 'waiting',
  S: 'scheduled',
  Q: 'queued',
  R: 'running',
  W: 'retry_wait',
}

/** Entries of a queue that are carried at once, each with the jobs that one call has ended. */
const ENTRIES = 20
/** How long ends of this process wait for others that are carried with them. */
const SOON_MS = 20
/** Who polls looks so often for what other processes have left. */
const LOOK_MS = 1_000

export class Feed {
  private readonly options: FeedOptions
  /** Queues of which this process has ended jobs since they were carried. */
  private readonly dirty = new Set<string>()
  /** By queue the last carrying that was asked for, and whether it has begun. */
  private readonly carrying = new Map<string, { readonly done: Promise<void>; hasBegun: boolean }>()
  private isArmed = false
  private running: Promise<void> | null = null
  private next: Promise<void> | null = null
  private lookedAt = Number.NEGATIVE_INFINITY

  constructor(options: FeedOptions) {
    this.options = options
    options.session.links.onFed = (queue) => this.isFed(queue)
  }

  /** Resolves when whoever ends a job from now on tells of it, or nobody does. The same for moves; undefined: as it was. */
  async turn(isOn: boolean, hasMoves: boolean | undefined): Promise<void> {
    const { session, registry } = this.options
    await registry.feed(isOn, hasMoves)
    const moves = hasMoves === undefined ? '-' : Number(hasMoves)
    const queues = await registry.list()
    await Promise.all(queues.map((queue) => session.run('queue_feed', queue, [isOn ? 1 : 0, moves])))
    if (!isOn) await this.carry()
  }

  /** Resolves when all that had ended before is in the stream. */
  carry(): Promise<void> {
    // One that is under way may have passed a queue already.
    if (this.running !== null) {
      this.next ??= this.running.catch(() => {}).then(() => this.start())
      return this.next
    }
    return this.start()
  }

  private start(): Promise<void> {
    this.next = null
    this.lookedAt = this.options.clock.monotonic()
    const running = this.carryAll().finally(() => {
      if (this.running === running) this.running = null
    })
    this.running = running
    return running
  }

  /** For those who come again and again: what this process has ended, and now and then all. */
  async carryNow(): Promise<void> {
    if (this.options.clock.monotonic() - this.lookedAt >= LOOK_MS) await this.carry()
    else await this.carryDirty()
  }

  private async carryAll(): Promise<void> {
    this.dirty.clear()
    const queues = await this.options.registry.list()
    await Promise.all(queues.map((queue) => this.carryQueue(queue)))
  }

  private async carryDirty(): Promise<void> {
    const queues = [...this.dirty]
    this.dirty.clear()
    await Promise.all(queues.map((queue) => this.carryQueue(queue)))
  }

  private isFed(queue: string): void {
    this.dirty.add(queue)
    if (this.isArmed) return
    this.isArmed = true
    this.options.timers.set(
      () => {
        this.isArmed = false
        // What fails stays in its queue, for whoever looks next.
        this.carryDirty().catch(() => {})
      },
      SOON_MS,
      true,
    )
  }

  /** One after the other: two at once would both send what neither has cut yet, and the more so the busier the server is. */
  private carryQueue(queue: string): Promise<void> {
    const before = this.carrying.get(queue)
    if (before?.hasBegun === false) return before.done
    const begin = (): Promise<void> => {
      own.hasBegun = true
      return this.drain(queue).finally(() => {
        if (this.carrying.get(queue) === own) this.carrying.delete(queue)
      })
    }
    const own = { done: (before?.done ?? Promise.resolve()).then(begin, begin), hasBegun: false }
    this.carrying.set(queue, own)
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

/** Texts of one length sort as the ids do. */
const sortable = (id: string): string =>
  id
    .split('-')
    .map((part) => part.padStart(16, '0'))
    .join('-')

/** As `feed.lua` writes it. The place begins with the time. */
function readChange(
  queue: string,
  id: string,
  { text, place }: { readonly text: string; readonly place: string },
): Omit<JobChange, 'lane'> {
  const [about = '', code = '', type = ''] = text.split('\n')
  const state = meaningOf(STATES, about[0])
  const at = Number.parseInt(place, 10)
  const [whole, attempt] = [`${queue}/${id}`, Number(about.slice(1))]
  return code === ''
    ? { id: whole, queue, type, state, attempt, at }
    : { id: whole, queue, type, state, attempt, code, at }
}
