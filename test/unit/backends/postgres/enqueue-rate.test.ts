/** Tests the statements that apply `enqueueRate` inside PostgreSQL, with producers that race for the same tokens. */
import { connect, defineJob } from 'holdfast'
import { expect, it, onTestFinished } from 'vitest'
import { HOUR } from '../../../support/keys.ts'
import { FreshStore } from '../../../support/postgres/fresh-store.ts'
import { definition } from '../../../support/protocol.ts'

// Guarantees: Q7.

const store = new FreshStore()

it.each([
  { queue: 'plain', table: 'enqueue_limiter', resend: false },
  { queue: 'plain', table: 'enqueue_limiter', resend: true },
  { queue: 'ordered', table: 'topic', resend: false },
])('charges only new jobs and counts only refused ones ($table, resend $resend)', async ({ queue, table, resend }) => {
  const hf = await connect(store.server.url, { topics: { ordered: { partitions: 2 } } })
  onTestFinished(() => hf.close())
  await hf.enqueue(defineJob('first'), null, { topic: 'ordered', key: 'a' })
  await hf.setPolicy(queue, { enqueueRate: { limit: 4, per: '1d' } })
  const batch = (keys: readonly (string | null)[]) =>
    keys.map((idempotencyKey) => definition({ queue, idempotencyKey, ...(table === 'topic' && { keyHash: 1 }) }))
  const locker = await store.server.connect()
  onTestFinished(() => locker.end())
  await locker.query(`BEGIN; SELECT FROM holdfast.${table} FOR UPDATE`)
  // Both producers have found the keys free before either stores a job.
  const calls = [0, 1].map(() =>
    store.backend.call('job.enqueue', { jobs: batch([null, 'a', 'a', 'b', null, 'c', 'c']), resend }),
  )
  await store.untilWaiting(2)
  await locker.query('COMMIT')

  const replies = await Promise.all(calls)
  expect(replies.map(({ results }) => results.map(({ outcome }) => outcome).join(' ')).sort()).toEqual([
    'created created deduplicated created created refused refused',
    'refused deduplicated deduplicated deduplicated refused refused refused',
  ])
  expect(new Set(replies.flatMap(({ results }) => [results[1]?.id, results[2]?.id])).size).toBe(1)
  for (const result of replies.flatMap(({ results }) => results))
    if (result.outcome === 'refused') expect(result.retryAfterMs / HOUR).toBeCloseTo(6, 0)
  expect(await store.server.query('SELECT count::integer FROM holdfast.throttle')).toEqual([{ count: 6 }])
  expect(
    await store.server.query(`SELECT FROM holdfast.job WHERE queue = '${queue}' AND type <> 'first'`),
  ).toHaveLength(4)
})

it.each([false, true])('stores a job whose limit is removed during the enqueue (resend %s)', async (resend) => {
  const hf = await connect(store.server.url)
  onTestFinished(() => hf.close())
  await hf.setPolicy('plain', { enqueueRate: { limit: 4, per: '1d' } })
  const remover = await store.server.connect()
  onTestFinished(() => remover.end())
  await remover.query('BEGIN; DELETE FROM holdfast.enqueue_limiter')
  const job = definition({ queue: 'plain' })
  const call = store.backend.call('job.enqueue', { jobs: [job], resend })
  await store.untilWaiting(1)
  await remover.query('COMMIT')

  expect((await call).results).toEqual([{ outcome: 'created', id: job.id, state: 'queued' }])
  expect(await store.server.query('SELECT id FROM holdfast.job')).toEqual([{ id: job.id }])
})
