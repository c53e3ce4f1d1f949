/** Runs the conformance suites on PostgreSQL. */
import { describeBackend } from './harness.ts'
import { postgresStore } from './postgres-store.ts'

describeBackend({ name: 'postgres', ...postgresStore() })
