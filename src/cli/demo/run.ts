/**
 * Finds the unfinished demo run for a folder, or starts a new one. A run lives entirely in the store, as a scan job, a
 * queue and a final report job. Two processes that start at the same time join the same run, because they enqueue the
 * scan with the same queue and idempotency key.
 */
import { createHash } from 'node:crypto'
import type { Holdfast, JobId, JobPage, JobRecord } from '../../index.ts'
import { reportJob, type ScanInput, scanJob } from './definitions.ts'

/** Retention of finished jobs. A run is only resumed while its jobs are retained, because they must be counted. */
export const RETENTION_DAYS = 30
const RESUME_MS_MAX = 7 * 86_400_000

export interface Run {
  readonly number: number
  readonly queue: string
  readonly scanId: JobId
  /** True if the run already existed. */
  readonly isResumed: boolean
}

export async function findOrStartRun(store: Holdfast, input: ScanInput): Promise<Run> {
  const latest = await findLatest(store, input)
  if (latest !== null && !(await isFinished(store, latest.scan))) {
    return { number: latest.number, queue: latest.scan.queue, scanId: latest.scan.id, isResumed: true }
  }
  const number = (latest?.number ?? 0) + 1
  const queue = queueName(input, number)
  const handle = await store.enqueue(scanJob, input, {
    queue,
    idempotencyKey: 'scan',
    metadata: { folder: input.folder, mode: input.mode, run: number },
    // The scan runs first, because it enqueues all other jobs.
    priority: 10,
  })
  return { number, queue, scanId: handle.id, isResumed: handle.deduplicated }
}

function queueName({ folder, mode }: ScanInput, number: number): string {
  const folderHash = createHash('sha256').update(`${mode}:${folder}`).digest('hex').slice(0, 10)
  return `demo-${folderHash}-${number}`
}

async function findLatest(
  store: Holdfast,
  input: ScanInput,
): Promise<{ readonly scan: JobRecord; readonly number: number } | null> {
  let cursor: string | null = null
  do {
    const page: JobPage = await store.list({ type: scanJob.type, limit: 500, cursor })
    for (const scan of page.jobs) {
      const { metadata } = scan
      const number = metadata?.run
      if (metadata?.folder === input.folder && metadata.mode === input.mode && typeof number === 'number') {
        return { scan, number }
      }
    }
    cursor = page.cursor
  } while (cursor !== null)
  return null
}

/** A run is over when its report job has finished, its scan has failed permanently, or it is too old to resume. */
async function isFinished(store: Holdfast, scan: JobRecord): Promise<boolean> {
  if (scan.state === 'dlq' || scan.state === 'cancelled' || Date.now() - scan.createdAt > RESUME_MS_MAX) return true
  const { jobs } = await store.list({
    queue: scan.queue,
    type: reportJob.type,
    state: ['completed', 'cancelled', 'dlq'],
  })
  return jobs.length > 0
}
