/** The stores of the releases that `store.test.ts` omits read the same, and their unfinished work continues. */
import { RELEASES } from '../../../../released/releases.mjs'
import { describeStores } from '../stores.suite.ts'

// Guarantees: R6.

for (const { version } of RELEASES.slice(1, -1)) describeStores(version)
