/**
 * The handler of an operation: goes through all jobs that it means, the newest first, in steps. How far it is stands in its progress, from which the
 * next attempt goes on when its process has died; what a step did before is known by the ids of its replays, or by the state of its jobs.
 */
import { setTimeout as pause } from 'node:timers/promises'
import { HoldfastError, isHoldfastError, PermanentError } from '../../../core/errors.ts'
import { toFailure } from '../../../core/failure.ts'
import type { JobId, JobRecord } from '../../../core/job.ts'
import { chunksOf } from '../../../core/values/chunks.ts'
import type { JobContext } from '../../../definitions/job-definition.ts'
import type { ReplayOptions } from '../../../definitions/job-requests.ts'
import type { Served } from '../client.ts'
import type { Asked } from '../context.ts'
import { listed } from '../jobs/job-filter.ts'
import { shownRecord } from '../jobs/job-view.ts'
import { isTaken, requireExpected, STATES, type Task } from './operation-request.ts'

export interface Standing {
  /** Where the next step begins; null: at the newest job. */
  readonly cursor: string | null
  readonly startedAt: number
  readonly done: number
  readonly skipped: number
  readonly failed: number
  readonly total: number | null
}

type Tally = Pick<Standing, 'done' | 'skipped' | 'failed'>

const STEP = 500
/** Where few match, it is heard of all the same. */
const STEP_MS = 1_000
/** Calls to the store at once, of what it does job by job. */
const AT_ONCE = 25

interface Step {
  readonly ids: readonly JobId[]
  readonly cursor: string | null
}

export class OperationRun {
  readonly #served: Served
  readonly #task: Task
  readonly #isTaken: (job: JobRecord) => boolean

  constructor(served: Served, task: Task, redact: Asked['redact']) {
    this.#served = served
    this.#task = task
    this.#isTaken = isTaken(task, (job) => shownRecord(job, redact))
  }

  async #step(cursor: string | null): Promise<Step> {
    const { action, filter, ids } = this.#task
    if (ids !== undefined) {
      const from = Number(cursor ?? 0)
      const to = from + AT_ONCE
      const found = await Promise.all(ids.slice(from, to).map((id) => this.#served.get(id)))
      const taken = found.flatMap((job) => (job !== null && this.#isTaken(job) ? [job.id] : []))
      return { ids: taken, cursor: to < ids.length ? String(to) : null }
    }
    const state = (filter.states ?? STATES[action]).filter((each) => STATES[action].includes(each))
    if (state.length === 0) return { ids: [], cursor: null }
    const page = await this.#served.list({ ...listed(filter), state, cursor, limit: STEP, within: STEP_MS })
    return { ids: page.jobs.filter(this.#isTaken).map(({ id }) => id), cursor: page.cursor }
  }

  /** null: there was no time for all of them. */
  async count(isInTime: () => boolean): Promise<number | null> {
    let total = 0
    let cursor: string | null = null
    do {
      const step: Step = await this.#step(cursor)
      total += step.ids.length
      cursor = step.cursor
    } while (cursor !== null && isInTime())
    return cursor === null ? total : null
  }

  async run(context: JobContext, before: Standing | null): Promise<Tally> {
    const { signal } = context
    let at = before ?? { ...{ cursor: null, done: 0, skipped: 0, failed: 0 }, ...(await this.#begin(signal)) }
    do {
      await context.progress(at)
      signal.throwIfAborted()
      const step = await this.#step(at.cursor)
      const tally = await this.#act(step.ids, context, at)
      at = { ...at, ...tally, cursor: step.cursor }
    } while (at.cursor !== null)
    await context.progress(at)
    const { done, skipped, failed } = at
    return { done, skipped, failed }
  }

  async #begin(signal: AbortSignal): Promise<Pick<Standing, 'startedAt' | 'total'>> {
    const startedAt = this.#served.now()
    const total = this.#task.total ?? (await this.count(() => !signal.aborted))
    signal.throwIfAborted()
    if (total !== null) requireStill(total, this.#task.expect)
    return { startedAt, total }
  }

  async #act(ids: readonly JobId[], { jobId, signal }: JobContext, at: Standing): Promise<Tally> {
    if (this.#task.action === 'replay') return this.#replay(ids, { mark: jobId, signal, at })
    const tally = { done: at.done, skipped: at.skipped, failed: at.failed }
    for (const some of chunksOf(ids, () => 1, { size: AT_ONCE })) {
      signal.throwIfAborted()
      for (const outcome of await Promise.all(some.map((id) => this.#actOn(id)))) tally[outcome] += 1
    }
    return tally
  }

  async #actOn(id: JobId): Promise<keyof Tally> {
    try {
      const { action } = this.#task
      if (action === 'cancel') return (await this.#served.cancel(id)) === 'already_terminal' ? 'skipped' : 'done'
      await (action === 'retry' ? this.#served.retryNow(id) : this.#served.remove(id))
      return 'done'
    } catch (error) {
      return outcomeOf(error)
    }
  }

  async #replay(ids: readonly JobId[], how: { mark: string; signal: AbortSignal; at: Standing }): Promise<Tally> {
    const { mark, signal, at } = how
    const { overMs, askedAt } = this.#task
    const first = at.done + at.skipped + at.failed
    const timeOf = (index: number): number => askedAt + (overMs * (first + index)) / Math.max(1, at.total ?? STEP)
    const runAt: { runAt?: (index: number) => number } =
      overMs === 0 ? {} : { runAt: (index: number) => Math.round(timeOf(index)) }
    try {
      if (this.#task.children === true) return await this.#replayWithChildren(ids, how, runAt.runAt)
      const made = await this.#served.replayOnce(ids, { mark, askedAt, ...runAt })
      const done = made.filter((each) => typeof each === 'object').length
      return { done: at.done + done, skipped: at.skipped + made.length - done, failed: at.failed }
    } catch (error) {
      if (!isHoldfastError(error)) throw error
      if (error.code === 'ENQUEUE_RATE_EXCEEDED') {
        await pause(Number(error.details.retryAfterMs), undefined, { signal })
        return this.#replay(ids, how)
      }
      if (outcomeOf(error) === 'skipped' || ids.length === 1) return { ...at, failed: at.failed + ids.length }
      // One of them cannot be replayed as it is: the others can.
      const half = Math.ceil(ids.length / 2)
      const tally = await this.#replay(ids.slice(0, half), how)
      return this.#replay(ids.slice(half), { ...how, at: { ...at, ...tally } })
    }
  }

  /** One at a time, because the dead letters of one graph share descendants. */
  async #replayWithChildren(
    ids: readonly JobId[],
    { signal, at }: { signal: AbortSignal; at: Standing },
    runAt?: (index: number) => number,
  ): Promise<Tally> {
    const tally = { done: at.done, skipped: at.skipped, failed: at.failed }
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
        return (await this.#served.replay(id, options)).deduplicated ? 'skipped' : 'done'
      } catch (error) {
        if (!isHoldfastError(error) || error.code !== 'ENQUEUE_RATE_EXCEEDED') return outcomeOf(error)
        await pause(Number(error.details.retryAfterMs), undefined, { signal })
      }
    }
  }
}

function requireStill(total: number, expect: number | null): void {
  try {
    requireExpected(total, expect)
  } catch (error) {
    throw new PermanentError(toFailure(error).message)
  }
}

/** What the job itself forbids is no reason to stop; what the store cannot do now is tried again by the next attempt. */
function outcomeOf(error: unknown): 'skipped' | 'failed' {
  if (!(error instanceof HoldfastError) || error.category === 'unavailable' || error.category === 'internal')
    throw error
  return error.code === 'JOB_NOT_FOUND' || error.code === 'INVALID_STATE' ? 'skipped' : 'failed'
}
