/** Reads what the unfinished sub-jobs of a call had done, so that a replay of their caller does not repeat it. */
import { readStates } from '../../actors/kernel/store-reads.ts'
import { sizeOf } from '../../backends/codec.ts'
import { isOwnReplay, type StoredJob } from '../../backends/protocol/index.ts'
import { requireReadable } from '../../backends/value/envelope.ts'
import { delay, type Timers } from '../../core/clock.ts'
import { HoldfastError } from '../../core/errors.ts'
import { isTerminal, type JobId, type Payload } from '../../core/job.ts'
import type { Warn } from '../../core/telemetry.ts'
import { batchesOf } from '../../core/values/chunks.ts'
import { checkpointBytesMax } from '../../core/values/value-limits.ts'
import {
  decodeProgress,
  type InheritedSteps,
  type SavedSubJob,
  saveSubJob,
} from '../../rules/steps/sub-job-progress.ts'
import { type InheritedResult, idsInInputOrder, type StoredCall, subJobIds } from '../../rules/steps/sub-jobs.ts'
import { eachJob } from '../dependencies/relatives.ts'
import { mayHaveUsedKeys } from '../steps/reused-keys.ts'
import { type ResultsContext, readCompleted } from './group-results.ts'
import type { States } from './group-scan.ts'

export interface ResumeContext extends ResultsContext {
  readonly timers: Timers
  readonly warn: Warn
}

type ReaderContext = ResumeContext & { readonly reuseKeys: boolean }

/** An `invoke` call without a result. `isEnqueued` is true if a checkpoint confirms that all sub-jobs were stored. */
export interface OpenCall extends StoredCall {
  readonly isEnqueued: boolean
}

export interface CallProgress {
  readonly completed: readonly InheritedResult[]
  readonly unfinished: readonly SavedSubJob[]
}

/** The wait for sub-jobs to stop. It lets a reaper cancel them, and covers their handlers' default grace period. */
const STOP_WAIT = { polls: 50, intervalMs: 200 } as const
/** The batch is small because the replies include the results of steps. */
const BATCH_SIZE = 20

/** Reads the calls of one caller. */
export class ProgressReader {
  readonly #context: ReaderContext
  readonly #inherit: (subJob: StoredJob) => Promise<InheritedSteps>
  #bytes = 0

  /** `inherit` returns what a replay of a sub-job with `resume` would inherit. */
  constructor(context: ReaderContext, inherit: (subJob: StoredJob) => Promise<InheritedSteps>) {
    this.#context = context
    this.#inherit = inherit
  }

  async read(call: OpenCall): Promise<CallProgress> {
    const { backend, warn, reuseKeys } = this.#context
    const states = await this.#untilStopped(call)
    const completed = await readCompleted(call, this.#context)
    const indexes = new Map(idsInInputOrder(call).map((id, index) => [id, index]))
    for (const [, id] of completed) indexes.delete(id)
    const missing = [...indexes.keys()].filter((id) => states.get(id) === null)
    if (call.isEnqueued && missing.length > 0)
      warn(
        { code: 'SUB_JOB_DELETED', job_id: call.group.caller, step: call.name, count: missing.length },
        `${missing.length} sub-job(s) of the step '${call.name}' were deleted, so the replay repeats their work. Keep the sub-jobs of a failed job until you have replayed it`,
      )
    // A caller that is itself a replay may have failed before it enqueued the sub-jobs that it had progress for.
    const earlier = decodeProgress(call.progress)
    const unfinished = missing.flatMap((id) => this.#count(call, earlier.get(indexes.get(id) ?? -1) ?? []))
    const stored = [...indexes.keys()].filter((id) => states.get(id) !== null)
    const withProgress = new Set(await this.#withProgress(stored))
    // A dead letter is continued even without progress, because it accepts signals for its replay.
    const isContinued = (id: JobId): boolean => withProgress.has(id) || states.get(id) === 'dlq'
    if (reuseKeys) await this.#rejectSeparateReplays(call, stored.filter(isContinued))
    for await (const job of eachJob(reuseKeys ? stored : stored.filter(isContinued), backend)) {
      // A sub-job that was cancelled during its first step has no checkpoint.
      if (!isContinued(job.id) && !mayHaveUsedKeys(job)) continue
      const inherited = await this.#inherit(job)
      unfinished.push(...this.#count(call, saveSubJob(indexes.get(job.id) ?? 0, job.id, inherited)))
    }
    return { completed, unfinished }
  }

  /** The caller cannot take over the result of a sub-job that was replayed alone, and would repeat its work. */
  async #rejectSeparateReplays({ group, name }: StoredCall, subJobs: readonly JobId[]): Promise<void> {
    const { backend } = this.#context
    for (const ids of batchesOf(subJobs, BATCH_SIZE)) {
      const { replays } = await backend.ask('job.replays', { ids })
      const id = ids.find((_, index) => replays[index]?.some(isOwnReplay))
      if (id === undefined) continue
      // A concurrent call may have resumed the caller, which replays its sub-jobs.
      if ((await backend.ask('job.replays', { ids: [group.caller] })).replays[0]?.length !== 0) return
      const problem = `the sub-job ${id} of the step '${name}' was replayed on its own, so resuming its caller would run it a second time. If that is safe, resume with reuseKeys: false (--new-keys)`
      throw new HoldfastError('INVALID_STATE', problem, { details: { field: 'reuseKeys', jobId: id } })
    }
  }

  /** A sub-job that is still running would store steps after the copy, and the replay would run them a second time. */
  async #untilStopped({ group, name }: StoredCall): Promise<States> {
    const { backend, timers } = this.#context
    for (let polls = 0; ; polls += 1) {
      const states = await readStates(subJobIds(group), backend)
      const [id, state] = [...states].find(([, each]) => each !== null && !isTerminal(each)) ?? []
      if (id === undefined) return states
      if (polls === STOP_WAIT.polls) {
        const fix = group.isDetached ? 'cancel it' : 'cancel it with force'
        const problem = `the sub-job ${id} of the step '${name}' is still ${state}, so a replay would run it twice; wait until it has finished, or ${fix}`
        throw new HoldfastError('INVALID_STATE', problem, { details: { jobId: id, state } })
      }
      await delay(STOP_WAIT.intervalMs, timers)
    }
  }

  /** Returns the jobs that have a checkpoint or a signal. */
  async #withProgress(allIds: readonly JobId[]): Promise<readonly JobId[]> {
    const found: JobId[] = []
    for (const ids of batchesOf(allIds, BATCH_SIZE)) {
      const { jobs } = await this.#context.backend.ask('job.steps', { queries: ids.map((id) => ({ id, after: 0 })) })
      found.push(...ids.filter((_, index) => (jobs[index]?.steps.length ?? 0) + (jobs[index]?.signals.length ?? 0) > 0))
    }
    return found
  }

  /** Throws if the entries exceed the size limit, or have values that this process cannot decode and encode again. */
  #count({ name }: StoredCall, entries: readonly SavedSubJob[]): readonly SavedSubJob[] {
    const parts = entries.flatMap(({ steps = [], signals = [] }): readonly { head?: string; value: Payload }[] => [
      ...steps,
      ...signals,
    ])
    for (const { head = '', value } of parts) {
      requireReadable(value)
      this.#bytes += head.length + sizeOf(value)
    }
    const bytesMax = checkpointBytesMax(this.#context.payloadBytesMax)
    if (this.#bytes <= bytesMax) return entries
    const problem = `resume: the checkpoints of the unfinished sub-jobs of the step '${name}' exceed the limit of ${bytesMax} bytes; replay from a client with a larger payloadBytesMax, or pass fromStep: '${name}' to run the call again`
    throw new HoldfastError('PAYLOAD_TOO_LARGE', problem, { details: { field: 'resume', limit: bytesMax } })
  }
}
