/** Handlers whose attempts run until the test ends them. */
import type { BatchContext, JobContext, Resources } from 'holdfast'
import { eventually } from '../../support/event.ts'

const REFILL_MS = 200

export interface HeldAttempt {
  readonly type: string
  readonly ids: readonly string[]
  readonly resources: Resources
  finish(error?: Error): void
}

export class HeldJobs {
  /** In the order in which they started. */
  readonly running: HeldAttempt[] = []
  readonly started: HeldAttempt[] = []
  onStart: (attempt: HeldAttempt) => void = () => {}

  readonly run = (_input: unknown, ctx: JobContext): Promise<void> => this.#hold([ctx.jobId], ctx)

  readonly runBatch = (jobs: readonly { id: string }[], ctx: BatchContext): Promise<void> =>
    this.#hold(
      jobs.map(({ id }) => id),
      ctx,
    )

  get types(): readonly string[] {
    return this.running.map(({ type }) => type).sort()
  }

  /** Waits until exactly the attempts of these types are running. */
  async until(...types: readonly string[]): Promise<void> {
    const expected = types.toSorted().join()
    await eventually((see) => see(this.types.join()) === expected, `running jobs: ${expected}`)
  }

  /** Ends the oldest running attempt of a type, once there is one. */
  async finish(type: string): Promise<void> {
    ;(await eventually(() => this.running.find((attempt) => attempt.type === type), `a running ${type}`)).finish()
  }

  /**
   * Ends the oldest attempt, so that only its resources are freed. Resolves with false if no other attempt starts soon,
   * as during a reservation.
   */
  async replaceOldest(): Promise<boolean> {
    const startedCount = this.started.length
    this.running[0]?.finish()
    return eventually(() => this.started.length > startedCount, 'a refill', { idleMs: REFILL_MS }).catch(() => false)
  }

  finishAll(): void {
    this.onStart = (attempt) => attempt.finish()
    for (const attempt of [...this.running]) attempt.finish()
  }

  #hold(ids: readonly string[], { type, resources, signal }: BatchContext): Promise<void> {
    return new Promise((resolve, reject) => {
      const finish = (error?: Error): void => {
        if (this.running.includes(attempt)) this.running.splice(this.running.indexOf(attempt), 1)
        if (error === undefined) resolve()
        else reject(error)
      }
      const attempt: HeldAttempt = { type, ids, resources, finish }
      this.running.push(attempt)
      this.started.push(attempt)
      if (signal.aborted) finish(signal.reason)
      signal.addEventListener('abort', () => finish(signal.reason))
      this.onStart(attempt)
    })
  }
}

export const times = <T>(count: number, value: T): T[] => Array.from({ length: count }, () => value)
