/** Imports BullMQ queues into a store. This is the entry point that `holdfast import bullmq` loads on demand. */
import type { Holdfast } from '../../client/client.ts'
import { clientInternals } from '../../client/client-internals.ts'
import { plainValues } from '../../client/codec/plain-value-guard.ts'
import { HoldfastError, invalidArgument, isHoldfastError } from '../../core/errors.ts'
import { toFailure } from '../../core/failure.ts'
import { withoutBraces } from '../../core/options/hash-tag.ts'
import { parseTimeZone } from '../../rules/schedules/cron.ts'
import { type BullmqPackage, loadBullmq } from './bullmq-package.ts'
import { importJobs } from './import-jobs.ts'
import { type Finding, QueueFindings, type QueueReport, SKIP_REASONS } from './import-report.ts'
import { importSchedules } from './import-schedules.ts'
import type { QueueImport } from './queue-import.ts'
import { SourceQueue, type SourceState } from './source-queue.ts'
import { connectSource, type FoundQueues, findQueues } from './source-server.ts'
import { type JobIdOption, toQueueName } from './translate-job.ts'

export interface ImportOptions {
  /** The URL of BullMQ's Redis. */
  readonly from: string
  /** The folder from which the `bullmq` package is resolved. */
  readonly folder: string
  readonly prefix: string
  /** Undefined selects all queues. */
  readonly queues: readonly string[] | undefined
  readonly timeZone: string
  /** Null lets each job's `removeOnComplete` decide. */
  readonly jobIdAs: JobIdOption | null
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

interface Source extends FoundQueues {
  readonly bullmq: BullmqPackage
}

/** The first four states are in the order in which BullMQ runs their jobs. The last two are only reported. */
const STATES: readonly SourceState[] = ['paused', 'wait', 'prioritized', 'delayed', 'active', 'waiting-children']

export async function importBullmq(options: ImportOptions): Promise<ImportResult> {
  parseTimeZone(options.timeZone, '--time-zone')
  const bullmq = await loadBullmq(options.folder)
  const nodes = await connectSource(options.from, bullmq)
  try {
    const found = await findQueues(nodes, options.prefix, options.queues)
    // All checks run before the first write, so that a rejected import leaves both systems unchanged.
    requireDistinctQueues(found.names)
    return await options.withStore((store) =>
      importQueues({ bullmq, ...found }, store, options).catch((cause: unknown) => {
        if (isHoldfastError(cause)) throw cause
        const message = `the import from BullMQ stopped: ${toFailure(cause).message}. It is safe to run it again`
        throw new HoldfastError('STORE_UNAVAILABLE', message, { cause })
      }),
    )
  } finally {
    for (const node of nodes) node.disconnect()
  }
}

async function importQueues(
  { bullmq, nodeOf, names, ambiguousNames, bullNames }: Source,
  store: Holdfast,
  options: ImportOptions,
): Promise<ImportResult> {
  const { prefix, timeZone, jobIdAs, isDryRun } = options
  if (!isDryRun) requireDurableStore(store)
  await requireOrdinaryQueues(store, names)
  const guard = plainValues(store)
  for (const name of names) await guard.checkQueue(toQueueName(name))
  const states: readonly SourceState[] = options.includesFailed ? [...STATES, 'failed'] : STATES
  let total = 0
  let done = 0
  for (const name of names) total += await new SourceQueue(nodeOf(name), prefix, name).count(states)
  const shared = { bullmq, store, internals: clientInternals(store), timeZone, jobIdAs, isDryRun }
  const queues: QueueReport[] = []
  const allFindings: Finding[] = []
  for (const name of names) {
    const counts = { imported: 0, deadLetters: 0, alreadyImported: 0, skipped: 0, removed: 0 }
    const report: QueueReport = { source: name, queue: toQueueName(name), ...counts, schedules: [] }
    const findings = new QueueFindings(report)
    const source = new SourceQueue(nodeOf(name), prefix, name)
    const onRead = (count: number): void => {
      done += count
      options.onProgress({ done, total: Math.max(done, total), note: name })
    }
    const context = { ...shared, source, report, findings, onRead, removes: options.isMove && !isDryRun }
    await importSettings(context, options)
    const dueRunIds = await importSchedules(context)
    for (const state of states) await importJobs(state, dueRunIds, context)
    queues.push(report)
    allFindings.push(...findings.list())
  }
  for (const queue of [...ambiguousNames, ...bullNames]) {
    const count = await new SourceQueue(nodeOf(queue), prefix, queue).count(states)
    const reason = bullNames.includes(queue) ? 'bull' : 'ambiguousQueue'
    if (count > 0) allFindings.push({ queue, reason, message: SKIP_REASONS[reason], name: null, count, ids: [] })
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
  const { paused, concurrency, max, duration } = await source.settings()
  if (report.queue !== withoutBraces(source.name)) findings.add('renamed', { detail: `the queue is ${report.queue}` })
  const rateFlag = max === undefined ? '' : ` --rate ${max}/${duration}ms`
  const limitFlags = rateFlag + (concurrency === undefined ? '' : ` --max-in-flight ${concurrency}`)
  if (limitFlags !== '') findings.add('queueLimits', { detail: `holdfast limit ${report.queue}${limitFlags}` })
  const { fair, maxPerKey, ratePerKey } = await store.policy(report.queue)
  if (fair || maxPerKey || ratePerKey) findings.add('concurrencyKey')
  if (paused === undefined && (await source.hasWorkers())) findings.add('liveWorkers')
  if (paused === undefined || options.ignoresPause) return
  await store.pause(report.queue)
  findings.add('paused')
}

/** Throws if two BullMQ queues would become one Holdfast queue. */
function requireDistinctQueues(names: readonly string[]): void {
  const sourceByQueue = new Map<string, string>()
  for (const name of names) {
    const queue = toQueueName(name)
    const other = sourceByQueue.get(queue)
    if (other !== undefined) {
      const problem = `the BullMQ queues '${other}' and '${name}' would both become the queue '${queue}'`
      const fix = 'Select only one of them with --queue. To merge them, import the other one afterwards'
      throw invalidArgument('--queue', `${problem}. ${fix}`)
    }
    sourceByQueue.set(queue, name)
  }
}

/** Throws if the store would lose the jobs, because it does not write them to disk. */
function requireDurableStore({ capabilities }: Holdfast): void {
  if (capabilities.durableJobs) return
  const fix =
    'Use a SQLite file, PostgreSQL, or Redis with appendonly yes and no eviction. For a report, pass --dry-run'
  throw invalidArgument('--url', `the store is not durable, so the imported jobs could be lost. ${fix}`)
}

/** Throws if a target queue is a topic. A topic needs an ordering key, and BullMQ jobs have none. */
async function requireOrdinaryQueues(store: Holdfast, names: readonly string[]): Promise<void> {
  const topics = new Set((await store.topics()).map(({ topic }) => topic))
  const name = names.find((each) => topics.has(toQueueName(each)))
  if (name === undefined) return
  const problem = `cannot import the BullMQ queue '${name}', because '${toQueueName(name)}' is a topic in Holdfast`
  throw invalidArgument('--queue', `${problem}. Select the other queues with --queue, and let BullMQ finish this one`)
}
