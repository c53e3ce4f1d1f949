/** Counts the records of one pass over the source, and reports its progress. */
import type { MoveKind } from '../../backends/protocol/index.ts'
import { type Page, sizeOf } from './pages.ts'
import type { Store } from './store.ts'

export interface MoveProgress {
  readonly stage: 'counting' | 'closing' | 'copying' | 'comparing'
  readonly kind: MoveKind
  readonly done: number
  /** Null if the number of records of this kind is unknown. */
  readonly total: number | null
}

export interface Totals {
  records: Partial<Record<MoveKind, { count: number; bytes: number }>>
  skippedJobs: number
}

export class Tally {
  totals: Totals = { records: {}, skippedJobs: 0 }

  constructor(
    private readonly source: Store,
    private readonly onProgress: (progress: MoveProgress) => void = () => {},
  ) {}

  /** Resets the totals, and returns the function that counts a page of the source. */
  async startStage(stage: MoveProgress['stage']): Promise<(page: Page) => void> {
    const earlier = this.totals.records
    const totals: Totals = { records: {}, skippedJobs: 0 }
    this.totals = totals
    const jobCount = (await this.source.client.stats()).total
    this.onProgress({ stage, kind: 'job', done: 0, total: jobCount })
    return ({ kind, records, skipped = 0 }) => {
      const { count = 0, bytes = 0 } = totals.records[kind] ?? {}
      if (records.length > 0) totals.records[kind] = { count: count + records.length, bytes: bytes + sizeOf(records) }
      totals.skippedJobs += skipped
      // Chunks come between the pages of jobs, and would make the bar jump.
      if (kind === 'chunk') return
      const done = count + records.length + (kind === 'job' ? totals.skippedJobs : 0)
      const total = kind === 'job' ? Math.max(done, jobCount) : (earlier[kind]?.count ?? null)
      if (done > 0) this.onProgress({ stage, kind, done, total })
    }
  }
}
