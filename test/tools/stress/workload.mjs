// The jobs of a stress case. A job's input is its number, which decides its kind and its key.
import { queueOf } from './progress-workload.mjs'

/** Each of these kinds has 1 % of a round. Its jobs come in a burst, so that their limits are reached. */
export const KINDS = ['sequence', 'topic', 'capped', 'rated', 'quota', 'retried']
export const BURST = 20
const ROUND = BURST * 100
/** These kinds cost far more CPU time than plain jobs. After this many jobs, only every third round has them. */
const DENSE_JOBS = 100_000

export function kindOf(number) {
  const hasAllKinds = number < DENSE_JOBS || Math.floor(number / ROUND) % 3 === 0
  return (hasAllKinds && KINDS[Math.floor((number % ROUND) / BURST)]) || 'plain'
}

/** The number of the job with this index among the jobs of its kind in a round. */
export const numberOf = (kind, round, index) =>
  round * ROUND + (kind === 'plain' ? KINDS.length : KINDS.indexOf(kind)) * BURST + index

/** A burst has four keys, which later bursts use again. */
export const keyOf = (number) => `key-${(Math.floor(number / ROUND) % 4) * 4 + (Math.floor(number / 5) % 4)}`

/** The rates grow with the case, so that they do not decide its duration. One burst exceeds the least of them. */
export const limitsOf = (jobs) => ({ maxInFlight: 6, maxPerKey: 2, burst: 5, perSecond: Math.max(18, jobs / 5_000) })

/** Redis archives only beyond 32 MB of values, and no empty job. A case that awaits the archive has 50 MB of results. */
export const resultOf = (number, jobs) => String(number).padEnd(50_000_000 / jobs, '.')

export const CONNECT_OPTIONS = {
  topics: { topic: { partitions: 8 } },
  // Retention must delete these jobs during a case, and no job of the backlog.
  retention: { queues: { [queueOf('plain')]: { completed: '1s' } } },
}

/** Returns a job definition for each kind. */
export function defineJobs({ defineJob, retry }) {
  const options = {
    plain: { queue: 'plain' },
    retried: { queue: 'plain' },
    quota: { queue: 'quota' },
    sequence: { queue: 'sequence', sequence: keyOf },
    topic: { topic: 'topic', key: keyOf },
    capped: { queue: 'capped', concurrencyKey: keyOf },
    rated: { queue: 'rated' },
  }
  // No number of kills may dead-letter a job.
  const common = { retry: retry.fixed(100, 100), maxCrashes: 100 }
  return Object.fromEntries(
    Object.entries(options).map(([kind, own]) => [kind, defineJob(kind, { ...common, ...own })]),
  )
}
