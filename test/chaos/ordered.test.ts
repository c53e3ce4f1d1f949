/** Tests strict per-key ordering under SIGKILL and SIGSTOP on every shared store. A test slice covers one store. */
import { someOf } from '../../scripts/slice.mjs'
import { FIELDS } from './fields.ts'
import { orderedSuite } from './ordered.suite.ts'

for (const [store, make] of someOf(Object.entries(FIELDS), 1)) orderedSuite(store, make)
