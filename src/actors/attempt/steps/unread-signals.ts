/** Reports the signals that a completed job has not consumed. The reply to the job's ack lists them. */

import { type ClaimedJob, LAST_CHECKPOINT, type StoredSignal } from '../../../backends/protocol/index.ts'
import { isEventSignal } from '../../../core/event-names.ts'
import { type Warn, warnOfError } from '../../../core/telemetry.ts'
import { isInternalSignal } from '../../../rules/steps/signal-names.ts'
import type { MeterSwitch } from '../../kernel/meter.ts'
import type { CheckpointReader } from './checkpoint-reader.ts'

const LOGGED_NAMES_MAX = 10

const isFromApplication = (name: string): boolean => !isInternalSignal(name) && !isEventSignal(name)

export class UnreadSignals {
  constructor(
    private readonly reader: CheckpointReader,
    private readonly meter: MeterSwitch,
    private readonly warn: Warn,
  ) {}

  /** Reads the signals from the store, for a job whose ack's first reply was lost. Never rejects. */
  async check(job: ClaimedJob): Promise<void> {
    try {
      const { jobSteps } = await this.reader.read({ id: job.id, after: LAST_CHECKPOINT })
      this.report(job, jobSteps?.signals ?? [])
    } catch (error) {
      warnOfError(this.warn, error, 'could not check a completed job for unread signals', { job_id: job.id })
    }
  }

  report(job: ClaimedJob, unread: readonly Pick<StoredSignal, 'name'>[]): void {
    const names = unread.map(({ name }) => name).filter(isFromApplication)
    if (names.length === 0) return
    const signals = [...new Set(names)].slice(0, LOGGED_NAMES_MAX)
    this.warn(
      { code: 'SIGNALS_UNREAD', job_id: job.id, type: job.type, count: names.length, signals },
      'a job completed with signals that it did not read, and no other job receives them. Check the signal names. For a loop that receives messages, use an entity',
    )
    this.meter.on?.signalsUnread?.(job, names.length)
  }
}
