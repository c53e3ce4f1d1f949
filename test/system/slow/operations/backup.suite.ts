/** Runs the feature suite on a busy store that is backed up repeatedly, and then restores every backup. */
import { afterAll, afterEach, beforeEach, describe, expect, test } from 'vitest'
import { Stage } from '../../../support/stage.ts'
import { featureSuite } from '../../servers/features.suite.ts'
import type { ExpectedJobs, Load } from './load.ts'
import { expectJobsToRun } from './restored-jobs.ts'

/** Backups follow the tests instead of a timer, so a slow machine does not take more of them. */
const TESTS_PER_BACKUP = 9

export interface Backup {
  readonly expected: ExpectedJobs
  /** Returns the URL of the restored store. */
  restore(stage: Stage): Promise<string>
}

export interface BusyStore {
  readonly url: string
  readonly load: Load
  /** `number` counts the backups from 0. */
  backUp(number: number): Promise<Backup>
}

export async function expectToRestore({ restore, expected }: Backup): Promise<void> {
  const stage = new Stage()
  try {
    await expectJobsToRun(await restore(stage), expected)
  } finally {
    await stage.clear()
  }
}

/** Stops the load after the feature suite. Only hooks and tests call `storeOf`, so a hook can start the store. */
export function backupSuite(storeOf: () => BusyStore): void {
  const backups: Backup[] = []

  describe('during backups', () => {
    let tests = 0
    let backingUp: Promise<Backup> | undefined
    beforeEach(() => {
      storeOf().load.addWaves(1)
      backingUp = tests++ % TESTS_PER_BACKUP === 0 ? storeOf().backUp(backups.length) : undefined
      backingUp?.catch(() => {}) // The hook after the test reports the failure.
    })
    afterEach(async () => {
      if (backingUp !== undefined) backups.push(await backingUp)
    })
    afterAll(() => storeOf().load.stop())

    featureSuite(() => storeOf().url)
  })

  // Guarantees: A1.
  test('every backup has the jobs that were unfinished at its snapshot, and they run', async () => {
    expect(backups.length, 'backups taken during the feature suite').toBeGreaterThan(2)
    for (const backup of backups) await expectToRestore(backup)
  })
}
