// Formats figures and names for the table, plots and README, and checks figures against their targets.

const NAMES = {
  redis: 'Redis',
  postgres: 'PostgreSQL',
  sqlite: 'SQLite',
  bullmq: 'BullMQ',
  'bee-queue': 'Bee-Queue',
  'graphile-worker': 'Graphile Worker',
  dbos: 'DBOS',
  holdfast: 'Holdfast',
}

export const nameOf = (key) => NAMES[key] ?? key

/** Rounds to three significant digits, because a fourth is not reproducible. */
export function figure(value) {
  const rounded = Number(Number(value).toPrecision(Math.abs(value) < 1 ? 2 : 3))
  if (rounded >= 1e6) return `${rounded / 1e6} M`
  return rounded >= 1e3 ? `${rounded / 1e3} k` : String(rounded)
}

export function isBelowTarget({ target }, report) {
  const { ratio, rate, under, least = {} } = target
  if (report === undefined) return false
  if (under !== undefined && !(report.ours.median < under)) return true
  const further = Object.entries(least).map(([key, wanted]) => [wanted, report.ours.extra?.[key]])
  return [[ratio, report.ratio], [rate, report.ours.median], ...further].some(
    ([wanted, reached]) => wanted !== undefined && !(reached >= wanted),
  )
}
