/** Remembers when to check each blocked key again, so that a claim does not have to check all of them. */
import { Heap } from '../jobs/row-heap.ts'
import type { KeyBlock } from './key-limits.ts'

interface Timer {
  readonly key: string
  readonly dueAt: number
}

export class BlockedKeys {
  /** The keys at their concurrency limit. There are at most as many as there are running jobs. */
  private readonly keysAtLimit = new Set<string>()
  private readonly timers = new Heap<Timer>([], (a, b) => a.dueAt - b.dueAt)
  private readonly timersByKey = new Map<string, Timer>()

  /** A key that is paused without an end needs no entry, because only a change to the key unblocks it. */
  add(key: string, { blockedBy, blockedForMs }: KeyBlock, now: number): void {
    if (blockedBy === 'maxInFlight') this.keysAtLimit.add(key)
    if (blockedForMs === null || this.timersByKey.get(key)?.dueAt === now + blockedForMs) return
    const timer = { key, dueAt: now + blockedForMs }
    this.timersByKey.set(key, timer)
    this.timers.push(timer)
  }

  delete(key: string): void {
    this.keysAtLimit.delete(key)
    this.timersByKey.delete(key)
  }

  /** Removes and returns the keys that may be able to start a job again. */
  takeFreed(now: number, isFull: (key: string) => boolean): readonly string[] {
    const freed = [...this.keysAtLimit].filter((key) => !isFull(key))
    for (const key of freed) this.keysAtLimit.delete(key)
    for (let timer = this.nextTimer(); timer !== undefined && timer.dueAt <= now; timer = this.nextTimer()) {
      this.timersByKey.delete(timer.key)
      freed.push(timer.key)
    }
    return freed
  }

  /** Returns the time until the first rate limit or timed pause ends, or null if there is none. */
  nextInMs(now: number): number | null {
    const timer = this.nextTimer()
    return timer === undefined ? null : timer.dueAt - now
  }

  private nextTimer(): Timer | undefined {
    let timer = this.timers.peek()
    for (; timer !== undefined && this.timersByKey.get(timer.key) !== timer; timer = this.timers.peek())
      this.timers.pop()
    return timer
  }
}
