/** Runs one named test against a copy of the build, and says how it ended. */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { Writable } from 'node:stream'
import { createVitest } from 'vitest/node'
import { copyBuild, plant, root } from './plant.mjs'

/** Vitest's message when a test or hook runs out of time. It does not show the cause. */
const TIMEOUT = /^(Test|Hook) timed out in \d+ms/

/** Returns the pattern that selects a test by its title, with or without the titles of its `describe` blocks. */
export const titlePattern = (title) => new RegExp(`(^| )${title.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')}$`)

/**
 * Only `failed` can mean that the test noticed a bug. `invalid` covers every other way in which a run goes wrong.
 * @param {{ state: string, errors?: readonly { message: string }[] }[]} results of the tests that matched the title
 * @returns {{ outcome: 'passed' | 'failed' | 'invalid', detail: string }}
 */
export function outcomeOf(results) {
  if (results.length !== 1) return { outcome: 'invalid', detail: `expected one test to run, but ${results.length} ran` }
  const [{ state, errors = [] }] = results
  if (state === 'passed') return { outcome: 'passed', detail: '' }
  const detail = errors[0]?.message.split('\n')[0].slice(0, 120) ?? state
  return { outcome: state === 'failed' && !TIMEOUT.test(detail) ? 'failed' : 'invalid', detail }
}

/** Keeps one Vitest instance, so that each test file is transformed once. Each run still gets a new process. */
export async function openRunner(folder, markers) {
  const dist = join(folder, 'dist')
  rmSync(dist, { recursive: true, force: true })
  copyBuild(dist)
  // vitest.config.ts reads this variable while it loads, so runners must open one at a time.
  process.env.HOLDFAST_DIST = dist
  const discard = new Writable({ write: (_chunk, _encoding, done) => done() })
  const options = { root, watch: false, isolate: true, maxWorkers: 1, reporters: [{}], env: { HOLDFAST_DIST: dist } }
  const vitest = await createVitest('test', options, {}, { stdout: discard, stderr: discard })
  await vitest.standalone()
  return {
    /** @param {import('./plant.mjs').Mutant} mutant */
    async run(mutant, { isPlanted }) {
      const removeBug = isPlanted ? plant(mutant, dist, markers) : null
      const specification = vitest
        .getProjectByName(mutant.store ?? 'isolated')
        .createSpecification(join(root, mutant.file), { testNamePattern: titlePattern(mutant.test) })
      await vitest.runTestSpecifications([specification]).finally(removeBug)
      const tests = [...(specification.testModule?.children.allTests() ?? [])]
      const results = tests.map((test) => test.result()).filter(({ state }) => state !== 'skipped')
      return { ...outcomeOf(results), isOnlyTest: tests.length === 1 }
    },
    close: () => vitest.close(),
  }
}
