/**
 * Lays out the attempts of a job on a timeline. Positions and widths are fractions from 0 to 1. By default a wait is
 * never wider than the longest run, so that a long backoff does not make the runs invisible. Such a wait is marked as
 * shortened.
 */
import type { AttemptRecord } from '../../../core/job.ts'

export interface Span {
  readonly from: number
  readonly width: number
  readonly ms: number
}

export interface WaterfallRow {
  /** Null for the next attempt, which has not started. */
  readonly attempt: AttemptRecord | null
  readonly wait: Span & { readonly isShortened: boolean }
  /** Null for the next attempt. Unless `isKnown`, the attempt reported no duration and `ms` is an upper bound. */
  readonly run: (Span & { readonly isKnown: boolean }) | null
}

export interface Waterfall {
  readonly rows: readonly WaterfallRow[]
  readonly waitedMs: number
  readonly ranMs: number
}

export interface WaterfallInput {
  readonly attempts: readonly AttemptRecord[]
  readonly createdAt: number
  /** When the job finished, or null if it has not. */
  readonly finishedAt: number | null
  readonly nowMs: number
  /** Draws waits in proportion to their real duration. */
  readonly isToScale: boolean
}

interface AttemptDurations {
  readonly attempt: AttemptRecord | null
  readonly waitMs: number
  readonly runMs: number | null
}

export function layOutAttempts({ attempts, createdAt, finishedAt, nowMs, isToScale }: WaterfallInput): Waterfall {
  const durations: AttemptDurations[] = []
  let previousEnd = createdAt
  for (const attempt of attempts) {
    const runMs = runDuration(attempt, nowMs)
    durations.push({ attempt, waitMs: Math.max(0, attempt.startedAt - previousEnd), runMs })
    previousEnd = attempt.startedAt + runMs
  }
  const isWaiting = finishedAt === null && attempts.at(-1)?.finishedAt !== null
  if (isWaiting) durations.push({ attempt: null, waitMs: Math.max(0, nowMs - previousEnd), runMs: null })
  return layOut(durations, isToScale)
}

function runDuration({ startedAt, finishedAt, durationMs }: AttemptRecord, nowMs: number): number {
  return Math.max(0, durationMs ?? (finishedAt ?? nowMs) - startedAt)
}

function layOut(durations: readonly AttemptDurations[], isToScale: boolean): Waterfall {
  const longestRunMs = Math.max(1, ...durations.map(({ runMs }) => runMs ?? 0))
  const displayedMs = (waitMs: number): number => (isToScale ? waitMs : Math.min(waitMs, longestRunMs))
  const totalMs = durations.reduce((sum, { waitMs, runMs }) => sum + displayedMs(waitMs) + (runMs ?? 0), 0)
  const fraction = (ms: number): number => (totalMs === 0 ? 0 : ms / totalMs)
  let offsetMs = 0
  const rows = durations.map(({ attempt, waitMs, runMs }) => {
    const drawnMs = displayedMs(waitMs)
    const wait = { from: fraction(offsetMs), width: fraction(drawnMs), ms: waitMs, isShortened: drawnMs < waitMs }
    offsetMs += drawnMs
    if (runMs === null || attempt === null) return { attempt, wait, run: null }
    const isKnown = attempt.durationMs !== null || attempt.finishedAt === null
    const run = { from: fraction(offsetMs), width: fraction(runMs), ms: runMs, isKnown }
    offsetMs += runMs
    return { attempt, wait, run }
  })
  const sumOf = (pick: (row: AttemptDurations) => number | null): number =>
    durations.reduce((sum, row) => sum + (pick(row) ?? 0), 0)
  return { rows, waitedMs: sumOf(({ waitMs }) => waitMs), ranMs: sumOf(({ runMs }) => runMs) }
}
