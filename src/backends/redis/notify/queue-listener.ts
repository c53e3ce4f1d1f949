/** What becomes of queues that have work: told to whoever wakes workers. */
export interface QueueListener {
  /** The list in which the script that stores jobs may leave a wake-up by itself; null: whoever stores them says `ready` afterwards. */
  listFor(queue: string): string | null
  /** Something of the queue can start sooner than before. */
  ready(queue: string): void
  /** A call was sent that may make something ready: an idle worker of this process can ask behind it, before the answer is here. */
  soon(queue: string): void
  /** Work is left after a turn; `isClaimed` when the turn claimed what it could. */
  left(queue: string, isClaimed: boolean): void
  /** Whoever came for it had no handler: others may have one. */
  strange(queue: string): void
}
