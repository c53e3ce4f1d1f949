/**
 * Generates random machines. Each action changes a hash in the context, so a snapshot shows any change in their order.
 * Internal events use up `fuel`, which only outside events and timers refill, so every cycle ends.
 */

import { PermanentError } from 'holdfast'
import {
  type AnyActorLogic,
  type AnyActorRef,
  type AnyEventObject,
  type AnyStateMachine,
  assign,
  cancel,
  createMachine,
  enqueueActions,
  raise,
  sendParent,
} from 'xstate'
import { SeededRandom } from '../../../support/simulation/random.ts'

/** All delays are multiples of this. The recovery from crashes takes far less time, so it cannot reorder timers. */
export const TICK_MS = 86_400_000
export const EVENTS = ['A', 'B', 'C'] as const
const FUEL = 2

export interface Environment {
  /** The logic of all promises. Its input is a unique name. */
  readonly promise: AnyActorLogic
  count(feature: string): void
}

interface Context {
  readonly name: string
  readonly actions: number
  readonly hash: number
  readonly fuel: number
  readonly spawned?: AnyActorRef
  readonly result?: unknown
}

interface Arguments {
  readonly context: Context
  readonly event: AnyEventObject
}

interface Shape {
  readonly id: string
  readonly type: 'atomic' | 'compound' | 'parallel' | 'final' | 'history'
  readonly children: readonly Shape[]
}

const flatten = (shape: Shape): Shape[] => shape.children.flatMap((child) => [child, ...flatten(child)])
const childName = ({ context }: Pick<Arguments, 'context'>): string => `${context.name}/${context.actions}`

function throwError(): never {
  throw new PermanentError('a bug in an action')
}

class Generator {
  private lastNumber = 0
  private readonly root: Shape

  /** `level` is 0 for the root machine, and 1 for its children. */
  constructor(
    private readonly random: SeededRandom,
    private readonly environment: Environment,
    private readonly level: number,
  ) {
    this.root = this.shape(random.chance(0.2) ? 'parallel' : 'compound', 2 - level)
  }

  machine(): AnyStateMachine {
    const { random, environment, level, root } = this
    const config = {
      id: root.id,
      ...this.substates(root),
      context: ({ input }: { input: string }) => ({ name: input, actions: 0, hash: 1, fuel: FUEL }),
      output: ({ context }: Arguments) => context.hash,
      on: {
        THROW: { actions: [this.record('throw'), ...this.effect(), throwError] },
        UP: { actions: this.record('sendParent') },
        LATER: { actions: this.record('delayed raise') },
      },
    }
    const child = level < 2 ? new Generator(random, environment, level + 1).machine() : environment.promise
    return createMachine(config as never, { actors: { promise: environment.promise, child } })
  }

  private shape(type: Shape['type'], depth: number): Shape {
    const { random } = this
    const id = `s${++this.lastNumber}`
    if (type !== 'compound' && type !== 'parallel') return { id, type, children: [] }
    const choices: Shape['type'][] =
      type === 'parallel'
        ? ['compound']
        : depth > 0
          ? ['atomic', 'atomic', 'atomic', 'compound', 'parallel']
          : ['atomic']
    const children = [0, 1].map(() => this.shape(random.pick(choices), depth - 1))
    const isRoot = id === 's1'
    if (type === 'compound' && random.chance(isRoot && this.level === 0 ? 0.15 : 0.6))
      children.push(this.shape('final', 0))
    if (!isRoot && random.chance(0.5)) children.push(this.shape('history', 0))
    return { id, type, children }
  }

  private substates(shape: Shape): object {
    const { type, children } = shape
    const states = Object.fromEntries(children.map((child) => [child.id, this.state(child, shape)]))
    return { type, states, ...(type === 'compound' && { initial: children[0]?.id }) }
  }

  private state(shape: Shape, parent: Shape): object {
    const { random } = this
    const { id, type } = shape
    if (type === 'history') return { id, type, history: random.pick(['shallow', 'deep']) }
    const entry = [this.record(`${type} state`), ...(random.chance(0.25) ? this.effect() : [])]
    if (type === 'final') return { id, type, entry }
    const outside = (feature: string): object[] => this.transitions(shape, parent, feature, false)
    const internal = (feature: string): object[] => this.transitions(shape, parent, feature, true)
    const events = EVENTS.filter(() => random.chance(0.55))
    return {
      ...{ id, entry, exit: this.record('exit'), ...this.substates(shape) },
      on: {
        ...Object.fromEntries(events.map((event) => [event, outside(this.level === 0 ? 'event' : 'sendTo')])),
        ...(random.chance(0.4) && { RAISED: internal('raise') }),
        ...(random.chance(0.3) && { LATER: outside('delayed raise') }),
        ...(random.chance(0.3) && { UP: internal('sendParent') }),
      },
      ...(random.chance(0.2) && { always: internal('always') }),
      ...(random.chance(0.25) && { after: { [this.delay()]: outside('after') } }),
      ...(type !== 'atomic' && random.chance(0.7) && { onDone: internal('onDone of a state') }),
      ...(random.chance(0.25) && { invoke: this.invoke(internal) }),
    }
  }

  private invoke(internal: (feature: string) => object[]): object {
    const { random } = this
    const kind = random.chance([0.45, 0.2][this.level] ?? 0) ? 'child' : 'promise'
    return {
      src: kind === 'promise' && random.chance(0.3) ? this.environment.promise : kind,
      input: childName,
      onDone: internal(`onDone of a ${kind}`),
      ...(random.chance(this.level === 0 ? 0.9 : 0.5) && {
        onError: [...internal(`onError of a ${kind}`), { actions: this.record(`onError of a ${kind}`) }],
      }),
      ...(random.chance(0.2) && { onSnapshot: { actions: this.record('onSnapshot') } }),
    }
  }

  private transitions(source: Shape, parent: Shape, feature: string, usesFuel: boolean): object[] {
    const { random } = this
    const moduli = feature === 'always' ? [3] : random.pick([[1], [1], [2, 1], [2]])
    return moduli.map((modulus) => {
      const target = random.chance(0.2) ? undefined : this.target(source, parent)
      const guard = ({ context }: Arguments): boolean => {
        const passes = context.hash % modulus === 0
        if (modulus > 1) this.environment.count(`guard ${passes}`)
        return passes && (!usesFuel || context.fuel > 0)
      }
      const actions = [
        this.record(feature, (fuel) => (usesFuel ? fuel - 1 : FUEL)),
        ...(random.chance(0.4) ? this.effect() : []),
        ...(!usesFuel && random.chance(0.5) ? [this.sendToChildren()] : []),
      ]
      return { guard, actions, reenter: random.chance(0.3), ...(target && { target: `#${target.id}` }) }
    })
  }

  /**
   * XState itself can reach an invalid configuration, such as an active state with an inactive parent, if a state
   * targets the history of one of its ancestors. Such a snapshot is no reference.
   */
  private target(source: Shape, parent: Shape): Shape {
    const { random, root, level } = this
    const final = root.children.find(({ type }) => type === 'final')
    if (level > 0 && final !== undefined && random.chance(0.25)) return final
    const all = flatten(root)
    const surrounding = all.filter((each) => flatten(each).includes(source)).flatMap(({ children }) => children)
    const candidates = random.chance(0.6) ? parent.children : all
    return random.pick(candidates.filter((each) => each.type !== 'history' || !surrounding.includes(each)))
  }

  private record(feature: string, nextFuel = (fuel: number): number => fuel): unknown {
    const number = ++this.lastNumber
    return assign(({ context, event }: Arguments) => {
      this.environment.count(feature)
      return {
        actions: context.actions + 1,
        hash: (context.hash * 31 + number + (event.amount ?? 0)) % 1_000_003,
        fuel: nextFuel(context.fuel),
        result: event.output ?? event.error ?? context.result ?? null,
      }
    })
  }

  private delay(): number {
    return this.random.integer(1, 2) * TICK_MS
  }

  private effect(): unknown[] {
    const delay = this.delay()
    const effects: unknown[][] = [
      [raise({ type: 'RAISED' })],
      [raise({ type: 'RAISED', amount: 1 })],
      [raise({ type: 'LATER', amount: 2 }, { delay })],
      [cancel('later'), raise({ type: 'LATER' }, { delay, id: 'later' })],
      [cancel('later')],
      this.spawn(),
      [
        enqueueActions(({ context, enqueue }) => {
          if (context.spawned?.getSnapshot().status !== 'active') return
          this.environment.count('stopChild')
          enqueue.stopChild(context.spawned)
        }),
      ],
    ]
    if (this.level > 0) effects.push([sendParent({ type: 'UP' })], [sendParent({ type: 'UP', amount: 3 }, { delay })])
    return this.random.pick(effects)
  }

  /** A later child with the same id takes the place of the earlier one, which keeps running. */
  private spawn(): unknown[] {
    const [src, id] = [this.random.pick(['child', 'child', 'promise']), this.random.pick(['first', 'second'])]
    const action = assign(({ context, spawn }) => {
      if (context.actions > 25) return {}
      this.environment.count('spawn')
      return { spawned: spawn(src, { id, input: childName({ context: context as Context }) }) }
    })
    return [this.record('action'), action, this.record('action')]
  }

  private sendToChildren(): unknown {
    const type = this.random.pick(EVENTS)
    const options = this.random.chance(0.2) ? { delay: this.delay() } : {}
    return enqueueActions(({ self, enqueue }) => {
      for (const child of Object.values(self.getSnapshot().children))
        enqueue.sendTo(child as AnyActorRef, { type }, options)
    })
  }
}

export const generateMachine = (seed: number, environment: Environment): AnyStateMachine =>
  new Generator(new SeededRandom(seed), environment, 0).machine()
