/**
 * Hints that jobs have ended, told only while somebody waits for results: who waits says so on the channel of the namespace, and again
 * while it lasts; who ends jobs remembers that for a while. So ending a job costs nothing more while nobody waits, and a lost word
 * costs the time of a poll.
 */
import type { Clock, TimerHandle, Timers } from '../../../core/clock.ts'
import { EndListeners } from '../../shared/finish-listeners.ts'
import { ENDED, type Marks, markOf, WAITING } from './channel.ts'

const SAY_AGAIN_MS = 10_000
const REMEMBERED_MS = 30_000
/** Queues remembered; with more it is as if somebody waited in every queue. */
const QUEUES_MAX = 1_000
const ANY = '*'

export interface EndsOptions {
  readonly clock: Clock
  readonly timers: Timers
  /** Says words on the channel; null: this process tells nobody. */
  readonly notifier: { tell(word: string): void; close(): void } | null
  /** Makes sure that the channel is heard; null: this process cannot hear it. */
  readonly listen: (() => void) | null
  /** Whether all is heard that is said now, so that who waits is known. */
  readonly isHearing: () => boolean
}

export class Ends {
  private readonly options: EndsOptions
  /** By the marks of queues. */
  private readonly listeners = new EndListeners()
  private readonly waitedUntil = new Map<string, number>()
  private timer: TimerHandle = null
  private isArmed = false

  constructor(options: EndsOptions) {
    this.options = options
  }

  /** Returns a function that removes the listener. */
  add(queue: string, listener: () => void): () => void {
    const mark = markOf(queue)
    const stop = this.listeners.add(mark, listener)
    if (this.options.listen === null) return stop
    this.options.listen()
    this.options.notifier?.tell(WAITING + mark)
    this.arm()
    return stop
  }

  /** Whether anybody may want to hear of ends. */
  get isAwaited(): boolean {
    return this.waitedUntil.size > 0
  }

  /** Jobs of these queues have ended here; null: of some queues. */
  ended(queues: ReadonlySet<string> | null): void {
    const { notifier, clock } = this.options
    if (notifier === null) return
    const now = clock.monotonic()
    for (const [mark, until] of this.waitedUntil) if (until <= now) this.waitedUntil.delete(mark)
    const isAny = this.waitedUntil.has(ANY)
    const marks = queues === null ? [...this.waitedUntil.keys()] : [...queues].map(markOf)
    for (const mark of marks) if (isAny || this.waitedUntil.has(mark)) notifier.tell(ENDED + mark)
  }

  /** Events were published here. Who only publishes hears nothing, and then it is said whether anybody waits or not, as new jobs are. */
  published(hint: string): void {
    if (this.options.isHearing()) this.ended(new Set([hint]))
    else this.options.notifier?.tell(ENDED + markOf(hint))
  }

  heard({ waiting, ended }: { readonly waiting: Marks; readonly ended: Marks }): void {
    const until = this.options.clock.monotonic() + REMEMBERED_MS
    const isMany = waiting === null || this.waitedUntil.size + waiting.length > QUEUES_MAX
    if (isMany) this.waitedUntil.clear()
    for (const mark of isMany ? [ANY] : waiting) this.waitedUntil.set(mark, until)
    if (this.listeners.isAwaited) this.listeners.tell(ended)
  }

  close(): void {
    this.options.timers.clear(this.timer)
    this.options.notifier?.close()
  }

  private arm(): void {
    if (this.isArmed || this.options.notifier === null) return
    this.isArmed = true
    this.timer = this.options.timers.set(
      () => {
        this.isArmed = false
        if (!this.listeners.isAwaited) return
        for (const mark of this.listeners.awaited) this.options.notifier?.tell(WAITING + mark)
        this.arm()
      },
      SAY_AGAIN_MS,
      true,
    )
  }
}
