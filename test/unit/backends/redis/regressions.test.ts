/** Regression tests for past differences between the Redis store and the memory store. */
import { randomBytes } from 'node:crypto'
import { Redis } from 'ioredis'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { RedisBackend } from '#dist/src/backends/redis/backend.js'
import { eventually } from '../../../support/event.ts'
import { Dumper } from '../../../support/redis/dump.ts'
import { recount } from '../../../support/redis/recount/recount.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'
import { claim, job } from '../../../support/sqlite/support.ts'
import { openBackend } from './model-subject.ts'

let server: RedisServer

beforeAll(async () => {
  server = await RedisServer.start()
})
afterAll(() => server.stop())

async function withStore(use: (store: RedisBackend, namespace: string) => Promise<void>): Promise<void> {
  const namespace = `test-${randomBytes(6).toString('hex')}`
  const store = await openBackend(server.url, namespace)
  try {
    await use(store, namespace)
  } finally {
    await store.close()
  }
}

test('reports no due time for a paused queue, alone or among other queues', () =>
  withStore(async (store) => {
    await store.call('job.enqueue', { jobs: [job('later', { delayMs: 60_000 })] })
    await store.call('queue.policy', { changes: [{ queue: 'mail', paused: true }] })
    for (const queues of [['mail'], ['a', 'b', 'mail']]) {
      const { claimResults } = await store.call('job.ackAndClaim', {
        acks: [],
        claims: [claim({ queues })],
        resend: false,
      })
      expect(claimResults).toEqual([{ jobs: [], more: false, dueInMs: null, deadlined: [] }])
    }
  }))

test('leaves no trace of cancelled jobs behind the last claimed job', () =>
  withStore(async (store, namespace) => {
    await store.call('job.enqueue', { jobs: [job('first'), job('second'), job('third')] })
    await store.call('job.cancel', { ids: ['mail/second', 'mail/third'], force: false, retentionMs: 0 })
    const { claimResults } = await store.call('job.ackAndClaim', {
      acks: [],
      claims: [claim({ limit: 1 })],
      resend: false,
    })
    expect(claimResults[0]).toMatchObject({ jobs: [{ id: 'mail/first' }], more: false })
    const dumper = new Dumper(server.port)
    const dump = await dumper.dump(namespace)
    dumper.close()
    expect(recount(dump, namespace)).toEqual([])
  }))

test('keeps cancelRequested after the job has finished', () =>
  withStore(async (store) => {
    const ends = ['complete', 'dead', 'cancel', 'force'] as const
    await store.call('job.enqueue', { jobs: ends.map((id) => job(id)) })
    const { claimResults } = await store.call('job.ackAndClaim', { acks: [], claims: [claim()], resend: false })
    const leases = (claimResults[0]?.jobs ?? []).map(({ id, token }) => ({
      id,
      token,
      durationMs: 1,
      retentionMs: null,
    }))
    const ids = leases.map(({ id }) => id)
    await store.call('job.cancel', { ids, force: false, retentionMs: null })
    const failure = { code: 'X', message: 'x' }
    const [complete, dead, cancel] = leases
    if (complete === undefined || dead === undefined || cancel === undefined) throw new Error('not all were granted')
    const { ackResults } = await store.call('job.ackAndClaim', {
      acks: [
        { ...complete, kind: 'complete', output: null, outputRetentionMs: null },
        { ...dead, kind: 'dead', code: 'X', failure, crashes: 0 },
        { ...cancel, kind: 'cancel', failure },
      ],
      claims: [],
      resend: false,
    })
    expect(ackResults).toEqual(['applied', 'applied', 'applied'])
    await store.call('job.cancel', { ids: ['mail/force'], force: true, retentionMs: null })
    const { jobs } = await store.call('job.get', { ids })
    expect(jobs.map((each) => [each?.state, each?.cancelRequested, Number.isInteger(each?.finishedAt)])).toEqual([
      ['completed', true, true],
      ['dlq', true, true],
      ['cancelled', true, true],
      ['cancelled', true, true],
    ])
  }))

test('frees the idempotency key and capacity of jobs that were deleted by hand', () =>
  withStore(async (store, namespace) => {
    const redis = new Redis(server.port, '127.0.0.1')
    const forget = (id: string, ...roles: readonly string[]) =>
      Promise.all(roles.map((role) => redis.hdel(`hf:{${namespace}:mail}:${role}`, id)))
    const keyed = (id: string) => job(id, { idempotencyKey: 'k' })
    const enqueue = async (...jobs: Parameters<typeof store.call<'job.enqueue'>>[1]['jobs']) =>
      (await store.call('job.enqueue', { jobs })).results.map(({ outcome }) => outcome)
    const claimed = async (leaseMs: number) => {
      const claims = [claim({ limit: 5, leaseMs })]
      const { claimResults } = await store.call('job.ackAndClaim', { acks: [], claims, resend: false })
      return claimResults[0]?.jobs ?? []
    }
    await store.call('queue.policy', { changes: [{ queue: 'mail', maxInFlight: 1 }] })
    expect(await enqueue(keyed('first'))).toEqual(['created'])
    const [lease] = await claimed(60_000)
    await forget('first', 'defs', 'run')
    expect(await enqueue(keyed('second'))).toEqual(['created'])
    expect(await claimed(60_000)).toEqual([])
    // First case: the worker acknowledges the deleted job.
    const end = { kind: 'complete', durationMs: 1, retentionMs: null, output: null, outputRetentionMs: null } as const
    const acks = [{ ...end, id: lease?.id ?? '', token: lease?.token ?? '' }]
    expect((await store.call('job.ackAndClaim', { acks, claims: [], resend: false })).ackResults).toEqual(['gone'])
    expect((await claimed(1)).map(({ id }) => id)).toEqual(['mail/second'])
    const claimedBy = Date.now()
    await eventually(() => Date.now() > claimedBy + 1, 'the lease has expired')
    // Second case: the lease expires without an ack. The remains of the first job must not free the second job's key.
    expect((await store.call('job.remove', { ids: ['mail/first'] })).outcomes).toEqual(['not_found'])
    expect(await enqueue(keyed('third'))).toEqual(['deduplicated'])
    await forget('second', 'defs')
    expect(await enqueue(keyed('third'))).toEqual(['created'])
    expect((await store.call('lease.reap', { decisions: [], limit: 10 })).expired).toEqual([])
    expect((await claimed(1)).map(({ id }) => id)).toEqual(['mail/third'])
    // Third case: only the run record was deleted, so the job runs again.
    await forget('third', 'run')
    const again = await eventually(async () => {
      expect((await store.call('lease.reap', { decisions: [], limit: 10 })).expired).toEqual([])
      const jobs = await claimed(60_000)
      return jobs.length > 0 && jobs
    }, 'its lease has run out')
    expect(again.map(({ id }) => id)).toEqual(['mail/third'])
    expect(await enqueue(keyed('fourth'))).toEqual(['deduplicated'])
    const dumper = new Dumper(server.port)
    expect(recount(await dumper.dump(namespace), namespace)).toEqual([])
    dumper.close()
    redis.disconnect()
  }))
