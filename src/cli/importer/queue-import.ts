/** The state that the steps of one queue's import share. */
import type { Holdfast } from '../../client/client.ts'
import type { ClientInternals } from '../../client/client-internals.ts'
import type { BullmqPackage } from './bullmq-package.ts'
import type { QueueFindings, QueueReport } from './import-report.ts'
import type { SourceQueue } from './source-queue.ts'
import type { JobIdOption } from './translate-job.ts'

export interface QueueImport {
  readonly bullmq: BullmqPackage
  readonly source: SourceQueue
  readonly store: Holdfast
  readonly internals: ClientInternals
  readonly report: QueueReport
  readonly findings: QueueFindings
  /** Null lets each job's `removeOnComplete` decide. */
  readonly jobIdAs: JobIdOption | null
  readonly timeZone: string
  readonly isDryRun: boolean
  /** Whether imported jobs are removed from BullMQ. */
  readonly removes: boolean
  /** Called with the number of entries after each page. */
  readonly onRead: (count: number) => void
}
