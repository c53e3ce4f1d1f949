/** Runs the conformance suites on PostgreSQL, where even a claim of one job is leased as a batch. */
import { describeBackend } from './harness.ts'
import { postgresStore } from './postgres-store.ts'

describeBackend({ name: 'postgres batch lease', ...postgresStore({ batch_lease: '1' }) })
