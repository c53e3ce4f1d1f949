/** Connects a client to its Prometheus metrics, and declares `hf.metrics()`. */
import { Metrics } from '../observe/metrics.ts'
import type { QueueAndType } from '../observe/process-metrics.ts'
import type { MetricsRegistry } from '../observe/registry.ts'
import type { Engine, WorkerSettings } from '../worker/engine.ts'
import type { Runtime } from '../worker/runtime.ts'
import { listWorkers } from '../worker/worker-list.ts'
import { polledCounts } from './cached-counts.ts'
import type { StreamOperations } from './streams/stream-operations.ts'
import type { TopicOperations } from './topics/topic-operations.ts'

export interface MetricsClient {
  /**
   * Returns metrics in the Prometheus text format. If `connect` was given a registry, the text has all of its metrics,
   * and otherwise only Holdfast's. Resolves within a second, even if the store is unavailable.
   * Without the `metrics` option of `connect`, enqueues are counted from the first call on.
   */
  metrics(): Promise<string>
}

interface Parts extends Pick<Engine, 'backend' | 'clock' | 'timers' | 'meter' | 'ends'> {
  readonly namespace: string
  readonly topics: TopicOperations
  readonly streams: StreamOperations
  readonly runtimes: ReadonlySet<Runtime>
  /** Null if the application did not pass a registry. */
  readonly registry: MetricsRegistry | null
}

export function metricsOf({
  namespace,
  backend,
  clock,
  timers,
  topics,
  streams,
  runtimes,
  meter,
  ends,
  registry,
}: Parts): Metrics {
  const source = {
    ended: () => ends.all(),
    ...{ namespace, clock, timers, store: backend.backend.name },
    ping: () => backend.ask('store.health', {}),
    queues: polledCounts(backend, clock),
    workers: () => listWorkers(backend),
    topics: async () => (backend.backend.capabilities.partitions ? topics.list() : []),
    streams: async () => (backend.backend.capabilities.streams ? streams.list() : []),
    handled: () => [...runtimes].flatMap(({ settings }) => handledBy(settings)),
    slots: () => [...runtimes].map(({ present, lostSlots }) => ({ ...present, lostSlots })),
  }
  return new Metrics(source, meter, registry)
}

/** Each type is expected in the queue of its definition. A queue that no definition names can receive any type. */
function handledBy({ queues, handlers }: WorkerSettings): readonly QueueAndType[] {
  const definitions = [...handlers.values()].map(({ contract }) => contract)
  return queues.flatMap((queue) => {
    const own = definitions.filter((definition) => definition.queue === queue)
    return (own.length > 0 ? own : definitions).map(({ type }) => ({ queue, type }))
  })
}
