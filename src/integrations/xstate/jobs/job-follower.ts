/** Decides which jobs an inspection follows, and reads their changes. The size of the queue affects neither. */
import type { InspectionEvent } from 'xstate'
import type { BackendActor } from '../../../actors/kernel/backend-actor.ts'
import type { StoredJob } from '../../../backends/protocol/index.ts'
import type { JobId } from '../../../core/job.ts'
import { batchesOf } from '../../../core/values/chunks.ts'
import { InspectedJob } from './inspected-job.ts'

/** The number of newest jobs, and of running jobs, that one poll finds. */
const PAGE_JOBS = 50
const FOLLOWED_MAX = 200
const LIST_TIME_LIMIT_MS = 250

export class JobFollower {
  /** Ordered by their latest change. Finished jobs remain, so that a list does not introduce them again. */
  readonly #jobs = new Map<JobId, InspectedJob>()

  constructor(
    private readonly backend: BackendActor,
    private readonly report: (event: InspectionEvent) => void,
  ) {}

  /** `missing` means that the job did not exist at the first poll. */
  async pollJob(id: JobId): Promise<'active' | 'ended' | 'missing'> {
    const wasFound = this.#jobs.has(id)
    await this.#advance(await this.#read([id]))
    const job = this.#jobs.get(id)
    if (job === undefined && !wasFound) return 'missing'
    return job?.isFinished === false ? 'active' : 'ended'
  }

  async pollQueue(queue: string): Promise<'active'> {
    const query = { queue, type: null, cursor: null, limit: PAGE_JOBS, timeLimitMs: LIST_TIME_LIMIT_MS }
    const listed = new Map<JobId, StoredJob>()
    // Behind a backlog, none of the newest jobs would move.
    for (const states of [null, ['running'] as const]) {
      const { jobs } = await this.backend.ask('job.list', { ...query, states })
      for (const job of jobs.toReversed()) listed.set(job.id, job)
    }
    const unlisted = [...this.#jobs].flatMap(([id, job]) => (job.isFinished || listed.has(id) ? [] : [id]))
    try {
      await this.#advance([...(await this.#read(unlisted)), ...listed.values()])
    } finally {
      const candidates = [...this.#jobs].filter(([id]) => !listed.has(id))
      candidates.sort(([, a], [, b]) => Number(b.isFinished) - Number(a.isFinished))
      for (const [id] of candidates) if (this.#jobs.size > FOLLOWED_MAX) this.#drop(id)
    }
    return 'active'
  }

  /** Reads jobs without their inputs and outputs, and drops those that no longer exist. */
  async #read(all: readonly JobId[]): Promise<readonly StoredJob[]> {
    const found: StoredJob[] = []
    for (const ids of batchesOf(all, PAGE_JOBS)) {
      const { jobs } = await this.backend.ask('job.get', { ids, valueBytesMax: 1 })
      found.push(...jobs.filter((job) => job !== null))
      for (const [index, id] of ids.entries()) if (jobs[index] === null) this.#drop(id)
    }
    return found
  }

  async #advance(jobs: readonly StoredJob[]): Promise<void> {
    const changed = jobs.filter((job) => this.#jobs.get(job.id)?.isBehind(job) ?? true)
    for (const batch of batchesOf(changed, PAGE_JOBS)) {
      const { attempts } = await this.backend.ask('job.history', { ids: batch.map(({ id }) => id) })
      for (const [index, job] of batch.entries()) {
        const { id, type } = job
        const inspected = this.#jobs.get(id) ?? new InspectedJob({ id, type }, this.backend, this.report)
        await inspected.advance(job, attempts[index] ?? [])
        this.#jobs.delete(id)
        this.#jobs.set(id, inspected)
      }
    }
  }

  #drop(id: JobId): void {
    this.#jobs.get(id)?.stop()
    this.#jobs.delete(id)
  }
}
