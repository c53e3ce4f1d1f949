/** Turns the memory, CPU, pools, resources and handler limits of a client's workers into samples. */
import type { UsageReading } from '../../worker/usage-reporter.ts'
import { METRICS, type MetricName, type Samples } from './metric-list.ts'
import { type Count, Counts } from './series.ts'

const BYTES_PER_MB = 2 ** 20

export function usageSamples(workers: readonly UsageReading[]): Samples {
  const metrics = new Map<MetricName, Counts>()
  const at = (name: MetricName, ...labels: readonly string[]): Count => {
    const counts = metrics.get(name) ?? new Counts(METRICS[name].labels)
    metrics.set(name, counts)
    return counts.at(...labels)
  }
  for (const { process, childMemoryMb, pools, resources, limitedHandlers } of workers) {
    // All workers measure the same process, so these values are not added up.
    for (const [label, memoryMb, cpuMs] of [
      ['worker', process?.own.memoryMb, process?.own.cpuMs],
      ['children', childMemoryMb ?? undefined, process?.children?.cpuMs],
    ] as const) {
      if (memoryMb !== undefined) at('holdfast_worker_memory_bytes', label).raise(Math.round(memoryMb * BYTES_PER_MB))
      if (cpuMs !== undefined) at('holdfast_worker_cpu_seconds_total', label).raise(cpuMs / 1_000)
    }
    for (const { types, kind, size, running, limit, memoryMb } of pools) {
      const [type = ''] = types
      at('holdfast_pool_size', type, kind).value += size
      at('holdfast_pool_running', type, kind).value += running
      at('holdfast_pool_limit', type, kind).value += limit
      if (memoryMb !== undefined) at('holdfast_pool_memory_bytes', type, kind).value += memoryMb * BYTES_PER_MB
    }
    for (const { name, capacity, used } of resources) {
      at('holdfast_resource_capacity', name).value += capacity
      at('holdfast_resource_used', name).value += used
    }
    for (const { type, running, concurrency } of limitedHandlers) {
      at('holdfast_handler_running', type).value += running
      if (concurrency !== undefined) at('holdfast_handler_concurrency', type).value += concurrency
    }
  }
  return new Map([...metrics].map(([name, counts]) => [name, counts.all()]))
}
