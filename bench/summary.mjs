// Summarises benchmark runs: the median of each side's figures, and the ratios between the sides.

export function summary(runs) {
  const sorted = [...runs].sort((a, b) => a - b)
  const middle = sorted.length / 2
  const median = sorted.length % 2 === 1 ? sorted[Math.floor(middle)] : (sorted[middle - 1] + sorted[middle]) / 2
  return { median, min: sorted[0], max: sorted.at(-1), runs }
}

function valuesOf(results, key) {
  return results.map(({ extra = {} }) => extra[key]).filter((value) => value !== undefined)
}

/** The median of each extra figure, and the details of each run. */
export function sideSummary(results) {
  const keys = Object.keys(results[0]?.extra ?? {})
  const extra = Object.fromEntries(keys.map((key) => [key, summary(valuesOf(results, key)).median]))
  const details = results.map(({ detail }) => detail).filter((detail) => detail !== undefined)
  return {
    ...summary(results.map(({ value }) => value)),
    ...(keys.length === 0 ? {} : { extra }),
    ...(details.length === 0 ? {} : { details }),
  }
}

/** A percentile of the values, or NaN if there are none. */
export function quantile(values, share) {
  const sorted = Float64Array.from(values).sort()
  return sorted.length === 0 ? Number.NaN : sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))]
}

/** The result of a run with many samples. */
export const distribution = (times) => ({ value: quantile(times, 0.5), extra: { p99: quantile(times, 0.99) } })

/** A ratio above 1 means that Holdfast is better. */
export const ratioOf = (ours, theirs, { higherIsBetter }) => (higherIsBetter ? ours / theirs : theirs / ours)

/** Returns the ratio for each extra figure that both sides report and that has `higherIsBetter` in `units`. */
export function extraRatios(ours, theirs, units) {
  const both = Object.entries(units).filter(([key, unit]) => 'higherIsBetter' in unit && key in ours && key in theirs)
  return Object.fromEntries(both.map(([key, unit]) => [key, ratioOf(ours[key], theirs[key], unit)]))
}

/** Student's t for a two-sided 95 % interval, from 1 degree of freedom. The last value also covers larger samples. */
const T_95 = [12.71, 4.3, 3.18, 2.78, 2.57, 2.45, 2.36, 2.31, 2.26, 2.23, 2.2, 2.18, 2.16, 2.14, 2.13]

/**
 * The geometric mean of the rounds' median ratios, and its 95 % confidence interval. The runs of a round share their
 * processes, so only the rounds are independent samples.
 */
export function ratioOfRounds(ratios, runsPerRound) {
  const logs = []
  for (let from = 0; from < ratios.length; from += runsPerRound) {
    logs.push(summary(ratios.slice(from, from + runsPerRound).map(Math.log)).median)
  }
  const mean = logs.reduce((sum, log) => sum + log, 0) / logs.length
  const variance = logs.reduce((sum, log) => sum + (log - mean) ** 2, 0) / (logs.length - 1)
  const margin = (T_95[logs.length - 2] ?? T_95.at(-1)) * Math.sqrt(variance / logs.length)
  return { ratio: Math.exp(mean), interval: [Math.exp(mean - margin), Math.exp(mean + margin)] }
}

export const intervalText = (interval) => interval.map((bound) => bound.toFixed(2)).join(' to ')
