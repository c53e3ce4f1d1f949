/** Shared helpers for the Redis store tests: opening backends, building requests, and exercising the whole protocol. */

import { RedisBackend } from '#dist/src/backends/redis/backend.js'
import { parseRedisUrl } from '#dist/src/backends/redis/connection/url.js'
import { systemClock } from '#dist/src/core/clock.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import { systemRandom } from '#dist/src/core/random.js'
import { announce, heartbeatOf } from '../protocol.ts'

export const openBackend = (url: string, namespace: string): Promise<RedisBackend> =>
  RedisBackend.open({
    location: parseRedisUrl(url),
    namespace,
    clock: systemClock,
    random: systemRandom,
    warn: () => {},
    openDeadlineMs: 10_000,
  })

export const job = (id: string, overrides: Partial<JobDefinition> = {}): JobDefinition => ({
  id: `mail/${id}`,
  type: 'send',
  queue: 'mail',
  payload: '{"to":"a@b.c"}',
  priority: 0,
  runAt: null,
  delayMs: 0,
  deadlineAt: null,
  timeoutMs: null,
  maxAttempts: 7,
  maxAttemptsFixed: false,
  maxCrashes: 3,
  retry: null,
  idempotencyKey: null,
  concurrencyKey: null,
  metadata: null,
  traceId: null,
  keepResultMs: null,
  replayOf: null,
  ...overrides,
})

const failure = { code: 'X', message: 'x' }
const POLICY = { strategy: 'exponential', base: 1000, cap: 60_000, factor: 2, jitter: 'none' } as never

export const claim = (limit: number, leaseMs = 60_000, queues: readonly string[] = ['mail']) => ({
  workerId: 'w',
  nonce: `n${limit}`,
  queues,
  limit,
  leaseMs,
  deadRetentionMs: null,
})

/** Takes jobs of every kind from enqueue to finish, and makes every operator request. Rejects on the first failure. */
export async function wholeLife(backend: RedisBackend, name: string): Promise<void> {
  const of = (id: string) => `${name}-${id}`
  const now = Date.now()
  await backend.call('job.enqueue', {
    jobs: [
      ...['a', 'b', 'c', 'd', 'e', 'f'].map((id) => job(of(id))),
      job(of('late'), { runAt: now + 3_600_000, idempotencyKey: of('key') }),
      job(of('high'), { priority: 5 }),
    ],
  })
  await backend.call('job.enqueue', { jobs: [job(of('g')), job(of('h'))] })
  await backend.call('job.cancel', { ids: [`mail/${of('h')}`], force: false, retentionMs: 1 })
  const first = await backend.call('job.ackAndClaim', { acks: [], claims: [claim(6)], resend: false })
  const held = first.claimResults[0]?.jobs ?? []
  const base = held.map(({ id, token }) => ({ id, token, durationMs: 1, retentionMs: null }))
  const [high, a, b, c, d, e] = base
  if (!high || !a || !b || !c || !d || !e) throw new Error(`claimed ${held.length} of 6 jobs`)
  await backend.call('lease.renew', { leases: [a, { id: 'mail/none', token: '1:w:n.0' }], leaseMs: 60_000 })
  await backend.call('job.signal', { signals: [{ id: a.id, name: 'go', key: 'k', value: '1' }] })
  const steps = [{ number: 1, head: '{}', value: '1', takes: 1 }]
  const emitted = [{ end: 1, data: '[1]' }]
  await backend.call('job.update', {
    updates: [{ ...a, progress: '1', lines: [{ number: 1, text: '{}' }], maxLogLines: 9, steps, emitted }],
  })
  await backend.call('job.liveOutput', { queries: [{ id: a.id, after: 0 }] })
  await backend.call('job.steps', { queries: [{ id: a.id, after: 0 }] })
  await backend.call('job.logs', { queries: [{ id: a.id, after: null, limit: 9 }] })
  await backend.call('job.states', { ids: [a.id] })
  await backend.call('job.cancel', { ids: [e.id], force: false, retentionMs: null })
  await backend.call('job.ackAndClaim', {
    acks: [
      { ...high, kind: 'complete', output: null, retentionMs: 0, outputRetentionMs: null },
      { ...a, kind: 'complete', output: '1', retentionMs: 1, outputRetentionMs: 1 },
      { ...b, kind: 'retry', delayMs: 60_000, failure, crashes: 0, retry: POLICY, maxAttempts: 7 },
      { ...c, kind: 'dead', code: 'X', failure, crashes: 0 },
      { ...d, kind: 'release', started: true },
      { ...e, kind: 'cancel', failure },
    ],
    claims: [],
    resend: false,
  })
  await backend.call('job.promote', { ids: [b.id] })
  await backend.call('job.get', { ids: [b.id, c.id] })
  await backend.call('job.history', { ids: [b.id] })
  await backend.call('job.list', { queue: null, states: null, type: null, limit: 10, cursor: null })
  await backend.call('job.ackAndClaim', { acks: [], claims: [claim(50, 1)], resend: false })
  await backend.call('lease.reap', { decisions: [], limit: 10 })
  await backend.call('job.enqueue', { jobs: [job(of('i'), { deadlineAt: now - 1000 })] })
  await backend.call('job.ackAndClaim', { acks: [], claims: [claim(5)], resend: true })
  await backend.call('job.ackAndClaim', { acks: [], claims: [claim(1, 1000, ['mail', 'x', 'y', 'z'])], resend: false })
  await backend.call('queue.policy', { changes: [{ queue: 'mail', paused: true }] })
  await backend.call('queue.policy', { changes: [{ queue: 'mail', paused: false }] })
  const limits = { maxInFlight: 9, maxPerKey: 1, enqueueRate: { limit: 9, perMs: 1_000, burst: 9 } }
  await backend.call('queue.policy', { changes: [{ queue: 'shared', ...limits }] })
  const shared = (id: string) => ({ ...job(of(id), { queue: 'shared', concurrencyKey: 't' }), id: `shared/${of(id)}` })
  await backend.call('job.enqueue', { jobs: [shared('j'), shared('k'), shared('l')] })
  await backend.call('job.ackAndClaim', { acks: [], claims: [claim(3, 60_000, ['shared'])], resend: false })
  await backend.call('job.ackAndClaim', { acks: [], claims: [claim(3, 60_000, ['shared'])], resend: false })
  await backend.call('job.cancel', { ids: [shared('k').id], force: false, retentionMs: null })
  const none = { maxInFlight: null, maxPerKey: null, enqueueRate: null }
  await backend.call('queue.policy', { changes: [{ queue: 'shared', ...none }], usage: ['shared'] })
  await backend.call('queue.stats', { queues: null })
  await backend.call('store.maintain', { limit: 100, deadRetentionMs: null })
  await backend.call('store.health', { rights: true })
  await announce(backend, [heartbeatOf(of('worker'))])
  await announce(backend, [], [of('worker')])
  await backend.call('worker.list', { forgetAfterMs: 60_000, limit: 10 })
  await backend.call('job.position', { ids: [`mail/${of('a')}`, `mail/${of('high')}`], limit: 10 })
  await backend.call('queue.front', { queue: 'mail', types: ['send'], limit: 10 })
  await backend.call('job.idempotencyOwner', { queue: 'mail', key: 'k' })
  await backend.call('job.expire', { ids: [`mail/${of('a')}`], state: 'completed' })
  await lifeOfStream(backend, of('stream'))
}

/** Publishes, reads and prunes events with one consumer group. */
async function lifeOfStream(backend: RedisBackend, stream: string): Promise<void> {
  await backend.call('stream.describe', { changes: [{ stream, partitions: 2, keep: null }], names: null })
  const events = [0, 1].map((partition) => ({ partition, type: 't', key: null, payload: '1' }))
  await backend.call('stream.publish', { stream, nonce: 'n', resend: false, events })
  const hold = { kind: 'hold', partition: 0, holder: 'w', leaseMs: 60_000, epoch: null, from: 'start' } as const
  await backend.call('stream.group', { stream, group: 'g', changes: [hold] })
  await backend.call('stream.read', { reads: [{ stream, partition: 0, after: 0, limit: 9 }] })
  await backend.call('stream.group', { stream, group: 'g', changes: [{ kind: 'drop' }] })
  const all = { through: null, olderThanMs: 0, events: null, force: false, limit: 9 }
  await backend.call('stream.prune', { stream, ...all })
}
