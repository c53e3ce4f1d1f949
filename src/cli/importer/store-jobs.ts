/** Writes translated jobs to the store in order, and dead-letters those that had failed in BullMQ. */

import { setTimeout as sleep } from 'node:timers/promises'
import { weightOf } from '../../actors/kernel/backend-actor.ts'
import { readStates } from '../../actors/kernel/store-reads.ts'
import type { EnqueueResult } from '../../backends/protocol/index.ts'
import { eachJob } from '../../client/dependencies/relatives.ts'
import { type AcceptedResult, accepted } from '../../client/jobs/enqueue-errors.ts'
import type { Failure, JobDefinition, JobId } from '../../core/job.ts'
import { batchesOf, chunksOf } from '../../core/values/chunks.ts'
import { retentionIn } from '../../definitions/retention.ts'
import type { BullJob } from './bullmq-package.ts'
import type { QueueImport } from './queue-import.ts'

export interface PreparedJob {
  readonly job: BullJob
  readonly definition: JobDefinition
  /** True if every import gives the job the same id. */
  readonly hasDerivedId: boolean
  /** Null unless the job becomes a dead letter. */
  readonly failure: Failure | null
}

/** The `bullmq` field in the metadata of an imported job. */
interface Origin {
  readonly queue: string
  readonly timestamp: number
  readonly failed?: true
}

/** Returns the jobs that are now in the store, including those of an earlier import. */
export async function storeJobs(jobs: readonly PreparedJob[], context: QueueImport): Promise<readonly BullJob[]> {
  const { source, report, findings } = context
  const { backend, retention } = context.internals.engine
  const results = await enqueueInOrder(jobs, context)
  const duplicateIds = results.flatMap(({ outcome, id }, index) => {
    const { hasDerivedId, failure } = jobs[index] as PreparedJob
    return outcome === 'deduplicated' && (hasDerivedId || failure !== null) ? id : []
  })
  // The origin is null for a job that was not imported. A job that no longer exists has no entry.
  const origins = new Map<JobId, Origin | null>()
  for await (const { id, metadata } of eachJob(duplicateIds, backend))
    origins.set(id, (metadata?.bullmq ?? null) as Origin | null)
  const stored: BullJob[] = []
  const deadLetters: { readonly id: JobId; readonly dead: Failure }[] = []
  for (const [index, { job, failure }] of jobs.entries()) {
    const { outcome, id, state } = results[index] as AcceptedResult
    const origin = origins.get(id)
    // A custom id can be reused for a new job. Treating that job as imported would lose it.
    if (origin !== undefined && (origin?.queue !== source.name || origin.timestamp !== job.timestamp)) {
      findings.add('idTaken', job)
      continue
    }
    stored.push(job)
    // An interrupted import may have stored a failed job without dead-lettering it.
    const wasInterrupted = origin?.failed === true && state === 'scheduled'
    if (failure !== null && (outcome === 'created' || wasInterrupted)) deadLetters.push({ id, dead: failure })
    else report[outcome === 'created' ? 'imported' : 'alreadyImported'] += 1
  }
  const retentionMs = retentionIn(retention, report.queue).deadMs
  // Each call has its own failure, so the calls cannot be merged. Small groups keep each within its deadline.
  for (const group of batchesOf(deadLetters, 25))
    await Promise.all(
      group.map(({ id, dead }) => backend.ask('job.cancel', { ids: [id], force: true, retentionMs, dead })),
    )
  report.deadLetters += deadLetters.length
  return stored
}

/** Skips the jobs of an earlier import, and waits whenever the queue's enqueue rate limit rejects jobs. */
async function enqueueInOrder(
  prepared: readonly PreparedJob[],
  context: QueueImport,
): Promise<readonly AcceptedResult[]> {
  const { backend } = context.internals.engine
  const derivedIds = prepared.flatMap(({ hasDerivedId, definition }) => (hasDerivedId ? definition.id : []))
  const resultsById = new Map<JobId, AcceptedResult>()
  for (const [id, state] of await readStates(derivedIds, backend))
    if (state !== null) resultsById.set(id, { outcome: 'deduplicated', id, state })
  // A concurrent import may store a derived id first.
  const resend = derivedIds.length > 0
  const definitions = prepared.map(({ definition }) => definition)
  const newJobs = definitions.filter(({ id }) => !resultsById.has(id))
  for (let jobs of chunksOf(newJobs, weightOf, { size: backend.backend.limits.enqueueJobs })) {
    while (jobs.length > 0) {
      const { results } = await backend.ask('job.enqueue', { jobs, resend })
      for (const [index, { id }] of jobs.entries()) {
        const result = results[index] as EnqueueResult
        if (result.outcome !== 'refused') resultsById.set(id, accepted(result))
      }
      jobs = jobs.filter(({ id }) => !resultsById.has(id))
      const refused = results.find((result) => result.outcome === 'refused')
      if (refused !== undefined) await sleep(refused.retryAfterMs)
    }
  }
  return definitions.map(({ id }) => resultsById.get(id) as AcceptedResult)
}
