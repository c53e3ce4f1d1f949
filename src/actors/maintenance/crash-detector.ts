/**
 * Whether the worker of an expired lease has died, judged by what the store has heard of it and by whether this process could hear
 * anything itself. A worker that is alive, or that nobody could have heard, is not to blame, nor is its job.
 */
import type { ExpiredLease, Reply, SeenWorker } from '../../backends/protocol/index.ts'
import type { Clock } from '../../core/clock.ts'
import type { HoldfastError } from '../../core/errors.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import type { BackendActor } from '../kernel/backend-actor.ts'

/** Renewed at a third of it, so a worker that is heard of at half of a lease's life and has not renewed it will not. */
const LATE = 1 / 2
/** Who is not heard for less than this part of a lease renews it all the same. */
const HARMLESS = 1 / 3
/** A worker is older than it is taken for by the time that its beat was under way. */
const HEARTBEAT_LATENCY_MS = 250

export interface CrashDetector {
  hasDied(lease: ExpiredLease): boolean
}

/** `leaseMs` is taken for that of workers that do not say theirs. */
export async function callWitness(backend: BackendActor, clock: Clock, leaseMs: number): Promise<CrashDetector> {
  const { workers, nowMs } = await heardOf(backend)
  const byId = new Map(workers.map((worker) => [worker.id, worker]))
  const now = clock.monotonic()
  return {
    hasDied: (lease) => {
      const worker = byId.get(lease.workerId)
      const ownMs = worker?.leaseMs ?? leaseMs
      const expiredAt = now - lease.expiredForMs
      if (backend.silence.longest(expiredAt - ownMs, expiredAt) >= HARMLESS * ownMs) return false
      if (worker === undefined || isReplaced(worker, nowMs - lease.startedAt)) return true
      return worker.heartbeatAgoMs >= lease.expiredForMs + LATE * ownMs
    },
  }
}

/** One with the same id has started since the lease was given. */
function isReplaced({ heartbeatAgoMs, upMs }: SeenWorker, leasedAgoMs: number): boolean {
  return leasedAgoMs > heartbeatAgoMs + upMs + HEARTBEAT_LATENCY_MS
}

/** Without the right to read the list nobody is known to live. */
async function heardOf(backend: BackendActor): Promise<Reply<'worker.list'>> {
  const request = { forgetAfterMs: DEFAULTS.workerForgetMs, limit: DEFAULTS.workerListMax }
  try {
    return await backend.ask('worker.list', request)
  } catch (error) {
    if ((error as HoldfastError).retryable) throw error
    return { workers: [], nowMs: 0 }
  }
}
