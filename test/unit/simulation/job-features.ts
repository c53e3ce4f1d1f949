/**
 * Adds batches, unique keys, `hf.update`, `Snooze` and `RateLimited` to some jobs of a simulation, and checks their
 * rules. Like limits and topics, they use a separate random stream.
 */
import type { ClaimedJob, MessageType, Reply, Request } from '#dist/src/backends/protocol/index.js'
import type { BatchJob } from '#dist/src/index.js'
import { SeededRandom } from '../../support/simulation/random.ts'
import { collect, type Violation } from './checkers.ts'
import { SimulatedStore } from './faulty-backend.ts'
import { epochOf, type FactOf, type Run } from './history.ts'
import { endedBy, replay } from './ledger.ts'
import { concurrencyKeyOf } from './limits.ts'

/** The error that the first run of a job throws: `Snooze` for the scope `job`, and otherwise `RateLimited`. */
export interface Postponement {
  readonly scope: 'job' | 'key' | 'queue'
  readonly ms: number
}

export interface JobFeatures {
  readonly isBatched: boolean
  readonly uniqueKey: string | null
  readonly postponement: Postponement | null
  /** An `hf.update` that changes the input and the delay, `afterMs` after the enqueue has returned. */
  readonly update: { readonly afterMs: number; readonly delayMs: number } | null
}

export interface SimulatedFeatures {
  readonly batch: { readonly size: number; readonly maxWait: number; readonly byKey: boolean } | null
  /** In the order of the scenario's jobs. */
  readonly jobs: readonly JobFeatures[]
}

const STREAM = 2 ** 35
const WAIT_MAX_MS = 500

export function planFeatures(seed: number, jobCount: number): SimulatedFeatures {
  const random = new SeededRandom(seed + STREAM)
  const [hasBatches, hasUnique, hasPostponements, hasUpdates] = Array.from({ length: 4 }, () => random.chance(0.25))
  const ms = (): number => random.integer(1, WAIT_MAX_MS)
  const batch = { size: random.pick([2, 3, 8]), maxWait: random.pick([0, ms()]), byKey: random.chance(0.3) }
  const planJob = (): JobFeatures => ({
    isBatched: hasBatches === true && random.chance(0.8),
    uniqueKey: hasUnique && random.chance(0.4) ? `u${random.integer(0, 1)}` : null,
    postponement:
      hasPostponements && random.chance(0.3)
        ? { scope: random.pick(['job', 'key', 'queue'] as const), ms: ms() }
        : null,
    update: hasUpdates && random.chance(0.5) ? { afterMs: random.pick([0, ms()]), delayMs: ms() } : null,
  })
  return { batch: hasBatches ? batch : null, jobs: Array.from({ length: jobCount }, planJob) }
}

/** The most time that these features add to a run, if no two waits overlap. A batch may fill before each attempt. */
export function addedWaitMs({ jobs }: SimulatedFeatures, maxAttempts: number, pollMs: number): number {
  const waits = jobs.map(
    ({ isBatched, postponement, update }) =>
      (isBatched ? maxAttempts : 0) + (postponement === null ? 0 : 1) + (update === null ? 0 : 2),
  )
  return waits.reduce((sum, count) => sum + count * (WAIT_MAX_MS + pollMs), 0)
}

export const BATCH_TYPE = 'batch-task'

type ClaimLabel = { readonly leaseEpoch: number; readonly maxAttempts: number }

/** A job in a batch does not expose its claim, so this store describes the claim in the job's metadata. */
export class ClaimLabellingStore extends SimulatedStore {
  override execute<T extends MessageType>(
    type: T,
    request: Request<T>,
    from: { origin: string; copy: number },
  ): Reply<T> {
    const reply = super.execute(type, request, from)
    if (type !== 'job.ackAndClaim') return reply
    const labelled = (job: ClaimedJob): ClaimedJob => {
      const metadata: ClaimLabel = { leaseEpoch: epochOf(job.token), maxAttempts: job.maxAttempts }
      return job.type === BATCH_TYPE ? { ...job, metadata } : job
    }
    const { claimResults } = reply as Reply<'job.ackAndClaim'>
    return { ...reply, claimResults: claimResults.map((result) => ({ ...result, jobs: result.jobs.map(labelled) })) }
  }
}

export const claimOf = ({ metadata }: BatchJob): ClaimLabel => metadata as ClaimLabel

/** Returns the rule that a batch breaks, or null. */
export function batchProblem(
  jobs: readonly BatchJob[],
  { size, byKey }: NonNullable<SimulatedFeatures['batch']>,
): string | null {
  const differIn = (field: (job: BatchJob) => unknown): boolean => new Set(jobs.map(field)).size > 1
  if (jobs.length === 0 || jobs.length > size) return `a batch of ${jobs.length} jobs, with a size of ${size}`
  if (differIn(({ id }) => id.split('/')[0])) return 'a batch from several queues'
  if (differIn(({ attempt }) => attempt)) return 'a batch with different attempt numbers'
  if (byKey && differIn(({ concurrencyKey }) => concurrencyKey)) return 'a batch with different keys'
  const hasLastRetry = jobs.some((job) => job.attempt > 1 && job.attempt === claimOf(job).maxAttempts)
  return hasLastRetry && jobs.length > 1 ? 'the last retry of a job did not run alone' : null
}

/** An enqueue with a unique key creates a job exactly when no unfinished job has that key, or it is being cancelled. */
export function checkUnique(run: Run): Violation[] {
  return collect('unique', (report) => {
    const owners = new Map<string, string>()
    replay(run.facts, (fact, before) => {
      const isLeaving = endedBy(fact) !== null || (fact.kind === 'cancel' && fact.outcome === 'requested')
      if (isLeaving) for (const [key, owner] of owners) if (owner === fact.job) owners.delete(key)
      // A resent enqueue finds its own job, whether or not that job still has the key.
      if (fact.kind !== 'enqueue' || fact.uniqueKey === undefined || before.phase !== 'absent') return
      const key = `${fact.queue} ${fact.uniqueKey}`
      const expected = owners.get(key) ?? fact.job
      if (fact.result !== expected) report(fact.at, fact.job, `${key} resolved to ${fact.result}, not to ${expected}`)
      owners.set(key, expected)
    })
  })
}

/** A handler receives the input of the last update before its claim, and no job is updated after it has run. */
export function checkUpdates(run: Run): Violation[] {
  return collect('update', (report) => {
    const payloads = new Map<string, string>()
    for (const fact of run.facts) if (fact.kind === 'edit') payloads.set(fact.job, fact.payload)
    for (const { kind, job, payload, at } of run.effects)
      if (kind === 'start' && payloads.has(job) && payloads.get(job) !== payload)
        report(at, job, `ran with ${payload}, although an update stored ${payloads.get(job)}`)
  })
}

/**
 * A run that throws `Snooze` or `RateLimited` uses no attempt. It is released with its delay, or after a pause was
 * stored. `postponementOf` returns null for a job whose run may have been aborted before its error counted.
 */
export function checkPostponements(
  run: Run,
  postponementOf: (ref: string | null) => Postponement | null,
  topic: string | undefined,
): Violation[] {
  const postponedRuns = new Set(
    run.effects.flatMap(({ result, job, epoch }) => (result === 'postponed' ? [`${job} ${epoch}`] : [])),
  )
  return collect('postponement', (report) => {
    const enqueues = new Map<string, FactOf<'enqueue'>>()
    const pauses: FactOf<'policy'>[] = []
    for (const fact of run.facts) {
      if (fact.kind === 'enqueue') enqueues.set(fact.job, fact)
      if (fact.kind === 'policy') pauses.push(fact)
      if (fact.kind !== 'settle' || fact.via !== 'turn' || fact.ackResult !== 'applied' || fact.how === 'cancel')
        continue
      const { ref = null, queue } = enqueues.get(fact.job) ?? {}
      const postponement = postponementOf(ref)
      if (postponement === null || !postponedRuns.has(`${fact.job} ${epochOf(fact.token)}`)) continue
      const { scope, ms } = postponement
      const key = scope === 'key' && queue !== topic ? (concurrencyKeyOf(ref) ?? undefined) : undefined
      const isPaused =
        scope !== 'job' &&
        pauses.some((each) => each.queue === queue && each.key === key && (each.pause?.forMs ?? 0) >= ms)
      if (fact.how !== 'release' || !(isPaused || fact.delayMs === ms))
        report(fact.at, fact.job, `${fact.how} with a delay of ${fact.delayMs} ms after a ${scope} wait of ${ms} ms`)
    }
  })
}
