/**
 * A row that several workers need is never locked while the server waits for a client. This test sends every protocol
 * message, and counts the round trips that break this rule. Decision 39 explains the exceptions.
 */
import type { Client } from 'pg'
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { MessageType } from '#dist/src/backends/protocol/index.js'
import { type Dialect, plansOf } from '#dist/src/backends/sql/handlers.js'
import { ServerClock } from '../../../../support/clock/server-clock.ts'
import { deleteAllSql, openBackend } from '../../../../support/postgres/support.ts'
import { PostgresServer } from '../../../../support/servers/postgres-server.ts'
import { CASES, type Case } from './cases.ts'
import { countLocks, type LockCounts } from './lock-observer.ts'
import { Scene } from './scene.ts'

/** The exceptions, by reason and case. Every other case must hold no shared lock over a round trip. */
const REMAINING: Readonly<Record<string, Readonly<Record<string, LockCounts>>>> = {
  'The table lock waits for running claims, which lock no policy row in an ordinary queue': {
    'queue.policy: pause': { 'TABLE queue_policy': 2 },
    'queue.policy: resume': { 'TABLE queue_policy': 1 },
    'queue.policy: limits': { 'TABLE queue_policy': 2 },
    'queue.policy: no limits': { 'TABLE queue_policy': 3 },
    'queue.policy: fair': { 'TABLE queue_policy': 1 },
    'key.change: first': { 'TABLE queue_policy': 4 },
  },
  'An operator changes a key or a topic, and TypeScript computes the new state': {
    'key.change: later': { queue_policy: 4 },
    'topic.describe: repartition': { topic: 2 },
  },
  'The tokens are taken in the transaction that the enqueue needs for another reason': {
    'job.enqueue: enqueueRate and a resend': { enqueue_limiter: 1 },
    'job.enqueue: enqueueRate and a unique key': { deduplication: 5, enqueue_limiter: 1 },
    'job.enqueue: enqueueRate and a sequence': { enqueue_limiter: 1 },
  },
  'TypeScript decides what happens to one deduplication key': {
    'job.enqueue: unique key': { deduplication: 2 },
    'job.enqueue: taken unique key': { deduplication: 1 },
    'job.enqueue: throttle key': { deduplication: 2 },
    'job.enqueue: debounce key': { deduplication: 2 },
    'job.enqueue: debounce of a waiting job': { deduplication: 2, job: 2 },
    'job.enqueue: debounce of a running job': { deduplication: 2 },
    'job.ackAndClaim: complete with a unique key': { deduplication: 1 },
    'job.ackAndClaim: dead with a unique key': { deduplication: 1 },
    'job.ackAndClaim: complete with a debounced follow-up': { deduplication: 1 },
  },
  'A resend must find out what its first try has stored': {
    'job.enqueue: resend with an idempotency key': { key: 2 },
    'stream.publish: resend': { stream_partition: 3 },
  },
  'TypeScript decides what happens to the children of a job': {
    'job.ackAndClaim: complete a parent': { child: 1, job: 1, parent: 2 },
    'job.ackAndClaim: dead parent': { parent: 1 },
    'job.cancel: child': { job: 3 },
    'dependency.create: plain': { job: 1, parent: 1 },
    'dependency.notify: completed': { child: 1, job: 1 },
    'dependency.notify: failed': { child: 6, job: 6 },
    'dependency.due: plain': { child: 3, parent: 2 },
  },
  'The transaction has more work after it has changed one sequence, entity or idempotency key': {
    'job.ackAndClaim: complete with steps and an idempotency key': { key: 1 },
    'job.ackAndClaim: complete in a sequence with steps': { job: 1, sequence: 1 },
    'job.ackAndClaim: yield in a sequence': { job: 2 },
    'job.ackAndClaim: complete an entity message': { entity: 1 },
    'lease.reap: dead in a sequence': { job: 2, sequence: 2 },
  },
  'TypeScript reads and then changes the jobs that the message names': {
    'job.enqueue: replay with steps': { archive: 2 },
    'job.expire: plain': { archive: 2 },
    'job.promote: plain': { job: 2 },
    'job.edit: plain': { job: 3 },
    'job.signal: plain': { job: 1 },
    'job.signal: several jobs': { job: 3 },
  },
  'The lock assigns work to one session, and other sessions skip the rows': {
    'job.ackAndClaim: claim with a deferred sequence': { sequence_deferred: 1 },
    'job.ackAndClaim: claim past a deadline': { job: 2 },
    'job.ackAndClaim: claim under maxInFlight past a deadline': { job: 2 },
    'store.maintain: deadlines': { job: 2 },
    'store.maintain: unknown type': { job: 4 },
    'lease.reap: deferred sequence': { sequence_deferred: 1 },
  },
  'A tick is rolled back if a queue rejects its jobs': {
    'schedule.change: create': { schedule: 1 },
    'schedule.change: fire': { schedule: 4 },
  },
  'TypeScript computes the positions of a group, and which events no group needs': {
    'store.maintain: feed': { stream: 3 },
    'stream.group: join': { stream: 2 },
    'stream.group: take a lease': { stream: 2, stream_group: 1 },
    'stream.group: drop': { stream: 2, stream_group: 1 },
    'stream.prune: plain': { stream: 2 },
    'stream.delete: plain': { publish_receipt: 1, stream: 3, stream_partition: 1 },
  },
  'PostgreSQL locks the archive to add or drop a daily partition': {
    'store.maintain: new archive partition': { 'TABLE archive': 1 },
    'store.maintain: expired archive partition': { 'TABLE archive': 6 },
  },
}

const expected = new Map(Object.values(REMAINING).flatMap((group) => Object.entries(group)))
const cases = Object.entries(CASES).flatMap(([type, variants]) =>
  Object.entries(variants).map(
    ([name, each]) => [`${type}: ${name}`, type as MessageType, each as Case<MessageType>] as const,
  ),
)

const DAY_MS = 86_400_000
/** Neither the observer's delays nor a step of the clock may cause a timeout. */
const LIMITS = { connectMs: DAY_MS, statementMs: DAY_MS, idleMs: DAY_MS, answerMs: DAY_MS }

let clock: ServerClock
let server: PostgresServer
let backend: Backend
let observer: Client
let deleteAll: string

beforeAll(async () => {
  clock = await ServerClock.make()
  // The run starts at midnight, so that no case crosses it and has to create an archive partition.
  clock.set(DAY_MS - (Date.now() % DAY_MS))
  server = await PostgresServer.start({ settings: { fsync: 'off', autovacuum: 'off', jit: 'off' }, env: clock.env })
  backend = await openBackend(server.urlOf({ parameters: { notify: 'off' } }), 'default', { limits: LIMITS })
  observer = await server.connect()
  deleteAll = await deleteAllSql(server)
})
afterAll(async () => {
  await Promise.all([backend.close(), observer.end()])
  await server.stop()
  await clock.remove()
})
beforeEach(async () => {
  // The update drops the feed's triggers.
  await observer.query(`UPDATE holdfast.stream SET has_all_changes = false WHERE has_all_changes; ${deleteAll}`)
})

it('has a case for every message and for every exception', () => {
  const messages = [...Object.keys(plansOf({} as Dialect)), 'store.health']
  expect(new Set(cases.map(([, type]) => type))).toEqual(new Set(messages))
  expect(cases.map(([name]) => name)).toEqual(expect.arrayContaining([...expected.keys()]))
})

it.each(cases)('%s', async (name, type, { request, reply = {} }) => {
  const prepared = await request(new Scene(backend, observer, clock))
  const counts = await countLocks(observer, async () => expect(await backend.call(type, prepared)).toMatchObject(reply))
  expect(counts).toEqual(expected.get(name) ?? {})
})
