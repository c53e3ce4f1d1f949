/**
 * Elects the lookout of a group on PostgreSQL. All workers receive notifications in the same order, so they agree on
 * which of them has volunteered last.
 */
import type { TimerHandle } from '../../../core/clock.ts'
import { nonce } from '../../../core/random.ts'
import type { Lookout } from '../../backend.ts'
import { markOf } from './channel.ts'
import type { ResponderOptions } from './responder.ts'

/** The losers of one race volunteer at random within this time, so that the first usually cancels the others. */
const SPREAD_MS = 50

export class PostgresLookout implements Lookout {
  isMine = false
  private readonly names: readonly string[]
  private readonly groupMark: string
  private readonly ownMark: string
  private timer: TimerHandle = null

  constructor(private readonly options: Pick<ResponderOptions, 'group' | 'notify' | 'random' | 'timers'>) {
    const groupName = `${options.group.name}\nlookout`
    const ownName = groupName + nonce(options.random)
    this.names = [groupName, ownName]
    this.groupMark = markOf(groupName)
    this.ownMark = markOf(ownName)
  }

  take(): void {
    if (this.isMine) return
    const { timers, notify, random } = this.options
    this.isMine = true
    this.timer = timers.set(() => notify(this.names), random.next() * SPREAD_MS, true)
  }

  received(marks: readonly string[]): void {
    if (!marks.includes(this.groupMark)) return
    this.stop()
    this.isMine = marks.includes(this.ownMark)
  }

  stop(): void {
    this.options.timers.clear(this.timer)
  }
}
