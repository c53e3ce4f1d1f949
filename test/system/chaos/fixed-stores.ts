/** Decides on which stores a chaos file runs. CI has time for one store per file, and every other run uses all. */
import { basename } from 'node:path'
import { expect } from 'vitest'

/** The store of each file in CI. If a feature's suites run on Redis in CI, its chaos file prefers another store. */
export const FIXED_STORES: Readonly<Record<string, string>> = {
  'debounce.test.ts': 'postgres',
  'entities.test.ts': 'redis',
  'feed.test.ts': 'redis',
  'graph.test.ts': 'postgres',
  'machines.test.ts': 'sqlite',
  'ordered.test.ts': 'redis',
  'recovery.test.ts': 'sqlite',
  'refused-result.test.ts': 'postgres',
  'schedules.test.ts': 'sqlite',
  'services.test.ts': 'postgres',
  'steps.test.ts': 'postgres',
  'streams.test.ts': 'redis',
  'sub-jobs.test.ts': 'cluster',
}

/** Returns the entries of `stores` on which the current test file runs. */
export function storesToRun<Store>(stores: Readonly<Record<string, Store>>): [string, Store][] {
  const file = basename(expect.getState().testPath ?? '')
  const fixed = Object.entries(stores).filter(([name]) => name === FIXED_STORES[file])
  if (fixed.length === 0)
    throw new Error(`Give ${file} one of these stores in fixed-stores.ts: ${Object.keys(stores).join(', ')}.`)
  return process.env.HOLDFAST_CHAOS_STORES === 'fixed' ? fixed : Object.entries(stores)
}
