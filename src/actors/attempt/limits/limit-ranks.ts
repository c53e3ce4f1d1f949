/** Finds out what ranks a job among the waiters of a named limit. Only a take that has to wait pays for these reads. */
import { hash } from 'node:crypto'
import type { ClaimedJob, LimitWaiter, StoredJob } from '../../../backends/protocol/index.ts'
import { GROUP_FLAGS, orderOf } from '../../../backends/shared/limit-record.ts'
import type { JobId } from '../../../core/job.ts'
import type { ActorServices } from '../../kernel/backend-actor.ts'
import { WITHOUT_VALUES } from '../../kernel/job-reads.ts'
import { mergeItems } from './limit-calls.ts'

const POLICY_CACHE_MS = 5_000

const numberFor = (...parts: readonly unknown[]): number =>
  Number.parseInt(hash('sha256', JSON.stringify(parts)).slice(0, 10), 16)

export class LimitRanks {
  readonly #readJob: (id: JobId) => Promise<StoredJob | null>
  #fairQueues: readonly string[] = []
  #policiesExpireAt = Number.NEGATIVE_INFINITY

  constructor({ backend, clock }: Pick<ActorServices, 'backend' | 'clock'>) {
    this.#readJob = mergeItems(async (ids) => {
      const { jobs } = await backend.ask('job.get', { ids, ...WITHOUT_VALUES })
      if (clock.monotonic() >= this.#policiesExpireAt && jobs.some((job) => job?.concurrencyKey != null)) {
        const { policies } = await backend.ask('queue.policy', { changes: [] })
        this.#fairQueues = policies.flatMap(({ queue, fair }) => (fair ? queue : []))
        this.#policiesExpireAt = clock.monotonic() + POLICY_CACHE_MS
      }
      return jobs
    })
  }

  /** A waiter that keeps its slot can continue when the suspended ones of its type cannot, so it has another group. */
  async describe({ id, queue, type }: ClaimedJob, keepsSlot: boolean): Promise<LimitWaiter> {
    const { priority = 0, concurrencyKey: key = null } = (await this.#readJob(id)) ?? {}
    const groupOf = (groupKey: string | null): number =>
      4 * numberFor(queue, type, priority, groupKey) + (keepsSlot ? GROUP_FLAGS.urgent : 0)
    return {
      order: orderOf(priority),
      groups: [groupOf(key), groupOf(null) + (key === null ? 0 : GROUP_FLAGS.mixed)],
      flow: key !== null && this.#fairQueues.includes(queue) ? numberFor(queue, priority, key) : 0,
    }
  }
}
