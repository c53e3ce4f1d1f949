/**
 * The entries of a named limit's waiting list: a sorted set of texts. Section `q` has the waiters, `w` the woken ones,
 * and `f` the rounds of each flow, last round first. Every read starts at a bound from the record, so that it does not
 * walk over the deleted rows that an old PostgreSQL snapshot retains.
 */
import type { LimitChange, LimitRank, LimitTicket } from '../protocol/index.ts'

export const ROUND_MAX = 1e13 - 1

/** Selects up to `limit` entries, from `from` and before `to`. */
export interface EntryRange {
  readonly from: string
  readonly to: string
  readonly limit: number
}

/** A computation that reads entries. The store applies `EntryWrites.drain()` before each read, and at the end. */
export type Reading<T> = Generator<EntryRange, T, readonly string[]>

type Section = 'q' | 'w'

const pad = (value: number, digits = 13): string => String(value).padStart(digits, '0')
const prefixOf = (section: Section, group: number, [order, round, arrival]: LimitRank): string =>
  `${section} ${group} ${pad(order, 10)} ${pad(round)} ${pad(arrival)}`

export const entryOf = (section: Section, { group, rank, cost, flow, epoch }: LimitTicket, job = ''): string =>
  `${prefixOf(section, group, rank)} ${cost} ${flow} ${epoch} ${job}`
export const roundEntryOf = (flow: number, round: number): string => `f ${flow} ${pad(ROUND_MAX - round)}`
export const rangeOf = (section: Section, group: number, from: LimitRank, limit: number): EntryRange => ({
  from: prefixOf(section, group, from),
  to: `${section} ${group}!`,
  limit,
})

/** The tickets under which the sender may be listed. A resent take finds the ticket that its first try has renewed. */
export function ticketsOf(change: LimitChange): readonly LimitTicket[] {
  if (change.kind === 'leave') return [change.ticket]
  if (change.kind !== 'take' || change.ticket === undefined) return []
  return [change.ticket, { ...change.ticket, cost: change.cost, epoch: change.epoch ?? 0 }]
}

/** Returns the entries that a store must look up before it applies these changes. */
export function entriesNamedBy(changes: readonly LimitChange[]): readonly string[] {
  const entries = changes.flatMap((change) => {
    const job = 'job' in change ? change.job : ''
    return ticketsOf(change).flatMap((ticket) => [entryOf('q', ticket, job), entryOf('w', ticket, job)])
  })
  return [...new Set(entries)]
}

/** Collects the writes of one call, so that a SQL store needs few statements. */
export class EntryWrites {
  readonly #present: Set<string>
  readonly #changed = new Set<string>()
  #isCleared = false

  /** `found` has the stored entries among `entriesNamedBy`. */
  constructor(found: readonly string[]) {
    this.#present = new Set(found)
  }

  has(entry: string): boolean {
    return this.#present.has(entry)
  }

  add(entry: string): void {
    this.#present.add(entry)
    this.#changed.add(entry)
  }

  remove(entry: string): void {
    this.#present.delete(entry)
    this.#changed.add(entry)
  }

  clear(): void {
    this.#present.clear()
    this.#isCleared = true
  }

  drain(): { readonly isCleared: boolean; readonly added: readonly string[]; readonly removed: readonly string[] } {
    const [changed, isCleared] = [[...this.#changed], this.#isCleared]
    this.#changed.clear()
    this.#isCleared = false
    const removed = changed.filter((entry) => !this.has(entry))
    return { isCleared, added: changed.filter((entry) => this.has(entry)), removed }
  }
}

/** Runs a computation on entries that are held in a sorted array. */
export function runOnArray<T>(
  entries: string[],
  named: readonly string[],
  start: (writes: EntryWrites) => Reading<T>,
): T {
  const indexOf = (entry: string): number => {
    let [low, high] = [0, entries.length]
    while (low < high) {
      const middle = (low + high) >>> 1
      if ((entries[middle] as string) < entry) low = middle + 1
      else high = middle
    }
    return low
  }
  const has = (entry: string): boolean => entries[indexOf(entry)] === entry
  const writes = new EntryWrites(named.filter(has))
  const reading = start(writes)
  for (let step = reading.next(); ; ) {
    const { isCleared, added, removed } = writes.drain()
    if (isCleared) entries.length = 0
    for (const entry of removed) if (has(entry)) entries.splice(indexOf(entry), 1)
    for (const entry of added) if (!has(entry)) entries.splice(indexOf(entry), 0, entry)
    if (step.done === true) return step.value
    const first = indexOf(step.value.from)
    step = reading.next(entries.slice(first, Math.min(first + step.value.limit, indexOf(step.value.to))))
  }
}
