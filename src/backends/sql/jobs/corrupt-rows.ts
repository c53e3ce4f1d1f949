/** Dead-letters a job whose row cannot be decoded, so that it does not block its queue forever. */
import type { JobId } from '../../../core/job.ts'
import { finishJobs } from '../dependencies/parent.ts'
import type { Plan } from '../plan.ts'
import { FINISH_DEFAULTS } from './finish.ts'

export interface CorruptJob {
  readonly id: JobId
  readonly from: string
  readonly token: string | null
  readonly problem: string
}

export function* deadLetterCorrupt({ problem, ...row }: CorruptJob): Plan<void> {
  const dlqCode = 'STORE_CORRUPT'
  const failure = { code: dlqCode, message: problem }
  yield* finishJobs([{ ...FINISH_DEFAULTS, ...row, to: 'dlq', retentionMs: null, failure, dlqCode }])
}
