/** Remembers when each version of the application (the `release` option) first ran, for the marks in the charts. */
import type { ListedWorker } from '../worker/worker-list.ts'
import type { Overview } from './api.ts'
import type { Access } from './context.ts'

const RELEASES_MAX = 20

interface Release {
  /** The start of its first worker. */
  at: number
  readonly atByQueue: Map<string, number>
}

export class Releases {
  readonly #byName = new Map<string, Release>()

  record(workers: readonly ListedWorker[]): void {
    for (const { release: name, startedAt, queues } of workers) {
      if (name === undefined) continue
      const release = this.#byName.get(name) ?? { at: startedAt, atByQueue: new Map<string, number>() }
      release.at = Math.min(release.at, startedAt)
      for (const queue of queues)
        if (startedAt < (release.atByQueue.get(queue) ?? Infinity)) release.atByQueue.set(queue, startedAt)
      this.#byName.set(name, release)
    }
    for (const { name } of this.visibleTo({ queues: null }).slice(0, -RELEASES_MAX)) this.#byName.delete(name)
  }

  /** Returns the releases of the workers that serve the user's queues, oldest first. */
  visibleTo({ queues }: Pick<Access, 'queues'>): Overview['releases'] {
    return [...this.#byName]
      .map(([name, { at, atByQueue }]) => ({
        name,
        at: queues?.reduce((first, queue) => Math.min(first, atByQueue.get(queue) ?? Infinity), Infinity) ?? at,
      }))
      .filter(({ at }) => at < Infinity)
      .sort((a, b) => a.at - b.at)
  }
}
