/**
 * The job lifecycle as an XState machine. This is the only place that defines state transitions. The table used by the
 * hot path and the memory store is derived from it at load time, and `docs/reference/lifecycle.md` is generated from it. No
 * stored job has the state `new`: it represents a job that the store has not accepted yet.
 */
import { setup } from 'xstate'
import type { JobState } from './job.ts'
import type { JobEvent, JobEventType, JobMachine, MachineState } from './machine-shape.ts'

const machine = setup({ types: { events: {} as JobEvent } }).createMachine({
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
})

/** The lifecycle of a job as an XState machine. */
export const jobMachine = machine as unknown as JobMachine

export type TransitionTable = Readonly<Record<MachineState, Readonly<Partial<Record<JobEventType, JobState>>>>>

function deriveTable(): TransitionTable {
  const rows = Object.entries(jobMachine.states).map(([state, node]) => {
    const transitions = [...node.transitions].flatMap(([event, [first]]) => {
      const target = first?.target?.[0]
      return target === undefined ? [] : [[event, target.key]]
    })
    return [state, Object.freeze(Object.fromEntries(transitions))]
  })
  return Object.freeze(Object.fromEntries(rows))
}

/** Every legal transition, derived from the machine. */
export const TRANSITIONS: TransitionTable = deriveTable()

/** The same table as Maps. A job makes four transitions, and dynamic key lookups on nine object shapes are slow. */
const TRANSITION_MAPS = new Map(
  Object.entries(TRANSITIONS).map(([state, transitions]) => [state, new Map(Object.entries(transitions))]),
)

/** Returns the state after `event`, or null if the transition is not legal. */
export function nextState(state: MachineState, event: JobEventType): JobState | null {
  return TRANSITION_MAPS.get(state)?.get(event) ?? null
}
