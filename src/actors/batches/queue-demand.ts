/**
 * Estimates how many jobs of one queue fill a slot, from the jobs that recent claims returned. The `Batcher` sizes
 * its claims with this estimate.
 *
 * A claim cannot cheaply ask for batch jobs only, because a store has to defer every other job in front of them. A
 * claim is therefore only as large as the recent mix of the queue justifies. The estimate never exceeds the number of
 * jobs seen, so it grows in a few steps at first, and it falls to 1 as soon as single jobs dominate.
 */

/** The estimate covers about this many slots' worth of recent jobs. */
const WINDOW_SLOTS = 4
/** A single job counts double, because claiming too few costs a round trip and claiming too many costs releases. */
const SINGLE_SLOTS = 2

export class QueueDemand {
  /** True if the last claim that returned batch jobs from this queue left more jobs behind. */
  hasBacklog = false
  /** The monotonic time at which a rate limit allows the next job of a backlog. Infinity if none is waiting. */
  throttledUntil = Number.POSITIVE_INFINITY
  /** The `size` of the batch handler whose job was claimed last. */
  size = 1
  private jobs = 0
  private slots = 0

  /** Records a claimed batch job that needs this fraction of a slot. */
  add(slots: number): void {
    this.jobs += 1
    this.slots += slots
    if (this.slots <= WINDOW_SLOTS) return
    this.jobs *= WINDOW_SLOTS / this.slots
    this.slots = WINDOW_SLOTS
  }

  addSingle(): void {
    this.add(SINGLE_SLOTS)
  }

  /** The monotonic time from which the store has another job for this queue. Infinity if none is expected. */
  get nextJobAt(): number {
    return this.hasBacklog ? Number.NEGATIVE_INFINITY : this.throttledUntil
  }

  get jobsPerSlot(): number {
    return Math.max(1, Math.round(this.jobs / Math.max(1, this.slots)))
  }
}
