/**
 * Tests job dependencies on SQLite, including recovery from jobs that release 0.1.0 finished without notifying anyone.
 */

import Database from 'better-sqlite3'
import { beforeEach, expect, test } from 'vitest'
import type { Reply, Request } from '#dist/src/backends/protocol/index.js'
import { FINISH_DEFAULTS, finishRow, type JobFinish } from '#dist/src/backends/sql/jobs/finish.js'
import { write } from '#dist/src/backends/sql/plan.js'
import type { SqliteStore } from '#dist/src/backends/sqlite/store.js'
import { SqliteTransactional } from '#dist/src/backends/sqlite/transactional.js'
import { awaitSteps } from '#dist/src/backends/transactional.js'
import { notificationOf } from '../../../support/dependencies.ts'
import { freshPath, job, ManualClock, openStore } from '../../../support/sqlite/support.ts'

const clock = new ManualClock()
let store: SqliteStore
beforeEach(() => {
  store = openStore({}, clock)
  return () => store.close()
})

const after = { parents: ['mail/parent'], onFailure: 'cancel' } as const
const due = (overrides: Partial<Request<'dependency.due'>> = {}): Reply<'dependency.due'> =>
  store.call('dependency.due', { notified: [], forget: [], limit: 100, ...overrides })
const register = (child: string) =>
  store.call('dependency.create', { dependencies: [{ parent: 'mail/parent', child }] }).parents[0] ?? null

/** Finishes a job as release 0.1.0 did, without updating the dependency tables. */
function endUnseen(ending: Pick<JobFinish, 'id' | 'from' | 'to' | 'retentionMs'>): void {
  const { connection } = store
  const ns = connection.database.prepare('SELECT namespace_id FROM holdfast_namespace').pluck().get() as number
  const plan = write('job_finish', [
    finishRow({ ...FINISH_DEFAULTS, token: null, ...ending }, { callerFollowsUp: true }),
  ])
  expect(connection.write(() => connection.sql.run(plan, { ns, now: clock.now() })).written).toEqual([true])
}

const rowsLeft = (): readonly unknown[] =>
  ['child', 'dependency', 'parent'].map((name) =>
    store.connection.database.prepare(`SELECT count(*) FROM holdfast_${name}`).pluck().get(),
  )

test('notifies all children once one of them polls a parent that release 0.1.0 finished', () => {
  const children = ['mail/a', 'mail/b', 'mail/c']
  store.call('job.enqueue', { jobs: [job('parent', { children })] })
  store.call('job.enqueue', { jobs: ['a', 'b', 'c'].map((id) => job(id, { after })) })
  endUnseen({ id: 'mail/parent', from: 'queued', to: 'completed', retentionMs: 10_000 })
  expect(due()).toEqual({ pendingParents: [], polls: [], expiring: [] })
  clock.advance(2_000)
  expect(due().polls).toHaveLength(3)
  expect(register('mail/a')).toEqual({ state: 'completed', isResolvedByReplay: false })
  const { pendingParents: ended } = due()
  expect(ended).toEqual([{ parent: 'mail/parent', state: 'completed', isResolvedByReplay: false, children }])
  const notifications = children.map((child) => notificationOf('mail/parent', child, 'completed'))
  expect(store.call('dependency.notify', { notifications, lostAfterMs: 1 }).outcomes).toEqual([
    'released',
    'released',
    'released',
  ])
  due({ notified: ended })
  // From now on, the parent's record is pinned for its children.
  clock.advance(10_000)
  store.call('store.maintain', { limit: 10, deadRetentionMs: null })
  expect(due().expiring).toEqual([{ parent: 'mail/parent', finishedAgoMs: 12_000, children }])
  due({ forget: ['mail/parent'] })
  expect(store.call('store.maintain', { limit: 10, deadRetentionMs: null }).pruned).toBe(1)
  expect(rowsLeft()).toEqual([0, 0, 0])
})

test('cleans up a child that release 0.1.0 cancelled when its next poll is due', () => {
  store.call('job.enqueue', { jobs: [job('parent'), job('a', { after })] })
  endUnseen({ id: 'mail/a', from: 'waiting', to: 'cancelled', retentionMs: null })
  clock.advance(2_000)
  expect(due().polls).toEqual([])
  expect(rowsLeft()).toEqual([0, 0, 0])
})

test('leaves no dependency rows after jobs are removed and purged', () => {
  store.call('job.enqueue', { jobs: [job('parent', { children: ['mail/a'] }), job('a', { after })] })
  expect(store.call('job.remove', { ids: ['mail/a'] }).outcomes).toEqual(['removed'])
  const [lease] = store.call('job.ackAndClaim', {
    acks: [],
    claims: [{ workerId: 'w', nonce: 'n', queues: ['mail'], limit: 1, leaseMs: 1_000, deadRetentionMs: null }],
    resend: false,
  }).claimResults[0]?.jobs ?? [{ id: '', token: '' }]
  const { id, token } = lease ?? { id: '', token: '' }
  const end = {
    kind: 'complete',
    id,
    token,
    durationMs: 1,
    retentionMs: null,
    output: '1',
    outputRetentionMs: null,
  } as const
  // The store cannot tell a removed child from one that is about to be stored, so it leaves the child to the resolver.
  const { finishedParents = [] } = store.call('job.ackAndClaim', { acks: [end], claims: [], resend: false })
  expect(finishedParents).toMatchObject([{ parent: 'mail/parent', children: ['mail/a'] }])
  expect(due({ notified: finishedParents }).pendingParents).toEqual([])
  expect(rowsLeft()).toEqual([0, 1, 1])
  // A purge leaves a parent to the client, which removes it if no child needs it.
  expect(
    store.call('queue.purge', { queue: 'mail', states: ['completed'], olderThanMs: 0, limit: 10, cursor: null }),
  ).toMatchObject({ removed: 0, subJobs: [{ id: 'mail/parent', trigger: 'mail/a' }] })
  expect(store.call('job.remove', { ids: ['mail/parent'] }).outcomes).toEqual(['removed'])
  expect(rowsLeft()).toEqual([0, 0, 0])
})

test("stores the dependencies of jobs enqueued in a caller's transaction when it commits", async () => {
  const path = freshPath()
  const file = openStore({ path }, clock)
  const database = new Database(path)
  const transactional = new SqliteTransactional({ path, namespace: 'test', readonly: false, clock, warn: () => {} })
  const enqueue = (one: ReturnType<typeof job>) =>
    awaitSteps(transactional.enqueue(one), async (text, values) => database.prepare(text).all(...values) as never[])
  database.exec('BEGIN IMMEDIATE')
  expect(await enqueue(job('parent', { children: ['mail/a'] }))).toMatchObject({ state: 'queued' })
  expect(await enqueue(job('a', { after }))).toMatchObject({ state: 'waiting' })
  database.exec('COMMIT')
  const { jobs } = file.call('job.get', { ids: ['mail/parent', 'mail/a'] })
  expect(jobs).toMatchObject([{ children: { count: 1, ids: ['mail/a'] } }, { blockingParents: ['mail/parent'] }])
  file.call('job.cancel', { ids: ['mail/parent'], force: false, retentionMs: null })
  expect(file.call('dependency.due', { notified: [], forget: [], limit: 1 }).pendingParents).toHaveLength(1)
  database.close()
  file.close()
})
