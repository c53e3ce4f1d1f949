/** Starts the timers and invocations that a deployment has added to the active states of an instance. */
import { type AnyActorLogic, type AnyActorRef, type AnyMachineSnapshot, createActor } from 'xstate'
import type { ActorTree } from './actor-tree.ts'
import { isRunning, parentOf, type Scheduler } from './internals.ts'
import type { Addition } from './migration.ts'
import { actorsOf, statesOf } from './structure.ts'

/** The event that entered the state is gone. Reading it throws, because an undefined field would give a wrong input. */
const missingEvent = ({ kind, state }: Addition): object =>
  new Proxy(
    {},
    {
      get() {
        throw new Error(
          `the new ${kind} of the state '${state}' reads the event that entered it. Read the context instead`,
        )
      },
    },
  )

export function startAdditions(additions: readonly Addition[], tree: ActorTree, scheduler: Scheduler): void {
  const children = additions.flatMap(
    (each) => createAddition(each, tree.find(each.actor) as AnyActorRef, scheduler) ?? [],
  )
  for (const child of children) {
    // An earlier child may have made the parent leave the state.
    const parent = parentOf(child) as AnyActorRef
    if (isRunning(parent) && parent.getSnapshot().children[child.id] === child) child.start()
  }
}

/** Returns a new child, which the caller must start, or null for a timer. */
function createAddition(addition: Addition, self: AnyActorRef, scheduler: Scheduler): AnyActorRef | null {
  const { id, state, subject } = addition
  const { machine, context, children }: AnyMachineSnapshot = self.getSnapshot()
  const evaluate = (value: unknown): unknown =>
    typeof value === 'function' ? value({ context, self, system: self.system, event: missingEvent(addition) }) : value
  if (addition.kind === 'after') {
    scheduler.schedule(
      self,
      self,
      { type: id },
      Number(evaluate(machine.implementations.delays[subject] ?? subject)),
      id,
    )
    return null
  }
  const { input, systemId, onSnapshot } =
    statesOf(machine)
      .get(state)
      ?.invoke.find((each) => each.id === id) ?? {}
  const options = { id, parent: self, src: subject, input: evaluate(input), syncSnapshot: onSnapshot !== undefined }
  const logic = actorsOf(machine).get(subject) as AnyActorLogic
  children[id] = createActor(logic, { ...options, ...(systemId !== undefined && { systemId }) })
  return children[id]
}
