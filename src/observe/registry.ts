/**
 * Puts the series of all clients that share a registry of prom-client into it, each metric once. What a closed client has counted stays, since
 * counters never fall. Registries are known by one of their metrics, so that a second copy of this package finds what the first has made.
 */
import { invalidArgument } from '../core/errors.ts'
import { type Labels, METRICS, type MetricKind, type MetricName, type Sample, type Samples } from './metric-list.ts'
import { Tally } from './process-metrics.ts'

/** A `Registry` of prom-client. */
export interface MetricsRegistry {
  metrics(): Promise<string>
  registerMetric(metric: never): void
  getSingleMetric(name: string): unknown
}

export interface Reader {
  readonly namespace: string
  /** Never rejects. */
  read(): Promise<Samples>
}

const BOARD = Symbol.for('holdfast.metrics.1')
const JOIN = {
  sum: (one: number, other: number) => one + other,
  max: Math.max,
  min: Math.min,
} as const satisfies Record<MetricKind['joined'], unknown>

const CALLS = ['metrics', 'registerMetric', 'getSingleMetric'] as const

/** Throws INVALID_ARGUMENT for what is none. */
export function parseRegistry(registry: MetricsRegistry): MetricsRegistry {
  const missing = CALLS.find((name) => typeof registry?.[name] !== 'function')
  if (missing === undefined) return registry
  throw invalidArgument('metrics', `expected a Registry of prom-client; ${missing} is no function`)
}

/** What `registry` shows of Holdfast. */
export function boardOf(registry: MetricsRegistry): Board {
  const known = registry.getSingleMetric('holdfast_store_up')
  if (typeof known === 'object' && known !== null && BOARD in known) return known[BOARD] as Board
  const board = new Board()
  for (const [name, kind] of Object.entries(METRICS) as [MetricName, MetricKind][])
    registry.registerMetric(metricOf(name, kind, board) as never)
  return board
}

export class Board {
  readonly #tallies = new Map<string, Tally>()
  readonly #readers = new Set<Reader>()
  #reading: Promise<Samples> | null = null

  /** Where clients of a namespace count. */
  tallyOf(namespace: string): Tally {
    const tally = this.#tallies.get(namespace) ?? new Tally()
    this.#tallies.set(namespace, tally)
    return tally
  }

  add(reader: Reader): void {
    this.#readers.add(reader)
  }

  delete(reader: Reader): void {
    this.#readers.delete(reader)
  }

  /** All metrics of a scrape ask at once, and are told of the same moment. */
  read(): Promise<Samples> {
    this.#reading ??= this.#read().finally(() => {
      this.#reading = null
    })
    return this.#reading
  }

  async #read(): Promise<Samples> {
    const joined = new Joined()
    const read = async (reader: Reader) => [reader.namespace, await reader.read()] as const
    for (const [namespace, samples] of await Promise.all([...this.#readers].map(read))) joined.add(samples, namespace)
    for (const [namespace, tally] of this.#tallies) joined.add(tally.samples(), namespace)
    return joined.samples()
  }
}

class Joined {
  readonly #byName = new Map<MetricName, Map<string, Sample>>()

  add(samples: Samples, namespace: string): void {
    // On Kubernetes, Prometheus overwrites `namespace` with the namespace of the pod.
    const common = { namespace, hf_namespace: namespace }
    for (const [name, some] of samples) {
      const all = this.#byName.get(name) ?? new Map<string, Sample>()
      this.#byName.set(name, all)
      for (const sample of some) {
        const { queue } = sample.labels
        const labels = { ...common, ...sample.labels, ...(queue !== undefined && { lane: queue }) }
        put(all, { ...sample, labels }, METRICS[name].joined)
      }
    }
  }

  samples(): Samples {
    return new Map([...this.#byName].map(([name, all]) => [name, [...all.values()]]))
  }
}

function put(all: Map<string, Sample>, sample: Sample, how: MetricKind['joined']): void {
  const key = keyOf(sample.labels, sample.part)
  const other = all.get(key)
  all.set(key, other === undefined ? sample : { ...sample, value: JOIN[how](other.value, sample.value) })
}

const keyOf = (labels: Labels, part = ''): string => [part, ...Object.values(labels)].join('\n')

/** As prom-client reads its own; it renames counters where it writes OpenMetrics. */
const metricOf = (name: MetricName, { type, help, joined: aggregator }: MetricKind, board: Board) => ({
  ...{ name, help, type, aggregator, [BOARD]: board },
  async get() {
    const samples = (await board.read()).get(name) ?? []
    const values = samples.map(({ labels, value, part }) => ({
      ...{ labels, value },
      ...(part !== undefined && { metricName: `${this.name}${part}` }),
    }))
    return { name: this.name, help, type, aggregator, values }
  },
  /** The counts are of the process, and go on. */
  reset() {},
})
