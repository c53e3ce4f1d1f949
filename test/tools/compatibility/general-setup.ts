/** Lets a release's test files share a process. The build stays loaded, and each file gets its own test helpers. */
import { afterAll, vi } from 'vitest'
import { restartInterruptedListings } from './stable-listing.ts'

const environment = { ...process.env }
const restoreListings = restartInterruptedListings()

vi.resetModules()

afterAll(() => {
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
  vi.unstubAllEnvs()
  restoreListings()
  // Some commands of the CLI set HOLDFAST_LOG, and tests run them in this process.
  for (const name of Object.keys(process.env)) if (!Object.hasOwn(environment, name)) delete process.env[name]
  Object.assign(process.env, environment)
})
