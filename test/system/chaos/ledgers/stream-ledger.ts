/**
 * Compares the ledger of a stream's producers and consumers with the stored events. A group may start an event only
 * after all earlier events of the partition were handled, and never after acknowledging it. An event may be redelivered
 * only if a lease was lost or a process died.
 */
import type { EventStream } from 'holdfast'

export interface Numbered {
  readonly name: string
  readonly n: number
}

/**
 * The events of each partition in order. `p1-17` is event 17 of producer p1, and its key is one of that producer's
 * customers.
 */
export type Log = readonly (readonly string[])[]

const PAGE = 1_000

/** Reads all events. Throws if an offset is missing or repeated. */
export async function readLog(stream: EventStream<{ numbered: Numbered }>, partitions: number): Promise<Log> {
  const log: string[][] = []
  for (let partition = 0; partition < partitions; partition += 1) {
    const events: string[] = []
    for (;;) {
      const page = await stream.read({ partition, after: events.length, limit: PAGE })
      if (page.length === 0) break
      for (const { offset, value } of page) {
        if (offset !== events.length + 1) throw new Error(`partition ${partition}: ${offset} after ${events.length}`)
        events.push(`${value.name}-${value.n}`)
      }
    }
    log.push(events)
  }
  return log
}

/** Returns the number of a producer's next event, so that its replacement can continue there. */
export function nextEvent(text: string, name: string): number {
  const line = text.slice(0, text.lastIndexOf('\n')).split('\n')
  const [, , from, ...places] = line.findLast((each) => each.startsWith(`published ${name} `))?.split(' ') ?? []
  return Number(from ?? 0) + places.length
}

interface Run {
  readonly first: number
  readonly last: number
  readonly attempt: number
}

interface Repeat {
  readonly offset: number
  /** The pid of the process that must have died or lost the partition, for the repeat to be allowed. */
  readonly loser: number
}

interface Holder {
  readonly epoch: number
  readonly pid: number
}

/** The history of one group in one partition, built from the ledger line by line. */
class History {
  readonly faults: string[] = []
  readonly repeats: Repeat[] = []
  readonly #events: readonly string[]
  readonly #endedBy: Holder[] = []
  readonly #lostBy = new Set<number>()
  /** The latest run for each epoch and process. */
  readonly #runs = new Map<string, Run>()
  #ended = 0
  #acked = { epoch: 0, offset: 0 }

  constructor(events: readonly string[]) {
    this.#events = events
  }

  start(epoch: number, pid: number, [attempt, ...entries]: readonly string[]): void {
    const offsets = entries.map((entry) => Number.parseInt(entry, 10))
    const run = { first: offsets[0] ?? 0, last: offsets.at(-1) ?? 0, attempt: Number(attempt) }
    const { first, last } = run
    const expected = this.#events.slice(first - 1, last).map((event, index) => `${first + index}=${event}`)
    if (expected.join() !== entries.join()) this.faults.push(`${entries.join()} was given, the log has ${expected}`)
    if (first > this.#ended + 1) this.faults.push(`${first} began when only ${this.#ended} had ended`)
    const { epoch: ackEpoch, offset: ackOffset } = this.#acked
    // A process frozen between its lease check and the handler call may start an event that a newer owner has
    // acknowledged.
    if (epoch >= ackEpoch && first <= ackOffset)
      this.faults.push(`${first} began under ${epoch}, and ${ackOffset} was acknowledged under ${ackEpoch}`)
    const before = this.#runs.get(`${epoch} ${pid}`)
    const isNext = before === undefined || first === before.last + 1
    const isRetry = first === before?.first && run.attempt === before.attempt + 1
    if (!isNext && !isRetry) this.faults.push(`${first} began after ${before.last} under the same lease ${epoch}`)
    this.#runs.set(`${epoch} ${pid}`, run)
    const former = this.#endedBy[first]
    // The older lease is the one that was lost. After such a freeze, it belongs to the process that starts last.
    if (former !== undefined) this.repeats.push({ offset: first, loser: epoch < former.epoch ? pid : former.pid })
  }

  end(epoch: number, pid: number, last: number): void {
    const { first = last } = this.#runs.get(`${epoch} ${pid}`) ?? {}
    for (let offset = first; offset <= last; offset += 1) this.#endedBy[offset] = { epoch, pid }
    this.#ended = Math.max(this.#ended, last)
  }

  acknowledged(epoch: number, offset: number): void {
    if (epoch >= this.#acked.epoch) this.#acked = { epoch, offset: Math.max(offset, this.#acked.offset) }
  }

  /**
   * Records a lost lease. The process may get the same epoch again if no other consumer held the partition in between.
   */
  lost(pid: number): void {
    this.#lostBy.add(pid)
    for (const key of this.#runs.keys()) if (key.endsWith(` ${pid}`)) this.#runs.delete(key)
  }

  close(survivors: ReadonlySet<number>): void {
    if (this.#ended !== this.#events.length) this.faults.push(`${this.#ended} of ${this.#events.length} were handled`)
    for (const { offset, loser } of this.repeats)
      if (survivors.has(loser) && !this.#lostBy.has(loser))
        this.faults.push(`${offset} ran twice, though ${loser} had the older lease and did not lose it`)
  }
}

export interface Found {
  readonly faults: readonly string[]
  /** Number of batches that were redelivered after a handler had succeeded. */
  readonly repeats: number
  /** Number of duplicate events, published again because the producer died before it got a reply. */
  readonly twice: number
}

interface Circumstances {
  readonly log: Log
  readonly groups: readonly string[]
  /** The pids of processes that were never killed. */
  readonly survivors: ReadonlySet<number>
  readonly customers: number
}

export function judge(text: string, { log, groups, survivors, customers }: Circumstances): Found {
  const order = disorders(log, customers)
  const faults = [...order.faults]
  const histories = new Map<string, History>(
    groups.flatMap((group) => log.map((events, partition) => [`${group} ${partition}`, new History(events)] as const)),
  )
  for (const line of text.split('\n')) {
    const [what, first = '', second = '', ...rest] = line.split(' ')
    if (what === 'published') faults.push(...misplaced(log, { name: first, from: Number(second), places: rest }))
    const history = histories.get(`${first} ${second}`)
    if (history === undefined) continue
    const [epoch, pid] = [Number(rest[0]), Number(rest[1])]
    if (what === 'start') history.start(epoch, pid, rest.slice(2))
    else if (what === 'end') history.end(epoch, pid, Number(rest[2]))
    else if (what === 'acked') history.acknowledged(epoch, Number(rest[2]))
    else if (what === 'lost') history.lost(pid)
  }
  let repeats = 0
  for (const [name, history] of histories) {
    history.close(survivors)
    repeats += history.repeats.length
    faults.push(...history.faults.map((fault) => `${name}: ${fault}`))
  }
  return { faults, repeats, twice: order.twice }
}

interface Published {
  readonly name: string
  readonly from: number
  readonly places: readonly string[]
}

function misplaced(log: Log, { name, from, places }: Published): readonly string[] {
  return places.flatMap((place, index) => {
    const [partition = 0, offset = 0] = place.split(':').map(Number)
    const found = log[partition]?.[offset - 1]
    return found === `${name}-${from + index}` ? [] : [`${name}-${from + index} was put at ${place}, where ${found} is`]
  })
}

/**
 * Checks that the events of each key are in one partition, in publish order. Duplicates are counted and otherwise
 * ignored.
 */
function disorders(log: Log, customers: number): { readonly faults: readonly string[]; readonly twice: number } {
  const faults: string[] = []
  const seen = new Set<string>()
  const last = new Map<string, { readonly n: number; readonly partition: number }>()
  let twice = 0
  for (const [partition, events] of log.entries()) {
    for (const event of events) {
      if (seen.has(event)) {
        twice += 1
        continue
      }
      seen.add(event)
      const [name, number] = event.split('-')
      const n = Number(number)
      const key = `${name}-${n % customers}`
      const before = last.get(key) ?? { n: (n % customers) - customers, partition }
      if (before.partition !== partition || before.n !== n - customers)
        faults.push(`${event} of partition ${partition} follows ${before.n} of ${before.partition}`)
      last.set(key, { n, partition })
    }
  }
  return { faults, twice }
}
