/**
 * A step without a retry policy of its own throws its error without a checkpoint, so that the job's next attempt runs it
 * again. If the handler goes on to another call instead, that call depends on the failure, which is then stored first.
 * Otherwise the step could succeed in a later run, after its fallback or its compensation.
 */
import { withProperties } from '../../../core/values/failure-properties.ts'
import type { StepHead } from '../../../rules/steps/checkpoint.ts'
import { failureOf } from '../user-values.ts'
import type { Checkpoints } from './checkpoints.ts'

type FailedHead = Omit<StepHead, 'leaseEpoch'>

export class CaughtFailures {
  /** Set while failures are being stored. No call may start until it resolves. */
  write: Promise<void> | null = null
  /** The failures that the handler has not received yet, by step. */
  readonly #thrown = new Map<string, FailedHead>()
  readonly #caught = new Map<string, FailedHead>()

  constructor(
    private readonly checkpoints: Checkpoints,
    private readonly isInterrupted: () => boolean,
  ) {}

  onThrew(step: Pick<StepHead, 'name' | 'kind' | 'durationMs' | 'tries'>, error: unknown): void {
    // A handler that rethrows a stored snooze would be postponed forever.
    const { snoozeScope: _, ...failure } = withProperties(failureOf(error, this.checkpoints.owner.env.clock), error)
    this.#thrown.set(step.name, { ...step, outcome: 'failed', failure })
  }

  onCaught(name: string): void {
    const head = this.#thrown.get(name)
    if (head === undefined) return
    this.#thrown.delete(name)
    this.#caught.set(name, { ...head, caughtAfter: this.checkpoints.order.highest })
  }

  /** A call with the name of the failed step tries that step again, and does not go on. */
  onCalled(name: string): void {
    if (this.#thrown.size + this.#caught.size === 0) return
    this.#thrown.delete(name)
    this.#caught.delete(name)
    const heads = [...this.#caught.values()]
    if (heads.length === 0) return
    this.#caught.clear()
    for (const head of heads) this.checkpoints.onFailureReceived(head.name)
    const write = this.#store(heads, this.write)
    const onSettled = (): void => {
      if (this.write === write) this.write = null
    }
    this.write = write
    write.then(onSettled, onSettled)
  }

  /** Call this when the job is suspended in a wait. The handler may have begun that wait before the failure. */
  storeWithAck(): void {
    for (const head of this.#caught.values()) this.checkpoints.store(head).catch(() => undefined)
  }

  async #store(heads: readonly FailedHead[], earlierWrite: Promise<void> | null): Promise<void> {
    await earlierWrite
    // The call may come from another branch while the error is on its way out of the handler. The job is then retried.
    await this.checkpoints.order.whenEmpty()
    if (!this.isInterrupted()) await Promise.all(heads.map((head) => this.checkpoints.store(head)))
  }
}
