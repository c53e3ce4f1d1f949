/** Runs seeded scenarios on a real file. */
import { test } from 'vitest'
import { SCENARIOS_TIMEOUT_MS, Scenarios } from '../scenario/many.ts'
import { SqliteScenarioStore } from './scenario-store.ts'

// Guarantees: S1.

const SOMETIMES = {
  'disk full': 40,
  locked: 40,
  'reply lost': 80,
  'server restarted': 20,
  'notDone job.enqueue': 20,
}

test(
  'keeps the safety invariants under faults, and finishes every job once the faults stop',
  () => new Scenarios(new SqliteScenarioStore(), 'test/unit/backends/sqlite/scenario.test.ts', SOMETIMES).run(),
  SCENARIOS_TIMEOUT_MS,
)
