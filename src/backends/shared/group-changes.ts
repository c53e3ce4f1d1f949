/**
 * Pure functions that apply changes to a consumer group's positions. Used by the stores that run this logic in
 * TypeScript.
 */
import type { GroupChange, GroupOutcome, GroupPosition, GroupStart, StreamPartition } from '../protocol/index.ts'
import { nextEpoch } from '../rules.ts'

export interface StoredPosition {
  readonly offset: number
  readonly epoch: number
  readonly holder: string | null
  /** When the lease expires, on the store's clock. */
  readonly until: number
  readonly crashRecord: string | null
}

interface Environment {
  readonly partitions: readonly StreamPartition[]
  readonly now: number
}

interface Changed {
  readonly outcomes: readonly GroupOutcome[]
  /** Indexed by partition. An unchanged position keeps its object identity. Null if the group does not exist. */
  readonly positions: readonly StoredPosition[] | null
}

export function changeGroup(
  before: readonly StoredPosition[] | null,
  changes: readonly GroupChange[],
  environment: Environment,
): Changed {
  let positions = before
  const outcomes = changes.map((change) => {
    const step = apply(positions, change, environment)
    positions = step.positions
    return step.outcome
  })
  return { outcomes, positions }
}

interface Step {
  readonly outcome: GroupOutcome
  readonly positions: readonly StoredPosition[] | null
}

function apply(positions: readonly StoredPosition[] | null, change: GroupChange, around: Environment): Step {
  if (change.kind === 'drop') return { outcome: 'done', positions: null }
  if (change.kind === 'join') return { outcome: 'done', positions: positions ?? joined(change.from, around) }
  const { partition } = change
  const part = around.partitions[partition]
  if (part === undefined) return { outcome: 'unknown', positions }
  const isJoining = change.kind === 'hold' && change.epoch === null
  const all = isJoining ? (positions ?? joined(change.from, around)) : positions
  const position = all?.[partition]
  if (all === null || position === undefined)
    return { outcome: change.kind === 'seek' || change.epoch === null ? 'unknown' : 'lost', positions }
  const moved = move(position, change, { part, now: around.now })
  if (typeof moved === 'string') return { outcome: moved, positions: all }
  return { outcome: 'done', positions: all.map((each, index) => (index === partition ? moved : each)) }
}

const placeOf = (from: number | GroupStart, { first, end }: StreamPartition): number =>
  typeof from === 'number' ? from : from === 'end' ? end : first - 1

const joined = (from: GroupStart, { partitions }: Environment): readonly StoredPosition[] =>
  partitions.map((part) => ({ offset: placeOf(from, part), epoch: 0, holder: null, until: 0, crashRecord: null }))

const isLeased = ({ holder, until }: StoredPosition, now: number): boolean => holder !== null && until > now

type Move = Exclude<GroupChange, { readonly kind: 'join' | 'drop' }>

/** Returns the new position, or the outcome that explains why the change was rejected. */
function move(
  position: StoredPosition,
  change: Move,
  { part, now }: { readonly part: StreamPartition; readonly now: number },
): StoredPosition | GroupOutcome {
  const { epoch } = position
  switch (change.kind) {
    case 'hold':
      return hold(position, change, now)
    case 'free':
      return epoch === change.epoch ? { ...position, holder: null } : 'lost'
    case 'record':
      return epoch === change.epoch ? { ...position, crashRecord: change.text } : 'lost'
    case 'seek': {
      const offset = placeOf(change.offset, part)
      if (offset < 0 || offset > part.end) return 'beyond'
      return { ...position, offset, epoch: nextEpoch(epoch, now), holder: null, crashRecord: null }
    }
    case 'ack':
      // @guard stream-ack-checks-epoch
      if (change.epoch !== null && change.epoch !== epoch) return 'lost'
      if (change.epoch === null && isLeased(position, now)) return 'held'
      if (change.offset < 0 || change.offset > part.end) return 'beyond'
      return { ...position, offset: Math.max(position.offset, change.offset) }
    default:
      return change satisfies never
  }
}

function hold(
  position: StoredPosition,
  { holder, leaseMs, epoch }: GroupChange & { readonly kind: 'hold' },
  now: number,
): StoredPosition | GroupOutcome {
  const isOwn = position.holder === holder
  if (epoch !== null && (!isOwn || position.epoch !== epoch)) return 'lost'
  if (!isOwn && isLeased(position, now)) return 'held'
  return { ...position, holder, until: now + leaseMs, epoch: isOwn ? position.epoch : nextEpoch(position.epoch, now) }
}

export function positionOf(position: StoredPosition, now: number): GroupPosition {
  const { offset, epoch, holder, until, crashRecord } = position
  const leased = isLeased(position, now)
  const shown = { offset, epoch, holder: leased ? holder : null, heldMs: leased ? until - now : null }
  return crashRecord === null ? shown : { ...shown, crashRecord }
}
