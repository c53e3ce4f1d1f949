/**
 * Merges the routine hand-overs of a whole group. A notification reaches every process and makes several workers claim,
 * which is too much for each job under a rate limit. One hand-over serves all peers that wanted one before it arrived.
 */
import type { TimerHandle } from '../../../core/clock.ts'
import type { TimeAndRandom } from '../../../core/random.ts'
import { markOf } from './channel.ts'

const INTERVAL_MS = 250
/** Waiting workers send at random within this time, so that the first usually cancels the others. */
const SPREAD_MS = 100

export class SharedHandOver {
  private readonly name: string
  private readonly mark: string
  private lastAt = Number.NEGATIVE_INFINITY
  private timer: TimerHandle = null

  /** `handOver` must include the given name in its notification. */
  constructor(
    private readonly platform: TimeAndRandom,
    groupName: string,
    private readonly handOver: (name: string) => void,
  ) {
    this.name = `${groupName}\nhand-over`
    this.mark = markOf(this.name)
  }

  request(): void {
    const { clock, timers, random } = this.platform
    const waitMs = this.lastAt + INTERVAL_MS - clock.monotonic()
    if (waitMs <= 0) this.send()
    else this.timer ??= timers.set(() => this.send(), waitMs + random.next() * SPREAD_MS, true)
  }

  received(marks: readonly string[]): void {
    if (marks.includes(this.mark)) this.restartInterval()
  }

  flush(): void {
    if (this.timer !== null) this.send()
  }

  private send(): void {
    this.restartInterval()
    this.handOver(this.name)
  }

  private restartInterval(): void {
    this.platform.timers.clear(this.timer)
    this.timer = null
    this.lastAt = this.platform.clock.monotonic()
  }
}
