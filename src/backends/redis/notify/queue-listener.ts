/** Receives events about queues that have work, in order to wake workers. */
export interface QueueListener {
  /**
   * Returns the wake list that the enqueue script may push to directly. If null, the caller must call `ready`
   * afterwards.
   */
  listFor(queue: string): string | null
  /** A job in the queue can start sooner than before. */
  ready(queue: string): void
  /**
   * A call that may make a job ready was sent. An idle local worker can pipeline a claim without waiting for the reply.
   */
  soon(queue: string): void
  /** Work remains after an ack-and-claim. `isClaimed` is true if the call claimed as much as it could. */
  left(queue: string, isClaimed: boolean): void
  /** The worker that was woken cannot run the job, but other workers may be able to. */
  wakeOthers(queue: string): void
}
