/**
 * Decides which sub-jobs must not be deleted. A caller needs the sub-jobs of a call until it has stored their
 * results, if it can still continue: it is unfinished, or an open dead letter. A failed call has stored no results, and
 * a resume continues its sub-jobs, including the failed ones. A redrive needs its dead letter in the same way.
 *
 * A need never returns once it has ended, so the purge can delete a sub-job without locking its caller.
 */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { readStates } from '../../actors/kernel/store-reads.ts'
import type { PinnedSubJob, StoredCheckpoint, StoredJob } from '../../backends/protocol/index.ts'
import { isTerminal, type JobId, type JobState } from '../../core/job.ts'
import { isSubJobTrigger } from '../../core/trigger.ts'
import { batchesOf } from '../../core/values/chunks.ts'
import { headOf } from '../../rules/steps/checkpoint.ts'
import { describeCall, parseGroupTrigger } from '../../rules/steps/sub-jobs.ts'
import { readWithTriggers } from '../dependencies/relatives.ts'

export interface Caller {
  readonly id: JobId
  readonly state: JobState
}

export interface NeededSubJob extends PinnedSubJob {
  /** The nearest job above the sub-job that is unfinished or an open dead letter. */
  readonly caller: Caller
}

/** The batch is small because the replies for dead letters include the results of steps. */
const STEPS_BATCH_SIZE = 20
const CACHED_CALLERS_MAX = 10_000

/** Returns the `idPrefix` of the call whose results are in this checkpoint. A damaged checkpoint has no results. */
function completedCall(caller: JobId, checkpoint: StoredCheckpoint): string | readonly [] {
  try {
    const { name, outcome, subJobs } = headOf(checkpoint)
    return subJobs !== undefined && outcome === 'done' ? describeCall(caller, name, subJobs, []).group.idPrefix : []
  } catch {
    return []
  }
}

/** `job` must come from `readWithTriggers`. */
export const pinsOf = ({ id, children }: StoredJob): readonly PinnedSubJob[] =>
  (children?.ids ?? []).filter(isSubJobTrigger).map((trigger) => ({ id, trigger }))

/** Use an instance for one purge only. It caches checkpoints, and so misses the results that are stored later. */
export class SubJobNeeds {
  readonly #backend: BackendActor
  /** For each caller, the `idPrefix` of every call whose results it has stored. */
  readonly #storedCalls = new Map<JobId, Set<string>>()

  constructor(backend: BackendActor) {
    this.#backend = backend
  }

  async findNeeded(subJobs: readonly PinnedSubJob[]): Promise<NeededSubJob[]> {
    if (this.#storedCalls.size > CACHED_CALLERS_MAX) this.#storedCalls.clear()
    return this.#findNeeded(subJobs)
  }

  async #findNeeded(subJobs: readonly PinnedSubJob[]): Promise<NeededSubJob[]> {
    if (subJobs.length === 0) return []
    const calls = subJobs.map((subJob) => ({ subJob, group: parseGroupTrigger(subJob.trigger) }))
    const continuing = await this.#findContinuing(calls.map(({ group }) => group.caller))
    await this.#readStoredCalls([...continuing.keys()].filter((id) => !this.#storedCalls.has(id)))
    return calls.flatMap(({ subJob, group }) => {
      const caller = continuing.get(group.caller)
      const isStored = this.#storedCalls.get(group.caller)?.has(group.idPrefix) === true
      return caller === undefined || isStored ? [] : { ...subJob, caller }
    })
  }

  /** Maps each caller that can continue to the job through which it does: itself, or a caller further up. */
  async #findContinuing(ids: readonly JobId[]): Promise<ReadonlyMap<JobId, Caller>> {
    const states = await readStates(ids, this.#backend)
    const deadIds = [...states.keys()].filter((id) => states.get(id) === 'dlq')
    const { replays } =
      deadIds.length === 0 ? { replays: [] } : await this.#backend.ask('job.replays', { ids: deadIds })
    const openIds = new Set(deadIds.filter((_, index) => !replays[index]?.length))
    const continuing = new Map<JobId, Caller>()
    const closedIds: JobId[] = []
    for (const [id, state] of states) {
      if (state === null || state === 'completed') continue
      if (!isTerminal(state) || openIds.has(id)) continuing.set(id, { id, state })
      else closedIds.push(id)
    }
    // A failure cancels the nested callers below it, and a resume continues them.
    const pins = (await readWithTriggers(closedIds, this.#backend)).flatMap(pinsOf)
    for (const { id, caller } of await this.#findNeeded(pins)) continuing.set(id, caller)
    return continuing
  }

  async #readStoredCalls(callers: readonly JobId[]): Promise<void> {
    for (const ids of batchesOf(callers, STEPS_BATCH_SIZE)) {
      for (const id of ids) this.#storedCalls.set(id, new Set())
      for (let queries = ids.map((id) => ({ id, after: 0 })); queries.length > 0; ) {
        const { jobs } = await this.#backend.ask('job.steps', { queries, headsOnly: true })
        queries = queries.flatMap(({ id, after }, index) => {
          const { steps = [], more = false } = jobs[index] ?? {}
          for (const prefix of steps.flatMap((step) => completedCall(id, step))) this.#storedCalls.get(id)?.add(prefix)
          return more ? { id, after: steps.at(-1)?.number ?? after } : []
        })
      }
    }
  }
}
