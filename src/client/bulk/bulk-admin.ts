/** The bulk calls of a client, with the hooks that the CLI needs to report on them. */
import type { Holdfast } from '../client.ts'
import { clientInternals } from '../client-internals.ts'
import { type BulkClient, bulkCalls } from './bulk-client.ts'
import type { StateCounts } from './bulk-run.ts'

export type { StateCounts }

export const countedBulkCalls = (hf: Holdfast, onCounted: (counts: StateCounts) => Promise<void>): BulkClient =>
  bulkCalls(hf, clientInternals(hf).engine, onCounted)
