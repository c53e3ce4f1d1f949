/**
 * Reports the prom-client registries that the modules of one thread or process export. It reports for each scrape, after
 * attempts, and at teardown. Counts travel as increases, so the worker needs no record of a member that has ended.
 */
import { succeedsWithin, systemTimers } from '../src/core/clock.ts'
import { toFailure } from '../src/core/failure.ts'
import {
  defaultLabelsOf,
  isCumulative,
  isPromRegistry,
  labelKey,
  type PromMetric,
  type PromRegistry,
  type PromSample,
  readMetric,
} from '../src/core/prom-metrics.ts'
import type { MetricsMessage } from './member-protocol.ts'

/** Reading a registry can take longer than a short job, so attempts cause at most one report in this time. */
const REPORT_EVERY_MS = 1_000
/** How long a report waits for asynchronous `collect()` functions. A slower metric is sent when it is ready. */
const COLLECT_MS = 200
/**
 * The names of `collectDefaultMetrics()`, with any prefix. Every thread measures the CPU and memory of the whole process,
 * so their sum would multiply the main thread's figures.
 */
const DEFAULT_METRIC =
  /nodejs_(eventloop|active|heap|external_memory|version|gc)_|process_(cpu_(user_|system_)?seconds_total|start_time_seconds|(resident_memory|virtual_memory|heap)_bytes|(open|max)_fds)$/

/** The samples of each label set. A histogram has one for each bucket, one for its sum and one for its count. */
type LabelSets = Map<string, PromSample[]>

interface MetricState {
  readonly id: number
  reported: LabelSets
  /** A `collect()` that hangs is not called again. */
  reading: Promise<void> | null
}

/** Omits the quantiles of a summary, which cannot be combined. */
function toLabelSets(type: string, samples: readonly PromSample[]): LabelSets {
  const sets: LabelSets = new Map()
  for (const { labels, value, metricName } of samples) {
    if (type === 'summary' && metricName === undefined) continue
    const key = labelKey(type, labels)
    sets.set(key, [...(sets.get(key) ?? []), { labels, value, metricName }])
  }
  return sets
}

/** Returns nothing if nothing has changed. A count that falls was reset, but a sum also falls by negative values. */
function increaseOf(samples: PromSample[], before: readonly PromSample[] | undefined): PromSample[] {
  if (before === undefined) return samples
  const changes = samples.map((sample, index) => ({ ...sample, value: sample.value - (before[index]?.value ?? 0) }))
  if (changes.some(({ value, metricName }) => value < 0 && !metricName?.endsWith('_sum'))) return samples
  return changes.some(({ value }) => value !== 0) ? changes : []
}

export class MetricsReporter {
  readonly #post: (message: MetricsMessage) => void
  readonly #registries = new Set<PromRegistry>()
  /** By metric, because several registries can hold the same one. */
  readonly #states = new WeakMap<PromMetric, MetricState>()
  #lastId = 0
  #isThrottled = false
  #hasUnreportedAttempt = false
  #isTornDown = false

  constructor(post: (message: MetricsMessage) => void) {
    this.#post = post
  }

  get isUsed(): boolean {
    return this.#registries.size > 0
  }

  /** Takes the `holdfastMetrics` export of a module. Another value only causes a warning. */
  add(registry: unknown): void {
    if (registry === undefined) return
    if (!isPromRegistry(registry)) {
      this.#post({ type: 'invalidRegistry' })
      return
    }
    this.#registries.add(registry)
    // The worker asks only the members that have announced metrics.
    this.#postList()
  }

  afterAttempt(): void {
    if (!this.isUsed) return
    this.#hasUnreportedAttempt = this.#isThrottled
    if (this.#isThrottled) return
    this.#isThrottled = true
    const onDue = (): void => {
      this.#isThrottled = false
      if (this.#hasUnreportedAttempt) this.afterAttempt()
    }
    systemTimers.set(onDue, REPORT_EVERY_MS, true)
    void this.report()
  }

  async answerScrape(): Promise<void> {
    await this.report()
    this.#postList()
  }

  /** A `collect()` may need a connection that `teardown()` has closed, so its failure is expected now. */
  afterTeardown(): Promise<void> {
    this.#isTornDown = true
    return this.report()
  }

  /** Sends each metric separately, so that a `collect()` that throws or hangs affects no other. Never rejects. */
  async report(): Promise<void> {
    if (!this.isUsed) return
    const readings = this.#list().map(({ metric, registry, state }) => {
      state.reading ??= this.#send(metric, registry, state).finally(() => {
        state.reading = null
      })
      return state.reading
    })
    await succeedsWithin(Promise.all(readings), COLLECT_MS, systemTimers)
  }

  #postList(): void {
    this.#post({ type: 'metricList', ids: this.#list().map(({ state }) => state.id) })
  }

  #list(): { metric: PromMetric; registry: PromRegistry; state: MetricState }[] {
    return [...this.#registries].flatMap((registry) =>
      registry
        .getMetricsAsArray()
        .filter(({ name, aggregator }) => aggregator !== 'omit' && !DEFAULT_METRIC.test(name))
        .map((metric) => {
          const state = this.#states.get(metric) ?? { id: ++this.#lastId, reported: new Map(), reading: null }
          this.#states.set(metric, state)
          return { metric, registry, state }
        }),
    )
  }

  async #send(source: PromMetric, registry: PromRegistry, state: MetricState): Promise<void> {
    const { id, reported } = state
    try {
      const metric = await readMetric(source, defaultLabelsOf(registry))
      const sets = toLabelSets(metric.type, metric.values)
      const values = [...sets].flatMap(([key, samples]) => increaseOf(samples, reported.get(key)))
      this.#post({ type: 'metric', id, metric: { ...metric, values } })
      if (isCumulative(metric)) state.reported = sets
    } catch (error) {
      if (!this.#isTornDown) this.#post({ type: 'metricFailed', id, name: source.name, failure: toFailure(error) })
    }
  }
}
