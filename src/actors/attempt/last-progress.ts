/**
 * Reads the progress that earlier runs have stored, for `ctx.lastProgress`. A claim only says whether a job has
 * progress, so other jobs cost no call. The reads of one tick of the event loop share one call.
 */
import type { Timers } from '../../core/clock.ts'
import type { JobId, Payload } from '../../core/job.ts'
import type { BackendActor } from '../kernel/backend-actor.ts'

/** Bounds the size of a reply, because each value can be as large as an input. */
const IDS_MAX = 100

export class LastProgressReader {
  readonly #backend: BackendActor
  readonly #timers: Timers
  #next: { readonly ids: JobId[]; readonly values: Promise<readonly (Payload | null)[] | undefined> } | null = null

  constructor(backend: BackendActor, timers: Timers) {
    this.#backend = backend
    this.#timers = timers
  }

  /** Resolves with null if the job has no progress, or no longer exists. */
  async read(id: JobId): Promise<Payload | null> {
    if (this.#next === null || this.#next.ids.length >= IDS_MAX) {
      const ids: JobId[] = []
      this.#next = { ids, values: this.#readSoon(ids) }
    }
    const { ids, values } = this.#next
    const index = ids.push(id) - 1
    const progress = (await values)?.[index] ?? null
    return this.#backend.blobs?.load(progress) ?? progress
  }

  async #readSoon(ids: readonly JobId[]): Promise<readonly (Payload | null)[] | undefined> {
    await new Promise<void>((resolve) => this.#timers.defer(resolve))
    if (this.#next?.ids === ids) this.#next = null
    return (await this.#backend.ask('job.states', { ids, withProgress: true })).progress
  }
}
