/** The configuration of `npm run test:runtimes`. Its suites are not named `*.test.ts`, so `npm test` does not run them. */
import { defineConfig } from 'vitest/config'
import { base } from '../../../vitest.config.ts'

export default defineConfig({
  ...base,
  test: {
    ...base.test,
    include: ['test/system/runtimes/*.suite.ts'],
    fileParallelism: false,
    testTimeout: 300_000,
    hookTimeout: 900_000,
  },
})
