/**
 * Where the attempts of a job lie on a line of time. A wait is never wider than the longest run, so that an hour between two attempts does not
 * squeeze them out of the picture; the wait is marked as cut then, and its length is told in words. Pure: shares of the width, from 0 to 1.
 */
import type { AttemptRecord } from '../../../core/job.ts'

export interface Span {
  readonly from: number
  readonly width: number
  readonly ms: number
}

export interface WaterfallRow {
  /** null: it has not started. */
  readonly attempt: AttemptRecord | null
  readonly wait: Span & { readonly isCut: boolean }
  /** null: it has not started. */
  readonly run: (Span & { readonly isKnown: boolean }) | null
}

export interface Waterfall {
  readonly rows: readonly WaterfallRow[]
  readonly waitedMs: number
  readonly ranMs: number
}

export interface WaterfallOf {
  readonly attempts: readonly AttemptRecord[]
  readonly createdAt: number
  /** When the job ended; null: it has not. */
  readonly finishedAt: number | null
  readonly nowMs: number
  /** Waits as long as they were. */
  readonly isTrue: boolean
}

interface Measured {
  readonly attempt: AttemptRecord | null
  readonly waitMs: number
  readonly runMs: number | null
}

export function waterfallOf({ attempts, createdAt, finishedAt, nowMs, isTrue }: WaterfallOf): Waterfall {
  const measured: Measured[] = []
  let free = createdAt
  for (const attempt of attempts) {
    const runMs = runMsOf(attempt, nowMs)
    measured.push({ attempt, waitMs: Math.max(0, attempt.startedAt - free), runMs })
    free = attempt.startedAt + runMs
  }
  const isWaiting = finishedAt === null && attempts.at(-1)?.finishedAt !== null
  if (isWaiting) measured.push({ attempt: null, waitMs: Math.max(0, nowMs - free), runMs: null })
  return laidOut(measured, isTrue)
}

function runMsOf({ startedAt, finishedAt, durationMs }: AttemptRecord, nowMs: number): number {
  return Math.max(0, durationMs ?? (finishedAt ?? nowMs) - startedAt)
}

function laidOut(measured: readonly Measured[], isTrue: boolean): Waterfall {
  const longest = Math.max(1, ...measured.map(({ runMs }) => runMs ?? 0))
  const shownOf = (waitMs: number): number => (isTrue ? waitMs : Math.min(waitMs, longest))
  const all = measured.reduce((sum, { waitMs, runMs }) => sum + shownOf(waitMs) + (runMs ?? 0), 0)
  const share = (ms: number): number => (all === 0 ? 0 : ms / all)
  let at = 0
  const rows = measured.map(({ attempt, waitMs, runMs }) => {
    const shown = shownOf(waitMs)
    const wait = { from: share(at), width: share(shown), ms: waitMs, isCut: shown < waitMs }
    at += shown
    if (runMs === null || attempt === null) return { attempt, wait, run: null }
    const isKnown = attempt.durationMs !== null || attempt.finishedAt === null
    const run = { from: share(at), width: share(runMs), ms: runMs, isKnown }
    at += runMs
    return { attempt, wait, run }
  })
  const sumOf = (pick: (row: Measured) => number | null): number =>
    measured.reduce((sum, row) => sum + (pick(row) ?? 0), 0)
  return { rows, waitedMs: sumOf(({ waitMs }) => waitMs), ranMs: sumOf(({ runMs }) => runMs) }
}
