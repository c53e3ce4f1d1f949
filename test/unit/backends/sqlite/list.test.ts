/**
 * Tests that a list query with few matches stops when its time budget is used up, and that the next page resumes there.
 */
import { expect, test } from 'vitest'
import type { ListQuery, Reply } from '#dist/src/backends/protocol/index.js'
import type { SqliteStore } from '#dist/src/backends/sqlite/store.js'
import { claim, job, ManualClock, openStore } from '../../../support/sqlite/support.ts'

const COUNT = 12_000
/** A clock that advances by 1 ms each time it is read. */
class TickingClock extends ManualClock {
  override monotonic(): number {
    this.advance(1)
    return this.ms
  }
}

function filled(): SqliteStore {
  const store = openStore({}, new TickingClock())
  const jobs = Array.from({ length: COUNT }, (_, index) =>
    job(String(index), index % 4_000 === 7 ? { type: 'rare' } : {}),
  )
  store.call('job.enqueue', { jobs })
  return store
}

function pagesOf(store: SqliteStore, query: Partial<ListQuery>) {
  const pages: { readonly ids: readonly string[]; readonly looked: number | undefined }[] = []
  let cursor: string | null = null
  do {
    const page: Reply<'job.list'> = store.call('job.list', {
      queue: null,
      states: null,
      type: null,
      limit: 2,
      ...query,
      cursor,
    })
    pages.push({ ids: page.jobs.map(({ id }) => id), looked: page.scannedCount })
    cursor = page.cursor
  } while (cursor !== null)
  return pages
}

test.each([0, 1_000_000])('finds every match and scans each job once with a budget of %s ms', (timeLimitMs) => {
  const store = filled()
  const pages = pagesOf(store, { type: 'rare', timeLimitMs })
  expect(pages.flatMap(({ ids }) => ids)).toEqual(['mail/8007', 'mail/4007', 'mail/7'])
  expect(pages.reduce((sum, { looked = 0 }) => sum + looked, 0)).toBe(COUNT)
  expect(pages.length).toBe(timeLimitMs === 0 ? 3 : 2)
  store.close()
})

test.each([0, 1_000_000])('scans each job once from the oldest with a budget of %s ms', (timeLimitMs) => {
  const store = filled()
  const pages = pagesOf(store, { type: 'rare', timeLimitMs, isOldestFirst: true })
  expect(pages.flatMap(({ ids }) => ids)).toEqual(['mail/7', 'mail/4007', 'mail/8007'])
  expect(pages.reduce((sum, { looked = 0 }) => sum + looked, 0)).toBe(COUNT)
  store.close()
})

test('finds a few retrying jobs among many scheduled ones without a scan', () => {
  const store = filled()
  const [claimed] = store.call('job.ackAndClaim', {
    acks: [],
    claims: [claim({ limit: 1 })],
    resend: false,
  }).claimResults
  const { id = '', token = '' } = claimed?.jobs[0] ?? {}
  const later = Array.from({ length: 6_000 }, (_, index) => job(`later-${index}`, { delayMs: 1_000_000_000 }))
  store.call('job.enqueue', { jobs: later })
  const retry = { kind: 'fixed', attempts: 3, baseMs: 10, capMs: 10, jitter: 0 } as const
  const failure = { code: 'HANDLER_ERROR', message: 'no' }
  const ack = { kind: 'retry', id, token, durationMs: 1, retentionMs: null, delayMs: 1_000_000_000 } as const
  const acks = [{ ...ack, failure, crashes: 0, retry, maxAttempts: 3 }]
  expect(store.call('job.ackAndClaim', { acks, claims: [], resend: false }).ackResults).toEqual(['applied'])
  expect(pagesOf(store, { states: ['retry_wait'], timeLimitMs: 0 })).toEqual([{ ids: ['mail/0'], looked: undefined }])
  expect(pagesOf(store, { states: ['scheduled'], timeLimitMs: 0, limit: 10_000 })[0]?.looked).toBe(5_000)
  store.close()
})

test('finds running jobs among many queued ones without a scan', () => {
  const store = filled()
  store.call('job.ackAndClaim', { acks: [], claims: [claim({ limit: 3 })], resend: false })
  const pages = pagesOf(store, { states: ['running'], timeLimitMs: 0 })
  expect(pages).toEqual([
    { ids: ['mail/2', 'mail/1'], looked: undefined },
    { ids: ['mail/0'], looked: undefined },
  ])
  store.close()
})

test('lists a queue or state with few or no jobs without scanning the others', () => {
  const store = filled()
  store.connection.database.exec("UPDATE holdfast_job SET queue = 'small', parked = seq % 2 WHERE seq <= 2")
  expect(pagesOf(store, { queue: 'small', timeLimitMs: 0 })).toEqual([{ ids: ['mail/1', 'mail/0'], looked: undefined }])
  for (const query of [{ queue: 'none' }, { states: ['waiting'] }] as const)
    expect(pagesOf(store, { ...query, timeLimitMs: 0 })).toEqual([{ ids: [], looked: undefined }])
  store.close()
})

test('skips a gap in the sequence numbers in one step', () => {
  const store = filled()
  store.connection.database.exec(`UPDATE holdfast_job SET seq = 1000000 WHERE seq = ${COUNT}`)
  expect(pagesOf(store, { type: 'none', timeLimitMs: 0 }).map(({ looked }) => looked)).toEqual([
    1, 0, 5_000, 5_000, 1_999,
  ])
  store.close()
})

test.each([{}, { states: ['completed', 'cancelled'] }, { type: 'send' }] as const)(
  'lists the archive across gaps of any size, in both orders: %j',
  (filter) => {
    const store = openStore({}, new TickingClock())
    const jobs = Array.from({ length: 60 }, (_, index) => job(String(index), { type: 'send' }))
    const ids = jobs.map(({ id }) => id)
    store.call('job.enqueue', { jobs })
    store.call('job.cancel', { ids: ids.filter((_, index) => index % 9 < 5), force: false, retentionMs: null })
    const { database } = store.connection
    database.exec("UPDATE holdfast_archive SET state = 'completed' WHERE seq % 2 = 0")
    for (const table of ['job', 'archive']) database.exec(`UPDATE holdfast_${table} SET seq = 100 + seq * seq * seq`)
    const expected = 'states' in filter ? ids.filter((_, index) => index % 9 < 5) : ids
    const idsOf = (order: Partial<ListQuery>) => pagesOf(store, { ...filter, ...order }).flatMap((page) => page.ids)
    expect(idsOf({ isOldestFirst: true })).toEqual(expected)
    expect(idsOf({ limit: 7 })).toEqual(expected.toReversed())
    store.close()
  },
)

test.each([
  ['without a scan if it was ready early enough', null, Number.MAX_SAFE_INTEGER, 'mail/0', false],
  ['after a scan if it is too new', null, 0, 'mail/0', true],
  ['after a scan if it has another type', 'rare', Number.MAX_SAFE_INTEGER, 'mail/7', true],
])('finds an old job in the front of a long queue %s', (_, type, frontReadyBy, id, isScanned) => {
  const store = filled()
  const query = { queue: 'mail', states: ['queued'], isOldestFirst: true, limit: 1, timeLimitMs: 200 } as const
  const { jobs, scannedCount } = store.call('job.list', { ...query, type, frontReadyBy, cursor: null })
  expect([jobs.map((each) => each.id), scannedCount !== undefined]).toEqual([[id], isScanned])
  store.close()
})

test.each([null, 'rare'])('finds an old job that claims have skipped without a scan, for the type %s', (type) => {
  const store = filled()
  store.call('job.ackAndClaim', { acks: [], claims: [{ ...claim({ limit: 20 }), types: ['send'] }], resend: false })
  const query = { queue: 'mail', states: ['queued'], isOldestFirst: true, limit: 1, timeLimitMs: 200 } as const
  const reply = store.call('job.list', { ...query, type, frontReadyBy: Number.MAX_SAFE_INTEGER, cursor: null })
  expect([reply.jobs.map(({ id }) => id), reply.scannedCount]).toEqual([['mail/7'], undefined])
  store.close()
})
