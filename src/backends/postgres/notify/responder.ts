/**
 * Lets a few workers respond to a notification, although it reaches all of them. Each idle worker in a group of peers
 * draws a round. About two draw the first round and claim at once, and each later round has four times as many. A worker
 * that has claimed sends a *receipt*, which cancels the later rounds. The sender of the last receipt is always in the
 * first round. No worker waits for a particular peer, so a dead or frozen one delays a job by a round at most.
 *
 * Receipts and wake-ups for peers are sent as the marks of impossible queue names, which other releases ignore.
 */
import type { TimerHandle } from '../../../core/clock.ts'
import { nonce, type TimeAndRandom } from '../../../core/random.ts'
import type { PeerGroup } from '../../backend.ts'
import { markOf } from './channel.ts'

/** In a smaller group, receipts would cost more than they save. */
const GROUP_MIN = 5
const FIRST_ROUND_WORKERS = 2
const ROUND_GROWTH = 4
/** Long enough for a receipt to arrive. */
const ROUND_MS = 50
/** The first round sends its receipts at random within this time, so that one usually cancels the others. */
const RECEIPT_SPREAD_MS = 10
/** Busy peers draw no round. After an empty first round, its odds double, and they then shrink by this factor each time. */
const BOOST_DECAY = 0.995

export interface ResponderOptions extends Omit<TimeAndRandom, 'clock'> {
  readonly group: PeerGroup
  /** Sends one notification with the marks of these names. */
  readonly notify: (names: readonly string[]) => void
  readonly deliver: (queues: readonly (string | null)[]) => void
  readonly isIdle: () => boolean
  /** True if the worker has been too busy to claim for a delivered hint. */
  readonly hasMissedHint: () => boolean
}

type Signals = Readonly<Record<'wake' | 'burst' | 'receipt' | 'late' | 'self', string>>

export class Responder {
  private readonly names: Signals
  private readonly marks: Signals
  private state: 'quiet' | 'waiting' | 'responded' = 'quiet'
  private hasSentLastReceipt = false
  private hasHintSinceResponse = false
  private awaitsOwnReceipt = false
  private boost = 1
  private readonly pending = new Set<string | null>()
  private timer: TimerHandle = null

  constructor(private readonly options: ResponderOptions) {
    const self = nonce(options.random)
    const signals = (encode: (name: string) => string): Signals => {
      const of = (signal: string): string => encode(`${options.group.name}\n${signal}`)
      return { wake: of('wake'), burst: of('burst'), receipt: of('receipt'), late: of('late'), self: of(self) }
    }
    this.names = signals((name) => name)
    this.marks = signals(markOf)
  }

  /** The same notification wakes the other groups that serve `queues`. */
  wakePeers(count: number, queues: readonly string[] = []): void {
    // This worker would otherwise be the first to respond to its own call.
    this.hasSentLastReceipt = false
    this.options.notify([this.names.wake, ...(count > 1 ? [this.names.burst] : []), ...queues])
  }

  /** Handles a notification. `queues` are those of its queues that the worker serves. */
  received(marks: readonly string[], queues: readonly (string | null)[]): void {
    if (marks.includes(this.marks.receipt)) this.onReceipt(marks)
    const hints = marks.includes(this.marks.wake) ? [null] : queues
    if (hints.length === 0) return
    this.hasHintSinceResponse = true
    const { group, deliver, random, timers } = this.options
    if (this.state === 'responded' || group.size() < GROUP_MIN || !this.canRespond) {
      deliver(hints)
      return
    }
    for (const queue of hints) this.pending.add(queue)
    const isBurst = marks.includes(this.marks.burst)
    if (this.state === 'waiting' && !isBurst) return
    const firstRoundSize = FIRST_ROUND_WORKERS * this.boost * (isBurst ? ROUND_GROWTH : 1)
    const round = Math.ceil(Math.log((random.next() * group.size()) / firstRoundSize) / Math.log(ROUND_GROWTH))
    if (round <= 0 || this.hasSentLastReceipt) this.respond(false)
    else if (this.state === 'quiet') {
      this.state = 'waiting'
      this.timer = timers.set(() => this.respond(true), round * ROUND_MS, true)
    }
  }

  stop(): void {
    this.options.timers.clear(this.timer)
    // That receipt will cancel the rounds for notifications that this worker can no longer answer.
    if (this.awaitsOwnReceipt) this.wakePeers(1)
  }

  private get canRespond(): boolean {
    return this.options.isIdle() && this.options.group.canStandIn()
  }

  private respond(isLate: boolean): void {
    const { deliver, timers, random } = this.options
    timers.clear(this.timer)
    this.hasHintSinceResponse = false
    this.state = this.canRespond ? 'responded' : 'quiet'
    deliver([...this.pending])
    this.pending.clear()
    if (this.state === 'responded')
      this.timer = timers.set(() => this.sendReceipt(isLate), random.next() * RECEIPT_SPREAD_MS, true)
  }

  private sendReceipt(isLate: boolean): void {
    const { receipt, self, late } = this.names
    this.options.notify(isLate ? [receipt, self, late] : [receipt, self])
    this.state = 'quiet'
    this.hasSentLastReceipt = true
    this.awaitsOwnReceipt = true
  }

  private onReceipt(marks: readonly string[]): void {
    const { group, hasMissedHint, deliver, timers } = this.options
    if (this.state !== 'quiet')
      this.boost = Math.max(1, Math.min(group.size(), this.boost * (marks.includes(this.marks.late) ? 2 : BOOST_DECAY)))
    this.hasSentLastReceipt = marks.includes(this.marks.self)
    timers.clear(this.timer)
    // The receipt has also cancelled the rounds for the notifications that were sent while it was on its way.
    if (this.hasSentLastReceipt) {
      this.awaitsOwnReceipt = false
      if (this.pending.size > 0) deliver([...this.pending])
      // A worker with free slots misses no hint, but may lack the resources for the job.
      if (hasMissedHint() || (this.hasHintSinceResponse && !group.canStandIn())) this.wakePeers(1)
    }
    this.pending.clear()
    this.state = 'quiet'
  }
}
