/** Imports BullMQ queues into a store. This is the entry point that `holdfast import bullmq` loads on demand. */
import type { Redis } from 'ioredis'
import type { Holdfast } from '../client/client.ts'
import { clientInternals } from '../client/client-internals.ts'
import { HoldfastError, isHoldfastError } from '../core/errors.ts'
import { toFailure } from '../core/failure.ts'
import { parseTimeZone } from '../schedules/cron.ts'
import { type BullmqPackage, loadBullmq } from './bullmq-package.ts'
import { requireDistinctQueues, requireDurableStore, requireOrdinaryQueues } from './check-target.ts'
import { importJobs } from './import-jobs.ts'
import { type Finding, QueueFindings, type QueueReport, SKIP_REASONS } from './import-report.ts'
import { importSchedules } from './import-schedules.ts'
import type { QueueImport } from './queue-import.ts'
import { SourceQueue, type SourceState } from './source-queue.ts'
import { connectSource, findQueues } from './source-server.ts'
import { toQueueName } from './translate-job.ts'

export interface ImportOptions {
  /** The URL of BullMQ's Redis. */
  readonly from: string
  /** The folder from which the `bullmq` package is resolved. */
  readonly folder: string
  readonly prefix: string
  /** Undefined selects all queues. */
  readonly queues: readonly string[] | undefined
  readonly timeZone: string
  readonly includesFailed: boolean
  readonly ignoresPause: boolean
  readonly isMove: boolean
  readonly isDryRun: boolean
  /** Opens the store, runs `work` and closes the store. It is called only after the source has been checked. */
  readonly withStore: (work: (store: Holdfast) => Promise<ImportResult>) => Promise<ImportResult>
  readonly onProgress: (progress: { readonly done: number; readonly total: number; readonly note: string }) => void
}

export interface ImportResult {
  readonly bullmqVersion: string
  readonly queues: readonly QueueReport[]
  readonly skipped: readonly Finding[]
  readonly warnings: readonly Finding[]
}

interface Source {
  readonly bullmq: BullmqPackage
  readonly redis: Redis
  readonly names: readonly string[]
}

/** The first four states are in the order in which BullMQ runs their jobs. The last two are only reported. */
const STATES: readonly SourceState[] = ['paused', 'wait', 'prioritized', 'delayed', 'active', 'waiting-children']

export async function importBullmq(options: ImportOptions): Promise<ImportResult> {
  parseTimeZone(options.timeZone, '--time-zone')
  const bullmq = await loadBullmq(options.folder)
  const redis = await connectSource(options.from, bullmq)
  try {
    const names = await findQueues(redis, options.prefix, options.queues)
    requireDistinctQueues(names)
    return await options.withStore((store) =>
      importQueues({ bullmq, redis, names }, store, options).catch((cause: unknown) => {
        if (isHoldfastError(cause)) throw cause
        const message = `the import from BullMQ stopped: ${toFailure(cause).message}. It is safe to run it again`
        throw new HoldfastError('STORE_UNAVAILABLE', message, { cause })
      }),
    )
  } finally {
    redis.disconnect()
  }
}

async function importQueues(
  { bullmq, redis, names }: Source,
  store: Holdfast,
  options: ImportOptions,
): Promise<ImportResult> {
  const { prefix, timeZone, isDryRun } = options
  if (!isDryRun) requireDurableStore(store)
  await requireOrdinaryQueues(store, names)
  const states: readonly SourceState[] = options.includesFailed ? [...STATES, 'failed'] : STATES
  let total = 0
  let done = 0
  for (const name of names)
    for (const state of states) total += await SourceQueue.count(redis, `${prefix}:${name}:`, state)
  const scheduleStarts = new Map((await store.schedules({ next: 0 })).map(({ id, startAt }) => [id, startAt]))
  const shared = { bullmq, store, internals: clientInternals(store), scheduleStarts, timeZone, isDryRun }
  const queues: QueueReport[] = []
  const allFindings: Finding[] = []
  for (const name of names) {
    const counts = { imported: 0, deadLetters: 0, alreadyImported: 0, skipped: 0, removed: 0 }
    const report: QueueReport = { source: name, queue: toQueueName(name), ...counts, schedules: [] }
    const findings = new QueueFindings(report)
    const source = new SourceQueue(redis, bullmq, prefix, name)
    const onRead = (count: number): void => {
      done += count
      options.onProgress({ done, total: Math.max(done, total), note: name })
    }
    const context = { ...shared, source, report, findings, onRead, removes: options.isMove && !isDryRun }
    await importSettings(context, options)
    const excludedIds = await importSchedules(context)
    for (const state of states) await importJobs(state, excludedIds, context)
    await source.close()
    queues.push(report)
    allFindings.push(...findings.list())
  }
  return {
    bullmqVersion: bullmq.version,
    queues,
    skipped: allFindings.filter(({ reason }) => reason in SKIP_REASONS),
    warnings: allFindings.filter(({ reason }) => !(reason in SKIP_REASONS)),
  }
}

/** Runs before the first job is stored, so that no job of a paused queue can start. */
async function importSettings({ source, store, report, findings }: QueueImport, options: ImportOptions): Promise<void> {
  const { paused, concurrency, max } = await source.settings()
  if (report.queue !== source.name) findings.add('renamed', { detail: `the queue is ${report.queue}` })
  if (concurrency !== undefined || max !== undefined) findings.add('queueLimits')
  if (paused === undefined && (await source.hasWorkers())) findings.add('liveWorkers')
  if (paused === undefined || options.ignoresPause) return
  await store.pause(report.queue)
  findings.add('paused')
}
