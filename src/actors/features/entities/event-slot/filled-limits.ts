/** Finds the concurrency limits of a queue that are used up by tasks alone, on any number of workers. */
import {
  type ClaimedJob,
  FULL_KEYS_MAX,
  type LiftedLimits,
  type StoredJob,
} from '../../../../backends/protocol/index.ts'
import type { JobId } from '../../../../core/job.ts'
import { groupBy } from '../../../../core/values/chunks.ts'
import { isTask } from '../../../../rules/entities/task.ts'
import type { ActorServices } from '../../../kernel/backend-actor.ts'

const PAGE_SIZE = 100

export const NONE_FILLED: LiftedLimits = { queue: false, keys: [] }

export class FilledLimits {
  current = NONE_FILLED
  /** The tasks that have finished during a read, which may still show them as running. */
  #finished: ClaimedJob[] | null = null
  #lastRunning: ReadonlySet<JobId> = new Set()

  constructor(
    private readonly backend: ActorServices['backend'],
    private readonly queue: string,
  ) {}

  onFinished(task: ClaimedJob): void {
    this.#finished?.push(task)
    this.current = { queue: false, keys: this.current.keys.filter((key) => key !== task.concurrencyKey) }
  }

  /** Never rejects. The worker's claims report a failing store. */
  async refresh(): Promise<void> {
    const finished: ClaimedJob[] = []
    this.#finished = finished
    this.current = await this.#read().catch(() => NONE_FILLED)
    this.#finished = null
    for (const task of finished) this.onFinished(task)
  }

  /** A limit counts only if one of its tasks was running at the previous read too. Short tasks free it soon enough. */
  async #read(): Promise<LiftedLimits> {
    const { policies, usage } = await this.backend.ask('queue.policy', { changes: [], usage: [this.queue] })
    const { inFlight = 0, fullKeys = [] } = usage[0] ?? {}
    const maxInFlight = policies.find(({ queue }) => queue === this.queue)?.maxInFlight ?? Number.POSITIVE_INFINITY
    const running = inFlight >= maxInFlight || fullKeys.length > 0 ? await this.#listRunning() : []
    const earlier = this.#lastRunning
    this.#lastRunning = new Set(running.map(({ id }) => id))
    const areLongTasks = (jobs: readonly StoredJob[]): boolean =>
      jobs.every(isTask) && jobs.some(({ id }) => earlier.has(id))
    const mayBeFull = (key: string): boolean => fullKeys.length >= FULL_KEYS_MAX || fullKeys.includes(key)
    return {
      queue: running.length >= maxInFlight && areLongTasks(running),
      keys: [...groupBy(running, ({ concurrencyKey }) => concurrencyKey)].flatMap(([key, jobs]) =>
        key !== null && mayBeFull(key) && areLongTasks(jobs) ? key : [],
      ),
    }
  }

  async #listRunning(cursor: string | null = null): Promise<readonly StoredJob[]> {
    const { backend, queue } = this
    const page = await backend.ask('job.list', { queue, states: ['running'], type: null, limit: PAGE_SIZE, cursor })
    return page.cursor === null ? page.jobs : [...page.jobs, ...(await this.#listRunning(page.cursor))]
  }
}
