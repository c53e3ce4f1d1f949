/**
 * Protocol messages for steps: the checkpoints that a job has stored and the signals sent to it. The lease holder
 * writes checkpoints as part of its job updates. Stores treat them as opaque.
 */
import type { Checkpoint, JobId, Payload } from '../../core/job.ts'
import type { SharedReply, SharedRequest } from './shared-writes.ts'

export type { Checkpoint } from '../../core/job.ts'

export interface StoredCheckpoint extends Omit<Checkpoint, 'takes' | 'freesKey'> {
  /** When it was stored, by the store's clock. */
  readonly at: number
  /** Set if `headsOnly` has left a value out. It is the approximate stored size, which differs between stores. */
  readonly omittedBytes?: number
}

export interface NewSignal {
  readonly id: JobId
  readonly name: string
  /** Deduplicates signals. A job accepts each key once, whether it was sent twice or resent after a lost reply. */
  readonly key: string
  readonly value: Payload
  /** The sender's schema has accepted the value. */
  readonly isValidated?: true
  /** A job that has finished in this state and has no replay yet keeps the signal for its replay. */
  readonly keepIf?: 'dlq' | 'cancelled'
}

/** A signal that the job has not consumed yet. */
export interface StoredSignal {
  /** The signal's sequence number within the job, from 1, in order of arrival. */
  readonly number: number
  /** An empty name means that the suspended job was promoted, which ends the wait with the earliest deadline. */
  readonly name: string
  /** When the signal arrived, on the store's clock. */
  readonly at: number
  readonly value: Payload
  /** As in `NewSignal`. */
  readonly isValidated?: true
}

/** The field is absent unless it is true. */
export const validationField = (isValidated: unknown): Pick<StoredSignal, 'isValidated'> =>
  isValidated ? { isValidated: true } : {}

/**
 * - `delivered`: the job was waiting for this signal and is now ready.
 * - `stored`: the signal is stored until the job consumes it, or its key was a duplicate.
 * - `full`: the job already has `SIGNALS_MAX` pending signals, so this one was not stored.
 * - `forwardTo`: the job has finished, and these replays continue it.
 */
export type SignalOutcome =
  'delivered' | 'stored' | 'full' | 'already_terminal' | 'not_found' | { readonly forwardTo: readonly JobId[] }

/** The copy of a signal for a replay. Its key makes copying idempotent. */
export const inheritedSignal = ({
  number,
  name,
  value,
  isValidated,
}: Omit<StoredSignal, 'at'>): Omit<NewSignal, 'id'> => ({
  name,
  key: `:inherited ${number}`,
  value,
  ...validationField(isValidated),
})

/** Returns copies of the signals that a source has kept since its replay was prepared. */
export const signalsAfter = (
  seen = Infinity,
  signals: readonly StoredSignal[] = [],
): readonly Omit<NewSignal, 'id'>[] => signals.filter(({ number }) => number > seen).map(inheritedSignal)

/** The largest checkpoint number that every backend can store. A read after it returns only the signals. */
export const LAST_CHECKPOINT = 2 ** 14 - 1

/**
 * Takes the place of a replay's id under a dead letter that is closed although no job continues it: a sub-job whose
 * caller starts the call again, or a job that was cancelled afterwards.
 */
export const WITH_CALLER = 'caller'
export const isOwnReplay = (id: JobId): boolean => id !== WITH_CALLER

export interface ReplayLink {
  readonly source: JobId
  readonly replay: JobId
}

/** The outcome of a signal to a finished job. A key that the job has seen is a duplicate, and is not forwarded. */
export function outcomeWhenFinished(replays: readonly JobId[], isDuplicate: boolean): SignalOutcome {
  const forwardTo = replays.filter(isOwnReplay)
  if (forwardTo.length === 0) return 'already_terminal'
  return isDuplicate ? 'stored' : { forwardTo }
}

/**
 * Pass this name to `Backend.onJobsFinished` to be notified when any process stores a signal that does not wake the
 * job. No job id starts with `!`, so a process that listens only for live output ignores the hint.
 */
export const signalHint = (id: JobId): string => `@!${id}`
export const isSignalHint = (name: string): boolean => name.startsWith('@!')

/** The maximum number of pending signals per job. */
export const SIGNALS_MAX = 1_000

/** The maximum number of checkpoints in one page. */
export const STEPS_PAGE = 1_000

export const withOmittedValue = (step: StoredCheckpoint, omittedBytes: number): StoredCheckpoint =>
  omittedBytes === 0 ? { ...step, value: '' } : { ...step, value: '', omittedBytes }

export interface StepQuery {
  readonly id: JobId
  /** Returns only checkpoints after this number. */
  readonly after: number
}

export interface JobSteps {
  /** Up to `STEPS_PAGE` checkpoints, ordered by number. */
  readonly steps: readonly StoredCheckpoint[]
  /** True if more checkpoints follow. */
  readonly more: boolean
  /** The pending signals, in order of arrival. */
  readonly signals: readonly StoredSignal[]
  /** The total number of signals that the job has received. A `wait` ack reports this value as `signalsSeen`. */
  readonly signalCount: number
}

export interface StepProtocol {
  /** An entry is null if the job does not exist. `nowMs` may be 0 if none exists. */
  'job.steps': {
    request: {
      readonly queries: readonly StepQuery[]
      /** The reply has empty checkpoint values and no signals. */
      readonly headsOnly?: boolean
      /** Each page has at most one checkpoint, and no signals. */
      readonly firstOnly?: boolean
    }
    reply: { readonly jobs: readonly (JobSteps | null)[]; readonly nowMs: number }
  }
  /** The replays of each finished job, or `WITH_CALLER`, oldest first. A replay stays listed after it is deleted. */
  'job.replays': {
    request: { readonly ids: readonly JobId[] }
    reply: { readonly replays: readonly (readonly JobId[])[] }
  }
  /** Lists replays that no enqueue has recorded. The sources are distinct, and a known link is ignored. */
  'job.linkReplays': {
    request: { readonly links: readonly ReplayLink[] }
    reply: Record<never, never>
  }
  'job.signal': {
    request: SharedRequest & { readonly signals: readonly NewSignal[] }
    reply: SharedReply & { readonly outcomes: readonly SignalOutcome[] }
  }
}
