/**
 * The Vitest runner on macOS and Windows. It skips a test that throws an `UnavailableError`, and all tests of a suite
 * whose `beforeAll` does. Vitest's own `skip` is not available to helpers or in that hook.
 */
import { type RunnerTask, type RunnerTestSuite, TestRunner, test } from 'vitest'
import { isLinuxOnly } from '../projects.ts'
import { requireLinux } from './platform.ts'

/** Later errors come from cleanup hooks, which fail if there is no server to stop. */
function skipIfUnavailable(task: RunnerTask): void {
  const error = task.result?.errors?.[0]
  if (error?.name !== 'UnavailableError') return
  task.mode = 'skip'
  task.result = { state: 'skip' }
  Object.assign(task.meta, { skipReason: error.message })
}

export default class SkippingRunner extends TestRunner {
  override importFile(...[path, source]: Parameters<TestRunner['importFile']>): unknown {
    // Only the test commands set this variable. A direct call of Vitest may try any file.
    if (process.env.HOLDFAST_TEST_SET !== undefined && isLinuxOnly(path.slice(this.config.root.length + 1)))
      return test('all tests', () => requireLinux('fault injection and system tools'))
    return super.importFile(path, source)
  }

  override onAfterRunTask(task: RunnerTask): void {
    skipIfUnavailable(task)
    super.onAfterRunTask(task)
  }

  override onAfterRunSuite(suite: RunnerTestSuite): Promise<void> {
    skipIfUnavailable(suite)
    return super.onAfterRunSuite(suite)
  }
}
