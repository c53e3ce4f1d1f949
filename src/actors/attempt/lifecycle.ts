/**
 * Tracks the state of one job in flight. By default it looks transitions up in a table derived from the job machine.
 * When an inspector is attached, it runs a real XState actor instead. A property test shows that both give the same
 * states. `docs/internals/decisions/0002-lifecycle-transition-table.md` explains this choice.
 */

import type { Ack } from '../../backends/protocol/index.ts'
import { HoldfastError } from '../../core/errors.ts'
import type { JobState } from '../../core/job.ts'
import { jobMachine, nextState } from '../../core/job-machine.ts'
import { loadXState } from '../../core/load-library.ts'
import type { JobEventType, JobInspection } from '../../core/machine-shape.ts'

/** Receives the same events as the `inspect` callback of the Stately inspector, which can be passed directly. */
export type Inspect = { receive(event: JobInspection): void }['receive']

export interface Lifecycle {
  readonly state: JobState
  /** Applies a transition. An illegal transition is a bug in Holdfast and throws INTERNAL. */
  send(event: JobEventType): JobState
}

const EVENT_BY_ACK_KIND = {
  complete: 'complete',
  retry: 'retry',
  dead: 'die',
  cancel: 'cancel',
  release: 'release',
  wait: 'wait',
  requeue: 'expire',
} as const satisfies Record<Ack['kind'], JobEventType>

/** Returns the lifecycle event for an ack. A release with a delay, such as a snooze, counts as a wait. */
export const eventOf = (ack: Ack): JobEventType =>
  ack.kind === 'release' && ack.delayMs !== undefined ? 'wait' : EVENT_BY_ACK_KIND[ack.kind]

function illegalTransition(state: JobState, event: JobEventType, id: string): HoldfastError {
  return new HoldfastError('INTERNAL', `illegal transition '${event}' from state '${state}'`, { details: { id } })
}

class TableLifecycle implements Lifecycle {
  constructor(
    private readonly id: string,
    public state: JobState,
  ) {}

  send(event: JobEventType): JobState {
    const next = nextState(this.state, event)
    if (next === null) throw illegalTransition(this.state, event, this.id)
    this.state = next
    return next
  }
}

class MachineLifecycle implements Lifecycle {
  private readonly id: string
  private readonly actor

  constructor(id: string, state: JobState, inspect: Inspect) {
    this.id = id
    this.actor = loadXState().createActor(jobMachine, {
      id,
      snapshot: jobMachine.resolveState({ value: state }),
      inspect: (event) => inspect(event),
    })
    this.actor.start()
  }

  get state(): JobState {
    return this.actor.getSnapshot().value as JobState
  }

  send(event: JobEventType): JobState {
    const before = this.state
    if (!this.actor.getSnapshot().can({ type: event })) throw illegalTransition(before, event, this.id)
    this.actor.send({ type: event })
    return this.state
  }
}

export function createLifecycle(id: string, state: JobState, inspect: Inspect | null): Lifecycle {
  return inspect === null ? new TableLifecycle(id, state) : new MachineLifecycle(id, state, inspect)
}
