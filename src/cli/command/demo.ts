/**
 * `holdfast demo [FOLDER]` hashes and measures every file in a folder, with one durable job per file. It also runs a
 * flaky job, a poison job, a job past its deadline and a delayed job. A killed run resumes at the next start, and
 * several processes can share one run.
 */
import { realpathSync, statSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { dirname, resolve } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { type Holdfast, isHoldfastError, type Stats } from '../../index.ts'
import { MODULE_URL } from '../../worker-file.ts'
import { type Command, type CommandContext, type ExitCode, openStore, storeUrl } from '../command.ts'
import { reportJob, type ScanInput } from '../demo/definitions.ts'
import { type DemoContext, demoHandlers } from '../demo/handlers.ts'
import { PIPELINE_QUEUE, pipelineHandlers, runPipeline } from '../demo/pipeline.ts'
import { showResult, toResult } from '../demo/result.ts'
import { findOrStartRun, RETENTION_DAYS, type Run } from '../demo/run.ts'
import { NO_PERSISTENCE_ADVICE } from '../doctor/store.ts'
import { nameFlag, textFlag, UsageError } from '../input/arguments.ts'
import { shellWord } from '../output/text.ts'
import { type CaughtSignals, withSignals } from '../signals.ts'

const DEFAULT_URL = 'sqlite:./holdfast-demo.db'
/** The lease is short so that a killed run resumes within two seconds of the next start. */
const LEASE = '2s'
const REAP = '500ms'
const POLL = '250ms'
const PROGRESS_POLL_MS = 150
/** Two slots per core, because a slot spends much of its time waiting for commits. On 2 cores, 4 was faster than 2 or 8. */
const SLOTS = Math.min(8, Math.max(4, 2 * availableParallelism()))
const STOP_DEADLINE = '2s'
const REPORT_TIMEOUT = '10m'
const PACKAGE_ROOT = fileURLToPath(new URL('../..', MODULE_URL))

export const demoCommand: Command = {
  name: 'demo',
  runsHandlers: true,
  usage: 'demo [FOLDER]',
  summary: 'hash the files in a folder as durable jobs; kill it and run it again to resume',
  words: [0, 1],
  async run(context) {
    // Some demo jobs fail on purpose, and their log lines would break up the progress bar.
    process.env.HOLDFAST_LOG ??= 'silent'
    const url = storeUrl(context, DEFAULT_URL)
    const input = toScanInput(context.words[0], url)
    const store = await openStore(context, url, { keepCompleted: `${RETENTION_DAYS}d` })
    if (store.capabilities.durability === 'none' && /^redis/.test(url)) context.warn(NO_PERSISTENCE_ADVICE)
    return withSignals((signals) =>
      runDemo({ context, store, input, url, signals }).finally(() => {
        context.bar.clear()
        return store.close()
      }),
    )
  },
}

function toScanInput(folderArgument: string | undefined, url: string): ScanInput {
  const skip = storeFiles(url)
  if (folderArgument === undefined) return { folder: realpathSync(PACKAGE_ROOT), mode: 'tracked', skip }
  try {
    const folder = realpathSync(resolve(folderArgument))
    if (statSync(folder).isDirectory()) return { folder, mode: 'walk', skip }
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException
    throw new UsageError(
      `${folderArgument}: ${code === 'ENOENT' ? 'no such folder' : `the folder cannot be read (${code})`}`,
    )
  }
  throw new UsageError(`${folderArgument}: expected a folder`)
}

/** The store's own files. The scan skips them because they change during the run. */
function storeFiles(url: string): readonly string[] {
  const path = /^sqlite:(?:\/\/)?([^?]*)/i.exec(url)?.[1] ?? ''
  if (path === '' || path === ':memory:') return []
  const file = resolve(path)
  let realFile = file
  try {
    realFile = resolve(realpathSync(dirname(file)), file.slice(dirname(file).length + 1))
  } catch {
    // The folder does not exist. Opening the store reports that.
  }
  return ['', '-wal', '-shm', '-journal'].map((suffix) => realFile + suffix)
}

interface Demo {
  readonly context: CommandContext
  readonly store: Holdfast
  readonly input: ScanInput
  readonly url: string
  readonly signals: CaughtSignals
}

async function runDemo(demo: Demo): Promise<ExitCode> {
  const { context, store, input, url } = demo
  const startedAt = performance.now()
  const run = await findOrStartRun(store, input)
  const initialStats = await store.stats(run.queue)
  const worker = await store.worker<DemoContext>({
    handlers: [...demoHandlers, ...pipelineHandlers],
    queues: [run.queue, PIPELINE_QUEUE],
    concurrency: SLOTS,
    context: { store },
    lease: LEASE,
    reap: REAP,
    poll: POLL,
  })
  const finalStats = await waitForRun(demo, run)
  if (finalStats === null) {
    context.bar.clear()
    await worker.stop({ deadline: STOP_DEADLINE })
    return showResumeHint(demo, await store.stats(run.queue))
  }
  const report = await awaitReport(store, run)
  const summaryId = await runPipeline(store, run, report)
  await worker.stop({ deadline: STOP_DEADLINE })
  context.bar.clear()
  const session = {
    run,
    url,
    folder: input.folder,
    elapsedMs: performance.now() - startedAt,
    doneBefore: finishedCount(initialStats),
  }
  const result = toResult({ session, report, summaryId, stats: await store.stats(run.queue) })
  const explanations = await Promise.all(
    ['flaky', 'poison'].map(async (name) => {
      const id = report.extras[name]?.id
      return id === undefined ? null : store.explain(id)
    }),
  )
  const details = { explanations, storeFlags: storeFlags(demo) }
  context.output.result(result, () => showResult(context.output, result, details))
  return result.lost === 0 ? 0 : 1
}

const finishedCount = ({ counts }: Stats): number => counts.completed + counts.cancelled + counts.dlq

/** Waits until every job of the run has finished. Returns null if a signal arrives first. */
async function waitForRun({ context, store, signals }: Demo, run: Run): Promise<Stats | null> {
  for (;;) {
    const stats = await store.stats(run.queue)
    const finished = finishedCount(stats)
    const { running, retry_wait: retrying, scheduled, dlq } = stats.counts
    const note = `${running} running, ${retrying} retrying, ${scheduled} scheduled, ${dlq} dead`
    context.bar.update({ done: finished, total: stats.total, note })
    if (finished === stats.total && stats.total > 0) return stats
    await Promise.race([pause(PROGRESS_POLL_MS), signals.first])
    if (signals.stop.aborted) return null
  }
}

/** The report is a job too. Any process can run it, and its completion ends the run for all of them. */
async function awaitReport(store: Holdfast, run: Run) {
  const scan = await store.get(run.scanId)
  if (scan !== null && scan.state !== 'completed') {
    throw new Error(`the folder could not be scanned: ${scan.lastFailure?.message ?? scan.state}`)
  }
  const handle = await store.enqueue(reportJob, null, { queue: run.queue, idempotencyKey: 'report' })
  try {
    return await handle.result({ timeout: REPORT_TIMEOUT })
  } catch (error) {
    if (isHoldfastError(error))
      throw new Error(`the report of the run could not be created: ${error.message}`, { cause: error })
    throw error
  }
}

/** The flags that another command needs to open the same store. A URL from the environment needs no flag. */
function storeFlags({ context: { flags, env }, url }: Demo): string {
  const isFromEnvironment = textFlag(flags, 'url') === undefined && (env.HOLDFAST_URL ?? '') !== ''
  const namespace = nameFlag(flags, 'namespace')
  return [
    isFromEnvironment ? '' : ` --url ${shellWord(url)}`,
    namespace === undefined ? '' : ` --namespace ${shellWord(namespace)}`,
  ].join('')
}

function showResumeHint(demo: Demo, stats: Stats): ExitCode {
  const { context } = demo
  const [folder] = context.words
  const resumeCommand = `npx holdfast demo${folder === undefined ? '' : ` ${shellWord(folder)}`}${storeFlags(demo)}`
  const state = { stopped: true, ended: finishedCount(stats), jobs: stats.total }
  context.output.result(state, () => {
    context.output.line(`Stopped: ${state.ended} of ${state.jobs} jobs have finished. No jobs are lost.`)
    context.output.line(`To resume: ${resumeCommand}`)
  })
  return 1
}
