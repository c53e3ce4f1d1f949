/**
 * The handler of a bulk operation. It processes the matching jobs in batches, newest first, and saves a checkpoint as
 * job progress. After a crash, the next attempt resumes from that checkpoint. Repeating a batch is safe: replays have
 * deterministic IDs, and other actions change the state of their jobs.
 *
 * A replay joins the end of its sequence. Jobs in a sequence are therefore replayed in a second pass, oldest first.
 */

import { setTimeout as pause } from 'node:timers/promises'
import { HoldfastError, isHoldfastError, PermanentError } from '../../../core/errors.ts'
import { toFailure } from '../../../core/failure.ts'
import type { JobId, JobRecord } from '../../../core/job.ts'
import { chunksOf } from '../../../core/values/chunks.ts'
import type { JobContext } from '../../../definitions/job-context.ts'
import type { ReplayOptions } from '../../../definitions/job-requests.ts'
import type { Operation } from '../../job-api.ts'
import type { RouteContext } from '../context.ts'
import type { DataSource } from '../data-source.ts'
import { toListOptions } from '../jobs/job-filter.ts'
import { redactRecord } from '../jobs/job-view.ts'
import { ELIGIBLE_STATES, jobSelector, type OperationInput, requireExpected } from './operation-request.ts'

export interface Checkpoint extends Pick<Operation, 'done' | 'skipped' | 'failed' | 'total'> {
  /** The cursor of the next batch, or null at the start of a pass. */
  readonly cursor: string | null
  readonly startedAt: number
  /** `needed` once the first pass has skipped a job in a sequence. */
  readonly sequencePass?: 'needed' | 'started'
}

type Tally = Pick<Checkpoint, 'done' | 'skipped' | 'failed'>

const BATCH_SIZE = 500
/** The time limit for listing one batch, so that progress is reported even if few jobs match. */
const BATCH_MS = 1_000
/** The maximum number of concurrent store calls for actions that take one call per job. */
const CONCURRENCY = 25

interface Batch {
  readonly jobs: readonly JobRecord[]
  readonly cursor: string | null
}

export class OperationRun {
  readonly #source: DataSource
  readonly #input: OperationInput
  readonly #isSelected: (job: JobRecord) => boolean

  constructor(source: DataSource, input: OperationInput, redact: RouteContext['redact']) {
    this.#source = source
    this.#input = input
    this.#isSelected = jobSelector(input, (job) => redactRecord(job, redact))
  }

  async #nextBatch(cursor: string | null, isOldestFirst = false): Promise<Batch> {
    const { action, filter, ids, asOf } = this.#input
    // Only the store's list has the enqueue order, even for jobs that were selected by ID.
    if (ids !== undefined && !isOldestFirst) {
      const from = Number(cursor ?? 0)
      const to = from + CONCURRENCY
      const jobs = await Promise.all(ids.slice(from, to).map((id) => this.#source.get(id)))
      const selected = jobs.flatMap((job) => (job !== null && this.#isSelected(job) ? [job] : []))
      return { jobs: selected, cursor: to < ids.length ? String(to) : null }
    }
    const state = (filter.states ?? ELIGIBLE_STATES[action]).filter((each) => ELIGIBLE_STATES[action].includes(each))
    if (state.length === 0) return { jobs: [], cursor: null }
    const page = await this.#source.list({
      ...toListOptions(filter),
      state,
      cursor,
      limit: BATCH_SIZE,
      within: BATCH_MS,
      ...(isOldestFirst && { order: 'oldest', until: Math.min(filter.until ?? Infinity, asOf + 1) }),
    })
    return { jobs: page.jobs.filter(this.#isSelected), cursor: page.cursor }
  }

  /** Counts the matching jobs. Returns null if time runs out first. */
  async count(hasTimeLeft: () => boolean): Promise<number | null> {
    let total = 0
    let cursor: string | null = null
    do {
      const batch: Batch = await this.#nextBatch(cursor)
      total += batch.jobs.length
      cursor = batch.cursor
    } while (cursor !== null && hasTimeLeft())
    return cursor === null ? total : null
  }

  async run(context: JobContext, savedCheckpoint: Checkpoint | null): Promise<Tally> {
    let checkpoint = await this.#runPass(context, savedCheckpoint ?? (await this.#countAndVerify(context.signal)))
    if (checkpoint.sequencePass === 'needed')
      checkpoint = await this.#runPass(context, { ...checkpoint, sequencePass: 'started' })
    await context.progress(checkpoint)
    const { done, skipped, failed } = checkpoint
    return { done, skipped, failed }
  }

  async #runPass(context: JobContext, start: Checkpoint): Promise<Checkpoint> {
    const isSequencePass = start.sequencePass === 'started'
    const keepsOrder = this.#input.action === 'replay' && this.#input.ids?.length !== 1
    const isInPass = ({ sequence }: JobRecord): boolean => isSequencePass === (keepsOrder && sequence !== undefined)
    let checkpoint = start
    do {
      await context.progress(checkpoint)
      context.signal.throwIfAborted()
      const { jobs, cursor } = await this.#nextBatch(checkpoint.cursor, isSequencePass)
      const ids = jobs.filter(isInPass).map(({ id }) => id)
      const tally = await this.#processBatch(ids, context, checkpoint)
      const hasSkipped = !isSequencePass && ids.length < jobs.length
      checkpoint = { ...checkpoint, ...tally, cursor, ...(hasSkipped && { sequencePass: 'needed' }) }
    } while (checkpoint.cursor !== null)
    return checkpoint
  }

  /** Counts the matching jobs, checks the count against what the user saw, and returns the first checkpoint. */
  async #countAndVerify(signal: AbortSignal): Promise<Checkpoint> {
    const startedAt = this.#source.now()
    const total = this.#input.total ?? (await this.count(() => !signal.aborted))
    signal.throwIfAborted()
    if (total !== null) requireExpectedOrFail(total, this.#input.expect)
    return { cursor: null, done: 0, skipped: 0, failed: 0, startedAt, total }
  }

  async #processBatch(ids: readonly JobId[], { jobId, signal }: JobContext, checkpoint: Checkpoint): Promise<Tally> {
    if (this.#input.action === 'replay') return this.#replay(ids, { mark: jobId, signal, checkpoint })
    const tally = { done: checkpoint.done, skipped: checkpoint.skipped, failed: checkpoint.failed }
    for (const chunk of chunksOf(ids, () => 1, { size: CONCURRENCY })) {
      signal.throwIfAborted()
      for (const outcome of await Promise.all(chunk.map((id) => this.#processJob(id)))) tally[outcome] += 1
    }
    return tally
  }

  async #processJob(id: JobId): Promise<keyof Tally> {
    try {
      const { action } = this.#input
      if (action === 'cancel') return (await this.#source.cancel(id)) === 'already_terminal' ? 'skipped' : 'done'
      await (action === 'retry' ? this.#source.retryNow(id) : this.#source.remove(id))
      return 'done'
    } catch (error) {
      return classifyError(error)
    }
  }

  /** `mark` is the operation's job ID. It determines the IDs of the replays, so a repeated batch creates no new jobs. */
  async #replay(
    ids: readonly JobId[],
    run: { mark: string; signal: AbortSignal; checkpoint: Checkpoint },
  ): Promise<Tally> {
    const { mark, signal, checkpoint } = run
    const { overMs, askedAt } = this.#input
    const processedCount = checkpoint.done + checkpoint.skipped + checkpoint.failed
    // Spreads the starts of the replays evenly over `overMs`, beginning at the time of the request.
    const startTime = (index: number): number =>
      askedAt + (overMs * (processedCount + index)) / Math.max(1, checkpoint.total ?? BATCH_SIZE)
    const runAt = overMs === 0 ? undefined : (index: number) => Math.round(startTime(index))
    try {
      if (this.#input.children === true) return await this.#replayWithChildren(ids, run, runAt)
      const results = await this.#source.replayOnce(ids, { mark, askedAt, ...(runAt && { runAt }) })
      const done = results.filter((each) => typeof each === 'object').length
      return {
        done: checkpoint.done + done,
        skipped: checkpoint.skipped + results.length - done,
        failed: checkpoint.failed,
      }
    } catch (error) {
      if (!isHoldfastError(error)) throw error
      if (error.code === 'ENQUEUE_RATE_EXCEEDED') {
        await pause(Number(error.details.retryAfterMs), undefined, { signal })
        return this.#replay(ids, run)
      }
      if (classifyError(error) === 'skipped' || ids.length === 1)
        return { ...checkpoint, failed: checkpoint.failed + ids.length }
      // At least one job in the batch cannot be replayed. Split the batch to isolate it.
      const half = Math.ceil(ids.length / 2)
      const tally = await this.#replay(ids.slice(0, half), run)
      return this.#replay(ids.slice(half), { ...run, checkpoint: { ...checkpoint, ...tally } })
    }
  }

  /** One at a time, because the dead letters of one graph share descendants. */
  async #replayWithChildren(
    ids: readonly JobId[],
    { signal, checkpoint }: { signal: AbortSignal; checkpoint: Checkpoint },
    runAt?: (index: number) => number,
  ): Promise<Tally> {
    const tally = { done: checkpoint.done, skipped: checkpoint.skipped, failed: checkpoint.failed }
    for (const [index, id] of ids.entries()) {
      const options = { once: true, children: true, ...(runAt !== undefined && { runAt: runAt(index) }) }
      tally[await this.#replayOne(id, options, signal)] += 1
    }
    return tally
  }

  async #replayOne(id: JobId, options: ReplayOptions, signal: AbortSignal): Promise<keyof Tally> {
    for (;;) {
      signal.throwIfAborted()
      try {
        return (await this.#source.replay(id, options)).deduplicated ? 'skipped' : 'done'
      } catch (error) {
        if (!isHoldfastError(error) || error.code !== 'ENQUEUE_RATE_EXCEEDED') return classifyError(error)
        await pause(Number(error.details.retryAfterMs), undefined, { signal })
      }
    }
  }
}

function requireExpectedOrFail(total: number, expect: number | null): void {
  try {
    requireExpected(total, expect)
  } catch (error) {
    throw new PermanentError(toFailure(error).message)
  }
}

/**
 * Classifies an error about one job, so that the operation can continue. Rethrows store failures, which the next
 * attempt retries.
 */
function classifyError(error: unknown): 'skipped' | 'failed' {
  if (!(error instanceof HoldfastError) || error.category === 'unavailable' || error.category === 'internal')
    throw error
  return error.code === 'JOB_NOT_FOUND' || error.code === 'INVALID_STATE' ? 'skipped' : 'failed'
}
