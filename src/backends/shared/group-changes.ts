/**
 * Pure functions that apply changes to a consumer group, for the memory and SQL backends. A group has one position in
 * each partition of its stream: the last acknowledged offset, and the lease of the consumer that reads the partition.
 */
import type { GroupChange, GroupOutcome, GroupPosition, GroupStart, StreamPartition } from '../protocol/index.ts'
import { nextEpoch } from '../rules.ts'

export interface StoredPosition {
  readonly offset: number
  /** The fencing token of the lease. It increases with each new holder and each seek. */
  readonly epoch: number
  readonly holder: string | null
  /** When the lease expires, on the store's clock. */
  readonly until: number
  readonly crashRecord: string | null
}

/** A group's positions, indexed by partition. Null if the group does not exist. */
type Positions = readonly StoredPosition[] | null

interface StreamState {
  readonly partitions: readonly StreamPartition[]
  readonly now: number
}

interface GroupResult {
  readonly outcomes: readonly GroupOutcome[]
  /** An unchanged position keeps its object identity. */
  readonly positions: Positions
}

/** Applies the changes in order. `before` is null if the group does not exist yet. */
export function changeGroup(before: Positions, changes: readonly GroupChange[], stream: StreamState): GroupResult {
  let positions = before
  const outcomes = changes.map((change) => {
    const result = applyChange(positions, change, stream)
    positions = result.positions
    return result.outcome
  })
  return { outcomes, positions }
}

/** Returns true for a change that creates its group if necessary. */
export const isJoining = (change: GroupChange): change is Extract<GroupChange, { readonly from: GroupStart }> =>
  change.kind === 'join' || (change.kind === 'hold' && change.epoch === null)

/** The outcome of a change to a group that does not exist. */
export const missingGroupOutcome = (change: PartitionChange): GroupOutcome =>
  change.kind === 'seek' || change.epoch === null ? 'unknown' : 'lost'

interface ChangeResult {
  readonly outcome: GroupOutcome
  readonly positions: Positions
}

function applyChange(positions: Positions, change: GroupChange, stream: StreamState): ChangeResult {
  if (change.kind === 'drop') return { outcome: 'done', positions: null }
  if (change.kind === 'join') return { outcome: 'done', positions: positions ?? initialPositions(change.from, stream) }
  const { partition } = change
  const bounds = stream.partitions[partition]
  if (bounds === undefined) return { outcome: 'unknown', positions }
  const current = isJoining(change) ? (positions ?? initialPositions(change.from, stream)) : positions
  const position = current?.[partition]
  if (current === null || position === undefined) return { outcome: missingGroupOutcome(change), positions }
  const updated = changePosition(position, change, { bounds, now: stream.now })
  if (typeof updated === 'string') return { outcome: updated, positions: current }
  return { outcome: 'done', positions: current.map((each, index) => (index === partition ? updated : each)) }
}

/** A group's offset is that of its last acknowledged event, so `start` is one before the oldest event. */
function resolveOffset(from: number | GroupStart, { first, end }: StreamPartition): number {
  if (typeof from === 'number') return from
  return from === 'end' ? end : first - 1
}

const NEVER_LEASED = { epoch: 0, holder: null, until: 0, crashRecord: null }

const initialPositions = (from: GroupStart, { partitions }: StreamState): readonly StoredPosition[] =>
  partitions.map((bounds) => ({ offset: resolveOffset(from, bounds), ...NEVER_LEASED }))

const isLeased = ({ holder, until }: StoredPosition, now: number): boolean => holder !== null && until > now

export type PartitionChange = Exclude<GroupChange, { readonly kind: 'join' | 'drop' }>

/** Returns the new position, or the outcome that explains why the change was rejected. */
function changePosition(
  position: StoredPosition,
  change: PartitionChange,
  { bounds, now }: { readonly bounds: StreamPartition; readonly now: number },
): StoredPosition | GroupOutcome {
  const { epoch } = position
  switch (change.kind) {
    case 'hold':
      return leasePartition(position, change, now)
    case 'free':
      return epoch === change.epoch ? { ...position, holder: null } : 'lost'
    case 'record':
      return epoch === change.epoch ? { ...position, crashRecord: change.text } : 'lost'
    case 'seek': {
      const offset = resolveOffset(change.offset, bounds)
      if (offset < 0 || offset > bounds.end) return 'beyond'
      return { ...position, offset, epoch: nextEpoch(epoch, now), holder: null, crashRecord: null }
    }
    case 'ack':
      // @guard stream-ack-checks-epoch
      if (change.epoch !== null && change.epoch !== epoch) return 'lost'
      if (change.epoch === null && isLeased(position, now)) return 'held'
      if (change.offset < 0 || change.offset > bounds.end) return 'beyond'
      return { ...position, offset: Math.max(position.offset, change.offset) }
    default:
      return change satisfies never
  }
}

/** A null `epoch` asks for a new lease. Any other value renews the lease that has this epoch. */
function leasePartition(
  position: StoredPosition,
  { holder, leaseMs, epoch }: GroupChange & { readonly kind: 'hold' },
  now: number,
): StoredPosition | GroupOutcome {
  const isHolder = position.holder === holder
  if (epoch !== null && (!isHolder || position.epoch !== epoch)) return 'lost'
  if (!isHolder && isLeased(position, now)) return 'held'
  const leaseEpoch = isHolder ? position.epoch : nextEpoch(position.epoch, now)
  return { ...position, holder, until: now + leaseMs, epoch: leaseEpoch }
}

/** Converts a stored position for a reply, in which an expired lease has no holder. */
export function positionOf(position: StoredPosition, now: number): GroupPosition {
  const { offset, epoch, holder, until, crashRecord } = position
  const leased = isLeased(position, now)
  const fields = { offset, epoch, holder: leased ? holder : null, leaseRemainingMs: leased ? until - now : null }
  return crashRecord === null ? fields : { ...fields, crashRecord }
}
