/** Tells the signals that Holdfast sends to drive a job's waits from those of the application. */
import { BACKOFF_SIGNAL } from '../../core/steps/backoff.ts'
import { LATE_RETURN_SIGNAL } from '../../core/steps/late-return.ts'
import { SUB_JOBS_SIGNAL_PREFIX } from './sub-jobs.ts'

/** `retryNow` sends the empty name. */
export const isInternalSignal = (name: string): boolean =>
  name === '' || name === BACKOFF_SIGNAL || name === LATE_RETURN_SIGNAL || name.startsWith(SUB_JOBS_SIGNAL_PREFIX)
