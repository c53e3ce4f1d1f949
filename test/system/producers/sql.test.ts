/** Tests the `enqueue` function of PostgreSQL, as a role that has only the documented grants. */
import { createHash } from 'node:crypto'
import { type ConnectOptions, connect, defineJob, type EnqueueOptions, handle } from 'holdfast'
import type { Client } from 'pg'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { channelOf, markOf } from '#dist/src/backends/postgres/notify/channel.js'
import { ulidOf } from '#dist/src/core/random.js'
import { eventually } from '../../support/event.ts'
import { PostgresServer } from '../../support/servers/postgres-server.ts'
import { silent } from '../../support/silent.ts'
import { runIfInstalled } from './program.ts'

type Arguments = Readonly<Record<string, unknown>>

let server: PostgresServer
let admin: Client
beforeAll(async () => {
  server = await PostgresServer.start({ settings: { fsync: 'off' } })
  await (await connect(server.url, { namespace: 'first', logger: silent })).close()
  admin = await server.connect()
  await admin.query(`CREATE ROLE producer LOGIN; CREATE ROLE reader LOGIN;
    GRANT USAGE ON SCHEMA holdfast TO producer, reader; GRANT EXECUTE ON FUNCTION holdfast.enqueue TO producer`)
})
afterAll(async () => {
  await admin.end()
  await server.stop()
})

async function session(user = 'producer'): Promise<Client> {
  const client = await server.connect({ user })
  onTestFinished(() => client.end())
  return client
}

let namespaces = 0

async function setUp(options: ConnectOptions = {}) {
  const namespace = `sql-${++namespaces}`
  const hf = await connect(server.url, { namespace, logger: silent, ...options })
  onTestFinished(() => hf.close())
  const producer = await session()
  const enqueue = async (args: Arguments, client = producer): Promise<string> => {
    const named = { type: 'task', namespace, ...args }
    const list = Object.keys(named).map((name, index) => `${name} => $${index + 1}`)
    return (await client.query(`SELECT holdfast.enqueue(${list.join(', ')}) AS id`, Object.values(named))).rows[0].id
  }
  return { hf, namespace, producer, enqueue }
}

const nested = (levels: number): unknown => JSON.parse(`${'['.repeat(levels)}1${']'.repeat(levels)}`)

test('a worker runs a job that psql enqueued before any client used the default namespace', async () => {
  const sql = `SELECT holdfast.enqueue('greet', '{"name": "Ada"}') AS id`
  const url = new URL(server.url)
  url.username = 'producer'
  const id: string =
    (await runIfInstalled('psql', ['-XAtw', '-c', sql, url.href])) ?? (await (await session()).query(sql)).rows[0].id
  const hf = await connect(server.url, { logger: silent })
  onTestFinished(() => hf.close())
  await hf.runUntilEmpty({
    handlers: [handle(defineJob<{ name: string }, string>('greet'), ({ name }) => `Hi ${name}`)],
  })
  expect(await hf.result(id)).toBe('Hi Ada')
  await expect((await session('reader')).query(sql)).rejects.toThrow('permission denied for function enqueue')
})

test('stores the same row as the client, in ordinary and fair queues', async () => {
  const { hf, enqueue } = await setUp()
  await hf.setPolicy('fair', { fair: true })
  const future = '2100-01-02T03:04:05.678Z'
  const metadata = { trace_id: 'from-metadata', list: [1] }
  const cases: readonly (readonly [unknown, EnqueueOptions, Arguments])[] = [
    [null, {}, {}],
    ['\\x "é\u{1F600}', { priority: -(2 ** 31), maxAttempts: 7 }, { priority: -(2 ** 31), max_attempts: 7 }],
    [nested(64), { delay: '90m', timeout: 1_500 }, { delay: '90 minutes', timeout: '1.5 s' }],
    [
      { traceId: 5, metadata: { traceId: 't' } },
      { runAt: future, timeout: 0 },
      { run_at: future, timeout: '0' },
    ],
    [null, { metadata, timeout: 0 }, { metadata, timeout: '0' }],
    [{ trace_id: 'i' }, { runAt: new Date(0), deadline: future }, { run_at: new Date(0), deadline: future }],
    [{ traceId: 'i' }, { metadata, concurrencyKey: 'c' }, { metadata, concurrency_key: 'c' }],
    [1.5, { traceId: 't', idempotencyKey: 'k' }, { trace_id: 't', idempotency_key: 'k' }],
  ]
  const readRow = async (id: string): Promise<object> => {
    const { rows } = await admin.query('SELECT to_jsonb(job) AS job FROM holdfast.job WHERE id = $1', [id])
    const { job } = rows[0]
    const runAt = job.run_at === Date.parse(future) ? future : job.run_at - job.created_at
    const times = { created_at: null, updated_at: job.updated_at - job.created_at, run_at: runAt }
    const hints = await admin.query('SELECT key FROM holdfast.key_hint WHERE seq = $1', [job.seq])
    return { ...job, ...times, id: null, seq: null, namespace_id: null, hints: hints.rows }
  }
  const other = await setUp()
  await other.hf.setPolicy('fair', { fair: true })
  for (const queue of ['default', 'fair'])
    for (const [input, options, args] of cases) {
      const id = await enqueue({ ...args, queue, input: JSON.stringify(input) })
      const expected = await other.hf.enqueue('task', input, { ...options, queue })
      expect(await readRow(id)).toEqual(await readRow(expected.id))
      expect((await hf.get(id))?.input).toEqual(input)
    }
})

test('a row trigger enqueues in order, into a fair queue and the feed, and only if the transaction commits', async () => {
  const { hf, namespace, producer } = await setUp({ feed: { changes: 'all' } })
  await hf.setPolicy('default', { fair: true })
  await producer.query(`CREATE TEMP TABLE orders (n integer);
    CREATE FUNCTION pg_temp.ship() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
      PERFORM holdfast.enqueue('ship', to_jsonb(NEW), namespace => '${namespace}', concurrency_key => (NEW.n / 11)::text);
      RETURN NULL;
    END $$;
    CREATE TRIGGER ship AFTER INSERT ON orders FOR EACH ROW EXECUTE FUNCTION pg_temp.ship()`)
  await producer.query('BEGIN; INSERT INTO orders VALUES (0); ROLLBACK')
  await producer.query('INSERT INTO orders SELECT generate_series(1, 12)')
  const byId = 'SELECT id, payload FROM holdfast.jobs WHERE namespace = $1 ORDER BY id'
  const { rows } = await admin.query(byId, [namespace])
  expect(rows.map(({ payload }) => payload.n)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12])
  const { id, createdAt } = (await hf.get(rows[0].id)) ?? { id: '', createdAt: 0 }
  const timePart = ulidOf(Number(createdAt), new Uint8Array()).slice(0, 10)
  expect(id).toMatch(new RegExp(`^default/${timePart}[0-9A-HJKMNP-TV-Z]{16}$`))
  const events = await hf.stream('$jobs').readNext('audit')
  expect(events.map(({ key }) => key).sort()).toEqual(rows.map((row) => row.id))
  const order: number[] = []
  const ship = handle(defineJob<{ n: number }>('ship'), ({ n }) => void order.push(n))
  await hf.runUntilEmpty({ handlers: [ship], concurrency: 1 })
  expect(order).toHaveLength(12)
  expect(order.indexOf(12)).toBeLessThan(order.indexOf(10))
})

test('notifies the channel of the workers at commit, also after a savepoint and in another schema', async () => {
  const { namespace, producer, enqueue } = await setUp()
  await (await connect(`${server.url}?schema=My-jobs`, { namespace, logger: silent })).close()
  const listener = await session()
  const received: string[] = []
  listener.on('notification', ({ channel, payload }) => received.push(`${channel} ${payload}`))
  const [channel, otherChannel] = [channelOf('holdfast', namespace), channelOf('My-jobs', namespace)]
  await listener.query(`LISTEN ${channel}; LISTEN ${otherChannel}`)
  await producer.query('BEGIN; SAVEPOINT first')
  await enqueue({ queue: 'undone' })
  await enqueue({ queue: 'mail' })
  await producer.query('ROLLBACK TO first')
  await enqueue({ queue: 'quiet', notify: false })
  await enqueue({ queue: 'mail' })
  await producer.query('COMMIT')
  await enqueue({ queue: 'mail' })
  await admin.query(`SELECT "My-jobs".enqueue('task', namespace => $1)`, [namespace])
  await eventually(() => received.length >= 3, 'three notifications')
  const mail = `${channel} ${markOf('mail')}`
  expect(received).toEqual([mail, mail, `${otherChannel} ${markOf('default')}`])
})

test('computes SHA-1 for every length of a name', async () => {
  const texts = Array.from({ length: 193 }, (_, length) => 'Holdfast-'.repeat(22).slice(0, length))
  const hashes = "SELECT holdfast.enqueue_sha1(convert_to(text, 'UTF8')) AS hash FROM unnest($1::text[]) AS text"
  const { rows } = await admin.query(hashes, [texts])
  expect(rows.map(({ hash }) => hash)).toEqual(texts.map((text) => createHash('sha1').update(text).digest('hex')))
})

test.each(['COMMIT', 'ROLLBACK'])('a second enqueue with the same key waits for the %s of the first', async (end) => {
  const { hf, producer, enqueue } = await setUp()
  await producer.query('BEGIN')
  const first = await enqueue({ idempotency_key: 'k' })
  const second = enqueue({ idempotency_key: 'k' }, await session())
  const isWaiting = async () => (await admin.query('SELECT FROM pg_locks WHERE NOT granted')).rows.length > 0
  await eventually(isWaiting, 'the second enqueue to wait')
  await producer.query(end)
  const id = await second
  expect(id === first).toBe(end === 'COMMIT')
  expect(await hf.enqueue('task', 1, { idempotencyKey: 'k' })).toMatchObject({ id, deduplicated: true })
  expect((await hf.list()).jobs).toHaveLength(1)
})

test('a finished job keeps its idempotency key, and a job that was deleted manually frees it', async () => {
  const { hf, enqueue } = await setUp()
  const { id } = await hf.enqueue('task', 1, { idempotencyKey: 'k' })
  await hf.cancel(id)
  expect(await enqueue({ idempotency_key: 'k' })).toBe(id)
  await admin.query('DELETE FROM holdfast.archive WHERE id = $1', [id])
  expect(await hf.get(await enqueue({ idempotency_key: 'k' }))).toMatchObject({ state: 'queued' })
})

test('rejects an idempotency key that a job of another type holds', async () => {
  const { hf, enqueue } = await setUp()
  const { id } = await hf.enqueue('receipt', 1, { idempotencyKey: 'k' })
  const conflict = {
    code: '23505',
    column: 'idempotency_key',
    message: expect.stringContaining(`${id} of the type 'receipt'`),
  }
  await expect(enqueue({ idempotency_key: 'k' })).rejects.toMatchObject(conflict)
  await hf.cancel(id)
  await expect(enqueue({ idempotency_key: 'k' })).rejects.toMatchObject(conflict)
  const placeholder = await hf.enqueue('holdfast.deleted', null, { idempotencyKey: 'moved' })
  expect(await enqueue({ idempotency_key: 'moved' })).toBe(placeholder.id)
})

test('drops the braces of a hash tag from the queue', async () => {
  const { hf, enqueue } = await setUp()
  expect(await hf.get(await enqueue({ queue: '{app}-mail' }))).toMatchObject({ queue: 'app-mail' })
  for (const queue of ['{}', '{{a}}', '{a:b}', '{holdfast}.operations'])
    await expect(enqueue({ queue })).rejects.toMatchObject({ column: 'queue' })
})

test('names the invalid argument and stores nothing', async () => {
  const { hf, enqueue } = await setUp({ topics: { orders: { partitions: 2 } } })
  await hf.setPolicy('limited', { enqueueRate: { limit: 1, per: '1h' } })
  const invalid: Readonly<Record<string, readonly unknown[]>> = {
    type: [null, '', 'a\nb', '\u0085', 'x'.repeat(129), '\u{1F600}'.repeat(65)],
    queue: [null, '', 'a/b', 'é', 'a\n', 'x'.repeat(129), 'holdfast.operations', 'orders', 'limited'],
    namespace: [null, 'a b', 'misspelled'],
    input: [JSON.stringify('x'.repeat(2 ** 24)), JSON.stringify(nested(65)), `[${'[],'.repeat(2 ** 19)}1]`],
    metadata: ['[]', '{"$holdfast": {}}', JSON.stringify({ text: 'x'.repeat(2 ** 14) })],
    delay: ['-1 s', '101 years'],
    timeout: ['-1 s'],
    run_at: ['infinity', '280000-01-01'],
    deadline: ['-infinity'],
    max_attempts: [0, 10_001],
    idempotency_key: ['', 'x'.repeat(513)],
    concurrency_key: ['\u0001', 'é'.repeat(129)],
    trace_id: ['x'.repeat(129)],
  }
  for (const [column, values] of Object.entries(invalid))
    for (const value of values)
      await expect(enqueue({ [column]: value })).rejects.toMatchObject({
        column,
        message: expect.stringMatching(`^${column}: `),
      })
  await expect(enqueue({ delay: '1 s', run_at: new Date(0) })).rejects.toThrow('set either delay or run_at')
  await expect(enqueue({ queue: 'orders' })).rejects.toThrow('orders is a topic')
  await expect(enqueue({ queue: 'limited' })).rejects.toThrow('limited has an enqueueRate')
  expect((await hf.list()).jobs).toEqual([])
})
