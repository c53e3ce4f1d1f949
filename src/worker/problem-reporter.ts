/**
 * Gathers a worker's problems for its heartbeat. A service adds its own with `reportedProblems`. Any other reason for a
 * failing health check is sent as `unhealthy`.
 */

import type { AttemptEnvironment } from '../actors/attempt/attempt.ts'
import type { Admission } from '../actors/features/admission/admission.ts'
import type { MemberRecord } from '../actors/kernel/membership.ts'
import type { WorkerService } from '../actors/worker-service.ts'
import type { Heartbeat } from '../backends/protocol/index.ts'
import { DEFAULTS } from '../core/options/config.ts'
import { shortenProblem, type WorkerProblem } from '../core/worker-problem.ts'
import { limitBytes } from './usage-reporter.ts'
import { formatSeconds, type WorkerHealth } from './worker-health.ts'

const LIST_BYTES_MAX = 2_048
/** A load is slow after this time, or after twice the duration of the previous load if that is longer. */
const SLOW_LOAD_MS = 60_000
/** Twice the longest backoff. A worker retries only while a job waits, so an older failure may have been repaired. */
const FAILED_LOAD_MS = 60_000

interface ProblemSources {
  readonly env: AttemptEnvironment
  readonly services: readonly WorkerService[]
  readonly admission: () => Admission | null
  readonly health: () => WorkerHealth
}

export class ProblemReporter implements WorkerService {
  readonly #sources: ProblemSources
  readonly #firstSeenAt = new WeakMap<object, number>()
  #unhealthySince: number | null = null
  #hasProblems = false

  constructor(sources: ProblemSources) {
    this.#sources = sources
  }

  heartbeatFields(): Pick<Heartbeat, 'problems'> {
    const { env, services } = this.#sources
    const now = env.clock.monotonic()
    const all = [
      ...this.#loadProblems(now),
      ...services.flatMap(({ reportedProblems = [] }) => reportedProblems),
      ...env.unreadableJobs.reportedProblems,
      ...this.#storeProblems(),
      ...this.#healthProblems(now),
    ]
    this.#hasProblems = all.length > 0
    // One problem with many job types must not displace the other problems.
    const firstOfKind = all.filter((problem) => problem === all.find(({ kind }) => kind === problem.kind))
    const problems = [...new Set([...firstOfKind, ...all])].map(shortenProblem)
    return this.#hasProblems ? { problems: limitBytes(problems, LIST_BYTES_MAX) } : {}
  }

  memberFields(): Partial<MemberRecord> {
    return this.#hasProblems ? { hasProblems: true } : {}
  }

  *#loadProblems(now: number): Generator<WorkerProblem> {
    const { env, admission } = this.#sources
    const loads = admission()?.loads ?? []
    for (const failed of env.pool?.moduleFailures.latest ?? []) {
      const { type, failure: error } = failed
      const seenAt = this.#firstSeenAt.get(failed) ?? now
      this.#firstSeenAt.set(failed, seenAt)
      if (now - seenAt < FAILED_LOAD_MS || loads.some(({ types }) => types.includes(type)))
        yield { kind: 'load_failed', type, text: `failed to load the module of the ${type} handler`, error }
    }
    for (const { types, startedAt, previousLoadMs } of loads) {
      if (now - startedAt < Math.max(SLOW_LOAD_MS, 2 * previousLoadMs)) continue
      const duration = formatSeconds(now - startedAt)
      for (const type of types)
        yield { kind: 'load_slow', type, text: `has been loading the module of the ${type} handler for ${duration}` }
    }
  }

  *#storeProblems(): Generator<WorkerProblem> {
    const { backend, unreadableJobs } = this.#sources.env
    const rejected = backend.rejectedWrite()
    const error = unreadableJobs.fullStoreError
    if (rejected?.error.code === 'STORE_FULL' && rejected.agoMs < DEFAULTS.workerLiveMs)
      yield { kind: 'store_full', text: 'could not write to the full store', error: error ?? rejected.error }
    else if (error !== undefined)
      yield { kind: 'store_full', text: 'has postponed jobs, because the store was full', error }
  }

  *#healthProblems(now: number): Generator<WorkerProblem> {
    const { env, health } = this.#sources
    const { problems, blockedMs } = health()
    if (blockedMs >= DEFAULTS.heartbeatMs)
      yield { kind: 'loop_blocked', text: `had its event loop blocked for ${formatSeconds(blockedMs)}` }
    const aboutModules = env.pool?.moduleFailures.problems ?? []
    const message = problems.filter((problem) => !aboutModules.includes(problem)).join('; ')
    this.#unhealthySince = message === '' ? null : (this.#unhealthySince ?? now)
    // The health check also fails briefly at startup, and after a single failed claim.
    if (now - (this.#unhealthySince ?? now) >= DEFAULTS.heartbeatMs)
      yield { kind: 'unhealthy', text: 'fails its health check', error: { code: 'INVALID_STATE', message } }
  }
}
