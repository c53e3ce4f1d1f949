/**
 * An open transaction locks random rows of every PostgreSQL table while a worker uses them. Work that does not need
 * those rows must continue, and all other work must finish once the locks are gone, with no attempt lost or repeated.
 */
import { connect, defineEntity, defineJob, defineLimit, type Holdfast, handle, handleEntity, retry } from 'holdfast'
import { type Client, Pool } from 'pg'
import { afterEach, expect, it } from 'vitest'
import { gate, retryUntil } from '../../support/event.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import { PostgresStage } from '../../support/postgres/stage.ts'
import { seed } from '../../support/seeds.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { captureWarnings } from '../../support/warnings.ts'

// Guarantees: P15.

const stage = new PostgresStage()
afterEach(() => stage.clear())

/** A row of these tables belongs to a whole queue, so only the queues named `frozen-…` get such locks. */
const QUEUE_TABLES = ['queue_policy', 'enqueue_limiter', 'throttle', 'key_state', 'start_log', 'topic']
/** These tables have rows only for a moment, only next to an earlier release, or only for rare features. */
const OFTEN_EMPTY = [
  'batch_lease',
  'deduplication_deferred',
  'key_hint',
  'sequence_deferred',
  'type_record',
  'unknown_type',
  'validated_signal',
]
const QUEUES = ['default', 'limited', 'fair', 'frozen-limited', 'frozen-fair']
const TOPICS = { orders: { partitions: 4 }, 'frozen-orders': { partitions: 2 } }

const plain = defineJob<string>('plain')
const busy = defineJob<string>('busy', { retry: retry.fixed(2, 1) })
const caller = defineJob<string>('caller')
const quota = defineLimit('quota', [{ limit: 10, per: '1h' }])
const counter = defineEntity<number, { add: string }>('counter', { initial: () => 0 })

/** Enqueues work that uses most features. The jobs of the wave `old` keep running until the locks are taken. */
async function enqueueWave(hf: Holdfast, wave: string, queues: readonly string[]): Promise<string[]> {
  const jobs: { readonly id: string }[] = []
  for (const key of [`${wave}-a`, `${wave}-b`]) {
    const requests = queues.map((queue) => ({ job: plain, input: wave, options: { queue, concurrencyKey: key } }))
    jobs.push(...(await hf.enqueueMany([...requests, ...requests])))
    const parent = await hf.enqueue(busy, wave, { idempotencyKey: key })
    await hf.signal(parent.id, 'go', 1)
    await hf.take(quota, { key })
    jobs.push(parent, await hf.enqueue(plain, wave, { after: parent.id }), await hf.enqueue(caller, wave))
    jobs.push(await hf.enqueue(plain, wave, { unique: key }))
    for (const message of ['first', wave, wave]) jobs.push(await hf.entity(counter, key).send('add', message))
  }
  await hf.schedule(wave, plain, `${wave} tick`, { every: '1s' })
  await hf.stream(wave).publish('started', 1)
  await hf.stream(wave).ack('audit', await hf.stream(wave).readNext('audit'))
  return jobs.map(({ id }) => id)
}

/** Locks one random row of each table, and about a fifth of the others. */
async function lockRandomRows(tx: Client, random: SeededRandom): Promise<void> {
  const { rows: tables } = await tx.query(`SELECT relname FROM pg_class
    WHERE relnamespace = 'holdfast'::regnamespace AND relkind IN ('r', 'p') AND NOT relispartition ORDER BY 1`)
  await tx.query(`BEGIN; SELECT setseed(${random.next()})`)
  for (const { relname } of tables) {
    const rows = `holdfast.${relname} WHERE ${QUEUE_TABLES.includes(relname) ? "queue LIKE 'frozen-%'" : 'true'}`
    const text = `SELECT FROM ${rows} ORDER BY random() LIMIT (SELECT 1 + count(*) / 5 FROM ${rows}) FOR UPDATE SKIP LOCKED`
    if (OFTEN_EMPTY.includes(relname)) await tx.query(text)
    else await retryUntil(async () => (await tx.query(text)).rows[0], `a row of ${relname}`)
  }
}

it(`continues the work that needs no locked row (seed ${seed})`, async () => {
  const server = await stage.server({ settings: { fsync: 'off' } })
  // The application's pool is the harder case, because its connections have no lock timeout.
  const pool = new Pool({ connectionString: server.url, max: 4 })
  stage.defer(() => pool.end())
  const { logger, withCode } = captureWarnings()
  const hf = await connect(pool, { logger, topics: TOPICS })
  stage.defer(() => hf.close())
  const tx = await server.connect()
  const locksTaken = gate()
  stage.defer(() => Promise.all([locksTaken.open(), tx.end()]))

  const runs: string[] = []
  const inputs: string[] = []
  const run = async (input: string, { jobId }: { readonly jobId: string }): Promise<void> => {
    runs.push(jobId)
    inputs.push(input)
    if (input === 'old') await locksTaken.passed
  }
  const handlers = [
    handle(plain, run),
    handle(caller, (wave, ctx) => ctx.invokeMany('parts', plain, [wave, wave], { concurrency: 1 })),
    handleEntity(counter, { add: (wave, ctx) => run(wave, ctx).then(() => ++ctx.state) }),
    handle(busy, async (wave, ctx) => {
      if (ctx.attempt === 1) throw new Error('once more')
      ctx.log.info('working')
      await ctx.emit('chunk')
      await ctx.step('before', () => 1)
      await run(wave, ctx)
      await ctx.step('after', () => 2)
    }),
  ]
  const rates = { ratePerKey: { limit: 999, per: '1h' }, enqueueRate: { limit: 999, per: '1s' } } as const
  for (const queue of QUEUES.slice(1))
    await hf.setPolicy(queue, { maxPerKey: 1, fair: queue.endsWith('fair'), ...rates })
  const old = await enqueueWave(hf, 'old', QUEUES)
  // This take has a row in `limit_waiter` until the client closes.
  hf.take(quota, { key: 'old-a', cost: 10, timeout: '2h' }).catch(() => {})
  for (const topic of Object.keys(TOPICS)) old.push((await hf.enqueue(plain, 'old', { topic, key: 'a' })).id)
  const neighbours = await hf.enqueueMany(Array.from({ length: 20 }, () => ({ job: plain, input: 'old' })))
  await hf.worker({ handlers, queues: [...QUEUES, ...Object.keys(TOPICS)], concurrency: 100, lease: '2m' })
  await retryUntil((see) => see(inputs.filter((input) => input === 'old').length) === 42, 'the old jobs run')
  await retryUntil(async () => (await tx.query('SELECT FROM holdfast.series')).rows[0], 'a heartbeat')
  await tx.query('BEGIN')
  await hf.publishTx(tx, 'old', 'staged', 2)
  await tx.query('COMMIT')

  await lockRandomRows(tx, new SeededRandom(seed))
  const neighbourIds = neighbours.map(({ id }) => id)
  const free = await pool.query('SELECT id FROM holdfast.job WHERE id = ANY ($1) FOR UPDATE SKIP LOCKED', [
    neighbourIds,
  ])
  locksTaken.open()

  const completed = (ids: readonly string[]) => {
    const text = "SELECT unnest($1::text[]) EXCEPT SELECT id FROM holdfast.archive WHERE state = 'completed'"
    return expectEventually(async () => (await tx.query(text, [ids])).rows).toEqual([])
  }
  // The first client's row in `enqueue_receipt` is locked, and its entity messages need that row.
  const producer = await connect(pool, { logger })
  stage.defer(() => producer.close())
  await completed([...free.rows.map(({ id }) => id), ...(await enqueueWave(producer, 'new', QUEUES.slice(0, 3)))])
  await hf.maintain()
  await retryUntil(() => inputs.includes('new tick'), 'the new schedule fires')
  await retryUntil(async () => withCode('ROW_LOCKED')[0], 'the warning')

  await tx.query('ROLLBACK')
  await completed([...old, ...neighbourIds])
  expect(runs).toEqual([...new Set(runs)])
  expect(withCode('LEASE_LOST')).toEqual([])
})
