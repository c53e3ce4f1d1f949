/** Consumer groups: reading and changing their positions, and pruning events, which depends on those positions. */

import { FEED, type GroupChange, type Reply, type Request, type StreamGroup } from '../../protocol/index.ts'
import { changeGroup, positionOf, type StoredPosition } from '../../shared/group-changes.ts'
import { feedPruning, PruneCounter } from '../../shared/stream-pruning.ts'
import { atomically, change, defer, type Plan, type Row, read, write } from '../plan.ts'
import { listParts, listPartsWithOffsets, type PartRow, type StreamRow } from './partition.ts'

export interface GroupRow {
  readonly stream_id: number
  readonly name: string
  readonly partition: number
  /** The last acknowledged offset. */
  readonly acked_offset: number
  readonly epoch: number
  /** The consumer that leases the partition, until `lease_expires_at`. */
  readonly holder: string | null
  readonly lease_expires_at: number
  readonly crash_record: string | null
}

function toStoredPosition({ acked_offset, epoch, holder, lease_expires_at, crash_record }: GroupRow): StoredPosition {
  return { offset: acked_offset, epoch, holder, until: lease_expires_at, crashRecord: crash_record }
}

interface StoredGroup {
  readonly stream_id: number
  readonly name: string
  readonly positions: readonly StoredPosition[]
  describeAt(now: number): StreamGroup
}

/** Returns the groups of these streams, ordered by name within each stream. */
export function* readGroups(streamIds: readonly number[]): Plan<readonly StoredGroup[]> {
  const groups: (StoredGroup & { readonly positions: StoredPosition[] })[] = []
  const parameters = streamIds.map((stream_id) => ({ stream_id }))
  for (const row of yield* read<GroupRow>('group_list', parameters)) {
    const { stream_id, name } = row
    let group = groups.at(-1)
    if (group?.stream_id !== stream_id || group.name !== name) {
      const positions: StoredPosition[] = []
      const describeAt = (now: number): StreamGroup => ({
        group: name,
        positions: positions.map((position) => positionOf(position, now)),
      })
      group = { stream_id, name, positions, describeAt }
      groups.push(group)
    }
    group.positions.push(toStoredPosition(row))
  }
  return groups
}

type GroupRequest = Request<'stream.group'>
type GroupReply = Reply<'stream.group'>

export function* changeGroups(request: GroupRequest): Plan<GroupReply> {
  const { stream, group: name, changes } = request
  const outcomes = changes.map(() => 'done' as const)
  if (changes.length > 0 && changes.every(({ kind }) => kind === 'join')) {
    // Joining an existing group changes nothing, so the consumers of a deployment need not queue up for the lock.
    const positions = yield* readPositions(request)
    if (positions.length > 0) return { outcomes, positions }
  }
  const isApplied = yield* tryFastPath(changes, { stream, name })
  if (!isApplied) {
    const [streamRow] = yield* read<StreamRow>('stream_find', [{ stream }])
    // The result is not needed. The call gives waiting events their offsets, which must happen outside the transaction.
    if (streamRow !== undefined) yield* listPartsWithOffsets([streamRow.stream_id])
    return yield* atomically(() => changeLocked(request))
  }
  return { outcomes, positions: request.omitsPositions ? [] : yield* readPositions(request) }
}

function* readPositions({ stream, group: name }: GroupRequest): Plan<GroupReply['positions']> {
  const rows = yield* read<GroupRow & { readonly now: number }>('group_find', [{ stream, name }])
  return rows.map((row) => positionOf(toStoredPosition(row), row.now))
}

/**
 * The fast path for acks and lease renewals, which consumers send constantly. It is a single statement, so a stalled
 * process cannot keep a lock. Returns false if a change was rejected or the request contains other kinds of changes.
 */
function* tryFastPath(changes: readonly GroupChange[], group: Row): Plan<boolean> {
  const rows = fastPathRows(changes)?.map((row) => ({ ...group, ...row }))
  if (rows === undefined) return false
  const { written } = yield* write('group_ack_and_renew', rows)
  return written.every(Boolean)
}

interface FastPathRow {
  readonly partition: number
  readonly epoch: number | null
  /** The offset to acknowledge, or null. */
  readonly acked_offset: number | null
  /** The consumer whose lease to renew, or null. */
  readonly holder: string | null
  readonly lease_ms: number | null
}

/**
 * Returns one row per partition, in partition order. Returns undefined if the changes do not fit the fast path or
 * depend on each other.
 */
function fastPathRows(changes: readonly GroupChange[]): readonly FastPathRow[] | undefined {
  const rows = new Map<number, FastPathRow>()
  for (const change of changes) {
    // A `hold` with an epoch renews a lease. Without an epoch, it takes a new lease.
    if (change.kind !== 'ack' && (change.kind !== 'hold' || change.epoch === null)) return undefined
    const { partition, epoch } = change
    const row = rows.get(partition) ?? { partition, epoch, acked_offset: null, holder: null, lease_ms: null }
    if (row.epoch !== epoch) return undefined
    if (change.kind === 'ack') {
      if (change.offset < 0) return undefined
      rows.set(partition, { ...row, acked_offset: Math.max(row.acked_offset ?? 0, change.offset) })
    } else {
      if (row.holder !== null && row.holder !== change.holder) return undefined
      rows.set(partition, { ...row, holder: change.holder, lease_ms: change.leaseMs })
    }
  }
  return [...rows.values()].sort((a, b) => a.partition - b.partition)
}

/**
 * Must run in a transaction. The stream lock blocks other group changes and pruning, and the group lock blocks acks.
 */
function* changeLocked({ stream, group: name, changes }: GroupRequest): Plan<GroupReply> {
  const [locked] = yield* read<StreamRow>('stream_lock', [{ stream }])
  if (locked === undefined) return { outcomes: changes.map(() => 'unknown'), positions: [] }
  const { stream_id, now } = locked
  const groupRows = yield* defer(read<GroupRow>('group_lock', [{ stream_id, name }]))
  const partitions = (yield* listParts([stream_id])).map(({ first, last }) => ({ first, end: last }))
  const rows = (yield* groupRows).map(toStoredPosition)
  const storedPositions = rows.length === 0 ? null : rows
  const { outcomes, positions } = changeGroup(storedPositions, changes, { partitions, now })
  const isDropped = storedPositions !== null && changes.some(({ kind }) => kind === 'drop')
  if (isDropped) yield* defer(change('group_drop', [{ stream_id, name }]))
  const changedRows = (positions ?? []).flatMap((position, partition) =>
    isDropped || position !== storedPositions?.[partition]
      ? [positionRow(position, { stream_id, name, partition })]
      : [],
  )
  yield* defer(change('group_set', changedRows))
  return { outcomes, positions: (positions ?? []).map((position) => positionOf(position, now)) }
}

function positionRow({ offset, epoch, holder, until, crashRecord }: StoredPosition, key: Row): Row {
  return { ...key, acked_offset: offset, epoch, holder, lease_expires_at: until, crash_record: crashRecord }
}

export function* prune(request: Request<'stream.prune'>): Plan<Reply<'stream.prune'>> {
  const [streamRow] = yield* read<StreamRow>('stream_find', [{ stream: request.stream }])
  // The result is not needed. The call gives waiting events their offsets, which must happen outside the transaction.
  if (streamRow !== undefined) yield* listPartsWithOffsets([streamRow.stream_id])
  return yield* atomically(() => pruneLocked(request))
}

/** Prunes the job event feed. Returns true if more events remain to be pruned. */
export function* pruneFeed(): Plan<boolean> {
  const [feed] = yield* read<StreamRow>('stream_find', [{ stream: FEED }])
  if (feed === undefined) return false
  return (yield* prune(feedPruning({ ageMs: feed.keep_ms, events: feed.keep_events }))).more
}

/** Must run in a transaction, so that no group can seek back to events that are being deleted. */
function* pruneLocked(request: Request<'stream.prune'>): Plan<Reply<'stream.prune'>> {
  const pruning = new PruneCounter(request)
  const [locked] = yield* read<StreamRow>('stream_lock', [{ stream: request.stream }])
  if (locked === undefined) return pruning.reply
  const readingGroups = yield* defer(readGroups([locked.stream_id]))
  const parts = yield* listParts([locked.stream_id])
  const groups = yield* readingGroups
  const retainedFrom = yield* firstRecentOffsets(parts, request)
  const expired = parts.flatMap(({ partition_id, partition, first, last }) => {
    const offsets = groups.map(({ name, positions }) => ({ group: name, offset: positions[partition]?.offset ?? 0 }))
    const bounds = { partition, first, end: last, firstYoung: retainedFrom.get(partition_id) ?? first }
    const count = pruning.take({ ...bounds, groups: offsets })
    return count === 0 ? [] : [{ partition_id, first, until: first + count }]
  })
  yield* defer(change('event_drop', expired))
  const newFirstOffsets = expired.map(({ partition_id, until }) => ({ partition_id, first: until }))
  yield* defer(change('partition_set_first_offset', newFirstOffsets))
  return pruning.reply
}

/**
 * Returns, per partition, the first offset that is too recent to prune. Only the oldest `limit + 1` events are read. If
 * all of them are old enough, the result reports that there is more to prune.
 */
function* firstRecentOffsets(
  parts: readonly PartRow[],
  { olderThanMs, limit }: Request<'stream.prune'>,
): Plan<ReadonlyMap<number, number>> {
  if (olderThanMs === null) return new Map()
  const parameters = parts.map(({ partition_id, first }) => ({
    partition_id,
    first,
    limit: limit + 1,
    older_ms: olderThanMs,
  }))
  const recentEvents = yield* read<{ partition_id: number; event_offset: number }>('event_first_unexpired', parameters)
  const scanEnds = parts.map(
    ({ partition_id, first, last }) => [partition_id, Math.min(last + 1, first + limit + 1)] as const,
  )
  return new Map([
    ...scanEnds,
    ...recentEvents.map(({ partition_id, event_offset }) => [partition_id, event_offset] as const),
  ])
}
