/** Runs the seeded scenarios on a real server. */
import { afterAll, beforeAll, test } from 'vitest'
import { SCENARIOS_TIMEOUT_MS, Scenarios } from '../scenario/many.ts'
import { PostgresScenarioStore } from './scenario-store.ts'

// Guarantees: P9.

const SOMETIMES = {
  'rows locked by a rival': 20,
  'plans invalidated': 8,
  'restart after the end of backend': 1,
  'restart after the end of postmaster': 1,
  // Most calls take several statements here, so fewer cuts fall between a claim and its reply.
  'resend found a grant': 4,
}

let store: PostgresScenarioStore

beforeAll(async () => {
  store = await PostgresScenarioStore.start()
})
afterAll(() => store.stop())

test(
  'invariants hold under faults, and every job finishes once the faults stop',
  () => new Scenarios(store, 'test/unit/backends/postgres/scenario.test.ts', SOMETIMES).run(),
  SCENARIOS_TIMEOUT_MS,
)
