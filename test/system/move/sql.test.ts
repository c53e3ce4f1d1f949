/** The SQL side of `holdfast move`: closing a namespace, the list of tables, and records that the fixtures lack. */
import { createHash } from 'node:crypto'
import Database from 'better-sqlite3'
import { connect } from 'holdfast'
import { Client } from 'pg'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Mover } from '#dist/src/backends/mover.js'
import { MOVE_PAGE } from '#dist/src/backends/mover.js'
import { grantsFor } from '#dist/src/backends/postgres/migrate.js'
import type { MovedJob } from '#dist/src/backends/protocol/index.js'
import { tablesOf } from '#dist/src/backends/sql/move/tables.js'
import { silent } from '../../support/silent.ts'
import { type ReleasedStore, STORES } from '../stores/released/store.ts'
import { prepareWrites, TOPICS } from './closed-writes.ts'
import { FENCE, jobOf, openSide, pagesOf } from './records.ts'

/**
 * The number of columns of each moved table, on SQLite and on PostgreSQL. Before you raise one, make `sql/move/` copy
 * the new column, or check that its default is right for a moved row.
 */
const COLUMN_COUNTS: Readonly<Record<string, readonly [number, number]>> = {
  attempt: [9, 9],
  job_log: [4, 4],
  job_step: [4, 5],
  job_signal: [7, 6],
  validated_signal: [0, 2],
  job_chunk: [5, 4],
  job: [45, 48],
  archive: [46, 52],
  deduplication: [7, 7],
  queue_policy: [25, 24],
  enqueue_limiter: [8, 8],
  key_state: [15, 14],
  named_limit: [4, 4],
  topic: [9, 9],
  child: [6, 6],
  dependency: [4, 4],
  parent: [12, 12],
  schedule: [5, 5],
  sequence: [0, 5],
  sequence_hold: [4, 0],
  entity: [8, 9],
  event: [6, 8],
  stream_group: [8, 9],
  stream_partition: [5, 6],
  stream: [8, 8],
}

const CATALOG = {
  sqlite: {
    tables: `SELECT substr(name, 10) AS name, ncol AS columns FROM pragma_table_list WHERE name GLOB 'holdfast_*'`,
    triggers: "SELECT name FROM sqlite_schema WHERE type = 'trigger' ORDER BY name",
  },
  postgres: {
    tables: `SELECT relname AS name,
        (SELECT count(*)::integer FROM pg_attribute WHERE attrelid = oid AND attnum > 0 AND NOT attisdropped) AS columns
      FROM pg_class WHERE relnamespace = 'holdfast'::regnamespace AND relkind IN ('r', 'p') AND NOT relispartition`,
    triggers: 'SELECT DISTINCT tgname FROM pg_trigger ORDER BY tgname',
  },
}

const MOVED = { code: 'STORE_MOVED', retryable: false }
const DAY_MS = 86_400_000
const FINISHED = { state: 'cancelled', finishedAt: 2 } as const

describe.each(['sqlite', 'postgres'] as const)('%s', (dialect) => {
  let store: ReleasedStore
  /** The application's own connection. */
  let connection: Database.Database | Client

  beforeAll(async () => {
    store = await STORES[dialect]('0.8.0')
    await (await connect(store.url, { logger: silent })).close()
    connection = dialect === 'sqlite' ? new Database(store.url.slice('sqlite:'.length)) : new Client(store.url)
    if (connection instanceof Client) await connection.connect()
  })
  afterAll(async () => {
    await (connection instanceof Client ? connection.end() : connection.close())
    await store.close()
  })

  async function sql<Row>(text: string): Promise<Row[]> {
    if (connection instanceof Client) return (await connection.query(text)).rows
    const statement = connection.prepare<[], Row>(text.replaceAll('holdfast.', 'holdfast_'))
    if (statement.reader) return statement.all()
    statement.run()
    return []
  }

  async function inTransaction(write: () => unknown): Promise<void> {
    await sql('BEGIN')
    try {
      await write()
    } finally {
      await sql('ROLLBACK')
    }
  }

  const open = (namespace: string, url = store.url) => openSide(url, namespace)

  test('every table is moved or listed otherwise, and no moved table has an unknown column', async () => {
    const stored = await sql<{ name: string; columns: number }>(CATALOG[dialect].tables)
    const unused = dialect === 'postgres' ? ['batch_lease'] : []
    const listed = [...tablesOf(dialect).map(({ name }) => name), 'namespace', 'migration', ...unused]
    expect(stored.map(({ name }) => name).sort()).toEqual(listed.sort())
    for (const { name } of tablesOf(dialect).filter(({ fate }) => fate === 'moved')) {
      const columns = stored.find((table) => table.name === name)?.columns
      const known = COLUMN_COUNTS[name]?.[dialect === 'sqlite' ? 0 : 1]
      expect(columns, name).toBe(known)
    }
  })

  test('clearing a namespace leaves none of its rows, and all rows of the others', async () => {
    const namespaces = await sql<{ name: string }>('SELECT name FROM holdfast.namespace')
    const sides = await Promise.all(namespaces.map(({ name }) => open(name)))
    const read = ({ mover }: { mover: Mover }) => Promise.all([pagesOf(mover, 'job'), pagesOf(mover, 'stream')])
    const before = await Promise.all(sides.map(read))
    for (const [index, side] of sides.entries()) {
      expect(await read(side)).toEqual(before[index])
      await side.close()
      await side.mover.clear(FENCE)
      await side.reopen()
    }
    for (const { name } of tablesOf(dialect)) expect(await sql(`SELECT * FROM holdfast.${name}`), name).toEqual([])
  })

  test('a closed namespace rejects the writes of connected clients, and affects no other namespace', async () => {
    const prepare = async ({ hf }: Awaited<ReturnType<typeof open>>) => [
      ...(await prepareWrites(hf)),
      () => hf.pause('default'),
      () => hf.setPolicy('reports', { expectedWait: '6h' }),
      () => hf.setPolicy('reports', { expectedWait: null }),
      () => inTransaction(() => hf.enqueueTx(connection, 'task', 1, { idempotencyKey: 'finished' })),
      () => inTransaction(() => hf.enqueueTx(connection, 'task', 1)),
      () => inTransaction(() => hf.enqueueTx(connection, 'task', 1, { unique: 'held' })),
      () => inTransaction(() => hf.publishTx(connection, 'orders', 'created', 3)),
    ]
    const side = await openSide(store.url, 'closing', TOPICS)
    const [writes, otherWrites] = [await prepare(side), await prepare(await openSide(store.url, 'neighbour', TOPICS))]
    const triggers = await sql(CATALOG[dialect].triggers)
    await side.close()
    for (const write of writes) await expect.soft(write(), String(write)).rejects.toMatchObject(MOVED)
    for (const write of otherWrites) await write()
    expect([...(await (await open('closing')).hf.stream('orders').read())]).toHaveLength(1)
    await side.reopen()
    expect(await sql(CATALOG[dialect].triggers)).toEqual(triggers)
    for (const write of writes) await write()
  })

  test('an import adds the expected waits of every page, and clearing removes them', async () => {
    const [source, target] = [await open('waits-source'), await open('waits-target')]
    await source.hf.setPolicy('constructor', { expectedWait: '30d' })
    await source.hf.setPolicy('reports.daily', { expectedWait: '6h' })
    await target.hf.setPolicy('replaced', { expectedWait: '1h' })
    await target.close()
    await target.mover.clear(FENCE)
    for (const queue of (await pagesOf(source.mover, 'queue')).flat())
      await target.mover.import(FENCE, 'queue', [queue])
    await target.reopen()
    expect(await target.hf.policies()).toMatchObject([
      { queue: 'constructor', expectedWaitMs: 30 * DAY_MS },
      { queue: 'reports.daily', expectedWaitMs: DAY_MS / 4 },
    ])
  })

  test('closing waits for an open transaction, whose job is then exported', async () => {
    const { hf, mover, close } = await open('waiting')
    await sql('BEGIN')
    const { id } = await hf.enqueueTx(connection, 'task', 1)
    const exported = close().then(() => pagesOf(mover, 'job'))
    for (let poll = 0; poll < 20; poll += 1) expect(await mover.mark()).toBeNull()
    await sql('COMMIT')
    expect(await exported).toMatchObject([[{ id }]])
  })

  test('a command whose mark was replaced can change nothing', async () => {
    const { mover, close, reopen } = await open('fenced')
    await close().then(reopen)
    expect(await mover.setMark(FENCE, { text: 'late', isClosed: true })).toBe(false)
    for (const write of [() => mover.clear(FENCE), () => mover.import(FENCE, 'job', [jobOf(1)]), reopen])
      await expect(write()).rejects.toMatchObject({ code: 'INVALID_STATE' })
    expect(await mover.mark()).toEqual({ text: 'open', isClosed: false })
  })

  test('pages keep the order across queues and tables, and end early for large values', async () => {
    const { hf, mover, load } = await open('paging')
    const value = JSON.stringify('x'.repeat(MOVE_PAGE.bytes / 2))
    const steps = [{ number: 1, at: 1, head: '{}', value }]
    const large = [{ payload: value }, { steps }, { ...FINISHED, steps }, { ...FINISHED, progress: value }]
    const small = Array.from({ length: 4_500 }, (_, index) =>
      index % 2 ? {} : { ...FINISHED, queue: index % 100 ? 'often' : 'seldom' },
    )
    await load(
      'job',
      [...large, ...small].map((fields, index) => jobOf(index, fields)),
    )
    expect((await pagesOf(mover, 'job')).map(({ length }) => length)).toEqual([2, 2, 1_000, 1_000, 1_000, 1_000, 500])
    expect((await hf.stats()).counts).toMatchObject({ queued: 2_252, cancelled: 2_252 })
    await mover.clear(FENCE)
    expect(await pagesOf(mover, 'job')).toEqual([])
  })

  test.each(['queued', 'dlq'] as const)('a %s job keeps a trimmed history and its signal keys', async (state) => {
    const { hf, backend, load, reopen } = await open(`history-${state}`)
    const failure = { code: 'HANDLER_ERROR', message: 'a NUL \0 and half a pair \ud800' } as MovedJob['lastFailure']
    const history = Array.from({ length: 60 }, (_, index) => ({
      attempt: index + 1,
      outcome: 'failed' as const,
      workerId: 'worker',
      leaseEpoch: index + 1,
      startedAt: 1,
      finishedAt: 2,
      durationMs: 0.25,
      failure,
      ...(index === 10 && { omittedBefore: 7 }),
    }))
    const pending = [{ number: 2, at: 5, name: 'note', value: new Uint8Array([0, 255]), isValidated: true as const }]
    const signals = { count: 3, pending, keyDigests: [createHash('sha1').update(':seen').digest('hex')] }
    const job = jobOf(1, {
      ...(state === 'dlq' && FINISHED),
      state,
      leaseEpoch: 60,
      lastFailure: failure,
      history,
      signals,
    })
    await load('job', [job]).then(reopen)
    expect(await hf.attempts(job.id)).toMatchObject(history)
    for (const key of [':seen', ':new'])
      await backend.ask('job.signal', { signals: [{ id: job.id, name: key, key, value: '1', keepIf: 'dlq' }] })
    const { jobs } = await backend.ask('job.steps', { queries: [{ id: job.id, after: 0 }] })
    expect(jobs).toMatchObject([{ signalCount: 4, signals: [...pending, { name: ':new' }] }])
  })

  test('limits, pauses and buckets are exported even after they have expired', async () => {
    const { load } = await open('limits')
    const [rate, bucket] = [
      { limit: 1, perMs: 1_000, burst: 1 },
      { debt: 1_000, at: 1 },
    ]
    const pause = { by: 'operator', reason: null, since: 1, until: 2 }
    const limits = { maxInFlight: 1, maxPerKey: 2, rate, ratePerKey: rate, enqueueRate: rate, fair: true }
    await load('limit', [{ id: 'api:key', state: '{}', expiresAt: 1 }])
    await load('queue', [
      { queue: 'default', ...limits, pause, startBucket: bucket, enqueueBucket: bucket, topic: null },
    ])
    const keys = Array.from({ length: MOVE_PAGE.records + 1 }, (_, index) => `tenant ${index}`).sort()
    await load(
      'key',
      keys.map((key) => ({ queue: 'default', key, override: null, pause, bucket })),
    )
  })

  test('a job at the front of its sequence follows the head', async () => {
    const { load, reopen, work } = await open('front')
    const waiting = { sequence: 'account', state: 'waiting' } as const
    await load('job', [jobOf(1, waiting), jobOf(2, { sequence: 'account' }), jobOf(3, { ...waiting, frontRank: -1 })])
    expect(await reopen().then(work)).toEqual([2, 3, 1])
  })

  test('an expired parent stays pinned, and notifies its child that a replay has resolved it', async () => {
    const { backend, mover, close, load, reopen } = await open('pinned')
    const [replay, child] = [jobOf(2).id, jobOf(3).id]
    const parent = jobOf(1, { ...FINISHED, keepUntil: 3, hasChildren: true, resolvedBy: replay, replays: [replay] })
    await close()
    await mover.import(FENCE, 'job', [parent])
    await load('dependency', [{ parent: parent.id, child, isNotified: false }]).then(reopen)
    expect(await pagesOf(mover, 'job')).toEqual([[parent]])
    expect(await backend.ask('dependency.due', { notified: [], forget: [], limit: 10 })).toMatchObject({
      pendingParents: [{ parent: parent.id, isResolvedByReplay: true, children: [child] }],
      expiring: [{ parent: parent.id }],
    })
  })

  test('new jobs are numbered after the moved positions, and continue the feed', async () => {
    const { hf, load, reopen } = await open('numbers')
    const position = 2 ** 40
    const steps = [{ number: 1, at: 1, head: '{}', value: '1' }]
    await load('job', [jobOf(1, { ...FINISHED, partition: 0, keyHash: 0, position, steps })])
    const groups = [{ group: 'audit', positions: [{ offset: 7, epoch: 3, crashRecord: '{}' }] }]
    const keep = { ageMs: DAY_MS, events: null }
    await load('stream', [{ stream: '$jobs', keep, feed: 'all', partitions: [{ first: 8, end: 7 }], groups }])
    await reopen()
    const { id } = await hf.enqueue('task', 2)
    expect(await sql(`SELECT id FROM holdfast.job WHERE seq > ${position}`)).toEqual([{ id }])
    expect([...(await hf.stream('$jobs').readNext('audit'))]).toMatchObject([{ offset: 8, value: { id } }])
  })

  if (dialect === 'sqlite') return

  test('a SQL producer is rejected, even if its snapshot is older than the closing', async () => {
    const { close } = await open('function')
    const enqueue = inTransaction(async () => {
      await sql('SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; SELECT 1')
      await close()
      await sql(`SELECT holdfast.enqueue('task', '1', namespace => 'function')`)
    })
    await expect(enqueue).rejects.toMatchObject({ code: 'HF001', message: expect.stringContaining('holdfast move') })
  })

  test('only an open namespace flushes the work that a transaction has deferred', async () => {
    const { hf, mover, close, reopen } = await open('deferred')
    await hf.stream('orders').publish('created', 1)
    await sql('BEGIN')
    await hf.publishTx(connection, 'orders', 'created', 2)
    await sql('COMMIT')
    expect(await close().then(mover.flush)).toBe(false)
    expect(await reopen().then(mover.flush)).toBe(true)
    expect(await close().then(mover.flush)).toBe(true)
    expect(await pagesOf(mover, 'stream')).toMatchObject([[{ partitions: [{ end: 2 }] }]])
  })

  test('a job gets the partition of its day, which other namespaces can drop while it is closed', async () => {
    const { load, close, reopen } = await open('expiring')
    const day = Math.floor(Date.now() / DAY_MS) + 5
    await load('job', [jobOf(1, { ...FINISHED, idempotencyKey: 'old', keepUntil: day * DAY_MS })]).then(reopen)
    await sql('CREATE TABLE holdfast.archive_d9 PARTITION OF holdfast.archive FOR VALUES FROM (9) TO (10)')
    expect(await sql(`UPDATE holdfast.archive SET expiry_day = 9 WHERE expiry_day = ${day} RETURNING 1`)).toHaveLength(
      1,
    )
    await close()
    await (await open('neighbour')).hf.maintain()
    expect(await sql("SELECT to_regclass('holdfast.archive_d9') AS name")).toEqual([{ name: null }])
  })

  test('names the role to use if the current role does not own the tables', async () => {
    await sql(`CREATE ROLE runner LOGIN; ${grantsFor('holdfast', 'runner')}`)
    const { close } = await open('denied', store.url.replace('//holdfast', '//runner'))
    await expect(close()).rejects.toMatchObject({
      code: 'STORE_DENIED',
      message: expect.stringContaining('as holdfast'),
    })
  })
})
