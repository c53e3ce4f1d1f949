/**
 * Where steps lie on a line of time, for the terminal and the page alike. Time in which no step ran is folded, so that a week of waiting does not squeeze
 * the work out of the picture. Pure: shares of the width, from 0 to 1.
 */
import type { StepKind, StepRecord } from '../definitions/step.ts'

/** How wide a time without work is drawn at most, as a share of all work. */
const IDLE_SHARE = 0.15

/** In place of a lease: a replay took the record over from its source. */
export const TAKEN_OVER = 0

export const isWait = (kind: StepKind): boolean => kind === 'sleep' || kind === 'signal'

type Timed = Pick<StepRecord, 'kind' | 'at' | 'durationMs' | 'leaseEpoch'>

export interface StepBar<Step> {
  readonly step: Step
  readonly ms: number
  /** null: it ran in another job. */
  readonly place: { readonly from: number; readonly width: number; readonly isFolded: boolean } | null
}

/** `nowMs`: where those end that are not over. */
export function stepWaterfall<Step extends Timed>(steps: readonly Step[], nowMs: number): readonly StepBar<Step>[] {
  const spans = steps.map((step) => {
    const { at, durationMs, leaseEpoch } = step
    const isOpen = durationMs === null
    const [start, end] = isOpen ? [at, Math.max(at, nowMs)] : [at - Math.max(0, durationMs), at]
    return { step, start, end, isHere: isOpen || leaseEpoch !== TAKEN_OVER, isWork: !isWait(step.kind) }
  })
  const { places, length } = fold(spans.filter(({ isHere }) => isHere))
  return spans.map(({ step, start, end, isHere }) => {
    const [from, to] = [places.get(start) ?? 0, places.get(end) ?? 0]
    const place = { from: from / length, width: (to - from) / length, isFolded: to - from < end - start }
    return { step, ms: end - start, place: isHere ? place : null }
  })
}

/** The place of each begin and end, in milliseconds of the folded line. */
function fold(spans: readonly { readonly start: number; readonly end: number; readonly isWork: boolean }[]) {
  const changes = new Map<number, number>()
  for (const { start, end, isWork } of spans) {
    changes.set(start, (changes.get(start) ?? 0) + Number(isWork))
    changes.set(end, (changes.get(end) ?? 0) - Number(isWork))
  }
  let working = 0
  const stretches = [...changes]
    .sort(([one], [other]) => one - other)
    .map(([at, change], index, all) => {
      working += change
      return { at, ms: (all[index + 1]?.[0] ?? at) - at, isWork: working > 0 }
    })
  const workMs = stretches.reduce((sum, { ms, isWork }) => sum + (isWork ? ms : 0), 0)
  const idleMs = Math.max(1, Math.round(workMs * IDLE_SHARE))
  const places = new Map<number, number>()
  let length = 0
  for (const { at, ms, isWork } of stretches) {
    places.set(at, length)
    length += isWork ? ms : Math.min(ms, idleMs)
  }
  return { places, length: Math.max(1, length) }
}

/** Counts the runs that stored something from 1; what was taken over has 0. */
export function withRuns<Step extends Timed>(steps: readonly Step[]): readonly (Step & { readonly run: number })[] {
  const runs = new Map([[TAKEN_OVER, 0]])
  return steps.map((step) => {
    const run = runs.get(step.leaseEpoch) ?? runs.size
    runs.set(step.leaseEpoch, run)
    return { ...step, run }
  })
}

/** How a record stands, in a word or two. */
export function outcomeWord({ kind, outcome }: Pick<StepRecord, 'kind' | 'outcome'>, hasJobEnded: boolean): string {
  if (outcome === 'failed') return 'failed'
  if (outcome === 'timed_out') return 'timed out'
  if (outcome === 'lost') return 'lost race'
  if (outcome === 'open' && hasJobEnded) return 'left open'
  const [open, done] = WORDS[kind] ?? ['running', 'done']
  return outcome === 'open' ? open : done
}

const WORDS: Readonly<Record<string, readonly [open: string, done: string]>> = {
  sleep: ['sleeping', 'slept'],
  signal: ['waiting', 'received'],
  transaction: ['running', 'committed'],
}
