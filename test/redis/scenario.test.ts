/** Runs seeded scenarios on a real server. See `test/scenario/many.ts` for how to replay one. */
import { afterAll, beforeAll, test } from 'vitest'
import { SCENARIOS_TIMEOUT_MS, Scenarios } from '../scenario/many.ts'
import { RedisScenarioStore } from './scenario-store.ts'

let store: RedisScenarioStore

beforeAll(async () => {
  store = await RedisScenarioStore.start()
})
afterAll(() => store.stop())

test(
  'keeps all invariants under faults, and finishes every job once the faults heal',
  () => new Scenarios(store, 'test/redis/scenario.test.ts', { NOSCRIPT: 50, 'scripts flushed': 50 }).run(),
  SCENARIOS_TIMEOUT_MS,
)
