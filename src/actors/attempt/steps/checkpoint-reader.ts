/**
 * Gives a worker's steps access to the store: it reads checkpoints, and provides the write and the lease check for
 * `ctx.transaction`.
 */

import { requireTransactions } from '../../../backends/capabilities.ts'
import type { ClaimedJob, JobSteps, LeaseRef, StepQuery } from '../../../backends/protocol/index.ts'
import type { RecordWrite } from '../../../backends/transactional.ts'
import type { Timers } from '../../../core/clock.ts'
import type { BackendActor } from '../../kernel/backend-actor.ts'
import { updateAlone } from '../../kernel/lone-update.ts'
import { SignalWatch } from './signal-watch.ts'
import { StepObserver, type StepObserverOptions } from './step-observer.ts'

export interface StepsRead {
  /** Null if the job does not exist. */
  readonly jobSteps: JobSteps | null
  readonly nowMs: number
}

export interface CheckpointReaderOptions extends StepObserverOptions {
  readonly backend: BackendActor
  readonly timers: Timers
  /** Returns true once the worker has stopped claiming jobs. No new step starts after that. */
  readonly isStopping: () => boolean
  readonly leaseMsOf: (job: ClaimedJob) => number
}

export class CheckpointReader {
  readonly isStopping: () => boolean
  readonly observer: StepObserver
  readonly signalWatch: SignalWatch
  readonly #options: CheckpointReaderOptions

  constructor(options: CheckpointReaderOptions) {
    this.#options = options
    this.observer = new StepObserver(options)
    this.signalWatch = new SignalWatch(options)
    this.isStopping = options.isStopping
  }

  /**
   * Returns the write that stores a checkpoint inside the caller's transaction. Throws UNSUPPORTED if the backend
   * cannot do that.
   */
  recordWrite(job: ClaimedJob): RecordWrite {
    const { backend, leaseMsOf } = this.#options
    requireTransactions(backend.backend, 'ctx.transaction')
    return backend.transactional().recordWrite(job, leaseMsOf(job))
  }

  /**
   * Checks that the lease is still valid by sending an empty job update. The update locks the job, so it returns only
   * after any open transaction that has written a checkpoint has ended.
   */
  async isLeaseValid({ id, token }: LeaseRef): Promise<boolean> {
    return (await updateAlone(this.#options, { id, token, progress: null, lines: [], maxLogLines: 0 })) === 'applied'
  }

  async read(query: StepQuery): Promise<StepsRead> {
    const { jobs, nowMs } = await this.#options.backend.ask('job.steps', { queries: [query] })
    return { jobSteps: jobs[0] ?? null, nowMs }
  }
}
