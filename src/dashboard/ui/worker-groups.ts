/** Workers by the release that they run, and what follows from that while one takes over from another. Pure. */
import type { Workers } from '../api.ts'
import { age, listed, many } from './parts/format.ts'

export type WorkerRow = Workers['workers'][number]

export interface ReleaseGroup {
  /** null: its workers do not say. */
  readonly release: string | null
  readonly workers: readonly WorkerRow[]
}

/** The release whose worker started last comes first; within one, those that need somebody, then the busiest. */
export function byRelease(workers: readonly WorkerRow[]): readonly ReleaseGroup[] {
  const groups = new Map<string | null, WorkerRow[]>()
  for (const worker of workers) {
    const release = worker.release ?? null
    groups.set(release, [...(groups.get(release) ?? []), worker])
  }
  const latest = (group: ReleaseGroup): number => Math.max(...group.workers.map(({ startedAt }) => startedAt))
  return [...groups]
    .map(([release, all]) => ({ release, workers: all.sort(byNeed) }))
    .sort((one, other) => latest(other) - latest(one))
}

const byNeed = (one: WorkerRow, other: WorkerRow): number =>
  Number(one.isAlive) - Number(other.isAlive) || other.running - one.running || one.id.localeCompare(other.id)

/** Types that nobody will handle once the workers that stop now are gone. */
export function typesThatGo(workers: readonly WorkerRow[]): readonly string[] {
  const alive = workers.filter(({ isAlive }) => isAlive)
  const staying = alive.filter(({ isStopping }) => !isStopping)
  if (staying.some(({ moreTypes }) => moreTypes > 0)) return []
  const kept = new Set(staying.flatMap(({ types }) => types))
  const going = alive.filter(({ isStopping }) => isStopping).flatMap(({ types }) => types)
  return [...new Set(going)].filter((type) => !kept.has(type)).sort()
}

/** The sentence on top: what is wrong with them, or what they do. */
export function workersHeadline(workers: readonly WorkerRow[]): string {
  if (workers.length === 0) return 'No worker is there'
  const silent = workers.filter(({ isAlive }) => !isAlive)
  const [first] = silent
  if (first !== undefined)
    return silent.length === 1
      ? `${first.id} has been silent for ${age(first.lastBeatMs)}`
      : `${many(silent.length, 'worker')} are silent: ${listed(silent.slice(0, 3).map(({ id }) => id))}${silent.length > 3 ? ' …' : ''}`
  const stopping = workers.filter(({ isStopping }) => isStopping).length
  if (stopping === workers.length) return 'All workers are stopping'
  return stopping === 0
    ? `All ${many(workers.length, 'worker')} are alive`.replace('All 1 worker are', 'The worker is')
    : `${many(stopping, 'worker')} of ${workers.length} ${stopping === 1 ? 'is' : 'are'} stopping`
}
