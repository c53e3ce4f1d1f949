/**
 * The stores of the oldest and the previous release read the same, and their unfinished work continues. The oldest
 * passes through every migration. `slow/earlier-stores.test.ts` has the releases in between.
 */
import { PREVIOUS, RELEASES } from '../../../released/releases.mjs'
import { describeStores } from './stores.suite.ts'

// Guarantees: R6.

for (const { version } of [RELEASES[0], PREVIOUS]) describeStores(version)
