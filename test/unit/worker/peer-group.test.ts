/** A busy worker asks which other groups share a queue after most claims, so the answer must be cheap in a large fleet. */
import { expect, it } from 'vitest'
import type { WorkerSettings } from '#dist/src/worker/engine.js'
import type { Fleet } from '#dist/src/worker/fleet.js'
import { WorkerPeerGroup } from '#dist/src/worker/peer-group.js'

it('reads the members again only after they have changed', () => {
  let reads = 0
  let profiles = ['own', 'mail']
  const membership = {
    version: 1,
    get others() {
      reads += 1
      return profiles.map((profile) => ({ profile }))
    },
  }
  const fleet = { profile: 'own', membership } as unknown as Fleet
  const worker = { canStandIn: () => true, hasDemands: () => false, hasTopics: () => false }
  const group = new WorkerPeerGroup(fleet, { queues: ['a'] } as unknown as WorkerSettings, worker)
  expect([group.othersIn('a'), group.othersIn('a'), reads]).toEqual([['mail'], ['mail'], 1])
  profiles = ['own']
  membership.version += 1
  expect(group.othersIn('a')).toEqual([])
})
