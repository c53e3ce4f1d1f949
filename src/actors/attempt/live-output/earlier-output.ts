/** Reads what earlier runs of a job have stored, so that a new run can continue its live output. */
import type { OutputPage, StoredCheckpoint } from '../../../backends/protocol/index.ts'
import { BEYOND_LAST_VALUE } from '../../../core/live-output.ts'
import { headOf } from '../../../rules/steps/checkpoint.ts'
import { type ResumePoint, resumePointAfter } from '../../../rules/steps/resume-point.ts'
import { loadOutputPage } from '../../kernel/blobs.ts'
import { readSteps } from '../../kernel/store-reads.ts'
import { type AttemptOwner, leaseEpochOf } from '../attempt-owner.ts'
import { type ParsedChunk, parseChunk } from './chunk.ts'

/** Bounds the memory of a comparison with the stored values. */
const DISTINCT_VALUES_MAX = 100_000

async function readPage({ env, job }: AttemptOwner, after: number): Promise<OutputPage | null> {
  const [page = null] = (await env.backend.ask('job.liveOutput', { queries: [{ id: job.id, after }] })).pages
  return page && env.backend.blobs ? loadOutputPage(env.backend, page) : page
}

/**
 * Returns the job's last stored chunk, or null if it has none. Even attempt 1 may have one, because a job that was
 * released or suspended runs again without using an attempt.
 */
export async function readLastChunk(owner: AttemptOwner): Promise<ParsedChunk | null> {
  // Only `last`, the highest stored number, is needed. Reading after a number that no job can reach loads no chunks.
  const last = (await readPage(owner, BEYOND_LAST_VALUE))?.last ?? 0
  const chunk = last === 0 ? undefined : (await readPage(owner, last - 1))?.chunks[0]
  return chunk === undefined ? null : parseChunk(chunk)
}

/** Returns where the handler stopped when its job was suspended, or null if the chunk does not mark a suspension. */
export async function readResumePoint(owner: AttemptOwner, chunk: ParsedChunk): Promise<ResumePoint | null> {
  if (chunk.resumeAt !== undefined) return chunk.resumeAt
  if (chunk.suspendedAfter === undefined) return null
  // A mark without `resumeAt` has only a count of results, so rebuild the point from earlier runs' checkpoints.
  return resumePointAfter(chunk.suspendedAfter, await readEarlierCheckpoints(owner))
}

async function readEarlierCheckpoints({ env, job }: AttemptOwner): Promise<readonly StoredCheckpoint[]> {
  const checkpoints = await readSteps(job.id, env.backend)
  return checkpoints.filter((step) => headOf(step).leaseEpoch !== leaseEpochOf(job))
}

/** Returns the steps whose values the previous run has left without a checkpoint or a withdrawal. */
export async function findInterruptedSteps(owner: AttemptOwner, last: ParsedChunk): Promise<readonly string[]> {
  const names = new Set<string>()
  for (let after = last.stepsFrom ?? last.end; after < last.end; ) {
    const chunks = (await readPage(owner, after))?.chunks ?? []
    after = chunks.at(-1)?.end ?? last.end
    for (const { steps = [], withdrawn = [] } of chunks.map(parseChunk)) {
      for (const name of steps) names.add(name)
      for (const name of withdrawn) names.delete(name)
    }
  }
  if (names.size === 0) return []
  const outcomes = new Map(
    (await readEarlierCheckpoints(owner)).map(headOf).map(({ name, outcome }) => [name, outcome]),
  )
  return [...names].filter((name) => (outcomes.get(name) ?? 'open') === 'open')
}

/**
 * Counts how often each encoded value was emitted outside steps, in the attempt that `mark` suspended. Stops early,
 * with a warning, after `DISTINCT_VALUES_MAX` different values.
 */
export async function countStoredValues(owner: AttemptOwner, mark: ParsedChunk): Promise<Map<string, number>> {
  const counts = new Map<string, number>()
  for (let after = 0; after < mark.end && counts.size <= DISTINCT_VALUES_MAX; ) {
    const chunks = (await readPage(owner, after))?.chunks ?? []
    after = chunks.at(-1)?.end ?? mark.end
    for (const stored of chunks) {
      const { attempt, isInStep, end, lines } = parseChunk(stored)
      if (attempt !== mark.attempt || isInStep === true || end > mark.end || counts.size > DISTINCT_VALUES_MAX) continue
      for (const line of lines) counts.set(line, (counts.get(line) ?? 0) + 1)
    }
  }
  if (counts.size > DISTINCT_VALUES_MAX)
    owner.env.warn(
      { code: 'OUTPUT_MAY_REPEAT', job_id: owner.job.id, type: owner.job.type },
      `the steps of a resumed job have changed, and the job has emitted more than ${DISTINCT_VALUES_MAX} different values outside steps. Viewers may receive some of them again. Emit long streams inside a step`,
    )
  return counts
}
