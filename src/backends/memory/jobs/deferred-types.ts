/**
 * Jobs of one queue that claims passed over since they were for workers with other handlers, by type, each in the order in which it would
 * run. Whoever claims with such a type finds them again in their place. Also since when no live worker knows a type.
 */

import type { TypeRoll } from '../../protocol/index.ts'
import type { Load } from '../../shared/claim-bytes.ts'
import type { JobRow } from './row.ts'
import { byReadiness, isCurrent, RowQueue } from './row-heap.ts'

/** Where claims take jobs from that are ready. */
export interface ReadyRows {
  firstReady(): JobRow | undefined
  takeReady(): JobRow | undefined
  /** Whether the claim may have it. */
  isFor(row: JobRow): boolean
  /** Keeps one that it may not have. */
  setAside(row: JobRow): void
  /** What was taken and does not start is found again by itself: nobody has to keep it. */
  readonly keepsPlaces?: boolean
}

interface Unknown {
  readonly since: number
  readonly saidAt: number
}

export class TypesAside {
  private readonly queues = new Map<string, RowQueue>()
  private readonly unknown = new Map<string, Unknown>()

  get isEmpty(): boolean {
    return this.queues.size === 0
  }

  add(row: JobRow): void {
    const { type } = row.definition
    const queue = this.queues.get(type) ?? new RowQueue(byReadiness, isCurrent)
    queue.push(row)
    row.parkedTicket = row.ticket
    this.queues.set(type, queue)
  }

  /** The first of these types; null: of all. */
  first(types: ReadonlySet<string> | null): JobRow | undefined {
    let best: JobRow | undefined
    for (const [type, queue] of this.queues) {
      const row = queue.peek()
      if (row === undefined) this.queues.delete(type)
      else if ((types === null || types.has(type)) && (best === undefined || isBefore(row, best))) best = row
    }
    return best
  }

  /** Takes one that `first` gave. */
  take(row: JobRow): void {
    this.queues.get(row.definition.type)?.pop()
  }

  /** Told after a waiting row moved on by another way than `take`. */
  dropped(): void {
    for (const queue of this.queues.values()) queue.noteStale()
  }

  get size(): number {
    return [...this.queues.values()].reduce((sum, queue) => sum + queue.size, 0)
  }

  types(): readonly string[] {
    this.first(null)
    return [...this.queues.keys()]
  }

  known(type: string): void {
    this.unknown.delete(type)
  }

  /** Takes note that no live worker knows the type; gives the rows that have waited for one for too long. */
  stillUnknown(type: string, { gapMs, deadAfterMs }: TypeRoll, now: number): readonly JobRow[] {
    const before = this.unknown.get(type)
    const since = before === undefined || now - before.saidAt > gapMs ? now : before.since
    this.unknown.set(type, { since, saidAt: now })
    if (now - since < deadAfterMs) return []
    const rows = this.queues.get(type)?.rows() ?? []
    return rows.filter(({ updatedAt }) => now - updatedAt >= deadAfterMs)
  }
}

/** What is ready in a queue for workers with handlers for `types`; null: for all. */
export function readyFor(ready: RowQueue, aside: TypesAside, types: ReadonlySet<string> | null): ReadyRows {
  // Most jobs are of the type of the one before: a comparison instead of a look-up.
  let last: string | null = null
  const isFor = ({ definition: { type } }: JobRow): boolean => {
    if (type === last || types === null) return true
    if (!types.has(type)) return false
    last = type
    return true
  }
  const firstReady = (): JobRow | undefined => {
    let first = ready.peek()
    for (; first !== undefined && !isFor(first); first = ready.peek()) {
      ready.pop()
      aside.add(first)
    }
    const own = aside.isEmpty ? undefined : aside.first(types)
    return own !== undefined && (first === undefined || isBefore(own, first)) ? own : first
  }
  const takeReady = (): JobRow | undefined => {
    if (aside.isEmpty) {
      const next = ready.pop()
      if (next === undefined || isFor(next)) return next
      aside.add(next)
    }
    const first = firstReady()
    if (first === undefined) return undefined
    if (first.parkedTicket === first.ticket) aside.take(first)
    else ready.pop()
    return first
  }
  return { isFor, firstReady, takeReady, setAside: (row) => aside.add(row) }
}

/** Takes up to `wanted` rows, until the load is full. */
export function upTo(wanted: number, ready: ReadyRows, load: Load): readonly JobRow[] {
  const rows: JobRow[] = []
  while (rows.length < wanted && !load.isFull) {
    const row = ready.takeReady()
    if (row === undefined) break
    load.add(row.definition.payload.length)
    rows.push(row)
  }
  return rows
}

export const isBefore = (a: JobRow, b: JobRow): boolean =>
  byReadiness({ row: a, ticket: 0, runAt: a.runAt }, { row: b, ticket: 0, runAt: b.runAt }) < 0
