/** Runs a generated machine with XState's own `createActor`, and records random steps with the snapshot after each. */
import {
  type AnyActorRef,
  type AnyEventObject,
  type AnyMachineSnapshot,
  type AnyStateNode,
  createActor,
  fromPromise,
  type InspectionEvent,
  SimulatedClock,
} from 'xstate'
import { SeededRandom } from '../../../support/simulation/random.ts'
import { EVENTS, generateMachine, TICK_MS } from './generator.ts'

export type Step =
  | { readonly kind: 'start' | 'tick' }
  | { readonly kind: 'send'; readonly event: AnyEventObject }
  | { readonly kind: 'resolve' | 'reject'; readonly name: string }

export interface Recording {
  readonly seed: number
  readonly steps: readonly { readonly step: Step; readonly expected: unknown }[]
}

export const STEP_COUNT = 11
/** The machines of a batch share one clock, so they all tick at the same steps. */
export const isTick = (index: number): boolean => [3, 6, 7, 10].includes(index)

export const outcomeOf = (kind: Step['kind'], name: string): Promise<unknown> =>
  kind === 'resolve' ? Promise.resolve({ name }) : Promise.reject(new RangeError(name))

const describeValue = (value: unknown): unknown => (value instanceof RangeError ? { rangeError: value.message } : value)

/** Returns all data of a snapshot, including that of its children and of the actor in its context. */
export function describeSnapshot(snapshot: AnyMachineSnapshot, status = snapshot.status): unknown {
  const { value, context, children, historyValue, output, error } = snapshot
  const common = { status, output, error: describeValue(error) }
  if (value === undefined) return { ...common, input: Reflect.get(snapshot, 'input') }
  const describeChild = (child: AnyActorRef): unknown => {
    // An actor that is stopped before its start stays `active` in XState, and is stored as `stopped`.
    const isStopped = Reflect.get(child, '_processingStatus') === 2 || status !== 'active'
    const own = child.getSnapshot()
    return [child.id, describeSnapshot(own, isStopped && own.status === 'active' ? 'stopped' : own.status)]
  }
  return {
    ...common,
    value,
    context: {
      ...context,
      result: describeValue(context.result),
      spawned: context.spawned && describeChild(context.spawned),
    },
    history: Object.entries<AnyStateNode[]>(historyValue).map(([key, states]) => [key, states.map(({ id }) => id)]),
    children: Object.values<AnyActorRef>(children).map(describeChild),
  }
}

const isAlive = (actor: AnyActorRef | undefined): boolean =>
  actor === undefined || (actor.getSnapshot().status === 'active' && isAlive(actor._parent))

/** Counts the features whose effect an action cannot see. */
function countEffects(event: InspectionEvent, count: (feature: string) => void): void {
  if (event.type === '@xstate.microstep')
    for (const { id } of event._transitions.flatMap(({ target = [] }) => target))
      if (id in (event.snapshot as AnyMachineSnapshot).historyValue) count('remembered history')
  if (event.type !== '@xstate.action' || Object(event.action.params).sendId !== 'later') return
  const { system, sessionId } = event.actorRef as AnyActorRef
  if (`${sessionId}.later` in system.getSnapshot()._scheduledEvents) count('cancel')
}

export async function record(seed: number, count: (feature: string) => void): Promise<Recording> {
  const random = new SeededRandom(seed).fork()
  const promises = new Map<string, { self: AnyActorRef; settle(outcome: unknown): void }>()
  const promise = fromPromise<unknown, string>(
    ({ input, self }) => new Promise((settle) => promises.set(input, { self, settle })),
  )
  const clock = new SimulatedClock()
  const inspect = (event: InspectionEvent): void => countEffects(event, count)
  const actor = createActor(generateMachine(seed, { promise, count }), { clock, inspect, input: `m${seed}` })
  actor.subscribe({ error: () => count('failed machine'), complete: () => count('finished machine') })

  const chooseStep = (): Step => {
    const names = [...promises].filter(([, { self }]) => isAlive(self)).map(([name]) => name)
    if (names.length > 0 && random.chance(0.4))
      return { kind: random.chance(0.65) ? 'resolve' : 'reject', name: random.pick(names) }
    return {
      kind: 'send',
      event: { type: random.chance(0.04) ? 'THROW' : random.pick(EVENTS), amount: random.integer(0, 9) },
    }
  }
  const steps: Recording['steps'][number][] = []
  for (let index = 0; index < STEP_COUNT; index += 1) {
    const step: Step = index === 0 ? { kind: 'start' } : isTick(index) ? { kind: 'tick' } : chooseStep()
    if (step.kind === 'start') actor.start()
    if (step.kind === 'tick') {
      // Each timer fires at its own time, so that the timers which it sets count from then.
      clock.increment(TICK_MS - STEP_COUNT)
      for (let ms = 0; ms < STEP_COUNT; ms += 1) clock.increment(1)
    }
    // The deliberate difference: an error in the machine's own code changes nothing, so XState skips that event.
    if (step.kind === 'send' && step.event.type !== 'THROW') actor.send(step.event)
    if ('name' in step) promises.get(step.name)?.settle(outcomeOf(step.kind, step.name))
    await new Promise(setImmediate)
    clock.increment(1)
    steps.push({ step, expected: describeSnapshot(actor.getSnapshot()) })
  }
  return { seed, steps }
}
