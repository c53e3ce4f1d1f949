/** The configuration of `npm run test:servers`. Its suite is not named `*.test.ts`, so `npm test` does not run it. */
import { defineConfig } from 'vitest/config'
import { base } from '../../../vitest.config.ts'

/** These tests depend on locking and catalog behaviour that differs between PostgreSQL versions. */
const MIGRATION_TESTS = 'test/{system,unit}/**/{migration-locks,replica-identity}.test.ts'
const { setup } = JSON.parse(process.env.HOLDFAST_TEST_TARGET ?? '{}')
const include = ['test/system/servers/target.suite.ts', ...(setup === 'postgres' ? [MIGRATION_TESTS] : [])]

export default defineConfig({ ...base, test: { ...base.test, include } })
