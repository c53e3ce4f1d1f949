/** Takes the place of XState's scheduler. It only lists the delayed events, and the entity's timers deliver them. */

import type { AnyActorRef, AnyEventObject } from 'xstate'
import { invalidArgument } from '../../core/errors.ts'
import { LIMITS } from '../../core/options/config.ts'
import { boundedBytes } from '../../core/values/plain-data.ts'
import { isSendable } from '../../rules/entities/machine-chart.ts'
import type { MachineTimer } from '../../rules/entities/machine-state.ts'
import type { ActorTree } from './actor-tree.ts'
import type { MachineDefinition } from './definition.ts'
import { relay, type Scheduler } from './internals.ts'
import { treeHasEvent } from './structure.ts'

const DELAY_MAX_MS = 3_650 * 86_400_000
const LABEL_BYTES_MAX = 120

/** Returns the name of a timer or task. The number makes it unique, and the label helps an operator. */
export const numberedName = (number: number, label: string): string =>
  `${number}:${boundedBytes(label.replace(/\p{C}/gu, ' '), LABEL_BYTES_MAX)}`

/** Lets a worker that lacks the event leave it to another. For an `after`, the instance stores the declaration itself. */
export const noteDeclaration = (
  { machine, version }: MachineDefinition,
  type: string,
): Pick<MachineTimer, 'declaredIn'> => (isSendable(type) && treeHasEvent(machine, type) ? { declaredIn: version } : {})

export class MachineTimers implements Scheduler {
  pending: readonly MachineTimer[] = []
  readonly #setByMessage = new Set<string>()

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
      ...noteDeclaration(tree.definition, event.type),
      dueAt: this.now + Math.max(0, Math.ceil(delay)),
    }
    this.#setByMessage.add(timer.name)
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

  /** Delivers the event of one timer. The entity decides the order. */
  fire(name: unknown): void {
    const timer = this.pending.find((each) => each.name === name)
    if (timer === undefined) return
    this.pending = this.pending.filter((each) => each !== timer)
    const receiver = this.tree.find(timer.target)
    if (receiver !== undefined) relay(this.tree.find(timer.source), receiver, this.tree.values.restore(timer.event))
  }

  /** The timers so far were added by a deployment, and count from the present. */
  beginMessage(): void {
    this.#setByMessage.clear()
  }

  /** Makes the timers of this message count from `lagMs` after the machine's time, instead of from the present. */
  countFrom(machineTime: number, lagMs: number): void {
    const shift = (timer: MachineTimer): MachineTimer => ({
      ...timer,
      dueAt: timer.dueAt - this.now + machineTime + lagMs,
      ...(lagMs > 0 && { lagMs }),
    })
    this.pending = this.pending
      .map((timer) => (this.#setByMessage.has(timer.name) ? shift(timer) : timer))
      .sort((left, right) => left.dueAt - right.dueAt)
  }
}
