/** Lets a release's test files share a process. The build stays loaded, and each file gets its own test helpers. */
import { afterAll, vi } from 'vitest'

const environment = { ...process.env }

vi.resetModules()

afterAll(() => {
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
  vi.unstubAllEnvs()
  // Some commands of the CLI set HOLDFAST_LOG, and tests run them in this process.
  for (const name of Object.keys(process.env)) if (!Object.hasOwn(environment, name)) delete process.env[name]
  Object.assign(process.env, environment)
})
