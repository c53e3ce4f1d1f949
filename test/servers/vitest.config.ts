/** The configuration of `npm run test:servers`. Its suite is not named `*.test.ts`, so `npm test` does not run it. */
import { defineConfig } from 'vitest/config'
import { base } from '../../vitest.config.ts'

export default defineConfig({ ...base, test: { ...base.test, include: ['test/servers/features.suite.ts'] } })
