/** The stores of the previous release read the same, and their unfinished work continues. */
import { PREVIOUS } from '../../../released/releases.mjs'
import { describeStores } from './stores.suite.ts'

// Guarantees: R6.

describeStores(PREVIOUS.commit)
