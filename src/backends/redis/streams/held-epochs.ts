/**
 * Tracks the epochs of the partition leases that this process's consumers hold. After a server change, events that a
 * consumer has read may be lost, and new events may reuse their offsets. Earlier epochs are therefore treated as stale,
 * and the consumer must lease the partition again and restart from its group's stored offset.
 */
export class LeasedEpochs {
  private held = new Map<string, number>()
  private readonly stale = new Map<string, number>()

  /** Returns the stale epoch that must be released before the partition is leased again. */
  staleIn(place: string): number | undefined {
    return this.stale.get(place)
  }

  isStale(place: string, epoch: number): boolean {
    return this.stale.get(place) === epoch
  }

  given(place: string, epoch: number): void {
    this.held.set(place, epoch)
    this.stale.delete(place)
  }

  markAllStale(): void {
    for (const [place, epoch] of this.held) this.stale.set(place, epoch)
    this.held = new Map()
  }
}
