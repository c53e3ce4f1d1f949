/** Runs release 0.9.0, which has neither waiting lists nor counts of replayed dead letters, next to the current build. */
import { describe } from 'vitest'
import { describeMixedBuilds } from '../mixed-builds.suite.ts'

describe('release 0.9.0 and the current build', () => describeMixedBuilds('0.9.0'))
