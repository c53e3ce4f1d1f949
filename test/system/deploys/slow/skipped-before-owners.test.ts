/** Runs release 1.0.0, which records no retention ages and applies queue limits in TypeScript, next to the current build. */
import { describe } from 'vitest'
import { describeMixedBuilds } from '../mixed-builds.suite.ts'
import { describeQueueLimits } from '../queue-limits.suite.ts'

describe('release 1.0.0 and the current build', () => {
  describeMixedBuilds('1.0.0')
  describeQueueLimits('1.0.0')
})
