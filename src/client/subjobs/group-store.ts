/** The store calls for groups of sub-jobs. Concurrent calls of many small groups are merged into batches. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { batched } from '../../actors/kernel/merger.ts'
import { readSteps } from '../../actors/kernel/store-reads.ts'
import { encodeValue } from '../../backends/codec.ts'
import type { Dependency, NewSignal, ParentNotification, StoredJob } from '../../backends/protocol/index.ts'
import { queueOf } from '../../backends/shared/retention.ts'
import { BEFORE_HOOK_TRIGGERS } from '../../core/hooks.ts'
import { isTerminal, type JobId } from '../../core/job.ts'
import { chunksOf } from '../../core/values/chunks.ts'
import { type Retention, retentionIn } from '../../definitions/retention.ts'
import { headOf } from '../../steps/checkpoint.ts'
import { type Group, groupSignal, groupTrigger } from '../../steps/sub-jobs.ts'
import type { States } from './group-scan.ts'

export interface GroupStoreContext {
  readonly backend: BackendActor
  readonly retention: Retention
  /** Aborts the signal of a job if it is running in this process. */
  readonly cancelRunning: (id: JobId) => void
  readonly onFinished: (id: JobId) => void
  /** Attaches the hooks that the jobs were enqueued without. */
  readonly beforeFailure: (ids: readonly JobId[]) => Promise<void>
}

const BATCH_SIZE = 500
/** The batch is small because job records include their inputs. */
const RECORDS_BATCH_SIZE = 20

export class GroupStore {
  readonly #context: GroupStoreContext
  readonly #states = batched(async (ids: readonly JobId[]) => (await this.#backend.ask('job.states', { ids })).states)
  readonly #get = batched(
    async (ids: readonly JobId[]) =>
      (await this.#backend.ask('job.get', { ids, childrenAfter: BEFORE_HOOK_TRIGGERS })).jobs,
    RECORDS_BATCH_SIZE,
  )
  readonly #signal = batched(
    async (signals: readonly NewSignal[]) => (await this.#backend.ask('job.signal', { signals })).outcomes,
  )
  readonly #register = batched(
    async (dependencies: readonly Dependency[]) =>
      (await this.#backend.ask('dependency.create', { dependencies })).parents,
  )
  /** `lostAfterMs` applies only to parents that are reported as missing. */
  readonly #notify = batched(
    async (notifications: readonly ParentNotification[]) =>
      (await this.#backend.ask('dependency.notify', { notifications, lostAfterMs: 0 })).outcomes,
  )

  constructor(context: GroupStoreContext) {
    this.#context = context
  }

  get #backend(): BackendActor {
    return this.#context.backend
  }

  async states(ids: readonly JobId[]): Promise<States> {
    const states = await this.#states(ids)
    return new Map(ids.map((id, index) => [id, states[index] ?? null]))
  }

  /** The `children` of the returned job are its hook triggers, followed by the few triggers that sort after them. */
  async withHookTriggers(id: JobId): Promise<StoredJob | null> {
    return (await this.#get([id]))[0] ?? null
  }

  /** Returns false if the caller has finished or is missing. The store then never reports the trigger. */
  async register(group: Group): Promise<boolean> {
    const [caller = null] = await this.#register([{ parent: group.caller, child: groupTrigger('caller', group) }])
    return caller !== null && !isTerminal(caller.state)
  }

  /** Starts sub-jobs that wait for the group's concurrency limit. */
  async start(group: Group, ids: readonly JobId[]): Promise<void> {
    const parent = groupTrigger('subjob', group)
    await this.#notify(ids.map((child) => ({ parent, child, parentOutcome: 'completed' })))
  }

  /** Returns false if the caller has no room for another signal. The key makes repeated calls harmless. */
  async resumeCaller(group: Group, failedId: JobId | undefined): Promise<boolean> {
    const name = groupSignal(group)
    const signal = { id: group.caller, name, key: `:${name}`, value: encodeValue(failedId, 'value') }
    return (await this.#signal([signal]))[0] !== 'full'
  }

  /** Returns true if the caller has stored the marker that all sub-jobs are enqueued. */
  async isEnqueued(group: Group): Promise<boolean> {
    const heads = (await readSteps(group.caller, this.#backend)).map(headOf)
    return heads.some(({ isEnqueued, signal }) => isEnqueued === true && signal === groupSignal(group))
  }

  /** Returns false if one of the jobs is still running. */
  async cancel(group: Group, allIds: readonly JobId[], force = false): Promise<boolean> {
    const { retention, cancelRunning, onFinished } = this.#context
    const retentionMs = retentionIn(retention, queueOf(group.idPrefix)).cancelledMs
    let haveStopped = true
    for (const ids of chunksOf(allIds, () => 1, { size: BATCH_SIZE })) {
      await this.#context.beforeFailure(ids)
      const { outcomes } = await this.#backend.ask('job.cancel', { ids, force, retentionMs })
      haveStopped &&= !outcomes.includes('requested')
      for (const [index, id] of ids.entries()) {
        if (outcomes[index] === (force ? 'cancelled' : 'requested')) cancelRunning(id)
        if (outcomes[index] === 'cancelled') onFinished(id)
      }
    }
    return haveStopped
  }
}
