/** Builds and prints the final result of the demo, as JSON or as text. */
import { type Explanation, JOB_STATES, type JobId, type Stats } from '../../index.ts'
import { showExplanation } from '../output/explanation.ts'
import type { Cell, Output } from '../output/output.ts'
import { maskStoreUrl, shorten, showBytes, showNumber, showSpan } from '../output/text.ts'
import type { RunReport, Sums } from './definitions.ts'
import type { Run } from './run.ts'

/** The scan and report jobs, which are also in the queue's counts. */
const CONTROL_JOBS = 2
const PATH_CHARS = 60

export interface Session {
  readonly run: Run
  readonly url: string
  readonly folder: string
  /** Run time of this process, on a monotonic clock. */
  readonly elapsedMs: number
  /** Jobs of the run that had already finished when this process started. */
  readonly doneBefore: number
}

/** Everything `holdfast demo --json` prints, documented in docs/reference/cli.md. */
export interface DemoResult extends Omit<RunReport, 'found' | 'spanMs'> {
  readonly url: string
  readonly folder: string
  readonly run: number
  readonly queue: string
  /** The job that has sub-jobs and live output. */
  readonly summaryId: JobId
  /** True if the run already existed, because another process was stopped or is still working on it. */
  readonly resumed: boolean
  readonly doneBefore: number
  readonly failed: number
  /** Accepted jobs that the store no longer has. Anything but 0 is a bug in Holdfast. */
  readonly lost: number
  readonly jobsPerSecond: number
  readonly durationMs: number
  readonly elapsedMs: number
}

interface ResultParts {
  readonly session: Session
  readonly report: RunReport
  readonly summaryId: JobId
  readonly stats: Stats
}

export function toResult({ session, report, summaryId, stats }: ResultParts): DemoResult {
  const { run, url, folder, elapsedMs, doneBefore } = session
  const { accepted, found, spanMs, files, completed, ...details } = report
  // Jobs are counted twice, by listing them and from the store's counters. The lower count is used.
  const countedJobs = JOB_STATES.reduce((sum, state) => sum + stats.counts[state], 0) - CONTROL_JOBS
  return {
    url: maskStoreUrl(url),
    folder,
    run: run.number,
    queue: run.queue,
    summaryId,
    resumed: run.isResumed,
    doneBefore,
    files,
    completed,
    failed: Math.max(0, files - completed),
    ...details,
    accepted,
    lost: Math.max(0, accepted - Math.min(found, countedJobs)),
    jobsPerSecond: Math.round((completed / Math.max(1, spanMs)) * 10_000) / 10,
    durationMs: spanMs,
    elapsedMs: Math.round(elapsedMs),
  }
}

interface ResultDetails {
  readonly explanations: readonly (Explanation | null)[]
  /** The flags that other commands need to open the same store. */
  readonly storeFlags: string
}

export function showResult(output: Output, result: DemoResult, { explanations, storeFlags }: ResultDetails): void {
  const { run, resumed, doneBefore, folder } = result
  const resumeNote = resumed ? `, resumed after ${showNumber(doneBefore)} finished jobs` : ''
  output.line({ text: `Run ${run} of ${folder}`, style: 'bold' }, resumeNote)
  output.line('')
  showSums(output, result)
  output.line('')
  output.table(
    ['LARGEST FILE', 'SIZE', 'SHA-256'],
    result.largest.map(({ path, bytes, sha256 }) => [
      shorten(path, PATH_CHARS),
      showBytes(bytes),
      `${sha256.slice(0, 16)}…`,
    ]),
  )
  output.line('')
  for (const explanation of explanations) {
    if (explanation === null) continue
    showExplanation(output, explanation)
    output.line('')
  }
  showSummary(output, result)
  // An in-memory store ends with this process, so there is nothing to open in the dashboard.
  if (result.url.includes('memory:')) return
  output.line(`Read the live output of a job with sub-jobs: npx holdfast watch ${result.summaryId}${storeFlags}`)
  output.line({ text: `See it in a browser: npx holdfast dashboard${storeFlags}`, style: 'bold' })
}

function showSums(output: Output, { extensions, totals }: DemoResult): void {
  const row = (name: string, sums: Sums): readonly Cell[] => [
    name,
    showNumber(sums.files),
    showBytes(sums.bytes),
    showNumber(sums.lines),
    showNumber(sums.words),
    showBytes(sums.gzipBytes),
    showBytes(sums.brotliBytes),
  ]
  output.table(
    ['FILES', 'COUNT', 'SIZE', 'LINES', 'WORDS', 'GZIP', 'BROTLI'],
    [...extensions.map((sums) => row(sums.extension, sums)), row('total', totals)],
  )
}

function showSummary(output: Output, result: DemoResult): void {
  const { completed, files, failed, retried, dlq, crashes, lost } = result
  const unread = failed === 0 ? '' : ` (${showNumber(failed)} could not be read)`
  output.line(
    { text: `${showNumber(completed)} of ${showNumber(files)} files digested`, style: 'green' },
    `${unread} in ${showSpan(result.durationMs)}, ${showNumber(result.jobsPerSecond)} jobs/s`,
  )
  output.line(
    `${showNumber(retried)} retried, ${showNumber(crashes)} crashes, ${showNumber(dlq)} dead letters, ${showNumber(lost)} lost`,
  )
}
