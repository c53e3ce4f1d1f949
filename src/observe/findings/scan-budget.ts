/** Decides how much of a backlog one check reads. An ordinary backlog is read whole, and a huge one in steps. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { PacedReader } from '../../actors/kernel/paced-reader.ts'
import type { QueueStats, Reply } from '../../backends/protocol/index.ts'
import { isTerminal, JOB_STATES } from '../../core/job.ts'

/** A `brief` or `continued` scan stops at a bound, and the client's next check resumes it. A `complete` one pauses. */
export type ScanMode = 'brief' | 'continued' | 'complete'

export const ORDINARY_JOBS = 50_000
/** The counts of a check may have stopped at this number. */
const EXACT_COUNT = 10_000
/** No later check resumes a brief scan, so a larger share would not complete it either. */
const COST_MAX_MS: Readonly<Record<ScanMode, number>> = { brief: 75, continued: 250, complete: Infinity }
/** The latency of a distant store costs no budget, but the caller waits for it. */
const DURATION_MAX_MS = 5_000
/**
 * A ping that waits behind the check's other reads overstates the latency, and the pages then seem to cost nothing. So
 * a scan also stops after about as many jobs as a fast store scans within that cost.
 */
const JOBS_PER_MS = 1_000
/** Returning a job costs the store about as much as scanning this many. */
const SCANS_PER_RETURNED_JOB = 20

const UNFINISHED = JOB_STATES.filter((state) => !isTerminal(state))
const unfinishedIn = (queues: readonly QueueStats[]): number =>
  queues.flatMap(({ counts }) => UNFINISHED.map((state) => counts[state])).reduce((sum, count) => sum + count, 0)

const answers = new WeakMap<readonly QueueStats[], Promise<boolean>>()

/** Recounts at most once for the same `queues`. */
export function isHugeBacklog(queues: readonly QueueStats[], backend: BackendActor): Promise<boolean> {
  const isHuge = answers.get(queues) ?? exceedsOrdinary(queues, backend)
  answers.set(queues, isHuge)
  // The dashboard retries a failed check with the same cached counts.
  isHuge.catch(() => answers.delete(queues))
  return isHuge
}

async function exceedsOrdinary(queues: readonly QueueStats[], backend: BackendActor): Promise<boolean> {
  const total = unfinishedIn(queues)
  const large = queues.filter((stats) => unfinishedIn([stats]) > EXACT_COUNT)
  if (total > ORDINARY_JOBS || large.length === 0) return total > ORDINARY_JOBS
  const recount = await backend.ask('queue.stats', { queues: large.map(({ queue }) => queue), atMost: ORDINARY_JOBS })
  return total - unfinishedIn(large) + unfinishedIn(recount.queues) > ORDINARY_JOBS
}

/** The share of one scan in one check. A check that repeats is charged to the client's read budget as a whole. */
export class ScanBudget {
  readonly #reader: PacedReader
  readonly #endsAt: number
  #jobsLeft: number
  #readMs = 0
  #roundTrips = 0
  #latencyMs: number | null = null

  constructor(
    private readonly backend: BackendActor,
    private readonly mode: ScanMode,
  ) {
    this.#reader = new PacedReader(backend)
    this.#endsAt = backend.clock.monotonic() + DURATION_MAX_MS
    this.#jobsLeft = COST_MAX_MS[mode] * JOBS_PER_MS
  }

  get isSpent(): boolean {
    if (this.mode === 'complete') return false
    return this.#isTooCostly || this.#jobsLeft <= 0 || this.backend.clock.monotonic() >= this.#endsAt
  }

  get #isTooCostly(): boolean {
    return this.#readMs - this.#roundTrips * (this.#latencyMs ?? 0) > COST_MAX_MS[this.mode]
  }

  countPage({ jobs, scannedCount = jobs.length }: Reply<'job.list'>): void {
    this.#jobsLeft -= scannedCount + jobs.length * SCANS_PER_RETURNED_JOB
  }

  async step<T>(read: () => Promise<T>, roundTrips: number): Promise<T> {
    if (this.mode === 'complete') return this.#reader.pace(read, roundTrips)
    const startedAt = this.backend.clock.monotonic()
    const result = await read()
    this.#readMs += this.backend.clock.monotonic() - startedAt
    this.#roundTrips += roundTrips
    if (this.#isTooCostly) this.#latencyMs ??= await this.#reader.budget.estimateLatencyMs()
    return result
  }
}
