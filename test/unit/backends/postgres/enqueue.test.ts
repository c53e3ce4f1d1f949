/**
 * Tests that the enqueue fast path, for jobs that differ only in id and payload, behaves like the general statement.
 * fast-check prints the seed when a case fails.
 */

import { afterAll, beforeAll, expect, it } from 'vitest'
import type { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import { fc } from '../../../support/fast-check.ts'
import { openBackend } from '../../../support/postgres/support.ts'
import { claimOne, complete, definition, sendAck, stored, ulid } from '../../../support/protocol.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'

let server: PostgresServer
let backend: PostgresBackend

beforeAll(async () => {
  server = await PostgresServer.start()
  backend = await openBackend(server.url, 'enqueue')
})
afterAll(async () => {
  await backend.close()
  await server.stop()
})

const enqueue = async (jobs: readonly JobDefinition[], resend = false) =>
  (await backend.call('job.enqueue', { jobs, resend })).results

/** Returns a stored job without its id and creation time, so that jobs can be compared. */
async function picture(id: string): Promise<object> {
  const { id: _, createdAt, updatedAt, runAt, ...rest } = await stored(backend, id)
  expect(updatedAt).toBe(createdAt)
  // A delay is compared as a duration, and an explicit `runAt` as a timestamp.
  return { ...rest, runAt: Math.abs(runAt - createdAt) < 1_000_000 ? runAt - createdAt : runAt }
}

const optional = (arbitrary: fc.Arbitrary<number>) => fc.option(arbitrary, { nil: null })
const shared = fc.record({
  queue: fc.constantFrom('default', 'mail'),
  type: fc.constantFrom('task', 'täsk "of\\ quotes,{}'),
  priority: fc.constantFrom(0, -5, 7),
  runAt: optional(fc.constantFrom(0, 9_000_000_000_000)),
  delayMs: fc.constantFrom(0, 0, 60_000),
  deadlineAt: optional(fc.constant(9_000_000_000_001)),
  timeoutMs: optional(fc.constantFrom(0, 1_500)),
  maxAttempts: fc.constantFrom(1, 7),
  maxAttemptsFixed: fc.boolean(),
  maxCrashes: fc.constantFrom(1, 3),
  keepResultMs: optional(fc.constantFrom(0, 5_000)),
})
const payload = fc.oneof(
  fc.json().filter((text) => !text.includes('\\u0000')),
  fc.uint8Array({ maxLength: 40 }).map((bytes) => Buffer.from(bytes)),
  fc.constantFrom('', '"\\\\x41"', '{"a":"{},\\"\\\\ "}', 'null'),
)

it('stores the same jobs and returns the same results as the general statement', async () => {
  await fc.assert(
    fc.asyncProperty(shared, fc.array(payload, { minLength: 1, maxLength: 5 }), async (same, payloads) => {
      const jobsOf = () => payloads.map((each) => definition({ ...same, id: `${same.queue}/${ulid()}`, payload: each }))
      const alike = jobsOf()
      const [other, general] = [definition({ queue: 'other', type: 'other' }), jobsOf()]
      const answers = await enqueue(alike)
      // One differing job sends the whole batch through the general statement.
      const expected = (await enqueue([other, ...general])).slice(1)
      expect(answers.map(({ id }) => id)).toEqual(alike.map(({ id }) => id))
      const pictures = (results: typeof answers) => results.map(({ id: _, ...rest }) => rest)
      expect(pictures(answers)).toEqual(pictures(expected))
      for (const [index, { id }] of alike.entries())
        expect(await picture(id)).toEqual(await picture(general[index]?.id ?? ''))
    }),
    { numRuns: Number(process.env.HOLDFAST_RUNS ?? 60) },
  )
})

it.each<Partial<JobDefinition>>([
  { queue: 'mail' },
  { type: 'other' },
  { priority: 3 },
  { runAt: 9_000_000_000_000 },
  { deadlineAt: 9_000_000_000_000 },
  { timeoutMs: 7 },
  { maxAttempts: 2 },
  { maxAttemptsFixed: true },
  { maxCrashes: 9 },
  { keepResultMs: 4 },
  { idempotencyKey: 'k' },
  { metadata: { a: 1 } },
  { retry: { kind: 'fixed', attempts: 2, delayMs: 3 } as never },
  { traceId: 't' },
  { replayOf: 'default/x' },
])("stores each job's own value when a batch differs in one field: %j", async (difference) => {
  const queue = difference.queue ?? 'default'
  const [plain, own] = [definition(), definition({ id: `${queue}/${ulid()}`, ...difference })]
  for (const jobs of [[plain, own], [own, definition()].toReversed()]) await enqueue(jobs.map((job) => ({ ...job })))
  expect(await stored(backend, own.id)).toMatchObject(difference)
  for (const [field, value] of Object.entries(difference))
    expect((await stored(backend, plain.id))[field as 'type']).not.toEqual(value)
})

it('preserves the order of the batch', async () => {
  const jobs = Array.from({ length: 200 }, () => definition({ queue: 'order', id: `order/${ulid()}` }))
  await enqueue(jobs)
  const order: string[] = []
  for (let n = 0; n < jobs.length; n += 50) {
    const { claimResults } = await backend.call('job.ackAndClaim', {
      acks: [],
      claims: [
        { workerId: 'w', nonce: `nonce-${n}`, queues: ['order'], limit: 50, leaseMs: 60_000, deadRetentionMs: null },
      ],
      resend: false,
    })
    order.push(...(claimResults[0]?.jobs.map(({ id }) => id) ?? []))
  }
  expect(order).toEqual(jobs.map(({ id }) => id))
})

it('does not duplicate an existing unfinished or finished job', async () => {
  const [live, done] = [definition({ queue: 'again' }), definition({ queue: 'ended' })]
  await enqueue([live])
  await enqueue([done])
  const { id, token } = await claimOne(backend, { queues: ['ended'] })
  expect(await sendAck(backend, complete({ id, token }))).toBe('applied')
  const fresh = [definition({ queue: 'again' }), definition({ queue: 'again' })]
  expect(await enqueue([fresh[0] as JobDefinition, live, fresh[1] as JobDefinition])).toMatchObject([
    { outcome: 'created', state: 'queued' },
    { outcome: 'created', id: live.id, state: 'queued' },
    { outcome: 'created', state: 'queued' },
  ])
  expect(await enqueue([live, live])).toMatchObject([{ id: live.id }, { id: live.id }])
  expect(await enqueue([done], true)).toEqual([{ outcome: 'created', id: done.id, state: 'completed' }])
  const { jobs } = await backend.call('job.list', { queue: 'again', states: null, type: null, limit: 10, cursor: null })
  expect(jobs.map((job) => job.id).toSorted()).toEqual([live, ...fresh].map((job) => job.id).toSorted())
})

it('stores an invalid JSON payload as bytes and accepts the rest of the batch', async () => {
  const jobs = [definition(), definition({ payload: '{"n":' }), definition()]
  expect((await enqueue(jobs)).map(({ outcome }) => outcome)).toEqual(['created', 'created', 'created'])
  expect(Buffer.from((await stored(backend, jobs[1]?.id ?? '')).payload as Uint8Array).toString()).toBe('{"n":')
})
