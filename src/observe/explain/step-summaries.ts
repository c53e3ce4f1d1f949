/**
 * Reads a job's checkpoints without their values, for callers that poll. Checkpoints are immutable, so those of the
 * last few jobs are cached and only new ones are read. Otherwise an open dashboard page would load every step result of
 * a running job each second.
 */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { StoredCheckpoint, StoredSignal } from '../../backends/protocol/index.ts'
import type { JobRecord } from '../../core/job.ts'

const CACHED_JOBS_MAX = 4

export interface StepHeads {
  readonly steps: readonly StoredCheckpoint[]
  /** Signals that the job has not consumed. */
  readonly signals: readonly StoredSignal[]
}

const cache = new WeakMap<BackendActor, Map<string, readonly StoredCheckpoint[]>>()

export async function readHeads(
  { id, createdAt }: Pick<JobRecord, 'id' | 'createdAt'>,
  backend: BackendActor,
): Promise<StepHeads> {
  const stepsByJob = cache.get(backend) ?? new Map<string, readonly StoredCheckpoint[]>()
  cache.set(backend, stepsByJob)
  // The ID of a removed job can be reused.
  const key = `${id} ${createdAt}`
  const steps = [...(stepsByJob.get(key) ?? [])]
  for (;;) {
    const [page] = (await backend.ask('job.steps', { queries: [{ id, after: steps.at(-1)?.number ?? 0 }] })).jobs
    if (page == null) return { steps: [], signals: [] }
    steps.push(...page.steps.map((step) => ({ ...step, value: '' })))
    if (page.more) continue
    stepsByJob.delete(key)
    // A missing checkpoint can still arrive, so only those before the first gap are cached.
    const gapless = steps.filter(({ number }, index) => number === index + 1)
    if (gapless.length > 0) stepsByJob.set(key, gapless)
    for (const oldest of stepsByJob.keys()) if (stepsByJob.size > CACHED_JOBS_MAX) stepsByJob.delete(oldest)
    return { steps, signals: page.signals }
  }
}
