/** Finds the jobs of a list that wait for a named limit. Only their checkpoints tell them from jobs that sleep. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { JobId, JobRecord } from '../../core/job.ts'
import { readLimitUsage, readLimitWait } from './limit-status.ts'

const JOBS_PER_READ = 10
const READS_MAX = 20
/** A store returns checkpoints with their values. */
const BYTES_MAX = 4_000_000

export interface ListedLimitWait {
  readonly name: string
  readonly isPaused: boolean
  readonly estimatedStartAt: number
}

export const mayWaitForLimit = ({ waitingFor }: JobRecord): boolean =>
  waitingFor?.[0]?.kind === 'sleep' && waitingFor[0].reason === undefined

/** Reads no checkpoint unless a limit has waiters. Omits the jobs that exceed the bounds of one page. */
export async function readListedLimitWaits(
  jobs: readonly JobRecord[],
  backend: BackendActor,
): Promise<ReadonlyMap<JobId, ListedLimitWait>> {
  const waits = new Map<JobId, ListedLimitWait>()
  const unread = jobs.filter(mayWaitForLimit).map((job) => ({ job, after: 0 }))
  if (unread.length === 0 || (await readLimitUsage(backend, null)).every(({ waiting }) => waiting === 0)) return waits
  let bytes = 0
  for (let reads = 0; unread.length > 0 && reads < READS_MAX && bytes < BYTES_MAX; reads += 1) {
    const batch = unread.splice(0, JOBS_PER_READ)
    const reply = await backend.ask('job.steps', { queries: batch.map(({ job, after }) => ({ id: job.id, after })) })
    const lookups = batch.map(async ({ job }, index) => {
      const { steps = [], more = false } = reply.jobs[index] ?? {}
      for (const { value } of steps) bytes += value.length
      if (more) unread.push({ job, after: steps.at(-1)?.number ?? 0 })
      const wait = await readLimitWait(job, steps, backend)
      if (wait === null) return
      waits.set(job.id, {
        name: wait.name,
        isPaused: wait.pausedUntil !== null,
        estimatedStartAt: wait.estimatedStartAt,
      })
    })
    await Promise.all(lookups)
  }
  return waits
}
