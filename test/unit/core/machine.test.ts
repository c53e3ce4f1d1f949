/** The lifecycle machine has exactly the documented transitions, and its table agrees with an XState actor. */

import { expect, test } from 'vitest'
import { createActor } from 'xstate'
import { isTerminal, JOB_STATES } from '#dist/src/core/job.js'
import { jobMachine, nextState, TRANSITIONS } from '#dist/src/core/job-machine.js'
import type { JobEventType, MachineState } from '#dist/src/core/machine-shape.js'
import { fc } from '../../support/fast-check.ts'

// Guarantees: J7.

const EVENTS: readonly JobEventType[] = [
  'hold',
  'schedule',
  'queue',
  'due',
  'claim',
  'complete',
  'retry',
  'release',
  'wait',
  'expire',
  'cancel',
  'die',
]

/** All legal transitions, as listed in docs/reference/lifecycle.md. */
const LEGAL: Readonly<Record<MachineState, readonly string[]>> = {
  new: ['waiting', 'scheduled', 'queued'],
  waiting: ['queued', 'scheduled', 'cancelled', 'dlq'],
  scheduled: ['queued', 'cancelled', 'dlq'],
  queued: ['waiting', 'running', 'scheduled', 'cancelled', 'dlq'],
  running: ['completed', 'retry_wait', 'scheduled', 'queued', 'cancelled', 'dlq'],
  retry_wait: ['queued', 'cancelled', 'dlq'],
  completed: [],
  cancelled: [],
  dlq: [],
}

const states: readonly MachineState[] = ['new', ...JOB_STATES]

test('has exactly the documented transitions', () => {
  for (const state of states) {
    const reached = new Set(EVENTS.map((event) => nextState(state, event)).filter((next) => next !== null))
    expect([...reached].sort(), state).toEqual([...LEGAL[state]].sort())
  }
  expect(Object.keys(TRANSITIONS).sort()).toEqual([...states].sort())
})

test('rejects every transition that is not in the table', () => {
  const pairs = states
    .flatMap((from) => states.map((to) => ({ from, to })))
    .filter(({ from, to }) => !LEGAL[from].includes(to))
  expect(pairs.length).toBe(81 - Object.values(LEGAL).flat().length)
  for (const { from, to } of pairs) expect(EVENTS.map((event) => nextState(from, event))).not.toContain(to)
})

test('the target state of an event does not depend on the source state', () => {
  for (const event of EVENTS) {
    const targets = new Set(states.map((state) => nextState(state, event)).filter((next) => next !== null))
    expect(targets.size, event).toBe(1)
  }
})

test('a real actor and the derived table agree for every sequence of events, and nothing leaves a terminal state', () => {
  fc.assert(
    fc.property(fc.array(fc.constantFrom(...EVENTS), { maxLength: 30 }), (events) => {
      const actor = createActor(jobMachine).start()
      let state: MachineState = 'new'
      for (const type of events) {
        const before: MachineState = state
        const next = nextState(state, type)
        expect(actor.getSnapshot().can({ type })).toBe(next !== null)
        // A stopped actor logs a warning for each event that it receives.
        if (actor.getSnapshot().status === 'active') actor.send({ type })
        state = next ?? state
        expect(actor.getSnapshot().value).toBe(state)
        if (before !== 'new' && isTerminal(before)) expect(state).toBe(before)
      }
      expect(actor.getSnapshot().status).toBe(state !== 'new' && isTerminal(state) ? 'done' : 'active')
    }),
    { numRuns: 1_000 },
  )
})

test('every state is reachable and can reach a terminal state', () => {
  const reachable = (from: MachineState): Set<MachineState> => {
    const seen = new Set<MachineState>([from])
    for (const state of seen) for (const event of EVENTS) seen.add(nextState(state, event) ?? state)
    return seen
  }
  expect(reachable('new').size).toBe(states.length)
  for (const state of JOB_STATES)
    expect(
      [...reachable(state)].some((end) => end !== 'new' && isTerminal(end)),
      state,
    ).toBe(true)
})
