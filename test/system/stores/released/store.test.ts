/** The stores of every release read the same, and their unfinished work continues. */
import { RELEASES } from '../../../released/releases.mjs'
import { describeStores } from './stores.suite.ts'

// Guarantees: R6.

for (const { version } of RELEASES) describeStores(version)
