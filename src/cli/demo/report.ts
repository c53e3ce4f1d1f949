/**
 * Builds the report of a run from the store. It pages through the queue, reads outputs in small batches and keeps only
 * totals, so memory use does not grow with the number of files.
 */
import { posix } from 'node:path'
import type { Holdfast, JobPage, JobRecord } from '../../index.ts'
import {
  ACCEPTED_TYPES,
  type ExtraJob,
  type FileDigest,
  type FileInput,
  fileJob,
  type LargeFile,
  type RunReport,
  type ScanOutput,
  type Sums,
  scanJob,
} from './definitions.ts'

const PAGE_JOBS = 500
/** How many outputs are read concurrently. */
const CONCURRENT_READS = 64
const LARGEST_FILES = 5
const EXTENSIONS_SHOWN = 12
const EXTENSION_CHARS_MAX = 12

const ZERO_SUMS: Sums = { files: 0, bytes: 0, lines: 0, words: 0, gzipBytes: 0, brotliBytes: 0 }

const addSums = (sums: Sums, more: Sums): Sums => ({
  files: sums.files + more.files,
  bytes: sums.bytes + more.bytes,
  lines: sums.lines + more.lines,
  words: sums.words + more.words,
  gzipBytes: sums.gzipBytes + more.gzipBytes,
  brotliBytes: sums.brotliBytes + more.brotliBytes,
})

/** Accumulates the totals of a run. */
class Tally {
  completed = 0
  retried = 0
  dlq = 0
  found = 0
  crashes = 0
  readonly workers = new Set<string>()
  startedAt = Number.POSITIVE_INFINITY
  finishedAt = 0
  totals = ZERO_SUMS
  scan: ScanOutput | null = null
  largest: LargeFile[] = []
  readonly extensions = new Map<string, Sums>()
  readonly extras: Record<string, ExtraJob> = {}

  record(job: JobRecord): void {
    if (!ACCEPTED_TYPES.includes(job.type)) return
    this.found += 1
    if (job.attempts > 1) this.retried += 1
    if (job.workerId !== null) this.workers.add(job.workerId)
    if (job.state === 'dlq') this.dlq += 1
    if (job.type === fileJob.type) {
      if (job.startedAt !== null) this.startedAt = Math.min(this.startedAt, job.startedAt)
      this.finishedAt = Math.max(this.finishedAt, job.finishedAt ?? 0)
    } else this.extras[shortTypeName(job.type)] = toExtra(job)
  }

  file({ path }: FileInput, digest: FileDigest): void {
    const { sha256, ...counts } = digest
    const sums: Sums = { files: 1, ...counts }
    const extension = extensionOf(path)
    this.completed += 1
    this.totals = addSums(this.totals, sums)
    this.extensions.set(extension, addSums(this.extensions.get(extension) ?? ZERO_SUMS, sums))
    this.largest = [...this.largest, { path, bytes: digest.bytes, sha256 }]
      .sort((a, b) => b.bytes - a.bytes)
      .slice(0, LARGEST_FILES)
  }

  report(): RunReport {
    const { completed, retried, dlq, crashes, workers, found, totals, largest, extras, scan } = this
    return {
      files: scan?.files ?? completed,
      completed,
      retried,
      dlq,
      crashes,
      workers: workers.size,
      accepted: scan?.accepted ?? 0,
      found,
      spanMs: Math.max(0, this.finishedAt - Math.min(this.startedAt, this.finishedAt)),
      totals,
      extensions: topExtensions(this.extensions),
      largest,
      extras,
    }
  }
}

const shortTypeName = (type: string): string => type.slice(type.indexOf('.') + 1)

const toExtra = ({ id, state, attempts, dlqCode, startedAt, createdAt }: JobRecord): ExtraJob => ({
  id,
  state,
  attempts,
  dlqCode,
  waitedMs: startedAt === null ? null : startedAt - createdAt,
})

function extensionOf(path: string): string {
  const extension = posix.extname(path).toLowerCase()
  return extension === '' || extension.length > EXTENSION_CHARS_MAX ? '(none)' : extension
}

function topExtensions(sumsByExtension: ReadonlyMap<string, Sums>): RunReport['extensions'] {
  const sorted = [...sumsByExtension]
    .map(([extension, sums]) => ({ extension, ...sums }))
    .sort((a, b) => b.bytes - a.bytes)
  if (sorted.length <= EXTENSIONS_SHOWN) return sorted
  const otherSums = sorted.slice(EXTENSIONS_SHOWN).reduce<Sums>(addSums, ZERO_SUMS)
  return [...sorted.slice(0, EXTENSIONS_SHOWN), { ...otherSums, extension: 'other' }]
}

/** Reads the whole queue once. `signal` stops it between pages. */
export async function makeReport(store: Holdfast, queue: string, signal: AbortSignal): Promise<RunReport> {
  const tally = new Tally()
  let cursor: string | null = null
  do {
    signal.throwIfAborted()
    const page: JobPage = await store.list({ queue, limit: PAGE_JOBS, cursor })
    for (const job of page.jobs) tally.record(job)
    for (let from = 0; from < page.jobs.length; from += CONCURRENT_READS) {
      await Promise.all(page.jobs.slice(from, from + CONCURRENT_READS).map((job) => readJob(store, job, tally)))
    }
    cursor = page.cursor
  } while (cursor !== null)
  return tally.report()
}

async function readJob(store: Holdfast, job: JobRecord, tally: Tally): Promise<void> {
  if (job.attempts > 1) {
    const history = await store.attempts(job.id)
    tally.crashes += history.filter(({ outcome }) => outcome === 'crashed').length
  }
  if (job.state !== 'completed') return
  if (job.type !== fileJob.type && job.type !== scanJob.type) return
  const detail = await store.get(job.id)
  if (detail === null || !detail.hasOutput) return
  // The demo's own handlers wrote these values, so their shapes are known.
  if (job.type === fileJob.type) tally.file(detail.input as FileInput, detail.output as FileDigest)
  else tally.scan = detail.output as ScanOutput
}
