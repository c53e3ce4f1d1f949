/** Jobs that wait for others in a file that a process of an earlier release uses too: what it does not tell is found out. */

import Database from 'better-sqlite3'
import { beforeEach, expect, test } from 'vitest'
import type { Reply, Request } from '#dist/src/backends/protocol/index.js'
import { ENDING, type Ending, endRow } from '#dist/src/backends/sql/jobs/finish.js'
import { write } from '#dist/src/backends/sql/plan.js'
import type { SqliteStore } from '#dist/src/backends/sqlite/store.js'
import { SqliteTransactional } from '#dist/src/backends/sqlite/transactional.js'
import { awaitSteps } from '#dist/src/backends/transactional.js'
import { newsOf } from '../support/links.ts'
import { freshPath, job, ManualClock, openStore } from './support.ts'

const clock = new ManualClock()
let store: SqliteStore
beforeEach(() => {
  store = openStore({}, clock)
  return () => store.close()
})

const after = { parents: ['mail/parent'], onFailure: 'cancel' } as const
const due = (overrides: Partial<Request<'dependency.due'>> = {}): Reply<'dependency.due'> =>
  store.call('dependency.due', { told: [], forget: [], limit: 100, ...overrides })
const note = (child: string) =>
  store.call('dependency.create', { links: [{ parent: 'mail/parent', child }] }).parents[0] ?? null

/** As a release ends a job that knows of nobody who waits. */
function endUnseen(ending: Pick<Ending, 'id' | 'from' | 'to' | 'keepMs'>): void {
  const { connection } = store
  const ns = connection.database.prepare('SELECT ns FROM holdfast_namespace').pluck().get() as number
  const plan = write('job_finish', [endRow({ ...ENDING, token: null, ...ending }, true)])
  expect(connection.write(() => connection.sql.run(plan, { ns, now: clock.now() })).written).toEqual([true])
}

const rowsLeft = (): readonly unknown[] =>
  ['child', 'link', 'parent'].map((name) =>
    store.connection.database.prepare(`SELECT count(*) FROM holdfast_${name}`).pluck().get(),
  )

test('the first child that asks for a parent that such a process has ended finds it out for all', () => {
  const children = ['mail/a', 'mail/b', 'mail/c']
  store.call('job.enqueue', { jobs: [job('parent', { children })] })
  store.call('job.enqueue', { jobs: ['a', 'b', 'c'].map((id) => job(id, { after })) })
  endUnseen({ id: 'mail/parent', from: 'queued', to: 'completed', keepMs: 10_000 })
  expect(due()).toEqual({ ended: [], questions: [], leaving: [] })
  clock.advance(2_000)
  expect(due().questions).toHaveLength(3)
  expect(note('mail/a')).toEqual({ state: 'completed', isResolvedByReplay: false })
  const { ended } = due()
  expect(ended).toEqual([{ parent: 'mail/parent', state: 'completed', isResolvedByReplay: false, children }])
  const news = children.map((child) => newsOf('mail/parent', child, 'well'))
  expect(store.call('dependency.notify', { news, lostAfterMs: 1 }).outcomes).toEqual([
    'released',
    'released',
    'released',
  ])
  due({ told: ended })
  // From now on its record is kept for those who waited.
  clock.advance(10_000)
  store.call('store.maintain', { limit: 10, keepDeadMs: null })
  expect(due().leaving).toEqual([{ parent: 'mail/parent', endedAgoMs: 12_000, children }])
  due({ forget: ['mail/parent'] })
  expect(store.call('store.maintain', { limit: 10, keepDeadMs: null }).pruned).toBe(1)
  expect(rowsLeft()).toEqual([0, 0, 0])
})

test('a child that such a process has cancelled asks nothing and is not counted once its question is due', () => {
  store.call('job.enqueue', { jobs: [job('parent'), job('a', { after })] })
  endUnseen({ id: 'mail/a', from: 'waiting', to: 'cancelled', keepMs: null })
  clock.advance(2_000)
  expect(due().questions).toEqual([])
  expect(rowsLeft()).toEqual([0, 0, 0])
})

test('whatever is removed by hand leaves nothing behind', () => {
  store.call('job.enqueue', { jobs: [job('parent', { children: ['mail/a'] }), job('a', { after })] })
  expect(store.call('job.remove', { ids: ['mail/a'] }).outcomes).toEqual(['removed'])
  const [lease] = store.call('job.ackAndClaim', {
    acks: [],
    claims: [{ workerId: 'w', nonce: 'n', queues: ['mail'], limit: 1, leaseMs: 1_000, keepDeadMs: null }],
    resend: false,
  }).claimResults[0]?.jobs ?? [{ id: '', token: '' }]
  const { id, token } = lease ?? { id: '', token: '' }
  const end = { kind: 'complete', id, token, durationMs: 1, keepMs: null, output: '1', keepOutputMs: null } as const
  expect(store.call('job.ackAndClaim', { acks: [end], claims: [], resend: false }).endedParents).toBeUndefined()
  expect(rowsLeft()).toEqual([0, 1, 1])
  expect(
    store.call('queue.purge', { queue: 'mail', states: ['completed'], olderThanMs: 0, limit: 10, cursor: null }),
  ).toMatchObject({ removed: 1 })
  expect(rowsLeft()).toEqual([0, 0, 0])
})

test('a job in the transaction of a caller waits for others, and others for it, as soon as that is committed', async () => {
  const path = freshPath()
  const file = openStore({ path }, clock)
  const database = new Database(path)
  const transactional = new SqliteTransactional({ path, namespace: 'test', readonly: false, clock })
  const enqueue = (one: ReturnType<typeof job>) =>
    awaitSteps(transactional.enqueue(one), async (text, values) => database.prepare(text).all(...values) as never[])
  database.exec('BEGIN IMMEDIATE')
  expect(await enqueue(job('parent', { children: ['mail/a'] }))).toMatchObject({ state: 'queued' })
  expect(await enqueue(job('a', { after }))).toMatchObject({ state: 'waiting' })
  database.exec('COMMIT')
  const { jobs } = file.call('job.get', { ids: ['mail/parent', 'mail/a'] })
  expect(jobs).toMatchObject([{ children: { count: 1, ids: ['mail/a'] } }, { openParents: ['mail/parent'] }])
  file.call('job.cancel', { ids: ['mail/parent'], force: false, keepMs: null })
  expect(file.call('dependency.due', { told: [], forget: [], limit: 1 }).ended).toHaveLength(1)
  database.close()
  file.close()
})
