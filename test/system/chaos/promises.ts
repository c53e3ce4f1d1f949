/**
 * Derives the expected state of each job in a graph from the ledger and the failure policies alone, and compares it
 * with the store. Each job's metadata holds its policy and its parents, as keys or ids.
 */
import type { JobRecord, JobState } from 'holdfast'
import type { ParentPolicy } from '#dist/src/core/job.js'

interface Kinship {
  readonly after: readonly string[]
  readonly onFailure: ParentPolicy
}

interface Report {
  readonly line: number
  readonly isBad: boolean
}

/** The ledger entries of one job: its first start, and the outcome of each run by epoch. */
interface JobEntries {
  readonly start: { readonly line: number; readonly epoch: number }
  readonly reports: Map<number, Report>
}

function readJobEntries(text: string): ReadonlyMap<string, JobEntries> {
  const reported = new Map<string, JobEntries>()
  text.split('\n').forEach((words, line) => {
    const [what = '', id = '', , third] = words.split(' ')
    const epoch = Number(third)
    if (what === 'start' && !reported.has(id)) reported.set(id, { start: { line, epoch }, reports: new Map() })
    if (what === 'end' || what === 'bad') reported.get(id)?.reports.set(epoch, { line, isBad: what === 'bad' })
  })
  return reported
}

const isBadEnd = (state: JobState): boolean => state === 'dlq' || state === 'cancelled'

export class Promises {
  readonly #jobs: readonly JobRecord[]
  readonly #told: ReadonlyMap<string, JobEntries>
  readonly #byName = new Map<string | null, JobRecord>()
  readonly #promised = new Map<string, JobState>()

  constructor(text: string, jobs: readonly JobRecord[]) {
    this.#jobs = jobs
    this.#told = readJobEntries(text)
    for (const job of jobs) this.#byName.set(job.id, job).set(job.idempotencyKey, job)
  }

  #parentsOf({ id, metadata }: JobRecord): readonly JobRecord[] {
    return (metadata as unknown as Kinship).after.map((name) => {
      const parent = this.#byName.get(name)
      if (parent === undefined) throw new Error(`${id} waits for ${name}, which is not there`)
      return parent
    })
  }

  /** If a job ran several times, only the run with the stored epoch counts. */
  #reportOf({ id, leaseEpoch }: JobRecord): Report | undefined {
    return leaseEpoch === null ? undefined : this.#told.get(id)?.reports.get(leaseEpoch)
  }

  /** Returns the expected state. `queued` means that the job should run but no handler has reported an outcome yet. */
  promisedTo(job: JobRecord): JobState {
    const known = this.#promised.get(job.id)
    if (known !== undefined) return known
    const { onFailure } = job.metadata as unknown as Kinship
    const parents = this.#parentsOf(job).map((parent) => this.promisedTo(parent))
    const isFailed = parents.some(isBadEnd)
    const report = this.#reportOf(job)
    let promised: JobState = report === undefined ? 'queued' : report.isBad ? 'dlq' : 'completed'
    if (isFailed && onFailure === 'cancel') promised = 'cancelled'
    else if (parents.includes('waiting') || (isFailed && onFailure === 'wait')) promised = 'waiting'
    this.#promised.set(job.id, promised)
    return promised
  }

  /** Lists the jobs that are not in their expected final state. They may still reach it. */
  unkept(): readonly string[] {
    return this.#jobs.flatMap((job) => {
      const promised = this.promisedTo(job)
      return job.state === promised && promised !== 'queued' ? [] : [`${job.id} is ${job.state}, promised ${promised}`]
    })
  }

  /** Lists permanent violations: runs that were forbidden or too early, and cancellations with the wrong reason. */
  broken(): readonly string[] {
    return this.#jobs.flatMap((job) => [...this.#badStart(job), ...this.#badReason(job)])
  }

  #badStart(job: JobRecord): readonly string[] {
    const start = this.#told.get(job.id)?.start
    if (start === undefined) return []
    const promised = this.promisedTo(job)
    if (promised === 'cancelled' || promised === 'waiting') return [`${job.id} ran, promised ${promised}`]
    return this.#parentsOf(job).flatMap((parent) => {
      // A cancelled parent has no run. An epoch is a store timestamp in µs.
      const hasReported = parent.state === 'cancelled' || (this.#reportOf(parent)?.line ?? start.line) < start.line
      const hasEnded = parent.finishedAt !== null && parent.finishedAt * 1_000 <= start.epoch
      return hasReported && hasEnded ? [] : [`${job.id} started before its parent ${parent.id} had ended`]
    })
  }

  #badReason(job: JobRecord): readonly string[] {
    if (job.state !== 'cancelled') return []
    const { code, message = '' } = job.lastFailure ?? {}
    const isNamed = this.#parentsOf(job).some(({ id, state }) => isBadEnd(state) && message.includes(id))
    return code === 'PARENT_FAILED' && isNamed ? [] : [`${job.id} was cancelled with ${code}: ${message}`]
  }
}
