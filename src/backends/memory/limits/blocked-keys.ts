/** Remembers when to check each blocked key again, so that a claim does not have to check all of them. */
import { Heap } from '../jobs/row-heap.ts'
import type { KeyBlock } from './key-limits.ts'

interface Timer {
  readonly key: string
  readonly at: number
}

export class BlockedKeys {
  /** The keys at their concurrency limit. There are at most as many as there are running jobs. */
  private readonly full = new Set<string>()
  private readonly timers = new Heap<Timer>([], (a, b) => a.at - b.at)
  private readonly timerOf = new Map<string, Timer>()

  /** A key that is paused without an end needs no entry, because only a change to the key unblocks it. */
  add(key: string, { blockedBy, blockedForMs }: KeyBlock, now: number): void {
    if (blockedBy === 'maxInFlight') this.full.add(key)
    if (blockedForMs === null || this.timerOf.get(key)?.at === now + blockedForMs) return
    const timer = { key, at: now + blockedForMs }
    this.timerOf.set(key, timer)
    this.timers.push(timer)
  }

  delete(key: string): void {
    this.full.delete(key)
    this.timerOf.delete(key)
  }

  /** Removes and returns the keys that may be able to start a job again. */
  takeFreed(now: number, isFull: (key: string) => boolean): readonly string[] {
    const freed = [...this.full].filter((key) => !isFull(key))
    for (const key of freed) this.full.delete(key)
    for (let timer = this.next(); timer !== undefined && timer.at <= now; timer = this.next()) {
      this.timerOf.delete(timer.key)
      freed.push(timer.key)
    }
    return freed
  }

  /** Returns the time until the first rate limit or timed pause ends, or null if there is none. */
  nextInMs(now: number): number | null {
    const timer = this.next()
    return timer === undefined ? null : timer.at - now
  }

  private next(): Timer | undefined {
    let timer = this.timers.peek()
    for (; timer !== undefined && this.timerOf.get(timer.key) !== timer; timer = this.timers.peek()) this.timers.pop()
    return timer
  }
}
