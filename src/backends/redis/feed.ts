/**
 * The feed on Redis. A script that ends jobs can write to the slot of its lane alone, so each lane has a list of its own (`feed`), from which any process carries
 * it over to the partitions of the stream and cuts it then. A partition knows how far it has each lane: what is carried twice is there once.
 */
import type { Clock, Timers } from '../../core/clock.ts'
import type { JobState } from '../../core/job.ts'
import { hashOfKey, partitionOf } from '../../partitions/partition.ts'
import { FEED, type JobChange, streamHint } from '../protocol/index.ts'
import type { LaneRegistry } from './lane-registry.ts'
import { ENDED } from './linked-lanes.ts'
import { listOf, meaningOf, numberOf, textOf } from './reply.ts'
import type { RedisArgument, RedisReply } from './servers.ts'
import type { RedisSession } from './session.ts'
import { packEvent, placeOf } from './stream-partition.ts'
import type { StreamRecords } from './stream-record.ts'

export interface FeedOptions {
  readonly session: RedisSession
  readonly registry: LaneRegistry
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

/** Entries of a lane that are carried at once, each with the jobs that one call has ended. */
const ENTRIES = 20
/** How long ends of this process wait for others that are carried with them. */
const SOON_MS = 20
/** Who polls looks so often for what other processes have left. */
const LOOK_MS = 1_000

export class Feed {
  private readonly options: FeedOptions
  /** Lanes of which this process has ended jobs since they were carried. */
  private readonly dirty = new Set<string>()
  /** By lane the last carrying that was asked for, and whether it has begun. */
  private readonly carrying = new Map<string, { readonly done: Promise<void>; hasBegun: boolean }>()
  private isArmed = false
  private running: Promise<void> | null = null
  private next: Promise<void> | null = null
  private lookedAt = Number.NEGATIVE_INFINITY

  constructor(options: FeedOptions) {
    this.options = options
    options.session.links.onFed = (lane) => this.isFed(lane)
  }

  /** Resolves when whoever ends a job from now on tells of it, or nobody does. The same for moves; undefined: as it was. */
  async turn(isOn: boolean, hasMoves: boolean | undefined): Promise<void> {
    const { session, registry } = this.options
    await registry.feed(isOn, hasMoves)
    const moves = hasMoves === undefined ? '-' : Number(hasMoves)
    const lanes = await registry.list()
    await Promise.all(lanes.map((lane) => session.run('lane_feed', lane, [isOn ? 1 : 0, moves])))
    if (!isOn) await this.carry()
  }

  /** Resolves when all that had ended before is in the stream. */
  carry(): Promise<void> {
    // One that is under way may have passed a lane already.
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
    const lanes = await this.options.registry.list()
    await Promise.all(lanes.map((lane) => this.carryLane(lane)))
  }

  private async carryDirty(): Promise<void> {
    const lanes = [...this.dirty]
    this.dirty.clear()
    await Promise.all(lanes.map((lane) => this.carryLane(lane)))
  }

  private isFed(lane: string): void {
    this.dirty.add(lane)
    if (this.isArmed) return
    this.isArmed = true
    this.options.timers.set(
      () => {
        this.isArmed = false
        // What fails stays in its lane, for whoever looks next.
        this.carryDirty().catch(() => {})
      },
      SOON_MS,
      true,
    )
  }

  /** One after the other: two at once would both send what neither has cut yet, and the more so the busier the server is. */
  private carryLane(lane: string): Promise<void> {
    const before = this.carrying.get(lane)
    if (before?.hasBegun === false) return before.done
    const begin = (): Promise<void> => {
      own.hasBegun = true
      return this.drain(lane).finally(() => {
        if (this.carrying.get(lane) === own) this.carrying.delete(lane)
      })
    }
    const own = { done: (before?.done ?? Promise.resolve()).then(begin, begin), hasBegun: false }
    this.carrying.set(lane, own)
    return own.done
  }

  private async drain(lane: string): Promise<void> {
    const { session } = this.options
    const key = session.keys(lane).key('feed')
    for (;;) {
      const entries = listOf(await session.servers.command('XRANGE', key, [key, '-', '+', 'COUNT', ENTRIES])).map(
        listOf,
      )
      const last = entries.at(-1)
      if (last === undefined) return
      await this.append(lane, entries)
      const [ms, nth] = textOf(last[0]).split('-')
      await session.servers.command('XTRIM', key, [key, 'MINID', `${ms}-${Number(nth) + 1}`])
      if (entries.length < ENTRIES) return
    }
  }

  private async append(lane: string, entries: readonly (readonly RedisReply[])[]): Promise<void> {
    const { session, records, onPublished } = this.options
    const count = (await records.find(FEED))?.partitions ?? 1
    const parts = new Map<number, RedisArgument[]>()
    for (const [id, fields] of entries) {
      const place = textOf(id)
      const order = sortable(place)
      const pairs = listOf(fields).map(textOf)
      for (let at = 0; at + 1 < pairs.length; at += 2) {
        const job = readChange(lane, pairs[at] ?? '', { text: pairs[at + 1] ?? '', place })
        const partition = partitionOf(hashOfKey(job.id), count)
        const event = packEvent({ partition, type: job.state, key: job.id, payload: JSON.stringify(job) })
        const args = parts.get(partition) ?? [lane]
        parts.set(partition, args)
        args.push(order, ...event)
      }
    }
    const replies = await Promise.all(
      [...parts].map(([partition, args]) => session.run('feed_carry', placeOf(FEED, partition), args)),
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
  lane: string,
  id: string,
  { text, place }: { readonly text: string; readonly place: string },
): JobChange {
  const [about = '', code = '', type = ''] = text.split('\n')
  const state = meaningOf(STATES, about[0])
  const at = Number.parseInt(place, 10)
  const [whole, attempt] = [`${lane}/${id}`, Number(about.slice(1))]
  return code === ''
    ? { id: whole, lane, type, state, attempt, at }
    : { id: whole, lane, type, state, attempt, code, at }
}
