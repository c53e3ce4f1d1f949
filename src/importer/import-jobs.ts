/**
 * Imports the jobs of one BullMQ state, one page at a time. A page is stored before it is removed from BullMQ and before
 * the next page is read, so an interrupted import has stored a prefix of the jobs and the next import continues in order.
 */
import { prepareJob, toTarget } from '../client/jobs/enqueue.ts'
import { isHoldfastError } from '../core/errors.ts'
import { toFailure } from '../core/failure.ts'
import { LIMITS } from '../core/options/config.ts'
import { chunksOf } from '../core/values/chunks.ts'
import type { BullJob } from './bullmq-package.ts'
import type { QueueImport } from './queue-import.ts'
import { dueTime, isList, type JobSummary, type SourceEntry, type SourceState } from './source-queue.ts'
import { type PreparedJob, storeJobs } from './store-jobs.ts'
import { importKey, toText, translateTemplate } from './translate-job.ts'

/** The most job data that is in memory at once. */
const CHUNK_BYTES = 4 * 1024 * 1024

export async function importJobs(
  state: SourceState,
  excludedIds: ReadonlySet<string>,
  context: QueueImport,
): Promise<void> {
  const { source } = context
  // The cursor is the last entry that is still in BullMQ, because a removed entry cannot be found again.
  let cursor: SourceEntry | null = null
  for (let page = await source.page(state, cursor); page.length > 0; page = await source.page(state, cursor)) {
    const summaries = await source.summaries(page)
    const candidates = summaries.filter((job) => !excludedIds.has(job.id) && isImportable(job, state, context))
    const goneIds = new Set<string>()
    for (const chunk of chunksOf(candidates, ({ dataBytes }) => dataBytes, { size: CHUNK_BYTES }))
      for (const id of await importChunk(chunk, state, context)) goneIds.add(id)
    let goneCount = 0
    for (const { id, position } of page) {
      if (goneIds.has(id)) goneCount += 1
      else cursor = { id, position: isList(state) ? String(Number(position) - goneCount) : position }
    }
    context.onRead(page.length)
  }
}

function isImportable(job: JobSummary, state: SourceState, { findings, internals }: QueueImport): boolean {
  const limit = internals.definition.payloadBytesMax
  if (job.name === null && job.dataBytes === 0) return false
  if (state === 'active') findings.add('active', job)
  else if (state === 'waiting-children' || job.hasChildren) findings.add('flow', job)
  else if (job.dataBytes > limit) findings.add('tooLarge', { ...job, detail: `${limit} bytes` })
  else return true
  return false
}

/** Returns the ids that are no longer in this state in BullMQ. */
async function importChunk(
  chunk: readonly JobSummary[],
  state: SourceState,
  context: QueueImport,
): Promise<readonly string[]> {
  const { source, report, findings } = context
  const prepared = (await Promise.all(chunk.map((summary) => readJob(summary, context)))).flatMap((job, index) =>
    job === undefined ? [] : prepare(job, state, (chunk[index] as JobSummary).position, context),
  )
  if (context.isDryRun) {
    report[state === 'failed' ? 'deadLetters' : 'imported'] += prepared.length
    return []
  }
  const stored = await storeJobs(prepared, context)
  if (!context.removes) return []
  const ids = stored.map(({ id }) => id)
  const takenIds = new Set(await source.removeJobs(state, ids))
  for (const job of stored) if (takenIds.has(job.id)) findings.add('takenByWorker', job)
  report.removed += ids.length - takenIds.size
  return ids
}

async function readJob(summary: JobSummary, { source, findings }: QueueImport): Promise<BullJob | undefined> {
  try {
    return await source.job(summary.id)
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error
    findings.add('unreadable', summary)
    return undefined
  }
}

/** Returns no job if it cannot be imported. */
function prepare(job: BullJob, state: SourceState, score: string, context: QueueImport): readonly PreparedJob[] {
  const { source, report, findings, internals } = context
  const { id, name, timestamp, attemptsMade } = job
  if (job.parentKey !== undefined) {
    findings.add('flow', job)
    return []
  }
  const isFailed = state === 'failed'
  try {
    // A replay copies the retry policy of a dead letter, so a failed job keeps all its attempts.
    const { type, options } = translateTemplate(isFailed ? { ...job, attemptsMade: 0 } : job, report.queue, findings)
    // A failed job is stored first and dead-lettered by a second call. The delay keeps it from running in between.
    const timing = isFailed ? { delay: LIMITS.durationMs } : {}
    const origin = { queue: source.name, id: toText(id, LIMITS.idempotencyKeyChars), timestamp, attemptsMade }
    const metadata = { bullmq: isFailed ? { ...origin, failed: true } : origin }
    const allOptions = { ...options, ...timing, ...importKey(job, source.base), metadata }
    const prepared = prepareJob(toTarget(type), job.data, allOptions, internals.definition)
    // The option runAt would give an overdue job the time of its write, which can be after the next job's due time.
    const runAt = state === 'delayed' ? Math.max(dueTime(score), internals.definition.now()) : null
    const definition = { ...prepared, runAt }
    const error = { message: job.failedReason || 'the job failed in BullMQ', stack: job.stacktrace?.at(-1) }
    return [{ job, definition, failure: isFailed ? { ...toFailure(error), code: 'IMPORTED_FAILURE' } : null }]
  } catch (error) {
    if (!isHoldfastError(error)) throw error
    findings.add('invalid', { id, name, detail: error.message })
    return []
  }
}
