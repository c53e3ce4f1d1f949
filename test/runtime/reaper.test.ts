/** Rounds of taking back leases: they go on while something comes of them, and end when nothing does. */
import { expect, it } from 'vitest'
import type { BackendActor } from '#dist/src/actors/kernel/backend-actor.js'
import { OutageTracker } from '#dist/src/actors/kernel/outage-tracker.js'
import { reapExpired } from '#dist/src/actors/maintenance/reaper.js'
import type { ExpiredLease } from '#dist/src/backends/protocol/index.js'
import { systemClock } from '#dist/src/core/clock.js'
import { defineJob, handle } from '#dist/src/definitions/job-definition.js'
import { parseRetention } from '#dist/src/definitions/retention.js'

import { virtualClient } from '../support/virtual-client.ts'

const lease = (n: number): ExpiredLease => ({
  id: `mail/${n}`,
  token: `mail/${n}:1:w:n`,
  workerId: 'w',
  attempt: 1,
  maxAttempts: 3,
  crashes: 0,
  maxCrashes: 3,
  cancelRequested: false,
  startedAt: 0,
  expiredForMs: 1,
})

/** A store that names these leases, round by round, and says the same of each decision. */
function store(rounds: readonly (readonly number[])[], ackResult: string): { backend: BackendActor; asked: number[] } {
  const asked: number[] = []
  const ask = async (type: string, { decisions }: { decisions: readonly unknown[] }) => {
    if (type === 'worker.list') return { workers: [], nowMs: 0 }
    const named = rounds[Math.min(asked.length, rounds.length - 1)] ?? []
    asked.push(decisions.length)
    if (asked.length > 10) throw new Error('it goes on and on')
    return { ackResults: decisions.map(() => ackResult), expired: named.map(lease) }
  }
  return { backend: { ask, outages: new OutageTracker() } as unknown as BackendActor, asked }
}

const reap = (backend: BackendActor): Promise<number> =>
  reapExpired({
    ...{ backend, clock: systemClock, leaseMs: 30_000, retention: parseRetention({}) },
    onReaped: () => {},
    onDependenciesDue: async () => {},
  })

it('goes on until no lease is named any more', async () => {
  const { backend, asked } = store([[1, 2], [3], []], 'applied')
  expect(await reap(backend)).toBe(3)
  expect(asked).toEqual([0, 2, 1])
})

it('ends when nothing came of what was named, however often it is named', async () => {
  const { backend, asked } = store([[1, 2]], 'lost')
  expect(await reap(backend)).toBe(0)
  expect(asked).toEqual([0, 2])
})

it('an idle worker that is told to pause for 0 ms between its looks pauses all the same', async () => {
  let calls = 0
  const { client, world } = virtualClient((inner) => ({
    call: (type, request) => {
      calls += 1
      return inner.call(type, request)
    },
  }))
  await client.worker({ handlers: [handle(defineJob('task'), () => {})], poll: 0, reap: 0 })
  await world.run(10_000)
  // 50 ms each, with jitter, and what a worker says of itself.
  expect(calls).toBeLessThan(600)
})
