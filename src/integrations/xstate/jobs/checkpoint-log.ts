/** Tracks which checkpoints of a job an inspection has read, and derives the job's suspensions from their heads. */
import type { StoredCheckpoint, StoredJob } from '../../../backends/protocol/index.ts'
import type { AttemptRecord } from '../../../core/job.ts'
import { suspendedRuns } from '../../../observe/explain/step-status.ts'
import { headOf, isReceipts, type StepHead } from '../../../rules/steps/checkpoint.ts'

/** The store limits a job's attempts in a similar way. A workflow could otherwise flood the inspector. */
const SUSPENSIONS_MAX = 50

export interface LoggedHead {
  readonly step: StoredCheckpoint
  readonly head: StepHead
}

export class CheckpointLog {
  /** While a job runs, a checkpoint can arrive after one with a higher number. */
  completeUpTo = 0
  /** The numbers above `completeUpTo` that have been read. */
  readonly #numbers = new Set<number>()
  #records: readonly LoggedHead[] = []

  /** Returns the new checkpoints. Those of runs that began after `job` was read are left for a later call. */
  add({ state, leaseEpoch }: StoredJob, steps: readonly StoredCheckpoint[]): readonly LoggedHead[] {
    const added = steps
      .filter(({ number }) => number > this.completeUpTo && !this.#numbers.has(number))
      .map((step) => ({ step, head: headOf(step) }))
      .filter(({ head }) => head.leaseEpoch <= (leaseEpoch ?? 0))
    for (const { step } of added) this.#numbers.add(step.number)
    if (state !== 'running') {
      this.completeUpTo = Math.max(this.completeUpTo, ...this.#numbers)
      this.#numbers.clear()
    }
    while (this.#numbers.delete(this.completeUpTo + 1)) this.completeUpTo += 1
    const records = added.filter(({ head }) => !isReceipts(head))
    this.#records = [...this.#records, ...records]
    return records
  }

  /** The lease epochs of the latest runs that ended in a suspension. */
  suspensions(attempts: readonly AttemptRecord[]): readonly number[] {
    return suspendedRuns(this.#records, attempts)
      .slice(-SUSPENSIONS_MAX)
      .map(([epoch]) => epoch)
  }

  /** Only the open waits and the last checkpoint decide whether the current run or a later one has suspended. */
  compact(): void {
    const latest = new Map(this.#records.map((record) => [record.head.name, record]))
    this.#records = this.#records.filter(
      (record, index, all) =>
        index === all.length - 1 || (record.head.outcome === 'open' && latest.get(record.head.name) === record),
    )
  }
}
