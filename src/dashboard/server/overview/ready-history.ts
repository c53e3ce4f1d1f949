/** How many jobs were ready in each queue, since this process has looked: stores do not keep that. */
import type { Chart } from '../../api.ts'
import type { Steps } from './series-sum.ts'

/** By queue; Infinity: nobody counted that far. */
export type Ready = ReadonlyMap<string, number>

const KINDS = [
  { everyMs: 60_000, keep: 360 },
  { everyMs: 600_000, keep: 1_008 },
] as const
const LINES = 6
/** Counts that a store has to make job by job end there. */
export const COUNT_MAX = 10_000
/** Growth is told over this time, and not before a part of it has passed. */
const GROWTH_MS = 120_000
const GROWTH_MIN_MS = 10_000

interface Sample {
  readonly at: number
  readonly ready: Ready
}

export class ReadyHistory {
  readonly #steps = new Map(KINDS.map(({ everyMs }) => [everyMs as number, new Map<number, Ready>()]))
  #recent: readonly Sample[] = []

  add(at: number, ready: Ready): void {
    this.#recent = [...this.#recent.filter((sample) => at - sample.at <= GROWTH_MS && sample.at < at), { at, ready }]
    for (const { everyMs, keep } of KINDS) {
      const steps = this.#steps.get(everyMs)
      const step = Math.floor(at / everyMs) * everyMs
      const before = steps?.get(step)
      const depths = [...ready].map(
        ([queue, depth]) =>
          [queue, Number.isFinite(depth) ? depth : Math.max(COUNT_MAX, before?.get(queue) ?? 0)] as const,
      )
      steps?.set(
        step,
        new Map(
          depths
            .filter(([, depth]) => depth > 0)
            .sort(byCount)
            .slice(0, 4 * LINES),
        ),
      )
      for (const old of steps?.keys() ?? []) if (old <= at - keep * everyMs) steps?.delete(old)
    }
  }

  /** Ready jobs that the queue gains a second; null: not known yet. */
  growth(queue: string): number | null {
    const known = this.#recent.flatMap(({ at, ready }) => {
      const count = ready.get(queue)
      return count === undefined || !Number.isFinite(count) ? [] : [{ at, count }]
    })
    const [first] = known
    const last = known.at(-1)
    if (first === undefined || last === undefined || last.at - first.at < GROWTH_MIN_MS) return null
    return ((last.count - first.count) * 1_000) / (last.at - first.at)
  }

  /** The queues that were deepest at any time, by their greatest depth. */
  chart({ from, everyMs, count }: Steps, isShown: (queue: string) => boolean): Chart {
    const steps = this.#steps.get(everyMs)
    const seen = Array.from({ length: count }, (_, index) => steps?.get(from + index * everyMs) ?? null)
    const greatest = new Map<string, number>()
    for (const ready of seen)
      for (const [queue, depth] of ready ?? []) greatest.set(queue, Math.max(depth, greatest.get(queue) ?? 0))
    const names = [...greatest]
      .filter(([queue]) => isShown(queue))
      .sort(byCount)
      .slice(0, LINES)
    const lines = names.map(([name]) => ({
      name,
      values: seen.map((ready) => (ready === null ? null : (ready.get(name) ?? 0))),
    }))
    return { from, everyMs, lines }
  }
}

const byCount = ([, one]: readonly [string, number], [, other]: readonly [string, number]): number => other - one
