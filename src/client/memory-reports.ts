/** Reads the memory of every queue of a Redis store, and that of its other keys. */
import type { MemoryReport, QueueStats } from '../backends/protocol/index.ts'
import { batchesOf } from '../core/values/chunks.ts'
import type { Holdfast } from './client.ts'
import { clientInternals } from './client-internals.ts'

export type { MemoryReport, QueueMemory } from '../backends/protocol/index.ts'

const CONCURRENT_READS = 10

export async function readMemoryReports(
  store: Holdfast,
  queues: readonly QueueStats[],
): Promise<readonly MemoryReport[]> {
  const { backend } = clientInternals(store).engine
  const withJobs = queues.map(({ queue }) => queue)
  const withEntities = (await backend.ask('entity.kinds', { countMax: 1 })).kinds.map(({ queue }) => queue)
  const reports: MemoryReport[] = []
  for (const batch of batchesOf([null, ...new Set([...withJobs, ...withEntities])], CONCURRENT_READS)) {
    const replies = await Promise.all(batch.map((memoryOf) => backend.ask('store.health', { memoryOf })))
    reports.push(...replies.flatMap(({ memory }) => memory ?? []))
  }
  return reports
}

/** Returns the figure that the host does not report, if any. */
export async function readHiddenMemory(store: Holdfast): Promise<'limit' | 'usage' | undefined> {
  const { backend } = clientInternals(store).engine
  return (await backend.inspect(backend.deadlineMs, 'space')).hiddenMemory
}
