/**
 * The messages about steps: what the runs of a job have stored of what they did, and the signals that were sent to it. Records are written by the
 * holder of the lease, in its notes; stores keep them unread.
 */
import type { Checkpoint, JobId, Payload } from '../../core/job.ts'

export type { Checkpoint } from '../../core/job.ts'

export interface StoredCheckpoint extends Omit<Checkpoint, 'takes'> {
  /** When it was stored, by the store's clock. */
  readonly at: number
}

export interface NewSignal {
  readonly id: JobId
  readonly name: string
  /** A job takes one of each key, whether it was sent twice or is sent again after a lost reply. */
  readonly key: string
  readonly value: Payload
}

/** One that nobody has taken. */
export interface StoredSignal {
  /** 1, 2, 3 … in the job, in the order in which they came. */
  readonly number: number
  /** Empty: somebody made a sleeping job due, which ends the wait that would have ended first. */
  readonly name: string
  /** When it came, by the store's clock. */
  readonly at: number
  readonly value: Payload
}

/**
 * `delivered`: the job slept until this signal, and is ready. `stored`: it is kept until the job takes it, or was known by its key. `full`: `SIGNALS_MAX`
 * wait to be taken, and it was not stored. `forwardTo`: the job has finished, and these replays continue it.
 */
export type SignalOutcome =
  'delivered' | 'stored' | 'full' | 'already_terminal' | 'not_found' | { readonly forwardTo: readonly JobId[] }

/** The outcome of a signal to a finished job. A key that the job has seen is a duplicate, and is not forwarded. */
export function outcomeWhenFinished(replays: readonly JobId[], isDuplicate: boolean): SignalOutcome {
  if (replays.length === 0) return 'already_terminal'
  return isDuplicate ? 'stored' : { forwardTo: replays }
}

/** How many signals a job keeps that nobody has taken. */
export const SIGNALS_MAX = 1_000

/** Records in one page, at most. */
export const STEPS_PAGE = 1_000

export interface StepQuery {
  readonly id: JobId
  /** Only records behind this number. */
  readonly after: number
}

export interface JobSteps {
  /** By number, at most `STEPS_PAGE`. */
  readonly steps: readonly StoredCheckpoint[]
  /** There are records behind these. */
  readonly more: boolean
  /** In their order. */
  readonly signals: readonly StoredSignal[]
  /** How many it was ever sent: what a settlement that puts it away says it has `seen`. */
  readonly signalled: number
}

export interface StepProtocol {
  /** null: the job is not there. */
  'job.steps': {
    request: { readonly queries: readonly StepQuery[] }
    reply: { readonly jobs: readonly (JobSteps | null)[]; readonly nowMs: number }
  }
  'job.signal': {
    request: { readonly signals: readonly NewSignal[] }
    reply: { readonly outcomes: readonly SignalOutcome[] }
  }
}
