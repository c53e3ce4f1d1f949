/** Runs seeded scenarios on a real server. */
import { afterAll, beforeAll, test } from 'vitest'
import { SCENARIOS_TIMEOUT_MS, Scenarios } from '../scenario/many.ts'
import { RedisScenarioStore } from './scenario-store.ts'

// Guarantees: D2, D9.

let store: RedisScenarioStore

beforeAll(async () => {
  store = await RedisScenarioStore.start()
})
afterAll(() => store.stop())

test(
  'keeps all invariants under faults, and finishes every job once the faults heal',
  () =>
    new Scenarios(store, 'test/unit/backends/redis/scenario.test.ts', { NOSCRIPT: 20, 'scripts flushed': 20 }).run(),
  SCENARIOS_TIMEOUT_MS,
)
