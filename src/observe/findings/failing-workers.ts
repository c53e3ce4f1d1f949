/** Reports a worker or a release that fails far more often than its peers. It needs only the workers' heartbeats. */
import { groupBy } from '../../core/values/chunks.ts'
import {
  attemptsIn,
  failureRate,
  OUTCOMES_WINDOW_MS,
  type OutcomeCounts,
  sumOutcomes,
} from '../../core/worker-outcomes.ts'
import type { ListedWorker } from '../../worker/worker-list.ts'
import { formatDuration, formatNumber, listNames } from '../explain/wording.ts'
import { type Finding, finding } from './finding.ts'
import { type Comparison, PeerComparison, typeKey } from './peer-comparison.ts'

/** A lower failure rate needs no attention, even if the peers never fail. */
const RATE_MIN = 0.1
const PEER_FACTOR = 3
/** With this many further failures, chance does not single out one of a thousand equal workers. */
const CHANCE_MARGIN = 8
const NAMES_SHOWN = 3

const failsOften = (counts: OutcomeCounts): boolean => failureRate(counts) >= RATE_MIN
const isSuspect = ({ outcomes = [] }: ListedWorker): boolean => outcomes.some(failsOften)

export function failingWorkers(workers: readonly ListedWorker[], nowMs: number): readonly Finding[] {
  const live = workers.filter(({ isAlive }) => isAlive)
  if (!live.some(isSuspect)) return []
  const peers = new PeerComparison(live, nowMs)
  return [...groupBy(live, ({ release }) => release)].flatMap(([release, members]) => {
    const types = release === undefined || members.length === live.length ? [] : worseTypes(peers.compare(members))
    if (failOnMostWorkers(types, members)) return toFinding('release_failing', `Release ${release}`, types)
    return members
      .filter(isSuspect)
      .flatMap((worker) => toFinding('worker_failing', worker.id, worseTypes(peers.compare([worker]))))
  })
}

/**
 * Reports a worker that leaves a job type to the others. It soon has too few attempts for a comparison, and a rejected
 * input is no attempt. The text omits the error, which is redacted for each viewer.
 */
export function skippingWorker(
  { id, isAlive, problems = [] }: ListedWorker,
  isVisible: (type: string) => boolean,
): readonly Finding[] {
  const problem = problems.find(({ kind, type = '' }) => kind === 'type_skipped' && isVisible(type))
  if (problem?.type === undefined || !isAlive) return []
  return [{ ...finding('worker_failing', 'warn', problem.text), subject: id, type: problem.type }]
}

/** Judges each type alone, so that busy types cannot hide a broken one, and then together, so that rare types add up. */
function worseTypes(types: readonly Comparison[]): readonly Comparison[] {
  const worse = types.filter((each) => isFarWorse([each]))
  return worse.length === 0 && isFarWorse(types) ? types : worse
}

/** Uses Mantel-Haenszel weights: a job type counts only as far as both sides have run it. */
function isFarWorse(types: readonly Comparison[]): boolean {
  const excess = types.reduce((sum, each) => {
    const weight = (attemptsIn(each) * each.peerAttempts) / (attemptsIn(each) + each.peerAttempts)
    return sum + weight * (failureRate(each) - PEER_FACTOR * each.expectedRate)
  }, 0)
  return excess >= CHANCE_MARGIN && failsOften(sumOutcomes(types))
}

/** One broken worker must not put the blame on its release. */
function failOnMostWorkers(types: readonly Comparison[], members: readonly ListedWorker[]): boolean {
  if (types.length === 0) return false
  const expected = new Map(types.map((each) => [typeKey(each), each.expectedRate]))
  const reports = members
    .map(({ outcomes = [] }) => outcomes.filter((each) => expected.has(typeKey(each))))
    .filter(({ length }) => length > 0)
  const failing = reports.filter((outcomes) =>
    outcomes.some((each) => failsOften(each) && failureRate(each) > PEER_FACTOR * (expected.get(typeKey(each)) ?? 0)),
  )
  return failing.length > reports.length / 2
}

function toFinding(kind: Finding['kind'], subject: string, types: readonly Comparison[]): readonly Finding[] {
  const worstFirst = types.toSorted((a, b) => b.failed - a.failed)
  const [worst] = worstFirst
  if (worst === undefined) return []
  const total = (pick: (each: Comparison) => number): string =>
    formatNumber(types.reduce((sum, each) => sum + pick(each), 0))
  const names = listNames([...new Set(worstFirst.map(({ type }) => type))], ', ', NAMES_SHOWN)
  const own = `${total(({ failed }) => failed)} of ${total(attemptsIn)} attempts of ${names}`
  const peers = `${total(({ peerFailures }) => peerFailures)} of ${total(({ peerAttempts }) => peerAttempts)}`
  const text = `${own} failed in the last ${formatDuration(OUTCOMES_WINDOW_MS)}, compared with ${peers} on other workers`
  const queue = types.every((each) => each.queue === worst.queue) ? worst.queue : undefined
  return [{ ...finding(kind, 'warn', text, queue), subject, type: worst.type }]
}
