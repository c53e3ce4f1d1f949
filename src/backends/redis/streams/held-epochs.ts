/**
 * Tracks the epochs of the partition leases that this process's consumers hold. After a server change, events that a
 * consumer has read may be lost, and new events may reuse their offsets. Earlier epochs are therefore treated as stale,
 * and the consumer must lease the partition again and restart from its group's stored offset.
 */
export class HeldEpochs {
  private held = new Map<string, number>()
  private readonly doubted = new Map<string, number>()

  /** Returns the stale epoch that must be released before the partition is leased again. */
  doubtedIn(place: string): number | undefined {
    return this.doubted.get(place)
  }

  isDoubted(place: string, epoch: number): boolean {
    return this.doubted.get(place) === epoch
  }

  given(place: string, epoch: number): void {
    this.held.set(place, epoch)
    this.doubted.delete(place)
  }

  doubtAll(): void {
    for (const [place, epoch] of this.held) this.doubted.set(place, epoch)
    this.held = new Map()
  }
}
