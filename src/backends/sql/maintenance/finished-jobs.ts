/** Reads the times of a queue's finished jobs, and deletes the jobs that exceed a retention count. */

import { FINISHED_PAGE_SIZE, type FinishedPage, type Request } from '../../protocol/index.ts'
import { SET_BACK_MS } from '../../shared/cursor.ts'
import { RetentionByCount } from '../../shared/retention-by-count.ts'
import { type AtomicStep, type Plan, read, type Step, type StepResult } from '../plan.ts'
import { unlessLocked } from '../skip-locked.ts'

interface TimesRow {
  readonly seq: number
  readonly created_at: number
  readonly finished_at: number
  readonly keep_until: number | null
  readonly is_pinned: number
  readonly is_holding: number
  readonly now: number
}

export function* readFinished({ queue, state, after }: Request<'queue.finished'>): Plan<FinishedPage> {
  const query = { queue, state, after: after ?? Number.MIN_SAFE_INTEGER, limit: FINISHED_PAGE_SIZE }
  const rows = yield* read<TimesRow>('archive_times', [query])
  return {
    jobs: rows.map((row) => ({
      seq: row.seq,
      finishedAt: row.finished_at,
      expiresAt: row.is_holding === 1 ? 0 : row.keep_until,
      isPinned: row.is_pinned === 1 || row.is_holding === 1,
    })),
    next: rows[FINISHED_PAGE_SIZE - 1]?.seq ?? null,
    enqueuedUntil: rows.at(-1)?.created_at ?? 0,
    nowMs: rows[0]?.now ?? 0,
  }
}

export type Trim = RetentionByCount<Step | AtomicStep, StepResult>

export const createTrim = (): Trim =>
  new RetentionByCount<Step | AtomicStep, StepResult>({
    *boundary(rule) {
      return (yield* read<{ seq: number }>('archive_surplus', [{ ...rule }]))[0]?.seq ?? null
    },
    page: (rule, after) => readFinished({ ...rule, after }),
    *remove(rule, { after, last, cutoff }, limit, types) {
      const surplus = { after, last, cutoff_at: cutoff.at, cutoff_seq: cutoff.seq, set_back_ms: SET_BACK_MS }
      const query = { ...rule, ...surplus, limit, types: types === undefined ? null : JSON.stringify(types) }
      const plan = () => read<{ seq: number }>('archive_trim', [query])
      const deleted = (yield* unlessLocked('apply retention', plan, JSON.stringify(rule))) ?? []
      const lastDeleted = deleted.reduce((latest, { seq }) => Math.max(latest, seq), after)
      return { removed: deleted.length, after: deleted.length < limit ? null : lastDeleted }
    },
  })
