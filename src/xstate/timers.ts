/** Takes the place of XState's scheduler. It only lists the delayed events, and the entity's timers deliver them. */
import type { AnyActorRef, AnyEventObject } from 'xstate'
import { invalidArgument } from '../core/errors.ts'
import { LIMITS } from '../core/options/config.ts'
import { boundedBytes } from '../core/values/plain-data.ts'
import type { MachineTimer } from '../entities/machine-state.ts'
import type { ActorTree } from './actor-tree.ts'
import { relay, type Scheduler } from './internals.ts'

const DELAY_MAX_MS = 3_650 * 86_400_000
const LABEL_BYTES_MAX = 120

/** Returns the name of a timer or task. The number makes it unique, and the label helps an operator. */
export const numberedName = (number: number, label: string): string =>
  `${number}:${boundedBytes(label.replace(/\p{C}/gu, ' '), LABEL_BYTES_MAX)}`

export class MachineTimers implements Scheduler {
  pending: readonly MachineTimer[] = []

  constructor(
    private readonly tree: ActorTree,
    private readonly now: number,
  ) {}

  schedule(from: AnyActorRef, to: AnyActorRef, event: AnyEventObject, delay: number, id: string | null = null): void {
    if (!(delay <= DELAY_MAX_MS))
      throw invalidArgument('delay', `'${event.type}' has a delay of ${delay} ms; use a number up to 10 years`)
    if (this.pending.length >= LIMITS.entityTimers)
      throw invalidArgument(
        'delay',
        `an instance can have at most ${LIMITS.entityTimers} delayed events. Cancel some, or use several instances`,
      )
    const { tree } = this
    const source = tree.numberOf(from)
    const timer: MachineTimer = {
      name: numberedName(++tree.lastNumber, event.type),
      id,
      source,
      target: tree.numberOf(to),
      event: tree.values.mark(event),
      dueAt: this.now + Math.max(0, Math.ceil(delay)),
    }
    // As in XState, an earlier event with the same id still fires, and `cancel` applies to the later one.
    const earlier = this.pending.map((each) =>
      id !== null && each.source === source && each.id === id ? { ...each, id: null } : each,
    )
    this.pending = [...earlier, timer].sort((left, right) => left.dueAt - right.dueAt)
  }

  cancel(actor: AnyActorRef, id: string): void {
    const source = this.tree.numberOf(actor)
    this.pending = this.pending.filter((timer) => timer.source !== source || timer.id !== id)
  }

  cancelAll(actor: AnyActorRef): void {
    const source = this.tree.numberOf(actor)
    this.pending = this.pending.filter((timer) => timer.source !== source)
  }

  /** Delivers the events that were due before a message was sent, so that a backlog cannot change their order. */
  fireBefore(time: number): void {
    this.#fire(this.pending.filter(({ dueAt }) => dueAt < time))
  }

  /** Delivers the event of one timer, after those that are due earlier. */
  fireThrough(name: unknown): void {
    const timer = this.pending.find((each) => each.name === name)
    if (timer === undefined) return
    // An operator can run a timer early, which must not fire other timers that are not due yet.
    const earlier = this.pending.slice(0, this.pending.indexOf(timer)).filter(({ dueAt }) => dueAt <= this.now)
    this.#fire([...earlier, timer])
  }

  #fire(timers: readonly MachineTimer[]): void {
    for (const { name, source, target, event } of timers) {
      // An earlier event may have cancelled this one.
      if (!this.pending.some((timer) => timer.name === name)) continue
      this.pending = this.pending.filter((timer) => timer.name !== name)
      const receiver = this.tree.find(target)
      if (receiver !== undefined) relay(this.tree.find(source), receiver, this.tree.values.restore(event))
    }
  }
}
