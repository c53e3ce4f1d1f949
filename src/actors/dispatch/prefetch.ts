/**
 * Buffers the jobs that a dispatcher claimed beyond its free slots, and decides how many to prefetch. A prefetched job
 * has not started, but it is leased and its lease is renewed.
 *
 * Prefetching keeps slots from idling during a round trip to the store. It is used only while handlers take a few
 * milliseconds at most and more jobs are ready. A job that waits longer than `MAX_WAIT_MS` is released without using an
 * attempt, so that an idle worker can run it.
 */
import type { TimerHandle, Timers } from '../../core/clock.ts'
import type { JobActor } from '../attempt/job-actor.ts'

/** The longest time that a job may wait in the buffer. */
export const MAX_WAIT_MS = 50
/** The buffer is sized so that all of its jobs start within this time. */
const DRAIN_MS = 10
/** Handlers that take longer than this on average gain nothing from prefetching. */
const SLOW_MS = 5
/** The delay between two calls while the handler threads have enough buffered jobs. */
const REST_MS = DRAIN_MS / 2
/** The weight of the latest attempt in the moving average. */
const WEIGHT = 0.1
/** Avoids a division by zero for handlers that are too fast to measure. */
const DURATION_MIN_MS = 0.01

interface BufferedJob {
  readonly actor: JobActor
  readonly since: number
}

export class Prefetch {
  /** Entries before `head` were already taken. `shift` would move the whole array for each job. */
  private buffer: (BufferedJob | undefined)[] = []
  private head = 0
  private averageMs: number | null = null
  private timer: TimerHandle = null
  private restTimer: TimerHandle = null
  private restAboveSize = 0

  /** A `limit` of 0 disables prefetching. */
  constructor(private readonly limit: number) {}

  get size(): number {
    return this.buffer.length - this.head
  }

  /**
   * Returns true if another job fits. Jobs that can start at once in the `free` slots do not count against the limit.
   */
  hasRoom(free: number): boolean {
    return this.size - Math.max(0, free) < this.limit
  }

  /** Adds the duration of an attempt to the moving average. */
  record(durationMs: number): void {
    this.averageMs = this.averageMs === null ? durationMs : this.averageMs + WEIGHT * (durationMs - this.averageMs)
  }

  /** Called when a job waited too long. That proves that the running handlers are slow, whatever the average says. */
  markSlow(): void {
    this.averageMs = Math.max(this.averageMs ?? 0, MAX_WAIT_MS)
  }

  /** Returns the target number of jobs beyond the free slots, including the jobs already buffered. */
  extra(slots: number): number {
    if (this.averageMs === null || this.averageMs > SLOW_MS) return 0
    const requested = Math.floor((slots * DRAIN_MS) / Math.max(this.averageMs, DURATION_MIN_MS))
    return Math.min(this.limit, requested)
  }

  add(actor: JobActor, now: number): void {
    if (this.head > 0) {
      this.buffer = this.buffer.slice(this.head)
      this.head = 0
    }
    this.buffer.push({ actor, since: now })
  }

  /** Removes and returns the oldest job. */
  take(): JobActor | undefined {
    if (this.size === 0) return undefined
    const first = this.buffer[this.head]
    this.buffer[this.head] = undefined
    this.head += 1
    return first?.actor
  }

  /** Calls `overdue` once, after `MAX_WAIT_MS`. Does nothing if the buffer is empty or the timer is already set. */
  watch(timers: Timers, overdue: () => void): void {
    if (this.size === 0 || this.timer !== null) return
    this.timer = timers.set(() => {
      this.timer = null
      overdue()
    }, MAX_WAIT_MS)
  }

  /** True while the dispatcher should delay its next call. */
  get isResting(): boolean {
    return this.restTimer !== null && this.size > this.restAboveSize
  }

  /**
   * Delays the next call by `REST_MS` while the buffer is more than half full, then calls `onReady`. Threads finish
   * their jobs one at a time, and one call per job would cost more than a short job itself.
   */
  rest(timers: Timers, slots: number, onReady: () => void): void {
    this.restAboveSize = Math.max(slots, this.extra(slots) / 2)
    if (this.size <= slots || this.restTimer !== null) return
    this.restTimer = timers.set(() => {
      this.restTimer = null
      onReady()
    }, REST_MS)
  }

  unwatch(timers: Timers): void {
    timers.clear(this.restTimer)
    this.restTimer = null
    timers.clear(this.timer)
    this.timer = null
  }

  /** Removes and returns the jobs that were buffered at or before `since`. */
  takeBufferedUntil(since: number): readonly JobActor[] {
    return this.takeMatching((_actor, bufferedAt) => bufferedAt <= since)
  }

  /** Removes and returns the prefetched jobs that match, in claim order. */
  takeMatching(matches: (actor: JobActor, bufferedAt: number) => boolean): readonly JobActor[] {
    const buffer = this.buffer.filter((each) => each !== undefined)
    this.buffer = buffer.filter(({ actor, since }) => !matches(actor, since))
    this.head = 0
    return buffer.filter(({ actor, since }) => matches(actor, since)).map(({ actor }) => actor)
  }
}
