/** Tests the memory store's index of concurrency keys: its order against a naive model, and the removal of its state. */

import { expect, test } from 'vitest'
import type { Queue } from '#dist/src/backends/memory/jobs/queue.js'
import { MemoryStore } from '#dist/src/backends/memory/store.js'
import type { Claim, ClaimedJob } from '#dist/src/backends/protocol/index.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import { fc } from '../../../support/fast-check.ts'
import { HOUR, pauseFor, perHour, QUEUE } from '../../../support/keys.ts'
import { claimOf, complete, definition } from '../../../support/protocol.ts'

function open() {
  const clock = { ms: HOUR, now: (): number => clock.ms, monotonic: (): number => clock.ms }
  const store = new MemoryStore(clock)
  const { handlers } = store
  const claim = (options: Partial<Claim>): readonly ClaimedJob[] =>
    handlers['job.ackAndClaim']({ acks: [], claims: [claimOf(options)], resend: false }).claimResults[0]?.jobs ?? []
  const finish = (jobs: readonly ClaimedJob[]) =>
    handlers['job.ackAndClaim']({ acks: jobs.map((job) => complete(job)), claims: [], resend: false })
  const limiter = () => (Reflect.get(store, 'queues') as Map<string, Queue>).get(QUEUE)?.limiter
  return { clock, handlers, claim, finish, limiter }
}

test('maintenance removes all state of idle keys', () => {
  const { clock, handlers, claim, finish, limiter } = open()
  const maintain = () => handlers['store.maintain']({ limit: 1_000, deadRetentionMs: null })
  handlers['queue.policy']({ changes: [{ queue: QUEUE, fair: true, ratePerKey: perHour(1) }] })
  handlers['key.change']({ queue: QUEUE, changes: [{ key: 'paused', ...pauseFor(HOUR) }] })
  const jobs = Array.from({ length: 200 }, (_, n) => definition({ concurrencyKey: `key-${n % 100}` }))
  handlers['job.enqueue']({ jobs })
  finish(claim({ limit: 200 }))
  maintain()
  expect([limiter()?.index.keyCount, limiter()?.keys.size]).toEqual([100, 101])
  handlers['job.cancel']({ ids: jobs.map(({ id }) => id), force: false, retentionMs: 0 })
  clock.ms += 1.02 * HOUR
  maintain()
  expect([limiter()?.index.keyCount, limiter()?.keys.size]).toEqual([0, 0])
  handlers['queue.policy']({ changes: [{ queue: QUEUE, fair: false, ratePerKey: null }] })
  expect(limiter()).toBeNull()
})

const key = fc.constantFrom('a', 'b', 'c')
const action = fc.oneof(
  {
    weight: 4,
    arbitrary: fc.record({
      kind: fc.constant('enqueue' as const),
      concurrencyKey: fc.option(key),
      type: fc.constantFrom('x', 'y'),
      priority: fc.integer({ min: 0, max: 2 }),
    }),
  },
  fc.record({
    kind: fc.constant('claim' as const),
    limit: fc.integer({ min: 1, max: 4 }),
    types: fc.subarray(['x', 'y'], { minLength: 1 }),
  }),
  fc.record({ kind: fc.constant('pause' as const), key, paused: fc.boolean() }),
  fc.record({ kind: fc.constant('policy' as const), fair: fc.boolean(), maxPerKey: fc.constantFrom(null, 1, 2) }),
  fc.record({ kind: fc.constantFrom('finish' as const, 'cancel' as const, 'maintain' as const) }),
)

test('a claim takes every job that may start, in order within its key, and in queue order unless it is fair', () => {
  const property = fc.property(fc.array(action, { maxLength: 80, size: 'max' }), (actions) => {
    const { handlers, claim, finish } = open()
    const paused = new Set<string | null>()
    let policy: { fair: boolean; maxPerKey: number | null } = { fair: false, maxPerKey: null }
    let waiting: JobDefinition[] = []
    const running: { job: ClaimedJob; key: string | null }[] = []
    const isBlocked = ({ concurrencyKey: own }: JobDefinition): boolean =>
      own !== null && (paused.has(own) || running.filter((each) => each.key === own).length >= (policy.maxPerKey ?? 99))
    const checkClaim = (limit: number, types: string[]): void => {
      const eligible = () => waiting.filter((job) => types.includes(job.type) && !isBlocked(job))
      const jobs = claim({ limit, types })
      for (const job of jobs) {
        const own = waiting.find(({ id }) => id === job.id)?.concurrencyKey ?? null
        expect(job.id).toBe(eligible().find(({ concurrencyKey }) => !policy.fair || concurrencyKey === own)?.id)
        waiting = waiting.filter(({ id }) => id !== job.id)
        running.push({ job, key: own })
      }
      if (jobs.length < limit) expect(eligible()).toEqual([])
    }
    for (const each of actions) {
      if (each.kind === 'enqueue') {
        const job = definition({ concurrencyKey: each.concurrencyKey, type: each.type, priority: each.priority })
        handlers['job.enqueue']({ jobs: [job] })
        waiting = [...waiting, job].sort((a, b) => b.priority - a.priority)
      } else if (each.kind === 'claim') checkClaim(each.limit, each.types)
      else if (each.kind === 'pause') {
        handlers['key.change']({ queue: QUEUE, changes: [{ key: each.key, paused: each.paused }] })
        paused[each.paused ? 'add' : 'delete'](each.key)
      } else if (each.kind === 'policy') {
        policy = { fair: each.fair, maxPerKey: each.maxPerKey }
        handlers['queue.policy']({ changes: [{ queue: QUEUE, ...policy }] })
      } else if (each.kind === 'finish') finish(running.splice(0, 2).map(({ job }) => job))
      else if (each.kind === 'cancel')
        handlers['job.cancel']({ ids: waiting.splice(0, 1).map(({ id }) => id), force: false, retentionMs: 0 })
      else handlers['store.maintain']({ limit: 100, deadRetentionMs: null })
    }
  })
  fc.assert(property, { numRuns: 200 })
})
