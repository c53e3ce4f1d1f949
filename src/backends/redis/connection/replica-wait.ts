/**
 * Waits until replicas have the writes of one connection. WAIT blocks the connection, so only one is in flight at a
 * time, and the next one covers all writes sent in the meantime. A command is therefore delayed by at most one WAIT,
 * regardless of the number of callers.
 */
export class ReplicaWait {
  private current: Promise<number> | undefined
  private next: Promise<number> | undefined

  constructor(
    /** Sends WAIT and returns the number of replicas that have all writes of the connection. */
    private readonly wait: () => Promise<number>,
  ) {}

  /** Returns the number of replicas that have every write sent before this call, or 0 if the connection fails. */
  confirmed(): Promise<number> {
    if (this.current === undefined) return this.start()
    this.next ??= this.current.then(() => this.start())
    return this.next
  }

  private start(): Promise<number> {
    this.next = undefined
    const current = this.wait()
      .catch(() => 0)
      .finally(() => {
        this.current = undefined
      })
    this.current = current
    return current
  }
}
