/**
 * An in-memory history of the number of ready jobs per queue. Stores do not record it, so it covers only the time that
 * this process has sampled.
 */
import type { Chart } from '../../api.ts'
import type { Steps } from './series-sum.ts'

/** Ready jobs by queue. Infinity means that the count was capped. */
export type Ready = ReadonlyMap<string, number>

const RESOLUTIONS = [
  { everyMs: 60_000, keep: 360 },
  { everyMs: 600_000, keep: 1_008 },
] as const
const LINES = 6
/** The cap on counts for which a store has to scan jobs. */
export const COUNT_MAX = 10_000
/** Growth is measured over this window, once the samples span at least `GROWTH_MIN_MS`. */
const GROWTH_MS = 120_000
const GROWTH_MIN_MS = 10_000

interface Sample {
  readonly at: number
  readonly ready: Ready
}

export class ReadyHistory {
  readonly #steps = new Map(RESOLUTIONS.map(({ everyMs }) => [everyMs as number, new Map<number, Ready>()]))
  #recent: readonly Sample[] = []

  add(at: number, ready: Ready): void {
    this.#recent = [...this.#recent.filter((sample) => at - sample.at <= GROWTH_MS && sample.at < at), { at, ready }]
    for (const { everyMs, keep } of RESOLUTIONS) {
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

  /** Returns the change in ready jobs per second, or null if there are too few samples. */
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

  /** Charts the queues with the highest peak in the time range. */
  chart({ from, everyMs, count }: Steps, isShown: (queue: string) => boolean): Chart {
    const steps = this.#steps.get(everyMs)
    const samples = Array.from({ length: count }, (_, index) => steps?.get(from + index * everyMs) ?? null)
    const peaks = new Map<string, number>()
    for (const ready of samples)
      for (const [queue, depth] of ready ?? []) peaks.set(queue, Math.max(depth, peaks.get(queue) ?? 0))
    const names = [...peaks]
      .filter(([queue]) => isShown(queue))
      .sort(byCount)
      .slice(0, LINES)
    const lines = names.map(([name]) => ({
      name,
      values: samples.map((ready) => (ready === null ? null : (ready.get(name) ?? 0))),
    }))
    return { from, everyMs, lines }
  }
}

const byCount = ([, one]: readonly [string, number], [, other]: readonly [string, number]): number => other - one
