/** Registers the conformance suites of one feature on the store of the current Vitest project. */
/// <reference types="vite/types/importMeta.d.ts" />
import { basename } from 'node:path'
import { afterEach, beforeEach, describe } from 'vitest'
import type { StoreName } from '../../projects.ts'
import { reuseStoreThreads } from '../reuse/threads.ts'
import { Harness, type StoreUnderTest, type SuiteContext } from './harness.ts'

/** Each backend loads on demand, so a test file loads only one driver. */
const STORES: Readonly<Record<StoreName, () => Promise<StoreUnderTest>>> = {
  memory: async () => (await import('./backends/memory.ts')).memoryStore(),
  sqlite: async () => (await import('./backends/sqlite.ts')).sqliteStore(),
  postgres: async () => (await import('./backends/postgres.ts')).postgresStore(),
  redis: async () => (await import('./backends/redis.ts')).redisStore(),
  'redis-cluster': async () => (await import('./backends/redis-cluster.ts')).redisClusterStore(),
}

/**
 * A suite file exports one function that registers its tests. A suite that needs a capability also exports `appliesTo`,
 * because Vitest fails a suite that registers no test.
 */
interface SuiteModule {
  readonly appliesTo?: (context: SuiteContext) => boolean
  readonly [name: `${string}Suite`]: (context: SuiteContext) => void
}

/** `modules` maps the path of each suite file to its exports. The title of each test starts with the file's name. */
export async function describeFeature(modules: Readonly<Record<string, unknown>>): Promise<void> {
  reuseStoreThreads()
  const { column, capabilities, open } = await STORES[process.env.HOLDFAST_TEST_STORE as StoreName]()
  let current: Harness | null = null
  beforeEach(async () => {
    current = new Harness(await open())
  })
  afterEach(async () => {
    await current?.close()
    current = null
  })
  const harness = (): Harness => {
    if (current === null) throw new Error('harness() is only available inside a test')
    return current
  }
  const context = { column, capabilities, harness }
  for (const [path, module] of Object.entries(modules)) {
    const { appliesTo = () => true, ...suites } = module as SuiteModule
    if (!appliesTo(context)) continue
    describe(basename(path, '.ts'), () => {
      for (const suite of Object.values(suites)) suite(context)
    })
  }
}
