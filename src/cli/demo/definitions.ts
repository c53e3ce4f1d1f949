/**
 * The demo's job definitions, inputs and outputs. All jobs of a run share one queue, named after the folder and the run
 * number. Every process therefore finds the same run, and the queue's counts are the run's counts.
 */
import { defineJob, type JobRecord, retry } from '../../index.ts'

/** A digest is idempotent, so its limits are high enough that killing the process never dead-letters it. */
const MANY_ATTEMPTS = 5_000
export const persistent = {
  retry: retry.exponential({ attempts: MANY_ATTEMPTS, base: '100ms', cap: '2s' }),
  maxCrashes: MANY_ATTEMPTS,
}

export interface ScanInput {
  readonly folder: string
  /**
   * `tracked`: the files that git tracks or, without git, everything except `dist`. `walk`: every file outside `.git`
   * and `node_modules`.
   */
  readonly mode: 'tracked' | 'walk'
  /** Absolute paths to skip: the files of the demo's own store. */
  readonly skip: readonly string[]
}

export interface ScanOutput {
  readonly files: number
  /** The number of distinct job IDs that the store returned, including the extra jobs. */
  readonly accepted: number
}

export interface FileInput {
  readonly folder: string
  /** Relative to the folder. */
  readonly path: string
  /** The path as bytes if it is not valid UTF-8, in which case `path` is only for display. Otherwise null. */
  readonly raw: Uint8Array | null
}

export interface FileDigest {
  readonly sha256: string
  readonly bytes: number
  readonly lines: number
  readonly words: number
  readonly gzipBytes: number
  readonly brotliBytes: number
}

export interface Sums extends Omit<FileDigest, 'sha256'> {
  readonly files: number
}

export interface LargeFile {
  readonly path: string
  readonly bytes: number
  readonly sha256: string
}

export interface ExtraJob extends Pick<JobRecord, 'id' | 'state' | 'attempts' | 'dlqCode'> {
  /** Time from creation to the last start. Null if the job never ran. */
  readonly waitedMs: number | null
}

/** The output of the report job. */
export interface RunReport {
  /** Regular files that the scan found. */
  readonly files: number
  /** Files digested. */
  readonly completed: number
  /** Jobs that took more than one attempt. */
  readonly retried: number
  /** Dead letters: the poison job, the late job and unreadable files. */
  readonly dlq: number
  /** Attempts that ended because a thread or a process died. */
  readonly crashes: number
  /** Processes that worked on the run, by their worker ids. */
  readonly workers: number
  /** `accepted` jobs were enqueued, and `found` of them are in the store. Any difference means lost jobs. */
  readonly accepted: number
  readonly found: number
  /** Time from the first file's start to the last file's finish, including time when no process was running. */
  readonly spanMs: number
  readonly totals: Sums
  /** Sorted by size. The smallest extensions are grouped under `other`. */
  readonly extensions: readonly (Sums & { readonly extension: string })[]
  readonly largest: readonly LargeFile[]
  readonly extras: Readonly<Record<string, ExtraJob>>
}

export const scanJob = defineJob<ScanInput, ScanOutput>('demo.scan', { ...persistent, label: ({ folder }) => folder })
export const fileJob = defineJob<FileInput, FileDigest>('demo.file', { ...persistent, label: ({ path }) => path })
export const reportJob = defineJob<null, RunReport>('demo.report', {
  ...persistent,
  label: () => 'Totals of all files',
})

/** Fails twice, then succeeds. It allows many attempts because killing the process also uses one. */
export const flakyJob = defineJob<{ readonly failures: number }, string>('demo.flaky', {
  retry: retry.fixed(50, '300ms'),
  maxCrashes: 50,
  label: ({ failures }) => `Fails ${failures} times, then succeeds`,
})
/** Crashes its thread on every attempt, and is dead-lettered after three crashes. */
export const poisonJob = defineJob<null>('demo.poison', {
  retry: retry.fixed(50, '100ms'),
  maxCrashes: 3,
  label: () => 'Crashes its thread',
})
/** Is enqueued with a deadline that has already passed. */
export const lateJob = defineJob<null>('demo.late', { label: () => 'Misses its deadline' })
export const delayedJob = defineJob<null, string>('demo.delayed', {
  ...persistent,
  label: () => 'Starts after a delay',
})

export const DELAY_MS = 2_000
export const EXTRA_TYPES = [flakyJob.type, poisonJob.type, lateJob.type, delayedJob.type] as const
/** The types that the scan enqueues. The scan and report jobs themselves are not counted. */
export const ACCEPTED_TYPES: readonly string[] = [fileJob.type, ...EXTRA_TYPES]
