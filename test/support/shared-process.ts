/**
 * Runs before each file of the project `general`, whose files share processes. The build, the packages and the store
 * threads stay loaded. Each file gets its own copy of the test helpers, so that their hooks register again.
 */
import { afterAll, vi } from 'vitest'
import { reuseStoreThreads } from './reuse/threads.ts'

const environment = { ...process.env }

reuseStoreThreads()
vi.resetModules()

afterAll(() => {
  vi.useRealTimers()
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
  vi.unstubAllEnvs()
  for (const name of Object.keys(process.env)) if (!Object.hasOwn(environment, name)) delete process.env[name]
  Object.assign(process.env, environment)
})
