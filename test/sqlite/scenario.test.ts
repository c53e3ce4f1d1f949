/** Runs seeded scenarios on a real file. `test/scenario/many.ts` explains how to replay one. */
import { test } from 'vitest'
import { SCENARIOS_TIMEOUT_MS, Scenarios } from '../scenario/many.ts'
import { SqliteScenarioStore } from './scenario-store.ts'

const SOMETIMES = {
  'disk full': 100,
  locked: 100,
  'reply lost': 200,
  'server restarted': 50,
  'notDone job.enqueue': 50,
}

test(
  'keeps the safety invariants under faults, and finishes every job once the faults stop',
  () => new Scenarios(new SqliteScenarioStore(), 'test/sqlite/scenario.test.ts', SOMETIMES).run(),
  SCENARIOS_TIMEOUT_MS,
)
