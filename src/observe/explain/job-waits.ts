/** Derives what a job waits for from its record, so that a list does not have to read checkpoints. */

import type { StoredJob } from '../../backends/protocol/index.ts'
import { isApprovalSignal } from '../../core/approvals.ts'
import { invalidArgument } from '../../core/errors.ts'
import { addressInSignal, isEventSignal } from '../../core/event-names.ts'
import { type JobState, type JobWait, WAIT_KINDS, type WaitFilter, type WaitKind } from '../../core/job.ts'
import { show } from '../../core/options/config.ts'
import { originOf } from '../../core/origin.ts'
import { BACKOFF_SIGNAL } from '../../core/steps/backoff.ts'
import { isCallbackName, nameInMarker } from '../../rules/steps/markers.ts'
import { SUB_JOBS_SIGNAL_PREFIX } from '../../rules/steps/sub-jobs.ts'

const NAMES_MAX = 10
const WAIT_FILTERS: readonly WaitFilter[] = [...WAIT_KINDS, 'backoff']

export function waitsOf(job: StoredJob): readonly JobWait[] | undefined {
  const { state, awaits = [] } = job
  if (state === 'waiting') {
    const hasPredecessor = (job.sequence ?? job.followUpOf ?? originOf(job.metadata)?.invokedBy) !== undefined
    return [{ kind: hasPredecessor ? 'turn' : 'parent' }]
  }
  if (state !== 'scheduled') return undefined
  if (awaits.length === 0) return [{ kind: job.leaseEpoch === null ? 'start_time' : 'sleep' }]
  return WAIT_KINDS.flatMap((kind): readonly JobWait[] => {
    const names = [...new Set(awaits.filter((signal) => kindOfSignal(signal) === kind))].slice(0, NAMES_MAX)
    if (names.length === 0) return []
    if (kind === 'sleep') return [{ kind, reason: 'backoff' }]
    if (kind === 'event') return [{ kind, names: names.map(addressInSignal) }]
    if (kind === 'callback') return [{ kind, names: names.map(callbackName) }]
    return [kind === 'signal' ? { kind, names } : { kind }]
  })
}

function kindOfSignal(signal: string): WaitKind {
  if (signal === BACKOFF_SIGNAL) return 'sleep'
  if (isApprovalSignal(signal)) return 'approval'
  if (isEventSignal(signal)) return 'event'
  if (isCallbackName(signal)) return 'callback'
  return signal.startsWith(SUB_JOBS_SIGNAL_PREFIX) ? 'sub_job' : 'signal'
}

/** The signal of a callback ends with the ULID of its job. */
const callbackName = (signal: string): string => nameInMarker(signal.slice(0, signal.lastIndexOf('/')))

export const filterOfWait = ({ kind, reason }: JobWait): WaitFilter => reason ?? kind

export const stateOfWait = (kind: WaitFilter): JobState =>
  kind === 'parent' || kind === 'turn' ? 'waiting' : 'scheduled'

export function parseWaitFilter(value: unknown): WaitFilter {
  const kind = WAIT_FILTERS.find((each) => each === value)
  if (kind !== undefined) return kind
  throw invalidArgument('waitingFor', `expected one of ${WAIT_FILTERS.join(', ')}; got ${show(value)}`)
}
