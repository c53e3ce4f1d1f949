/**
 * The epochs that consumers of this process hold partitions with. Once a server has been changed, events may be lost that they have read, and others may
 * come under the same offsets: so an epoch from before is not good any more, and whoever has it takes the partition anew, from where its group is.
 */
export class HeldEpochs {
  private held = new Map<string, number>()
  private readonly doubted = new Map<string, number>()

  /** The epoch that is to be given back before the partition is held again. */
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
