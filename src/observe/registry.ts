/**
 * Registers each metric once in a prom-client registry and merges the series of all clients that share it. The counts
 * of a closed client remain, because counters must not decrease. The collector is attached to the registered metrics,
 * so that a second copy of this package finds and reuses it.
 */
import { invalidArgument } from '../core/errors.ts'
import { type Labels, METRICS, type MetricKind, type MetricName, type Sample, type Samples } from './metric-list.ts'
import { Tally } from './process-metrics.ts'

/** A prom-client `Registry`. */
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

const COLLECTOR = Symbol.for('holdfast.metrics.1')
const JOIN = {
  sum: (one: number, other: number) => one + other,
  max: Math.max,
  min: Math.min,
} as const satisfies Record<MetricKind['joined'], unknown>

const CALLS = ['metrics', 'registerMetric', 'getSingleMetric'] as const

/** Throws INVALID_ARGUMENT if the value is not a registry. */
export function parseRegistry(registry: MetricsRegistry): MetricsRegistry {
  const missing = CALLS.find((name) => typeof registry?.[name] !== 'function')
  if (missing === undefined) return registry
  throw invalidArgument('metrics', `expected a prom-client Registry; ${missing} is not a function`)
}

/** Returns the registry's Holdfast collector. The first call creates it and registers the metrics. */
export function collectorOf(registry: MetricsRegistry): Collector {
  const known = registry.getSingleMetric('holdfast_store_up')
  if (typeof known === 'object' && known !== null && COLLECTOR in known) return known[COLLECTOR] as Collector
  const collector = new Collector()
  for (const [name, kind] of Object.entries(METRICS) as [MetricName, MetricKind][])
    registry.registerMetric(metricOf(name, kind, collector) as never)
  return collector
}

export class Collector {
  readonly #tallies = new Map<string, Tally>()
  readonly #readers = new Set<Reader>()
  #reading: Promise<Samples> | null = null

  /** The counters that all clients of a namespace share. */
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

  /** All metrics of a scrape call this concurrently and share one snapshot. */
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
        // `lane` is the deprecated name of the `queue` label.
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

function put(all: Map<string, Sample>, sample: Sample, aggregation: MetricKind['joined']): void {
  const key = keyOf(sample.labels, sample.part)
  const other = all.get(key)
  all.set(key, other === undefined ? sample : { ...sample, value: JOIN[aggregation](other.value, sample.value) })
}

const keyOf = (labels: Labels, part = ''): string => [part, ...Object.values(labels)].join('\n')

/**
 * Builds an object that prom-client treats as a metric. It uses `this.name` because prom-client renames counters for
 * OpenMetrics.
 */
const metricOf = (name: MetricName, { type, help, joined: aggregator }: MetricKind, collector: Collector) => ({
  name,
  help,
  type,
  aggregator,
  [COLLECTOR]: collector,
  async get() {
    const samples = (await collector.read()).get(name) ?? []
    const values = samples.map(({ labels, value, part }) => ({
      labels,
      value,
      ...(part !== undefined && { metricName: `${this.name}${part}` }),
    }))
    return { name: this.name, help, type, aggregator, values }
  },
  /** Does nothing, because the counters cover the lifetime of the process. */
  reset() {},
})
