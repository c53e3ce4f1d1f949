/** The store that a release has written (see `write.mjs`). Each scene has its own namespace, so all share one copy. */
import { existsSync, readFileSync } from 'node:fs'
import { afterAll, beforeAll, describe } from 'vitest'
import { fromTagged } from '../../../released/tagged.mjs'
import { moved, type Route, TARGETS, type Target } from './move.ts'
import { pathOf, type ReleasedStore, STORES } from './store.ts'

export interface Fixture {
  readonly release: string
  readonly name: keyof typeof STORES
  /** Empty if the checks run in place. */
  readonly route: Route
  source(): ReleasedStore
  /** Moves a namespace along the route, and returns the store that has it then. */
  move(namespace: string): Promise<ReleasedStore>
}

/** Restores the store, and starts the targets of the route, for the tests of the enclosing `describe`. */
export function useFixture(release: string, name: Fixture['name'], route: Route): Fixture {
  let source: ReleasedStore
  const targets: Target[] = []
  beforeAll(async () => {
    source = await STORES[name](release)
    for (const kind of route) targets.push(await TARGETS[kind]())
  })
  afterAll(() => Promise.all([source, ...targets].map((store) => store?.close())))
  return { release, name, route, source: () => source, move: (namespace) => moved(source, targets, namespace) }
}

/** Returns a suite that applies to the releases that have the scene. `saved` is what the release has read back. */
export const sceneSuite =
  <Saved>(scene: string, declareTests: (fixture: Fixture, saved: Saved) => void) =>
  (fixture: Fixture): void => {
    const path = pathOf(fixture.release, `${fixture.name}-${scene}.jsonl`)
    if (existsSync(path)) describe(scene, () => declareTests(fixture, fromTagged(readFileSync(path, 'utf8')) as Saved))
  }
