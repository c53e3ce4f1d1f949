/** The record of one key of a named limit, and the entries of its waiting list. */
import type { LimitRank, LimitTicket, LimitWindow } from '../protocol/index.ts'

/** A log merges the grants of each such fraction of its window. */
const BUCKETS = 64
/**
 * A record with waiters or a pause must not expire. Its expiry is this number plus the time at which it needs a call, so
 * that one index finds the idle, the busy and the overdue records.
 */
export const BUSY_EXPIRY = 1e14
/** The most overdue records that one `lease.reap` reports. */
export const DUE_LIMITS_MAX = 500

export interface WindowLog extends LimitWindow {
  /** When a caller last had this window in its definition. */
  readonly definedAt: number
  /** Oldest first. `at` is the time of the bucket's last grant. */
  log: [at: number, units: number][]
}

/** Sums up the waiters that start under the same conditions, so that a group which cannot start is skipped whole. */
export interface WaiterGroup {
  readonly id: number
  /** The units of the waiters that have not been woken, and the bounds of their ranks. */
  waiting: number
  next: LimitRank
  last: LimitRank
  /** The cost of the waiter at `next`. Zero if that waiter has left during this call. */
  nextCost: number
  /** The last round of a waiter that is not in a fair queue. */
  sharedRound: number
  /** The units of the woken waiters that have not returned, and the lower bound of their ranks. */
  woken: number
  wokenFrom: LimitRank
  holds: [until: number, units: number][]
  holdMs: number
  /** When a woken waiter last returned, or the first was woken. */
  movedAt: number
  /** The number of checks that have found the group stuck since then. */
  misses: number
  /** The rank of the last woken waiter that took its units: now, and at the last check. */
  served: LimitRank
  passed: LimitRank
}

/** The two lowest bits of a group's id. A `mixed` group has several concurrency keys, and `urgent` is as in a take. */
export const GROUP_FLAGS = { mixed: 1, urgent: 2 } as const

export interface WaitingList {
  groups: WaiterGroup[]
  round: number
  arrival: number
  /** The time of the last grant, wake-up or new waiter. */
  activeAt: number
  checkedAt: number
  dueAt: number
}

export interface LimitState {
  /** The record's clock is the store's plus `offsetMs`, which grows when the store's clock goes back. */
  at: number
  offsetMs: number
  pausedUntil: number
  /** The moving average of settled costs, as a percentage of their estimates. It only improves estimated waits. */
  settledPercent: number
  windows: WindowLog[]
  /** Absent until a take has waited. */
  list?: WaitingList
  /** Counts waiters that have no entry, until `abandonedAt`. Every record has both fields, but no call changes them. */
  readonly lists: readonly { readonly joined: number; readonly left: number }[]
  readonly abandonedAt: number
  /** Nothing reads this. PostgreSQL's routine stores it, and changing a routine takes a migration. */
  readonly lastListId: number
}

export function parseLimitState(text: string | null): LimitState {
  const times = { at: 0, offsetMs: 0, pausedUntil: 0, abandonedAt: 0 }
  if (!text) return { ...times, lastListId: 0, settledPercent: 100, windows: [], lists: [] }
  return JSON.parse(text) as LimitState
}

/** Returns the record as it is at a time of the store's clock. */
export function limitStateAt(text: string | null, storeNow: number): LimitState {
  const state = parseLimitState(text)
  state.offsetMs = Math.max(state.offsetMs, state.at - storeNow)
  state.at = storeNow + state.offsetMs
  for (const group of state.list?.groups ?? []) group.holds = group.holds.filter(([until]) => until > state.at)
  return state
}

/** Units count slightly longer than their window, because calls reach the provider with varying delays. */
export const marginOf = ({ perMs }: LimitWindow): number => Math.min(3_000, Math.ceil(perMs / 20))
export const spanOf = (window: LimitWindow): number => window.perMs + marginOf(window)
export const bucketMs = ({ perMs }: LimitWindow): number => Math.ceil(perMs / BUCKETS)
export const sumOf = <T>(items: readonly T[], count: (item: T) => number): number =>
  items.reduce((sum, item) => sum + count(item), 0)
export const usedIn = ({ log }: WindowLog): number => sumOf(log, ([, units]) => units)
export const heldBy = ({ woken, holds }: WaiterGroup): number =>
  Math.min(
    woken,
    sumOf(holds, ([, units]) => units),
  )
export const lateIn = (group: WaiterGroup): number => group.woken - heldBy(group)
export const orderOf = (priority: number): number => 2 ** 31 - 1 - priority
export const compareRanks = (left: LimitRank, right: LimitRank): number =>
  left[0] - right[0] || left[1] - right[1] || left[2] - right[2]

export function dropExpiredGrants({ windows, at: now }: LimitState): void {
  for (const window of windows) window.log = window.log.filter(([at]) => at + spanOf(window) > now)
}

/** Returns the windows of the latest call, which come first. */
export const latestWindows = ({ windows }: LimitState): readonly WindowLog[] =>
  windows.filter(({ definedAt }) => definedAt === windows[0]?.definedAt)

/** Returns when `units` will have been free, if each is taken at once, in multiples of `step`. */
export function freeAt(state: LimitState, windows: readonly WindowLog[], units: number, step = 1): number {
  const times = windows.map((window) => {
    const perRound = window.limit - (window.limit % Math.min(step, window.limit))
    const rounds = Math.floor((units - 1) / perRound)
    let missing = usedIn(window) + units - rounds * perRound - window.limit
    let time = Math.max(state.at, state.pausedUntil)
    for (const [at, freed] of window.log) {
      if (missing <= 0) break
      missing -= freed
      time = Math.max(time, at + spanOf(window))
    }
    return time + rounds * (spanOf(window) + bucketMs(window))
  })
  return Math.max(...times)
}

/** Assumes that the group's ranks are evenly spread, so that an estimate reads no entries. */
function unitsBefore({ id, waiting, next, last }: WaiterGroup, rank: LimitRank): number {
  if (compareRanks(rank, next) <= 0) return 0
  if (compareRanks(rank, last) > 0) return waiting
  const part = next[0] !== last[0] ? 0 : next[1] !== last[1] ? 1 : 2
  // One round of a mixed group can have hundreds of waiters. A job whose estimate is too early runs in vain.
  const ownRound = id & GROUP_FLAGS.mixed && part < 2 ? 1 : 0
  return Math.ceil((waiting * (rank[part] - next[part] + ownRound)) / (last[part] - next[part] + 1))
}

/** Estimates when a waiter gets its units, if those ahead use `percent` of their costs. */
export function estimateGrant(
  state: LimitState,
  windows: readonly WindowLog[],
  { rank, cost }: Pick<LimitTicket, 'rank' | 'cost'>,
  percent: number,
): number {
  const units = sumOf(state.list?.groups ?? [], (group) => heldBy(group) + unitsBefore(group, rank))
  const ahead = Math.ceil((units * percent) / 100)
  return freeAt(state, windows, ahead + cost, percent === 100 && ahead % cost === 0 ? cost : 1)
}

/** An entry is `<section> <group> <order> <round> <arrival> <cost> <flow> <epoch> <job>`, and sorts as text. */
export function parseEntry(entry: string): { readonly ticket: LimitTicket; readonly job: string } {
  const words = entry.split(' ')
  const at = (index: number): number => Number(words[index])
  const ticket: LimitTicket = { group: at(1), rank: [at(2), at(3), at(4)], cost: at(5), flow: at(6), epoch: at(7) }
  return { ticket, job: words.slice(8).join(' ') }
}

export const hasWaiters = ({ list }: LimitState): boolean => list !== undefined && list.groups.length > 0
