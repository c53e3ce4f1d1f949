/**
 * Finds out why a queue has an old ready job although its workers have free slots. Counts cannot show a locked row or a
 * missing resource, so the oldest job of such a queue is explained.
 */
import type { QueueStats, SeriesBucket } from '../../backends/protocol/index.ts'
import type { JobId, JobRecord, JobState } from '../../core/job.ts'
import { limitedHandlerOf } from '../../core/worker-usage.ts'
import type { JobPage, ListOptions } from '../../definitions/job-requests.ts'
import type { WorkerInfo } from '../../worker/worker-list.ts'
import type { Blocker } from '../explain/blockers.ts'
import { formatDuration } from '../explain/wording.ts'
import { type Finding, finding } from './finding.ts'
import { GRACE_MS, workersServing } from './rules.ts'
import { typesFinishedSince } from './series-totals.ts'

/** Three heartbeats, because they report the slot usage. */
const BLOCKED_MS = 15_000
/** An explanation takes several store calls. */
const QUEUES_MAX = 5
const LIST_MS = 200

interface JobReader {
  list(options: ListOptions): Promise<JobPage>
  explain(id: JobId): Promise<{ readonly blockers: readonly Blocker[] } | null>
}

interface Workload {
  readonly nowMs: number
  readonly queues: readonly QueueStats[]
  readonly workers: readonly WorkerInfo[]
  readonly aboutStore: readonly Finding[]
  readonly minutes?: readonly SeriesBucket[]
}

export async function readBlockedJobs(reader: JobReader, workload: Workload): Promise<readonly Finding[]> {
  const findings: Finding[] = []
  for (const suspect of suspects(workload).slice(0, QUEUES_MAX)) {
    const [job] = (await reader.list({ ...suspect, order: 'oldest', limit: 1, within: LIST_MS })).jobs
    if (job === undefined) continue
    const blockers = (await reader.explain(job.id))?.blockers ?? []
    const [first] = blockers.flatMap((blocker) => blockerFindings(blocker, job, workload))
    if (first !== undefined) findings.push({ ...first, jobId: job.id })
  }
  return findings
}

type Suspect = { readonly queue: string; readonly state: readonly JobState[] }

function suspects({ queues, workers, aboutStore }: Workload): readonly Suspect[] {
  // A lock on a running job also prevents the renewal and the recovery of its lease.
  const unrecovered = aboutStore.flatMap(({ kind, queue }): readonly Suspect[] =>
    kind === 'lease_expired' && queue !== undefined ? [{ queue, state: ['running'] }] : [],
  )
  const unclaimed = queues
    .filter(({ paused, oldestReadyMs }) => !paused && (oldestReadyMs ?? 0) >= BLOCKED_MS)
    .filter(({ queue }) => workersServing(queue, workers).some(({ running, concurrency }) => running < concurrency))
    .sort((a, b) => (b.oldestReadyMs ?? 0) - (a.oldestReadyMs ?? 0))
    .map(
      ({ queue, counts }): Suspect => ({ queue, state: counts.queued > 0 ? ['queued'] : ['scheduled', 'retry_wait'] }),
    )
  return [...unrecovered, ...unclaimed]
}

function blockerFindings(blocker: Blocker, { type, queue, runAt }: JobRecord, workload: Workload): readonly Finding[] {
  const { nowMs, minutes = [] } = workload
  if (blocker.kind === 'row_locked')
    return [finding('row_locked', blocker.isCertain ? 'bad' : 'warn', `${type} is blocked: ${blocker.text}`, queue)]
  if (blocker.kind !== 'no_capacity' || nowMs - runAt < GRACE_MS) return []
  const resources = new Set(blocker.shortages.flatMap(({ resource }) => resource ?? []))
  const isRunning = workersServing(queue, workload.workers).some((it) => limitedHandlerOf(it, { queue, type })?.running)
  if (resources.size === 0 || isRunning || typesFinishedSince(minutes, queue, nowMs - GRACE_MS).has(type)) return []
  const text = `${type} has waited ${formatDuration(nowMs - runAt)} for ${[...resources].join(' or ')}; ${blocker.text}`
  return [finding('resource_shortage', 'warn', text, queue)]
}
