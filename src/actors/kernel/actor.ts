/**
 * The base class of all actors. An actor has a bounded mailbox and handles one message at a time. An exception from
 * `receive` is a bug in the actor. It is reported to the supervisor, which restarts the actor or escalates.
 *
 * States:
 * - `idle`: created but not started.
 * - `active`: started.
 * - `stopping`: finishes its outstanding work and starts nothing new.
 * - `stopped`: rejects all messages.
 */
import { queueMicrotask } from '../../core/clock.ts'

export type TellOutcome = 'accepted' | 'full' | 'stopped'
export type ActorState = 'idle' | 'active' | 'stopping' | 'stopped'

/** Called for every exception that escapes an actor's `receive`. */
export type FailureListener = (error: unknown) => void

/** A full mailbox rejects new messages instead of growing or dropping them silently. */
const MAILBOX_CAPACITY = 100_000

export abstract class Actor<M extends { readonly type: string }> {
  #mailbox: M[] = []
  #isScheduled = false
  #state: ActorState = 'idle'
  #onFailure: FailureListener | null = null

  constructor(readonly name: string) {}

  get state(): ActorState {
    return this.#state
  }

  /** Handles one message. Must not throw for anything that a user or a store can cause. */
  protected abstract receive(message: M): void
  /** Called by `start`. Resolves when the actor is ready. */
  protected onStart(): void | Promise<void> {}
  /** Called by `stop`. Resolves when the actor has released its resources. */
  protected onStop(): void | Promise<void> {}
  /** Called after a failure and before the next message. Must restore a consistent state. */
  protected onRestart(): void {}

  supervise(listener: FailureListener): void {
    this.#onFailure = listener
  }

  async start(): Promise<void> {
    this.#state = 'active'
    await this.onStart()
  }

  async stop(): Promise<void> {
    if (this.#state === 'stopped' || this.#state === 'stopping') return
    this.#state = 'stopping'
    await this.onStop()
    this.#state = 'stopped'
  }

  restart(): void {
    this.onRestart()
  }

  /** Sends a message without waiting for a reply. The result says whether the mailbox accepted it. */
  tell(message: M): TellOutcome {
    if (this.#state === 'stopped') return 'stopped'
    if (this.#mailbox.length >= MAILBOX_CAPACITY) return 'full'
    this.#mailbox.push(message)
    if (!this.#isScheduled) {
      this.#isScheduled = true
      queueMicrotask(() => this.#deliver())
    }
    return 'accepted'
  }

  #deliver(): void {
    this.#isScheduled = false
    const messages = this.#mailbox
    this.#mailbox = []
    for (const message of messages) {
      try {
        this.receive(message)
      } catch (error) {
        this.#onFailure?.(error)
      }
    }
  }
}
