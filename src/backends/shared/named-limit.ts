/**
 * The rules of one key of a named limit. `lua/limits/named/` has the same rules for Redis, and a test compares them.
 *
 * Only the logs of granted units enforce the limit. The waiting lists decide the order, and predict when a waiter
 * should return. A wrong prediction therefore costs time, but never exceeds the limit.
 */
import type { LimitChange, LimitResult, LimitTake, LimitTicket, LimitWindow, Request } from '../protocol/index.ts'

/** A log merges the grants of each such fraction of its window. */
const BUCKETS = 64
/** Higher levels go first. A waiter that has missed its turn moves up one level. */
export const TOP_LEVEL = 2
const MINUTE_MS = 60_000

interface WindowLog extends LimitWindow {
  /** When a caller last had this window in its definition. */
  readonly definedAt: number
  /** Oldest first. `at` is the time of the bucket's last grant. */
  log: [at: number, units: number][]
}

interface WaitingList {
  readonly id: number
  readonly level: number
  /** The units that have joined the list, and those that have left it. */
  joined: number
  left: number
  /** Tickets before this position have missed their turn. */
  missedTo: number
  movedAt: number
  minCost: number
  maxCost: number
  /** Free units are held for the tickets before `to`. Those that are unclaimed at `endsAt` go to later tickets. */
  offer?: { readonly to: number; unclaimed: number; readonly endsAt: number } | undefined
}

export interface LimitState {
  /** The record's clock is the store's plus `offsetMs`, which grows when the store's clock goes back. */
  at: number
  offsetMs: number
  pausedUntil: number
  /** If nothing is granted until then, the waiters are presumed gone. */
  abandonedAt: number
  lastListId: number
  /** The moving average of settled costs, as a percentage of their estimates. */
  settledPercent: number
  windows: WindowLog[]
  lists: WaitingList[]
}

/** Units count slightly longer than their window, because calls reach the provider with varying delays. */
export const marginOf = ({ perMs }: LimitWindow): number => Math.min(3_000, Math.ceil(perMs / 20))
export const spanOf = (window: LimitWindow): number => window.perMs + marginOf(window)
/** How late a waiter may be without missing its turn. */
export const graceOf = (windows: readonly LimitWindow[]): number =>
  Math.max(1_000, Math.min(MINUTE_MS, ...windows.map(({ perMs }) => perMs)))
const bucketMs = ({ perMs }: LimitWindow): number => Math.ceil(perMs / BUCKETS)
const bucketOf = (window: LimitWindow, at: number): number => Math.floor(at / bucketMs(window))
const usedIn = ({ log }: WindowLog): number => log.reduce((sum, [, units]) => sum + units, 0)

export function parseLimitState(text: string | null): LimitState {
  const times = { at: 0, offsetMs: 0, pausedUntil: 0, abandonedAt: 0 }
  if (!text) return { ...times, lastListId: 0, settledPercent: 100, windows: [], lists: [] }
  return JSON.parse(text) as LimitState
}

export interface ChangedLimit {
  readonly state: string
  readonly expiresAt: number
  readonly results: readonly LimitResult[]
}

export function changeLimit(stored: string | null, request: Request<'limit.change'>, storeNow: number): ChangedLimit {
  const state = parseLimitState(stored)
  state.offsetMs = Math.max(state.offsetMs, state.at - storeNow)
  state.at = storeNow + state.offsetMs
  const limit = new NamedLimit(state, defineWindows(state, request.windows))
  limit.endOffers()
  const results = request.changes.map((change) => limit.apply(change, request.resend === true))
  limit.makeOffers()
  const busyUntil = Math.max(state.at, state.pausedUntil, state.lists.length > 0 ? state.abandonedAt : 0)
  const idleAt = busyUntil + Math.max(...state.windows.map(spanOf)) - state.offsetMs
  // Rounded, so that most writes leave the index of expiry times alone.
  return { state: JSON.stringify(state), expiresAt: Math.ceil(idleAt / MINUTE_MS) * MINUTE_MS, results }
}

/** Returns the caller's windows. Those of other definitions keep counting, because a deployment runs both. */
function defineWindows(state: LimitState, defined: readonly LimitWindow[]): readonly WindowLog[] {
  const longest = state.windows.toSorted((left, right) => right.perMs - left.perMs)[0]
  const own = defined.map(({ limit, perMs }): WindowLog => {
    const source = state.windows.find((window) => window.perMs === perMs) ?? longest
    return { limit, perMs, definedAt: state.at, log: source?.log.map(([at, units]) => [at, units]) ?? [] }
  })
  const others = state.windows.filter(
    (window) => window.definedAt + spanOf(window) > state.at && !own.some(({ perMs }) => perMs === window.perMs),
  )
  state.windows = [...own, ...others]
  for (const window of state.windows) window.log = window.log.filter(([at]) => at + spanOf(window) > state.at)
  return own
}

class NamedLimit {
  private readonly now: number
  /** The most units that can be free at once. */
  private readonly capacity: number
  private readonly graceMs: number

  constructor(
    private readonly state: LimitState,
    private readonly windows: readonly WindowLog[],
  ) {
    this.now = state.at
    this.capacity = Math.min(...windows.map(({ limit }) => limit))
    this.graceMs = graceOf(windows)
  }

  apply(change: LimitChange, isResent: boolean): LimitResult {
    const { state, now } = this
    if (change.kind === 'take') return this.take(change)
    if (change.kind === 'settle') {
      const { cost, actual, grantedAt } = change
      if (actual > cost) this.count(actual - cost)
      else if (!isResent) this.refund(cost - actual, grantedAt)
      const percent = Math.max(10, Math.min(100, (100 * actual) / cost))
      const round = percent < state.settledPercent ? Math.floor : Math.ceil
      // A call that was not made says nothing about the estimates.
      if (actual > 0) state.settledPercent = round((3 * state.settledPercent + percent) / 4)
    } else {
      state.pausedUntil = change.kind === 'pause' ? Math.max(state.pausedUntil, now + change.forMs) : 0
      for (const list of state.lists) list.offer = undefined
    }
    this.expectWaiters()
    return { at: now, waitMs: 0 }
  }

  private take({ cost, ticket, isUrgent, maxWaitMs = Number.POSITIVE_INFINITY }: LimitTake): LimitResult {
    const { now } = this
    const list = this.state.lists.find(({ id }) => id === ticket?.listId)
    if (ticket !== undefined && list !== undefined) {
      const above = this.waitingFrom(list.level + 1)
      const before = Math.max(0, ticket.from - list.left)
      const fits = above + before + cost <= this.room()
      // Urgent takes could otherwise overtake the first level forever.
      const isStarved = list.level === 0 && above > 0 && before < this.capacity && now - list.movedAt >= this.graceMs
      if (!fits && ticket.from >= list.missedTo && !isStarved) {
        const waitMs = this.predictWait(above + before, cost)
        return { at: now, waitMs, ...(waitMs <= maxWaitMs && { ticket }) }
      }
      this.leave(list, ticket)
      if (fits) return this.grant(cost)
    }
    const level = ticket === undefined ? Number(isUrgent === true) : Math.min(TOP_LEVEL, ticket.level + 1)
    const ahead = this.waitingFrom(level)
    if (ahead + cost <= this.room()) return this.grant(cost)
    const waitMs = this.predictWait(ahead, cost)
    return { at: now, waitMs, ...(waitMs <= maxWaitMs && { ticket: this.join(level, cost) }) }
  }

  private grant(cost: number): LimitResult {
    this.count(cost)
    this.expectWaiters()
    return { at: this.now, waitMs: 0 }
  }

  private count(units: number): void {
    for (const window of this.state.windows) {
      const last = window.log.at(-1)
      const isMerged = last !== undefined && bucketOf(window, last[0]) === bucketOf(window, this.now)
      if (isMerged) window.log.pop()
      window.log.push([this.now, units + (isMerged ? last[1] : 0)])
    }
  }

  private refund(units: number, grantedAt: number): void {
    for (const window of this.state.windows) {
      const bucket = window.log.find(([at]) => at >= grantedAt && bucketOf(window, at) === bucketOf(window, grantedAt))
      if (bucket !== undefined) bucket[1] = Math.max(0, bucket[1] - units)
    }
  }

  private room(): number {
    if (this.state.pausedUntil > this.now) return 0
    return Math.min(...this.windows.map((window) => window.limit - usedIn(window)))
  }

  /** Returns when `units` will have been free, if each is taken at once, in multiples of `step`. */
  private freeAt(units: number, step = 1): number {
    const times = this.windows.map((window) => {
      const perRound = window.limit - (window.limit % step)
      const rounds = Math.floor((units - 1) / perRound)
      let missing = usedIn(window) + units - rounds * perRound - window.limit
      let time = Math.max(this.now, this.state.pausedUntil)
      for (const [at, freed] of window.log) {
        if (missing <= 0) break
        missing -= freed
        time = Math.max(time, at + spanOf(window))
      }
      return time + rounds * (spanOf(window) + bucketMs(window))
    })
    return Math.max(...times)
  }

  private predictWait(ahead: number, cost: number): number {
    const { lists, settledPercent } = this.state
    const isUniform = lists.every((list) => list.minCost === cost && list.maxCost === cost)
    const latest = this.freeAt(ahead + cost, isUniform ? cost : 1)
    if (settledPercent === 100) return latest - this.now
    // The waiters ahead will return units. They are spread over the window, so that each finds the refunds of the others.
    const [settled, shortest] = [Math.ceil((ahead * settledPercent) / 100), this.windows[0] as WindowLog]
    const paced = this.freeAt(cost) + Math.ceil((settled * spanOf(shortest)) / shortest.limit)
    return Math.min(latest, Math.max(paced, this.freeAt(settled + cost))) - this.now
  }

  private waitingFrom(level: number): number {
    return this.state.lists.reduce((sum, list) => sum + (list.level >= level ? list.joined - list.left : 0), 0)
  }

  private join(level: number, cost: number): LimitTicket {
    const { state, now } = this
    let list = state.lists.find((each) => each.level === level)
    if (list === undefined) {
      // Based on the time, so that a ticket of an expired record matches no list.
      state.lastListId = Math.max(state.lastListId + 1, now)
      list = {
        id: state.lastListId,
        level,
        joined: 0,
        left: 0,
        missedTo: 0,
        movedAt: now,
        minCost: cost,
        maxCost: cost,
      }
      state.lists.push(list)
      this.expectWaiters()
    }
    list.joined += cost
    list.minCost = Math.min(list.minCost, cost)
    list.maxCost = Math.max(list.maxCost, cost)
    return { level, listId: list.id, from: list.joined - cost, to: list.joined }
  }

  private leave(list: WaitingList, ticket: LimitTicket): void {
    const { offer } = list
    const from = Math.max(ticket.from, list.missedTo)
    list.left += Math.max(0, ticket.to - from)
    list.movedAt = this.now
    if (offer !== undefined) {
      offer.unclaimed -= Math.max(0, Math.min(ticket.to, offer.to) - from)
      if (offer.unclaimed <= 0) list.offer = undefined
    }
    this.dropEmptyLists()
  }

  private dropEmptyLists(): void {
    this.state.lists = this.state.lists.filter(({ joined, left }) => joined > left)
  }

  private expectWaiters(): void {
    this.state.abandonedAt = this.freeAt(this.capacity) + 2 * this.graceMs
  }

  /** Skips the waiters that have not come, such as cancelled jobs. */
  endOffers(): void {
    if (this.now >= this.state.abandonedAt) this.state.lists = []
    for (const list of this.state.lists) {
      if (list.offer === undefined || list.offer.endsAt > this.now) continue
      list.left += list.offer.unclaimed
      list.missedTo = list.offer.to
      list.offer = undefined
    }
    this.dropEmptyLists()
  }

  makeOffers(): void {
    const room = this.room()
    for (const list of this.state.lists) {
      const unclaimed = Math.min(list.joined - list.left, room - this.waitingFrom(list.level + 1))
      if (list.offer !== undefined || unclaimed <= 0) continue
      // The offer may cover only the first unit of its last ticket, which is not due until the rest is free.
      const dueAt = this.freeAt(Math.min(this.capacity, this.waitingFrom(list.level), room + list.maxCost - 1))
      list.offer = { to: list.left + unclaimed, unclaimed, endsAt: dueAt + this.graceMs }
    }
  }
}
