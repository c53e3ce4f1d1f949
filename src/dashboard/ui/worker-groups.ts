/** Groups workers by release, and derives the headline and deployment warnings of the workers screen. */
import type { Workers } from '../api.ts'
import { age, listed, plural } from './parts/format.ts'

export type WorkerRow = Workers['workers'][number]

export interface ReleaseGroup {
  /** Null for workers that report no release. */
  readonly release: string | null
  readonly workers: readonly WorkerRow[]
}

/**
 * The most recently started release comes first. Within a release, unresponsive workers come first, then the busiest.
 */
export function byRelease(workers: readonly WorkerRow[]): readonly ReleaseGroup[] {
  const groups = new Map<string | null, WorkerRow[]>()
  for (const worker of workers) {
    const release = worker.release ?? null
    groups.set(release, [...(groups.get(release) ?? []), worker])
  }
  const latest = (group: ReleaseGroup): number => Math.max(...group.workers.map(({ startedAt }) => startedAt))
  return [...groups]
    .map(([release, all]) => ({ release, workers: all.sort(byUrgency) }))
    .sort((one, other) => latest(other) - latest(one))
}

const byUrgency = (one: WorkerRow, other: WorkerRow): number =>
  Number(one.isAlive) - Number(other.isAlive) || other.running - one.running || one.id.localeCompare(other.id)

/** Returns the job types that will have no handler once the stopping workers have exited. */
export function typesLosingHandlers(workers: readonly WorkerRow[]): readonly string[] {
  const alive = workers.filter(({ isAlive }) => isAlive)
  const staying = alive.filter(({ isStopping }) => !isStopping)
  if (staying.some(({ moreTypes }) => moreTypes > 0)) return []
  const stillHandled = new Set(staying.flatMap(({ types }) => types))
  const leaving = alive.filter(({ isStopping }) => isStopping).flatMap(({ types }) => types)
  return [...new Set(leaving)].filter((type) => !stillHandled.has(type)).sort()
}

/** Returns the headline of the workers screen, which names the most important problem if there is one. */
export function workersHeadline(workers: readonly WorkerRow[]): string {
  if (workers.length === 0) return 'No workers'
  const unresponsive = workers.filter(({ isAlive }) => !isAlive)
  const [first] = unresponsive
  if (first !== undefined)
    return unresponsive.length === 1
      ? `${first.id} has not sent a heartbeat for ${age(first.lastBeatMs)}`
      : `${plural(unresponsive.length, 'worker')} are unresponsive: ${listed(unresponsive.slice(0, 3).map(({ id }) => id))}${unresponsive.length > 3 ? ' …' : ''}`
  const stopping = workers.filter(({ isStopping }) => isStopping).length
  if (stopping === workers.length) return 'All workers are stopping'
  return stopping === 0
    ? `${plural(workers.length, 'worker')} online`
    : `${stopping} of ${workers.length} workers ${stopping === 1 ? 'is' : 'are'} stopping`
}
