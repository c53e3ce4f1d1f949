// Checks a finished stress case. The checker uses no code of Holdfast. It compares these records:
//
//   stored   by job number, the store's final record of each accepted job
//   numbers  the numbers of the accepted jobs, if they have gaps
//   strays   the ids of listed jobs that no enqueue returned, or that were listed twice
//   runs     each handler call that returned, with its lease epoch, its start and its end
//   acks     each completion that the store confirmed to a worker
//   takes    each grant of the named limit, which happened between `from` and `to`
//
// A job's final run is the one with the stored epoch. Only that run is known to have held its lease throughout.
import { PROGRESS_RULES } from './progress-checker.mjs'
import { keyOf, kindOf, limitsOf } from './workload.mjs'

const ofKind = (kind, records) => records.filter(({ number }) => kindOf(number) === kind)

function* lost({ numbers, stored, finalRuns }) {
  const hasRun = new Set(finalRuns.map(({ number }) => number))
  for (const number of numbers) {
    const job = stored[number]
    if (job?.state !== 'completed') yield `job ${number} is ${job?.state ?? 'missing'}`
    else if (!hasRun.has(number)) yield `job ${number} is completed, but its last attempt never returned`
  }
}

export function* repeats(records) {
  const seen = new Set()
  for (const { number } of records) {
    if (seen.has(number)) yield number
    seen.add(number)
  }
}

function* twice({ numbers, stored, strays, runs, finalRuns, acks }) {
  // A killed worker misses its last confirmations. Without the others, this rule would pass unchecked.
  if (acks.length < numbers.length / 2) yield `the workers recorded only ${acks.length} completions`
  for (const id of strays) yield `the store has an extra job ${id}`
  for (const number of repeats(acks)) yield `job ${number} was completed twice`
  for (const number of repeats(finalRuns)) yield `job ${number} ran twice under one lease`
  for (const { number, epoch } of acks)
    if (epoch !== stored[number]?.epoch) yield `job ${number} was completed under an outdated lease`
  for (const { number, epoch } of runs)
    if (epoch > stored[number]?.epoch) yield `job ${number} was claimed after its last stored attempt`
}

function* order({ runs, finalRuns }) {
  for (const kind of ['sequence', 'topic']) {
    const [lastOfKey, predecessors] = [new Map(), new Map()]
    for (const run of ofKind(kind, finalRuns).sort((one, other) => one.number - other.number)) {
      predecessors.set(run.number, lastOfKey.get(keyOf(run.number)))
      lastOfKey.set(keyOf(run.number), run)
    }
    for (const { number, from } of ofKind(kind, runs)) {
      const earlier = predecessors.get(number)
      if (from < earlier?.to) yield `${kind} job ${number} started before job ${earlier.number} had finished`
    }
  }
}

function* concurrency({ finalRuns, limits }) {
  let running = []
  for (const run of ofKind('capped', finalRuns).sort((one, other) => one.from - other.from)) {
    running = [...running.filter(({ to }) => to > run.from), run]
    const ofKey = running.filter(({ number }) => keyOf(number) === keyOf(run.number))
    if (running.length > limits.maxInFlight || ofKey.length > limits.maxPerKey)
      yield `job ${run.number} made ${running.length} running jobs, ${ofKey.length} of them with its key`
  }
}

/** A rate limits claims, and a handler can start any time later. This rule therefore needs the stored start times. */
function* rate({ stored, finalRuns, limits: { perSecond, burst } }) {
  const starts = ofKind('rated', finalRuns).map(({ number }) => stored[number].startedAt)
  // Times are counted in thousandths of a token, because fractions of a millisecond would be rounded.
  let refilledAt = 0
  for (const at of starts.sort((one, other) => one - other)) {
    refilledAt = Math.max(refilledAt, at * perSecond) + 1_000
    if (refilledAt - at * perSecond > burst * 1_000) yield `a job started at ${at} without a token`
  }
  for (const [index, at] of starts.entries())
    if (starts[index + perSecond] - at < 1_000) yield `more than ${perSecond} jobs started in the second after ${at}`
}

function* quota({ takes, limits }) {
  for (const { number, from } of takes) {
    const { length } = takes.filter((take) => take.from >= from && take.to < from + 1_000)
    if (length > limits.perSecond) yield `${length} units were granted in the second after job ${number} asked`
  }
}

/** Returns the violations of each broken rule. A rule is a generator of messages. */
export const applyRules = (rules, facts) =>
  rules
    .map((rule) => ({ rule: rule.name, violations: [...rule(facts)] }))
    .filter(({ violations }) => violations.length > 0)

export const describe = (broken) =>
  broken.map(({ rule, violations }) => `${rule} (${violations.length}): ${violations[0]}`).join('; ')

export function check(records) {
  const { stored, runs, numbers = [...stored.keys()], checksProgress } = records
  const finalRuns = runs.filter(({ number, epoch }) => epoch === stored[number]?.epoch)
  const facts = { ...records, numbers, finalRuns, limits: limitsOf(stored.length) }
  return applyRules([lost, twice, order, concurrency, rate, quota, ...(checksProgress ? PROGRESS_RULES : [])], facts)
}
