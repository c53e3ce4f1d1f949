/** Reads what earlier runs have stored of their steps: one call for all jobs of a worker that ask in one turn of the loop. */
import { refuseWithout } from '../../backends/capabilities.ts'
import type { JobSteps, LeaseRef, StepQuery } from '../../backends/protocol/index.ts'
import type { RecordWrite } from '../../backends/transactional.ts'
import type { Timers } from '../../core/clock.ts'
import type { BackendActor } from '../kernel/backend-actor.ts'
import { StepWatch, type StepWatchOptions } from './step-observer.ts'

export interface StepsRead {
  /** null: the job is not there. */
  readonly found: JobSteps | null
  readonly nowMs: number
}

interface Asked {
  readonly query: StepQuery
  readonly resolve: (read: StepsRead) => void
  readonly reject: (error: unknown) => void
}

export interface StepReaderOptions extends StepWatchOptions {
  readonly backend: BackendActor
  readonly timers: Timers
  /** True once the worker claims nothing more: then no step begins either. */
  readonly isStopping: () => boolean
}

export class CheckpointReader {
  readonly isStopping: () => boolean
  readonly watch: StepWatch
  readonly #options: StepReaderOptions
  #asked: Asked[] = []

  constructor(options: StepReaderOptions) {
    this.#options = options
    this.watch = new StepWatch(options)
    this.isStopping = options.isStopping
  }

  /** Throws UNSUPPORTED where the store has no steps. */
  requireOffered(): void {
    refuseWithout('steps', this.#options.backend.backend, 'steps')
  }

  /** Throws UNSUPPORTED where the store writes through no transaction of a caller. */
  recordWrite(lease: LeaseRef): RecordWrite {
    const { backend } = this.#options
    refuseWithout('transactionalEnqueue', backend.backend, 'ctx.transaction')
    return backend.transactional().recordWrite(lease)
  }

  /** By a note that says nothing: it takes the lock of the job, so it is answered when a transaction that has written a record is over. */
  async isHeld({ id, token }: LeaseRef): Promise<boolean> {
    const notes = [{ id, token, progress: null, lines: [], keepLines: 0 }]
    const { ackResults } = await this.#options.backend.ask('job.update', { notes })
    return ackResults[0] === 'applied'
  }

  read(query: StepQuery): Promise<StepsRead> {
    return new Promise((resolve, reject) => {
      this.#asked.push({ query, resolve, reject })
      if (this.#asked.length === 1) this.#options.timers.defer(() => this.#ask())
    })
  }

  #ask(): void {
    const asked = this.#asked
    this.#asked = []
    this.#options.backend.ask('job.steps', { queries: asked.map(({ query }) => query) }).then(
      ({ jobs, nowMs }) => {
        for (const [index, { resolve }] of asked.entries()) resolve({ found: jobs[index] ?? null, nowMs })
      },
      (error: unknown) => {
        for (const { reject } of asked) reject(error)
      },
    )
  }
}
