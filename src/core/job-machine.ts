/**
 * The job lifecycle. This is the only place that defines state transitions. The XState machine and the table used by the
 * hot path and the memory store are derived from it, and so is `docs/reference/lifecycle.md`. No stored job has the
 * state `new`: it represents a job that the store has not accepted yet.
 */

import type { JobState } from './job.ts'
import { lazyObject } from './lazy-object.ts'
import { loadXState } from './load-library.ts'
import type { JobEventType, JobMachine, MachineState } from './machine-shape.ts'

export type TransitionTable = Readonly<Record<MachineState, Readonly<Partial<Record<JobEventType, JobState>>>>>

interface LifecycleConfig {
  readonly id: string
  readonly initial: MachineState
  readonly states: Readonly<Record<MachineState, { readonly type?: 'final'; readonly on?: TransitionTable['new'] }>>
}

const CONFIG: LifecycleConfig = {
  id: 'job',
  initial: 'new',
  states: {
    new: { on: { hold: 'waiting', schedule: 'scheduled', queue: 'queued' } },
    waiting: { on: { queue: 'queued', schedule: 'scheduled', cancel: 'cancelled', die: 'dlq' } },
    scheduled: { on: { due: 'queued', cancel: 'cancelled', die: 'dlq' } },
    queued: { on: { hold: 'waiting', claim: 'running', schedule: 'scheduled', cancel: 'cancelled', die: 'dlq' } },
    running: {
      on: {
        complete: 'completed',
        retry: 'retry_wait',
        release: 'queued',
        wait: 'scheduled',
        expire: 'queued',
        cancel: 'cancelled',
        die: 'dlq',
      },
    },
    retry_wait: { on: { due: 'queued', cancel: 'cancelled', die: 'dlq' } },
    completed: { type: 'final' },
    cancelled: { type: 'final' },
    dlq: { type: 'final' },
  },
}

function createMachine(): object {
  const machine = loadXState()
    .setup({})
    .createMachine(CONFIG as never)
  // State nodes, and the snapshots that the bound methods create, must refer to the exported object.
  for (const node of [machine.root, ...Object.values(machine.states)]) Object.assign(node, { machine: jobMachine })
  for (const name of Object.keys(machine)) {
    const method: unknown = Object.getPrototypeOf(machine)[name]
    if (typeof method === 'function') Reflect.set(machine, name, method.bind(jobMachine))
  }
  return machine
}

/** The lifecycle of a job as an XState machine. */
export const jobMachine = lazyObject(createMachine) as JobMachine

function deriveTable(): TransitionTable {
  const rows = Object.entries(CONFIG.states).map(([state, { on }]) => [state, Object.freeze({ ...on })])
  return Object.freeze(Object.fromEntries(rows))
}

/** Every legal transition. */
export const TRANSITIONS: TransitionTable = deriveTable()

/** The same table as Maps. A job makes four transitions, and dynamic key lookups on nine object shapes are slow. */
const TRANSITION_MAPS = new Map(
  Object.entries(TRANSITIONS).map(([state, transitions]) => [state, new Map(Object.entries(transitions))]),
)

/** Returns the state after `event`, or null if the transition is not legal. */
export function nextState(state: MachineState, event: JobEventType): JobState | null {
  return TRANSITION_MAPS.get(state)?.get(event) ?? null
}
