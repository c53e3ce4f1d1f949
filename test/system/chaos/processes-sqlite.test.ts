/** Kills and freezes processes that share one SQLite file. */
import { miscounts } from '../../support/sqlite/dump.ts'
import { freshPath } from '../../support/sqlite/support.ts'
import { processesSuite } from './processes.suite.ts'

// Guarantees: S1.

processesSuite({
  jobs: 3_000,
  field: async () => {
    const path = freshPath()
    return { url: `sqlite:${path}`, miscounts: async () => miscounts(path), stop: async () => {} }
  },
})
