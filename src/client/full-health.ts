/** The reads of `doctor`. `health()` must answer a probe quickly, but a person can wait for a slow store. */
import type { Finding, FindingList } from '../observe/findings/finding.ts'
import { withLimitFindings } from '../observe/findings/named-limits.ts'
import type { ScanMode } from '../observe/findings/scan-budget.ts'
import { clockSkewFindings, readStoreFindings } from '../observe/findings/store.ts'
import { hasUnfinishedSearch } from '../observe/findings/stuck/oldest-jobs.ts'
import { infosOf, type ListedWorker, seenAndLoadingWorkers } from '../worker/worker-list.ts'
import type { Holdfast } from './client.ts'
import { clientInternals } from './client-internals.ts'
import { dataSourceOf } from './dashboard-client.ts'
import { readFindings } from './findings-client.ts'
import { type Health, type QueueStats, storeHealth } from './store-operations.ts'

/** An inspection needs several times as many round trips as the call that measures the latency. */
const INSPECTION_FACTOR = 10

export type FullHealth = Pick<Health, 'store' | 'warnings'>
export type Workers = readonly ListedWorker[]

export async function readFullHealth(client: Holdfast): Promise<FullHealth> {
  const { engine } = clientInternals(client)
  const store = await storeHealth(engine, () => engine.backend.readHealth({ rights: true }))
  const { clockAheadMs, latencyMs } = store
  if (clockAheadMs === null || latencyMs === null) return { store, warnings: [] }
  const timeLimitMs = Math.max(engine.backend.deadlineMs, INSPECTION_FACTOR * latencyMs)
  const findings = await withLimitFindings(readStoreFindings(engine.backend, timeLimitMs), engine)
  return { store, warnings: [...findings, ...clockSkewFindings(clockAheadMs, latencyMs)] }
}

/** Unlike `hf.workers()`, it includes the workers that are still loading their modules. */
export const readAllWorkers = async (client: Holdfast): Promise<Workers> =>
  infosOf(await seenAndLoadingWorkers(clientInternals(client).engine.backend))

/** The reads that several checks of `doctor` share. */
export interface SharedReads {
  readonly workers: Promise<Workers>
  readonly queues: Promise<readonly QueueStats[]>
}

/** Like `hf.findings()`, but reuses the shared reads and the warnings of `readFullHealth`. */
export const readAllFindings = (
  client: Holdfast,
  { workers, queues }: SharedReads,
  warnings: readonly Finding[],
  scanMode: ScanMode,
): Promise<FindingList> =>
  readFindings({
    ...dataSourceOf(client, clientInternals(client).engine),
    scanMode,
    workers: () => workers,
    stats: () => queues,
    storeFindings: async () => warnings,
  })

/** True if `readAllFindings` has stopped at its bound. A check that has failed is a finding instead. */
export function hasStoppedEarly(client: Holdfast): boolean {
  const { backend, clock } = clientInternals(client).engine
  return hasUnfinishedSearch(backend, clock.now())
}
