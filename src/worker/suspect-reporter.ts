/**
 * Names the jobs that may be stuck in the worker's heartbeat, for the findings to judge. The store does not record when
 * a job last made progress, so only its worker can tell. Running jobs are sampled at each heartbeat.
 */

import type { JobActor } from '../actors/attempt/job-actor.ts'
import type { ServiceHost, WorkerService } from '../actors/worker-service.ts'
import type { Ack, ClaimedJob, Heartbeat } from '../backends/protocol/index.ts'
import { QUIET_MS, type QuietJob, REPORTED_MAX, typeKey } from '../core/suspect-jobs.ts'
import { RecentBackoffs } from './recent-backoffs.ts'
import { RepeatedRuns } from './repeated-runs.ts'

/** Fewer reports do not show that a handler reports regularly. */
const REGULAR_REPORTS = 5

/** The progress of a running job, as the heartbeats have seen it. Times are monotonic. */
interface Sample {
  readonly progressCount: number
  readonly changedAt: number
  readonly changes: number
  readonly longestGapMs: number
}

export class SuspectReporter implements WorkerService {
  readonly #samples = new WeakMap<JobActor, Sample>()
  readonly #repeated = new RepeatedRuns()
  readonly #backoffs = new RecentBackoffs()

  constructor(
    private readonly host: ServiceHost,
    private readonly waitsForLimit: (actor: JobActor) => boolean,
  ) {}

  onRequeued(actor: JobActor, ack: Ack): void {
    const now = this.host.env.clock.monotonic()
    this.#repeated.add(actor, ack, now)
    this.#backoffs.add(actor.job, ack, now)
  }

  onFinished(job: ClaimedJob): void {
    this.#repeated.forget(job)
  }

  heartbeatFields(): Pick<Heartbeat, 'suspects'> {
    const now = this.host.env.clock.monotonic()
    const [quiet, repeated] = [this.#quietJobs(now), this.#repeated.report(now).slice(0, REPORTED_MAX)]
    const inBackoff = this.#backoffs.report(now)
    if (quiet.length + repeated.length + inBackoff.length === 0) return {}
    return { suspects: { quiet, repeated, ...(inBackoff.length > 0 && { inBackoff }) } }
  }

  /** The quietest job of each type comes first, so that a numerous type cannot fill the list. */
  #quietJobs(now: number): readonly QuietJob[] {
    const quiet = this.host.dispatcher.leased
      .filter(({ mayRunForever }) => mayRunForever)
      .map((actor) => ({ job: actor.job, ...this.#sample(actor, now) }))
      .filter(({ changedAt }) => now - changedAt >= QUIET_MS)
      .sort((a, b) => a.changedAt - b.changedAt)
    const quietest = new Map(quiet.toReversed().map((each) => [typeKey(each.job), each]))
    return [...new Set([...quietest.values(), ...quiet])]
      .slice(0, REPORTED_MAX)
      .map(({ job: { id, type }, changedAt, changes, longestGapMs }) => ({
        ...{ id, type, quietMs: Math.round(now - changedAt) },
        ...(changes >= REGULAR_REPORTS && { paceMs: Math.round(longestGapMs) }),
      }))
  }

  #sample(actor: JobActor, now: number): Sample {
    const { progressCount } = actor
    let sample = this.#samples.get(actor) ?? { progressCount, changedAt: now, changes: 0, longestGapMs: 0 }
    if (progressCount !== sample.progressCount) {
      const longestGapMs = Math.max(sample.longestGapMs, now - sample.changedAt)
      sample = { progressCount, changedAt: now, changes: sample.changes + 1, longestGapMs }
    } else if (actor.isInTimedSteps || this.waitsForLimit(actor)) sample = { ...sample, changedAt: now }
    this.#samples.set(actor, sample)
    return sample
  }
}
