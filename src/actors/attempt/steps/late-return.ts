/**
 * Resumes a job whose handler has returned after its suspension. The output cannot be used, because the suspension has
 * aborted the handler's signal and refused its calls. The job runs again instead, and none of its waits ends early.
 */
import { encodeValue } from '../../../backends/codec.ts'
import { LAST_CHECKPOINT } from '../../../backends/protocol/index.ts'
import { LATE_RETURN_SIGNAL, type LateReturn } from '../../../core/steps/late-return.ts'
import { warnOfError } from '../../../core/telemetry.ts'
import type { AttemptEnvironment } from '../attempt.ts'

/** The ack of the suspension may still be on its way to the store. */
const RETRY_DELAYS_MS = [50, 250, 1_000, 5_000]

/** Resumes each job at most once, because the key of the signal is constant. Never rejects. */
export async function resumeAfterLateReturn(
  { backend, timers, warn }: Pick<AttemptEnvironment, 'backend' | 'timers' | 'warn'>,
  { id, leaseEpoch, afterMs }: LateReturn,
): Promise<void> {
  try {
    const value = encodeValue(Math.ceil(afterMs), 'value')
    await backend.ask('job.signal', {
      signals: [{ id, name: LATE_RETURN_SIGNAL, key: `:${LATE_RETURN_SIGNAL}`, value }],
    })
    for (const delayMs of RETRY_DELAYS_MS) {
      const { jobs } = await backend.ask('job.steps', { queries: [{ id, after: LAST_CHECKPOINT }] })
      if (jobs[0]?.signals.some(({ name }) => name === LATE_RETURN_SIGNAL) !== true) return
      const { outcomes } = await backend.ask('job.promote', { ids: [id], releasedBy: [leaseEpoch] })
      if (outcomes[0] === 'promoted') return
      await new Promise<void>((resolve) => timers.set(resolve, delayMs, true))
    }
  } catch (error) {
    warnOfError(warn, error, 'could not resume a job whose handler has returned after its suspension', { job_id: id })
  }
}
