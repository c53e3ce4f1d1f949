/** The configuration of `npm run test:runtimes`. Its suite is not named `*.test.ts`, so `npm test` does not run it. */
import { defineConfig } from 'vitest/config'
import { base } from '../../vitest.config.ts'

export default defineConfig({
  ...base,
  test: { ...base.test, include: ['test/runtimes/runtimes.suite.ts'], testTimeout: 300_000, hookTimeout: 900_000 },
})
