/** Manual operations on consumer groups: reading, acknowledging, seeking and inspecting offsets. */

import { readHolder } from '../../actors/features/streams/lease.ts'
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { loadEach } from '../../actors/kernel/blobs.ts'
import type {
  EventPage,
  GroupChange,
  GroupOutcome,
  GroupPosition,
  Reply,
  Stream,
} from '../../backends/protocol/index.ts'
import { HoldfastError, invalidArgument } from '../../core/errors.ts'
import { parseInteger, parseName, show } from '../../core/options/config.ts'
import type { Warn } from '../../core/telemetry.ts'
import {
  type EventPlace,
  type GroupInfo,
  type GroupPartition,
  type StreamEvent,
  toStreamEvent,
} from '../../definitions/stream.ts'
import type { StreamContext, StreamLog } from './stream-log.ts'

/** The events that `readNext()` returns. */
export interface EventBatch<Events = Record<string, unknown>> extends ReadonlyArray<StreamEvent<Events>> {
  /**
   * Number of earlier events that were deleted before the group acknowledged them, for example by `prune` with `force`.
   */
  readonly missed: number
}

export const READ_DEFAULT = 100
const READ_MAX = 1_000
/** Approximate limit for the total size of the values in one read. */
const READ_BYTES_MAX = 16 * 1024 * 1024

/** Accepts any integer and clamps it to the range 1 to 1,000. */
export const parseLimit = (limit: unknown): number =>
  Math.min(READ_MAX, Math.max(1, parseInteger(limit, 'limit', Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER)))

/** Counts the events after `offset` that were deleted. `first` is the partition's oldest retained offset. */
const missedAfter = (offset: number, { first } = { first: 1 }): number => Math.max(0, first - 1 - offset)

export const toGroupInfos = ({ partitions, groups }: Pick<Stream, 'partitions' | 'groups'>): readonly GroupInfo[] =>
  groups.map(({ group, positions }) => {
    const groupPartitions = positions.map(({ offset, holder }, partition): GroupPartition => {
      const end = partitions[partition]?.end ?? 0
      const missed = missedAfter(offset, partitions[partition])
      return { partition, offset, lag: Math.max(0, end - offset - missed), missed, ...readHolder(holder) }
    })
    return { group, lag: groupPartitions.reduce((sum, { lag }) => sum + lag, 0), partitions: groupPartitions }
  })

export class StreamGroups {
  readonly #log: StreamLog
  readonly #backend: BackendActor
  readonly #warn: Warn
  readonly #knownGroups = new Set<string>()

  constructor(log: StreamLog, { backend, warn }: StreamContext) {
    this.#log = log
    this.#backend = backend
    this.#warn = warn
  }

  async read(reads: readonly { readonly partition: number; readonly after: number; readonly limit: number }[]) {
    const stream = this.#log.name
    const requests = reads.map((read) => ({ ...read, stream, bytes: Math.ceil(READ_BYTES_MAX / reads.length) }))
    const { pages } = await this.#backend.ask('stream.read', { reads: requests })
    const loaded: EventPage[] = []
    for (const page of pages) {
      const events = await loadEach(this.#backend, page?.events ?? [], 'payload', READ_BYTES_MAX / reads.length)
      loaded.push({ first: 1, end: 0, ...page, events })
    }
    return loaded
  }

  async #change(group: string, changes: readonly GroupChange[]): Promise<Reply<'stream.group'>> {
    await this.#log.open()
    const request = { stream: this.#log.name, group, changes }
    const reply = await this.#backend.ask('stream.group', request)
    if (changes[0]?.kind !== 'join' || reply.positions.length > 0) return reply
    // A join creates no positions only if the stream was deleted.
    await this.#log.reopen()
    return this.#backend.ask('stream.group', request)
  }

  /** Returns the group's positions, and creates the group if it does not exist. */
  async #positions(group: string): Promise<readonly GroupPosition[]> {
    if (this.#knownGroups.has(group)) {
      const { positions } = await this.#change(group, [])
      if (positions.length > 0) return positions
    }
    const { positions } = await this.#change(group, [{ kind: 'join', from: 'start' }])
    this.#knownGroups.add(group)
    return positions
  }

  /** Divides the limit evenly among the partitions. Any unused share goes to partitions that have more events. */
  async next(name: string, limit: number): Promise<EventBatch> {
    const positions = await this.#positions(parseName(name, 'group'))
    const share = Math.ceil(limit / positions.length)
    const pages = await this.read(
      positions.map(({ offset }, partition) => ({ partition, after: offset, limit: share })),
    )
    const missed = positions.reduce((sum, { offset }, partition) => sum + missedAfter(offset, pages[partition]), 0)
    if (missed > 0)
      this.#warn(
        { code: 'EVENTS_MISSED', stream: this.#log.name, group: name, events: missed },
        'events were removed before they were consumed; read more often, or retain events for longer',
      )
    const events = pages.map((page) => [...page.events])
    let remaining = limit - events.reduce((sum, { length }) => sum + length, 0)
    for (const [partition, page] of pages.entries()) {
      const lastOffset = page.events.at(-1)?.offset ?? page.end
      if (remaining <= 0 || lastOffset >= page.end) continue
      const [extraRead] = await this.read([{ partition, after: lastOffset, limit: remaining }])
      events[partition]?.push(...(extraRead?.events ?? []))
      remaining -= extraRead?.events.length ?? 0
    }
    const batch = events
      .flat()
      .slice(0, limit)
      .map((event) => toStreamEvent(event, this.#log.name))
    return Object.defineProperty(batch, 'missed', { value: missed }) as unknown as EventBatch
  }

  /** Acknowledges the highest given offset of each partition. */
  async ack(name: string, events: EventPlace | readonly EventPlace[]): Promise<void> {
    const group = parseName(name, 'group')
    const highestOffsets = new Map<number, number>()
    for (const { partition, offset } of parsePositions(events, 'events'))
      highestOffsets.set(partition, Math.max(offset, highestOffsets.get(partition) ?? 0))
    if (highestOffsets.size === 0) return
    const changes = [...highestOffsets].map(
      ([partition, offset]) => ({ kind: 'ack', partition, offset, epoch: null }) as const,
    )
    const { outcomes, positions } = await this.#change(group, changes)
    for (const [index, change] of changes.entries()) this.#requireDone(outcomes[index], { group, ...change, positions })
    this.#log.applyRetention()
  }

  async seek(name: string, to: 'start' | 'end' | EventPlace): Promise<void> {
    const group = parseName(name, 'group')
    // The cached partition count is outdated if another process has deleted and recreated the stream.
    const partitionNumbers = [...(await this.#log.describe()).partitions.keys()]
    const targets =
      to === 'start' || to === 'end'
        ? partitionNumbers.map((partition) => ({ partition, offset: to }))
        : parsePositions(to, 'to').slice(0, 1)
    const changes = targets.map((target) => ({ kind: 'seek', ...target }) as const)
    const { outcomes, positions } = await this.#change(group, [{ kind: 'join', from: 'start' }, ...changes])
    // The first outcome belongs to the join.
    for (const [index, change] of changes.entries())
      this.#requireDone(outcomes[index + 1], { group, ...change, positions })
  }

  async drop(name: string): Promise<boolean> {
    const group = parseName(name, 'group')
    this.#knownGroups.delete(group)
    const exists = (await this.#log.describe()).groups.some((each) => each.group === group)
    if (exists) await this.#change(group, [{ kind: 'drop' }])
    return exists
  }

  async lag(name: string): Promise<number> {
    const group = parseName(name, 'group')
    const info = toGroupInfos(await this.#log.describe()).find((each) => each.group === group)
    if (info === undefined) throw this.#noGroup(group)
    return info.lag
  }

  #noGroup(group: string): HoldfastError {
    const problem = `the stream ${this.#log.name} has no group ${group}. A group is created by its first readNext, consume or seek`
    return invalidArgument('group', problem)
  }

  #requireDone(outcome: GroupOutcome | undefined, request: GroupRequest): void {
    if (outcome === 'done') return
    const { group, partition, offset, positions } = request
    if (positions.length === 0) throw this.#noGroup(group)
    const partitionName = `partition ${partition} of ${this.#log.name}`
    const details = { stream: this.#log.name, group, partition }
    if (outcome === 'unknown') throw invalidArgument('partition', `there is no ${partitionName}`, details)
    if (outcome === 'beyond') throw invalidArgument('offset', `${partitionName} has no event ${offset}`, details)
    const { consumer } = readHolder(positions[partition]?.holder ?? null)
    const problem = `${partitionName} is held by consumer ${consumer ?? ''} of the group ${group}. Stop the consumer before acknowledging manually`
    throw new HoldfastError('INVALID_STATE', problem, { details: { ...details, consumer } })
  }
}

interface GroupRequest {
  readonly group: string
  readonly partition: number
  readonly offset: number | 'start' | 'end'
  readonly positions: readonly GroupPosition[]
}

/** Parses one position or an array of positions. An event is also a valid position. */
export function parsePositions(rawValue: unknown, field: string): readonly EventPlace[] {
  const targets: readonly unknown[] = Array.isArray(rawValue) ? rawValue : [rawValue]
  return targets.map((target) => {
    if (typeof target !== 'object' || target === null)
      throw invalidArgument(field, `expected events, or { partition, offset }; got ${show(target)}`)
    const { partition, offset } = target as Partial<EventPlace>
    return {
      partition: parseInteger(partition, `${field}.partition`, 0, Number.MAX_SAFE_INTEGER),
      offset: parseInteger(offset, `${field}.offset`, 0, Number.MAX_SAFE_INTEGER),
    }
  })
}
