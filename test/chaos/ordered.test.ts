/** Tests strict per-key ordering under SIGKILL and SIGSTOP on every shared store. */
import { FIELDS } from './fields.ts'
import { orderedSuite } from './ordered.suite.ts'

for (const [store, make] of Object.entries(FIELDS)) orderedSuite(store, make)
