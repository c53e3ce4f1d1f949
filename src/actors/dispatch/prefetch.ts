/**
 * Jobs that a dispatcher was given beyond its free slots, and how many are worth having: only while handlers take a few
 * milliseconds at most and more work waits, so that a slot never stands empty for a round trip to the store. What is held longer
 * than `HELD_MS` goes back uncharged, so that it never waits here while another worker is idle.
 * A held job has its lease, which is renewed, and has not been started.
 */
import type { TimerHandle, Timers } from '../../core/clock.ts'
import type { JobActor } from '../attempt/job-actor.ts'

/** Longest a job may wait here. */
export const HELD_MS = 50
/** What is held should be under way within this. */
const DRAIN_MS = 10
/** Handlers that take longer on average gain nothing from a round trip saved. */
const SLOW_MS = 5
/** Between two turns while threads have plenty to go on with. */
const REST_MS = DRAIN_MS / 2
/** Weight of the latest attempt in the average. */
const WEIGHT = 0.1

interface Held {
  readonly actor: JobActor
  readonly since: number
}

export class Prefetch {
  private readonly limit: number
  /** From `head` on; `shift` would move all others for each job. */
  private held: (Held | undefined)[] = []
  private head = 0
  private averageMs: number | null = null
  private timer: TimerHandle = null
  private restTimer: TimerHandle = null
  private plenty = 0

  /** `limit` 0 turns it off. */
  constructor(limit: number) {
    this.limit = limit
  }

  get size(): number {
    return this.held.length - this.head
  }

  /** Whether another one may be held beside those that start at once in `free` slots. */
  hasRoom(free: number): boolean {
    return this.size - Math.max(0, free) < this.limit
  }

  /** Told how long each attempt took. */
  record(durationMs: number): void {
    this.averageMs = this.averageMs === null ? durationMs : this.averageMs + WEIGHT * (durationMs - this.averageMs)
  }

  /** Told when a job had to be given back: a slot was busy for as long, whatever the ended attempts said before. */
  turnedSlow(): void {
    this.averageMs = Math.max(this.averageMs ?? 0, HELD_MS)
  }

  /** How many jobs beyond the free slots are worth having, those held already included. */
  extra(slots: number): number {
    if (this.averageMs === null || this.averageMs > SLOW_MS) return 0
    const wanted = Math.floor((slots * DRAIN_MS) / Math.max(this.averageMs, 0.01))
    return Math.min(this.limit, wanted)
  }

  hold(actor: JobActor, now: number): void {
    if (this.head > 0) {
      this.held = this.held.slice(this.head)
      this.head = 0
    }
    this.held.push({ actor, since: now })
  }

  /** The one that has waited longest. */
  take(): JobActor | undefined {
    if (this.size === 0) return undefined
    const first = this.held[this.head]
    this.held[this.head] = undefined
    this.head += 1
    return first?.actor
  }

  /** Calls `overdue` when something has been held for `HELD_MS`; once, and only if anything is held now. */
  watch(timers: Timers, overdue: () => void): void {
    if (this.size === 0 || this.timer !== null) return
    this.timer = timers.set(() => {
      this.timer = null
      overdue()
    }, HELD_MS)
  }

  /** True while the next turn is to wait. */
  get isResting(): boolean {
    return this.restTimer !== null && this.size > this.plenty
  }

  /**
   * Threads end their jobs one by one, and a turn for each costs more than a short job. So the next turn waits for `REST_MS`, as long as over half
   * of what is worth holding is there; then `rested` is called.
   */
  rest(timers: Timers, slots: number, rested: () => void): void {
    this.plenty = Math.max(slots, this.extra(slots) / 2)
    if (this.size <= slots || this.restTimer !== null) return
    this.restTimer = timers.set(() => {
      this.restTimer = null
      rested()
    }, REST_MS)
  }

  unwatch(timers: Timers): void {
    timers.clear(this.restTimer)
    this.restTimer = null
    timers.clear(this.timer)
    this.timer = null
  }

  /** Takes out all that were held since `since` or before. */
  takeHeldSince(since: number): readonly JobActor[] {
    return this.takeMatching((_actor, heldAt) => heldAt <= since)
  }

  /** Removes and returns the prefetched jobs that match, in claim order. */
  takeMatching(matches: (actor: JobActor, heldAt: number) => boolean): readonly JobActor[] {
    const held = this.held.filter((each) => each !== undefined)
    this.held = held.filter(({ actor, since }) => !matches(actor, since))
    this.head = 0
    return held.filter(({ actor, since }) => matches(actor, since)).map(({ actor }) => actor)
  }
}
