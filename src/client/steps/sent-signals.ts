/**
 * Watches the jobs for which this client has stored a signal, and warns if one completes without reading it. A worker
 * checks only the jobs that it knows to use signals, so that other jobs cost no read.
 */
import { readStates } from '../../actors/kernel/store-reads.ts'
import { LAST_CHECKPOINT, warnOfUnreadSignals } from '../../actors/steps/unread-signals.ts'
import type { TimerHandle } from '../../core/clock.ts'
import type { JobId, JobState } from '../../core/job.ts'
import type { Engine } from '../../worker/engine.ts'

type Context = Pick<Engine, 'backend' | 'timers' | 'warn'>

const POLL_MS = 2_000
const WATCHED_JOBS_MAX = 1_000
/** A job in another unfinished state may wait for years. Its worker learns of the signal with the next claim. */
const WATCHED_STATES: readonly (JobState | null)[] = ['queued', 'running', 'retry_wait']

export class SentSignals {
  readonly #context: Context
  readonly #ids = new Set<JobId>()
  #timer: TimerHandle = null
  #isClosed = false

  constructor(context: Context) {
    this.#context = context
  }

  watch(id: JobId): void {
    this.#ids.add(id)
    const [oldest = id] = this.#ids
    if (this.#ids.size > WATCHED_JOBS_MAX) this.#ids.delete(oldest)
    this.#schedule()
  }

  close(): void {
    this.#isClosed = true
    this.#context.timers.clear(this.#timer)
  }

  #schedule(): void {
    if (this.#isClosed || this.#ids.size === 0) return
    const next = (): void => {
      this.#timer = null
      this.#schedule()
    }
    // After a failed read, the jobs remain for the next poll.
    this.#timer ??= this.#context.timers.set(() => void this.#poll().then(next, next), POLL_MS, true)
  }

  async #poll(): Promise<void> {
    const { backend, warn } = this.#context
    for (const [id, state] of await readStates([...this.#ids], backend)) {
      if (WATCHED_STATES.includes(state)) continue
      if (state === 'completed') {
        const { jobs } = await backend.ask('job.steps', { queries: [{ id, after: LAST_CHECKPOINT }] })
        warnOfUnreadSignals({ job_id: id }, jobs[0]?.signals ?? [], warn)
      }
      this.#ids.delete(id)
    }
  }
}
