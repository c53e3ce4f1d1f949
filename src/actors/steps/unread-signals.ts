/**
 * Reports the signals that a completed job has not consumed. The check costs a read, so it covers only the jobs that
 * waited for a signal, or that had signals or checkpoints when they were claimed. It skips the retries of jobs that
 * use no steps. The sender watches those jobs instead (see `client/steps/sent-signals.ts`).
 */
import type { ClaimedJob, StoredSignal } from '../../backends/protocol/index.ts'
import type { HoldfastError } from '../../core/errors.ts'
import type { Warn } from '../../core/telemetry.ts'
import { SUB_JOBS_SIGNAL_PREFIX } from '../../steps/sub-jobs.ts'
import type { MeterSwitch } from '../kernel/meter.ts'
import type { CheckpointReader } from './checkpoint-reader.ts'

/** The largest checkpoint number that every backend can store. A read after it returns only the signals. */
export const LAST_CHECKPOINT = 2 ** 14 - 1
const LOGGED_NAMES_MAX = 10

/** Holdfast sends the other signals itself, to end a wait early or to resume a caller. */
const isFromApplication = (name: string): boolean => name !== '' && !name.startsWith(SUB_JOBS_SIGNAL_PREFIX)

export class UnreadSignals {
  constructor(
    private readonly reader: CheckpointReader,
    private readonly meter: MeterSwitch,
    private readonly warn: Warn,
  ) {}

  /** Never rejects. */
  check(job: ClaimedJob): Promise<void> {
    return this.readAndReport(job).catch(({ code, message }: HoldfastError) => {
      if (code !== 'CLOSED')
        this.warn({ code, err: message, job_id: job.id }, 'could not check a completed job for unread signals')
    })
  }

  private async readAndReport(job: ClaimedJob): Promise<void> {
    const { jobSteps } = await this.reader.read({ id: job.id, after: LAST_CHECKPOINT })
    const count = warnOfUnreadSignals({ job_id: job.id, type: job.type }, jobSteps?.signals ?? [], this.warn)
    if (count > 0) this.meter.on?.signalsUnread?.(job, count)
  }
}

/** Returns the number of signals that the application has sent. */
export function warnOfUnreadSignals(
  job: { readonly job_id: string; readonly type?: string },
  unread: readonly StoredSignal[],
  warn: Warn,
): number {
  const names = unread.map(({ name }) => name).filter(isFromApplication)
  if (names.length > 0)
    warn(
      { code: 'SIGNALS_UNREAD', ...job, count: names.length, signals: [...new Set(names)].slice(0, LOGGED_NAMES_MAX) },
      'a job completed with signals that it did not read, and no other job receives them. Check the signal names, or read the remaining signals with ctx.waitFor and timeout: 0 before the handler returns',
    )
  return names.length
}
