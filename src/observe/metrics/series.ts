/**
 * Stores metric values by label, with bounded cardinality. Applications can create any number of queues, types, topics,
 * streams and groups. Once a metric has 200 such names, or pairs of names, new ones are grouped under `other`: first
 * the type or group, then also the queue or stream.
 */
import { BUCKETS_S, type Labels, type Sample } from './metric-list.ts'

export const NAMES_MAX = 200
/** The number of additional queues that get a series with the type `other`. */
const MORE_QUEUES = 25
/** Series that are only declared may use this share of the names, so that idle job types leave room for active ones. */
const DECLARED_SHARE = 0.25
export const OTHER = 'other'
/** The labels whose values the application defines, in the order in which they are replaced by `other`. */
const APPLICATION_LABELS = ['message', 'type', 'topic', 'queue', 'group', 'stream', 'resource']

export class Series<Value> {
  readonly #labels: readonly string[]
  readonly #create: () => Value
  /** The positions of the labels whose values the application defines. */
  readonly #applicationIndexes: readonly number[]
  readonly #namesMax: number
  readonly #names = new Set<string>()
  readonly #values = new Map<string, { readonly labels: Labels; readonly value: Value }>()

  constructor(labels: readonly string[], create: () => Value, namesMax = NAMES_MAX) {
    this.#namesMax = namesMax
    this.#labels = labels
    this.#create = create
    this.#applicationIndexes = APPLICATION_LABELS.map((label) => labels.indexOf(label)).filter((index) => index !== -1)
  }

  /** Returns the value for these labels, and creates it on first use. */
  at(...names: readonly string[]): Value {
    const key = names.join('\n')
    const existing = this.#values.get(key)
    if (existing !== undefined) return existing.value
    const applicationNames = this.#applicationIndexes.map((index) => names[index]).join('\n')
    const grouped = this.#names.has(applicationNames) ? null : this.#groupExcess(names)
    if (grouped !== null) return this.at(...grouped)
    this.#names.add(applicationNames)
    const labels = Object.fromEntries(this.#labels.map((label, index) => [label, names[index] ?? '']))
    const value = this.#create()
    this.#values.set(key, { labels, value })
    return value
  }

  /** Creates the series at zero, so that Prometheus sees its first increase. */
  declare(...names: readonly string[]): void {
    const applicationNames = this.#applicationIndexes.map((index) => names[index]).join('\n')
    if (this.#names.has(applicationNames) || this.#names.size < this.#namesMax * DECLARED_SHARE) this.at(...names)
  }

  /** Returns the names with one replaced by `other`, or null if they can have their own series. */
  #groupExcess(names: readonly string[]): readonly string[] | null {
    for (const [level, index] of this.#applicationIndexes.entries()) {
      if (this.#names.size < this.#namesMax + MORE_QUEUES * level) return null
      if (names[index] !== OTHER) return names.with(index, OTHER)
    }
    return null
  }

  samples(read: (value: Value, labels: Labels) => readonly Sample[]): readonly Sample[] {
    return [...this.#values.values()].flatMap(({ value, labels }) => read(value, labels))
  }
}

export class Count {
  value = 0

  /** Keeps the maximum when several values share a series. */
  raise(value: number): void {
    this.value = Math.max(this.value, value)
  }
}

export class Counts extends Series<Count> {
  constructor(labels: readonly string[]) {
    super(labels, () => new Count())
  }

  all(): readonly Sample[] {
    return this.samples(({ value }, labels) => [{ labels, value }])
  }
}

/** The buckets and sum of one histogram series. */
class Buckets {
  readonly #bounds: readonly number[]
  readonly #counts: number[]
  #sum = 0

  constructor(bounds: readonly number[]) {
    this.#bounds = bounds
    this.#counts = new Array<number>(bounds.length + 1).fill(0)
  }

  add(ms: number, times = 1): void {
    const seconds = ms / 1_000
    const matchIndex = this.#bounds.findIndex((end) => seconds <= end)
    const bucketIndex = matchIndex === -1 ? this.#bounds.length : matchIndex
    this.#counts[bucketIndex] = (this.#counts[bucketIndex] ?? 0) + times
    this.#sum += seconds * times
  }

  samples(labels: Labels): readonly Sample[] {
    let count = 0
    const buckets = this.#counts.map((bucketCount, index): Sample => {
      count += bucketCount
      return { labels: { ...labels, le: String(this.#bounds[index] ?? '+Inf') }, value: count, part: '_bucket' }
    })
    // Rounded to microseconds, because floating-point noise would add up to 15 digits to the line.
    const sum = Math.round(this.#sum * 1e6) / 1e6
    return [...buckets, { labels, value: sum, part: '_sum' }, { labels, value: count, part: '_count' }]
  }
}

export class Histogram extends Series<Buckets> {
  constructor(labels: readonly string[], bounds = BUCKETS_S, namesMax = NAMES_MAX) {
    super(labels, () => new Buckets(bounds), namesMax)
  }

  all(): readonly Sample[] {
    return this.samples((buckets, labels) => buckets.samples(labels))
  }
}
