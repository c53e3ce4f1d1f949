/**
 * Imports the jobs of one BullMQ state, one page at a time. A page is stored before it is removed from BullMQ and before
 * the next page is read, so an interrupted import has stored a prefix of the jobs and the next import continues in order.
 */
import { prepareJob, toTarget } from '../../client/jobs/enqueue.ts'
import { isHoldfastError } from '../../core/errors.ts'
import { toFailure } from '../../core/failure.ts'
import { LIMITS } from '../../core/options/config.ts'
import { chunksOf } from '../../core/values/chunks.ts'
import type { BullJob, BullJobOptions } from './bullmq-package.ts'
import type { QueueImport } from './queue-import.ts'
import { dueTime, isList, isTooLarge, type JobSummary, type SourceEntry, type SourceState } from './source-queue.ts'
import { type PreparedJob, storeJobs } from './store-jobs.ts'
import { identify, toText, translateTemplate } from './translate-job.ts'

/** The most job text that one call reads. */
const CHUNK_BYTES = 4 * 1024 * 1024

/** `dueRunIds` lists the pending jobs of repeatable jobs that are imported as ordinary jobs. */
export async function importJobs(
  state: SourceState,
  dueRunIds: ReadonlySet<string>,
  context: QueueImport,
): Promise<void> {
  const { source } = context
  // The cursor is the last entry that is still in BullMQ, because a removed entry cannot be found again.
  let cursor: SourceEntry | null = null
  for (let page = await source.page(state, cursor); page.length > 0; page = await source.page(state, cursor)) {
    const summaries = await source.summaries(page.map(({ id }) => id))
    // Any other pending job must stay, because BullMQ creates the following run only when that job starts.
    const candidates = summaries.filter(
      (job) => (job.pendingOf === null || dueRunIds.has(job.id)) && isImportable(job, state, context),
    )
    const scores = new Map(page.map(({ id, position }) => [id, position]))
    const goneIds = new Set<string>()
    for (const chunk of chunksOf(candidates, bytesOf, { size: CHUNK_BYTES }))
      for (const id of await importChunk(chunk, state, scores, context)) goneIds.add(id)
    let goneCount = 0
    for (const { id, position } of page) {
      if (goneIds.has(id)) goneCount += 1
      else cursor = { id, position: isList(state) ? String(Number(position) - goneCount) : position }
    }
    context.onRead(page.length)
  }
}

const bytesOf = ({ dataBytes, optionBytes, errorBytes }: JobSummary): number => dataBytes + optionBytes + errorBytes

function isImportable(job: JobSummary, state: SourceState, { findings, internals }: QueueImport): boolean {
  const limit = internals.definition.payloadBytesMax
  if (job.name === null && job.dataBytes === 0) return false
  if (state === 'active') findings.add('active', job)
  else if (state === 'waiting-children' || job.isInFlow) findings.add('flow', job)
  else if (isTooLarge(job, limit)) findings.add('tooLarge', { ...job, detail: `${limit} bytes` })
  else return true
  return false
}

/** Returns the ids that are no longer in this state in BullMQ. */
async function importChunk(
  chunk: readonly JobSummary[],
  state: SourceState,
  scores: ReadonlyMap<string, string>,
  context: QueueImport,
): Promise<readonly string[]> {
  const { source, report, findings } = context
  const jobs = await source.jobs(
    state,
    chunk.map(({ id }) => id),
  )
  const prepared = jobs.flatMap((job) => prepare(job, state, scores.get(job.id) as string, context))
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

/** Returns no job if it cannot be imported. */
function prepare(job: BullJob, state: SourceState, score: string, context: QueueImport): readonly PreparedJob[] {
  const { source, report, findings, internals } = context
  const { id, name, timestamp, attemptsMade } = job
  const isFailed = state === 'failed'
  try {
    const opts = (JSON.parse(job.opts) ?? {}) as BullJobOptions
    // A replay copies the retry policy of a dead letter, so a failed job keeps all its attempts.
    const template = { ...job, opts, attemptsMade: isFailed ? 0 : attemptsMade }
    const { type, options } = translateTemplate(template, report.queue, findings)
    // A failed job is stored first and dead-lettered by a second call. The delay keeps it from running in between.
    const timing = isFailed ? { delay: LIMITS.durationMs } : {}
    const origin = { queue: source.name, id: toText(id, LIMITS.idempotencyKeyChars), timestamp, attemptsMade }
    const metadata = { bullmq: isFailed ? { ...origin, failed: true } : origin }
    const { key, ulid } = identify(template, source.base, context.jobIdAs)
    const allOptions = { ...options, ...timing, ...key, metadata }
    const prepared = prepareJob(toTarget(type), JSON.parse(job.data), allOptions, internals.definition)
    // The option runAt would give an overdue job the time of its write, which can be after the next job's due time.
    const runAt = state === 'delayed' ? Math.max(dueTime(score), internals.definition.now()) : null
    const definition = { ...prepared, runAt, ...(ulid !== null && { id: `${report.queue}/${ulid}` }) }
    const error = { message: job.failedReason || 'the job failed in BullMQ', stack: job.stack || undefined }
    const failure = isFailed ? { ...toFailure(error), code: 'IMPORTED_FAILURE' } : null
    return [{ job, definition, hasDerivedId: ulid !== null, failure }]
  } catch (error) {
    if (error instanceof SyntaxError) findings.add('unreadable', job)
    else if (isHoldfastError(error)) findings.add('invalid', { id, name, detail: error.message })
    else throw error
    return []
  }
}
