/**
 * The records of a job without their values, for those who look again and again. A record never changes, so of the last few jobs only what is new is
 * read: an open page would else load all results of a running job each second.
 */
import type { BackendActor } from '../actors/kernel/backend-actor.ts'
import type { StoredCheckpoint, StoredSignal } from '../backends/protocol/index.ts'
import type { JobRecord } from '../core/job.ts'

const JOBS_MAX = 4

export interface StepHeads {
  readonly steps: readonly StoredCheckpoint[]
  /** Those that nobody has taken. */
  readonly signals: readonly StoredSignal[]
}

const seen = new WeakMap<BackendActor, Map<string, readonly StoredCheckpoint[]>>()

export async function readHeads(
  { id, createdAt }: Pick<JobRecord, 'id' | 'createdAt'>,
  backend: BackendActor,
): Promise<StepHeads> {
  const jobs = seen.get(backend) ?? new Map<string, readonly StoredCheckpoint[]>()
  seen.set(backend, jobs)
  // The id of a job that was removed may be given again.
  const key = `${id} ${createdAt}`
  const steps = [...(jobs.get(key) ?? [])]
  for (;;) {
    const [page] = (await backend.ask('job.steps', { queries: [{ id, after: steps.at(-1)?.number ?? 0 }] })).jobs
    if (page == null) return { steps: [], signals: [] }
    steps.push(...page.steps.map((step) => ({ ...step, value: '' })))
    if (page.more) continue
    jobs.delete(key)
    // A number that is missing may still come.
    const gapless = steps.filter(({ number }, index) => number === index + 1)
    if (gapless.length > 0) jobs.set(key, gapless)
    for (const oldest of jobs.keys()) if (jobs.size > JOBS_MAX) jobs.delete(oldest)
    return { steps, signals: page.signals }
  }
}
