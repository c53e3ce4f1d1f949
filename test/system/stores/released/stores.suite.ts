/** Runs the checks of every scene on the stores of a release. */
import { describe } from 'vitest'
import { describeAttempts } from './attempt-store.suite.ts'
import { describeBlobs } from './blob-store.suite.ts'
import { describeCrash } from './crash-store.suite.ts'
import { describeEntities } from './entity-store.suite.ts'
import { describeEvents } from './event-store.suite.ts'
import { describeFeatures } from './feature-store.suite.ts'
import { type Fixture, useFixture } from './fixture.ts'
import { describeJobs } from './job-store.suite.ts'
import { describeMarks } from './mark-store.suite.ts'
import type { Route } from './move.ts'
import { describeRedrives } from './redrive-store.suite.ts'
import { describeWaits } from './wait-store.suite.ts'
import { describeWaiters } from './waiter-store.suite.ts'
import { describeWorkflows } from './workflow-store.suite.ts'

const SCENES = [
  describeWorkflows,
  describeFeatures,
  describeCrash,
  describeEntities,
  describeAttempts,
  describeBlobs,
  describeEvents,
  describeWaiters,
  describeWaits,
  describeRedrives,
  describeMarks,
]

export function describeStores(release: string, routes?: Readonly<Record<Fixture['name'], Route>>): void {
  for (const name of ['sqlite', 'postgres', 'redis'] as const) {
    const route = routes?.[name] ?? []
    describe(`the ${name} store of ${release}, ${routes ? `moved to ${route.at(-1)}` : 'in place'}`, () => {
      const fixture = useFixture(release, name, route)
      describe('jobs', () => describeJobs(fixture))
      for (const describeScene of SCENES) describeScene(fixture)
    })
  }
}
