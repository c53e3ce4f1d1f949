/** Tracks the call of a server approval in the job of its decision, and decides whether that job asks the model. */
import { setTimeout } from 'node:timers/promises'
import type { Part } from '../sdk.ts'
import type { ToolOutcome } from '../tool-errors.ts'
import { errorChunk, outputChunk } from '../ui-chunks.ts'

/** A handler may withhold its stream until the model has answered. Otherwise the result arrives without any I/O. */
const RESULT_WAIT_MS = 100

export class DecidedCall {
  /** The durable tool sets these two fields. */
  hasStarted = false
  outcome: ToolOutcome | undefined
  hasSkippedModel = false
  #state: 'open' | 'delivered' | 'refused' = 'open'
  #onSettled = (): void => {}
  readonly #settled = new Promise<void>((resolve) => {
    this.#onSettled = resolve
  })

  /** `needsAnswer` is false while the chat waits for its page. */
  constructor(
    readonly id: string,
    private readonly isApproved: boolean,
    readonly needsAnswer: boolean,
  ) {}

  /** True if the SDK has not run the approved call, or cannot stream its result. A second job must then answer. */
  get isRefused(): boolean {
    return this.#state === 'refused'
  }

  get asksModel(): boolean {
    return this.needsAnswer && !this.isRefused
  }

  /** Receives each chunk of the handler's stream. The SDK denies or fails a call whose tool or input it rejects. */
  observe({ type, toolCallId, preliminary }: Part): void {
    if (toolCallId !== this.id || !type.startsWith('tool-output-') || preliminary) return
    const hasRun = this.hasStarted || type === 'tool-output-available'
    this.#settle(this.isApproved && !hasRun ? 'refused' : 'delivered')
  }

  /** Has no effect once the stream has delivered the result. */
  refuse(): void {
    this.#settle('refused')
  }

  /** With `onFinish` and without `originalMessages`, the SDK's stream fails at the result. Returns the lost chunk. */
  recover(error: unknown): Part {
    const { name, chunkId } = Object(error)
    const isAtResult = this.#state === 'open' && name === 'AI_UIMessageStreamError' && chunkId === this.id
    if (!isAtResult || this.outcome === undefined) throw error
    this.refuse()
    return this.outcome.error ? errorChunk(this.id, 'An error occurred.') : outputChunk(this.id, this.outcome.output)
  }

  /** Waits for the stream, which alone shows whether the SDK has refused the call. */
  async skipsModel(): Promise<boolean> {
    if (this.#state === 'open') await Promise.race([this.#settled, setTimeout(RESULT_WAIT_MS)])
    // This model call precedes the tool, like that of a guard that reads the history.
    if (this.#state === 'open' && this.outcome === undefined) return false
    this.hasSkippedModel = !this.asksModel
    return this.hasSkippedModel
  }

  #settle(state: 'delivered' | 'refused'): void {
    if (this.#state === 'open') this.#state = state
    this.#onSettled()
  }
}
