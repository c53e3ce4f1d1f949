/**
 * Tracks the epochs of the partition leases that this process's consumers hold. After a server change, events that a
 * consumer has read may be lost, and new events may reuse their offsets. Earlier epochs are therefore treated as stale,
 * and the consumer must lease the partition again and restart from its group's stored offset.
 */
export class LeasedEpochs {
  private leased = new Map<string, number>()
  private readonly stale = new Map<string, number>()

  /** Returns the stale epoch that must be released before the partition is leased again. */
  staleIn(groupPartition: string): number | undefined {
    return this.stale.get(groupPartition)
  }

  isStale(groupPartition: string, epoch: number): boolean {
    return this.stale.get(groupPartition) === epoch
  }

  recordLease(groupPartition: string, epoch: number): void {
    this.leased.set(groupPartition, epoch)
    this.stale.delete(groupPartition)
  }

  markAllStale(): void {
    for (const [groupPartition, epoch] of this.leased) this.stale.set(groupPartition, epoch)
    this.leased = new Map()
  }
}
