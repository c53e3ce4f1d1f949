/** Reads the jobs that decide the order of an entity's messages. */

import type { ClaimedJob, StoredJob } from '../../../backends/protocol/index.ts'
import type { EntityMessage, JobId, JobState } from '../../../core/job.ts'
import { originOf } from '../../../core/origin.ts'
import { batchesOf } from '../../../core/values/chunks.ts'
import { headOf } from '../../../rules/steps/checkpoint.ts'
import type { BackendActor } from '../../kernel/backend-actor.ts'
import { WITHOUT_VALUES } from '../../kernel/job-reads.ts'
import { readStates } from '../../kernel/store-reads.ts'

/** The parts of a message that never change. */
export interface QueuedMessage {
  readonly id: JobId
  readonly address: EntityMessage
  readonly createdAt: number
}

const MESSAGES_MAX = 10_000
const CACHE_SIZE = 2 * MESSAGES_MAX
/** A job is read with its progress. */
const READ_BATCH_SIZE = 20
const PROMOTE_BATCH_SIZE = 100

export class SequenceReader {
  /** Each message of a backlog lists the same later messages. */
  readonly #cache = new Map<JobId, QueuedMessage>()

  constructor(private readonly backend: BackendActor) {}

  async #readStates(ids: readonly JobId[]): Promise<readonly (JobState | null)[]> {
    const states = await readStates(ids, this.backend)
    return ids.map((id) => states.get(id) ?? null)
  }

  /** Reads the states of jobs that a completion has enqueued. Null means that the job is deleted, not that it is late. */
  async states(queue: string, ids: readonly JobId[]): Promise<readonly (JobState | null)[]> {
    const states = await this.#readStates(ids)
    if (!states.includes(null)) return states
    await this.backend.ask('effects.deliver', { queue })
    return this.#readStates(ids)
  }

  /** Skips deleted jobs, and omits inputs and outputs. */
  async *jobs(allIds: readonly JobId[]): AsyncGenerator<StoredJob> {
    for (const ids of batchesOf(allIds, READ_BATCH_SIZE))
      yield* (await this.backend.ask('job.get', { ids, ...WITHOUT_VALUES })).jobs.filter((job) => job !== null)
  }

  /** Returns the messages that wait behind `head`, in order. */
  async waitingMessages(head: ClaimedJob): Promise<readonly QueuedMessage[]> {
    const { queue, sequence: key = '' } = head
    await this.backend.ask('effects.deliver', { queue })
    const { ids } = await this.backend.ask('sequence.get', { queue, key, limit: MESSAGES_MAX })
    const messages = new Map(ids.filter((id) => id !== head.id).map((id) => [id, this.#cache.get(id)]))
    const unknown = [...messages.keys()].filter((id) => messages.get(id) === undefined)
    if (this.#cache.size + unknown.length > CACHE_SIZE) this.#cache.clear()
    for await (const { id, metadata, createdAt } of this.jobs(unknown)) {
      const address = originOf(metadata)?.entity
      if (address === undefined) continue
      for (const map of [messages, this.#cache]) map.set(id, { id, address, createdAt })
    }
    return [...messages.values()].filter((message) => message !== undefined)
  }

  async hasWaitingMessages({ queue, sequence: key = '' }: ClaimedJob): Promise<boolean> {
    return (await this.backend.ask('sequence.get', { queue, key, limit: 2 })).ids.length > 1
  }

  async hasCheckpoints(id: JobId): Promise<boolean> {
    const { jobs } = await this.backend.ask('job.steps', { queries: [{ id, after: 0 }], headsOnly: true })
    return jobs[0]?.steps.some((step) => headOf(step).keysOf === undefined) === true
  }

  async promote(allIds: readonly JobId[]): Promise<void> {
    for (const ids of batchesOf(allIds, PROMOTE_BATCH_SIZE)) await this.backend.ask('job.promote', { ids })
  }
}
