/** Tells a job in the durable backoff of a step from one that sleeps, without a read of its checkpoints. */
import type { JobRecord } from '../job.ts'

/**
 * A job that is suspended in a backoff awaits this signal. `retryNowMany` sends it, so the store wakes the job only if it
 * is still in a backoff.
 */
export const BACKOFF_SIGNAL = '~backoff'

export const awaitsBackoff = ({ awaits }: { readonly awaits?: readonly string[] }): boolean =>
  awaits?.includes(BACKOFF_SIGNAL) === true

export const isInBackoff = ({ waitingFor }: Pick<JobRecord, 'waitingFor'>): boolean =>
  waitingFor?.some(({ reason }) => reason === 'backoff') === true
