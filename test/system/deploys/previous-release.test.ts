/** The previous release and the current build work side by side on every store, and a rollback needs no restore. */
import { describe } from 'vitest'
import { PREVIOUS } from '../../released/releases.mjs'
import { describeBackoffs } from './backoffs.suite.ts'
import { describeExpiringRecords } from './expiring-records.suite.ts'
import { describeListCursors } from './list-cursors.suite.ts'
import { describeMixedBuilds } from './mixed-builds.suite.ts'
import { describePooler } from './pooler.suite.ts'
import { describeQueueLimits } from './queue-limits.suite.ts'
import { describeSteps } from './steps.suite.ts'

describe(`release ${PREVIOUS.version} and the current build`, () => {
  describeMixedBuilds(PREVIOUS.version)
  describeQueueLimits(PREVIOUS.version)
  describeExpiringRecords(PREVIOUS.version)
  describeBackoffs(PREVIOUS.version)
  describeSteps(PREVIOUS.version)
  describePooler(PREVIOUS.version)
  describeListCursors(PREVIOUS.version)
})
