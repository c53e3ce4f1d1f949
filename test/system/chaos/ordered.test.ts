/** Tests strict per-key ordering under SIGKILL and SIGSTOP on every shared store. */

import { storesToRun } from './fixed-stores.ts'
import { orderedSuite } from './ordered.suite.ts'
import { CHAOS_STORES } from './stores.ts'

for (const [store, make] of storesToRun(CHAOS_STORES)) orderedSuite(store, make)
