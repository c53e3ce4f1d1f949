// The baseline for `stream`: partitioned JSON events and one group offset, using only native store commands.
// A cursor is the position where a read ended.

const PAGE = 1_000

async function onRedis({ url }) {
  const { Redis } = await import('ioredis')
  const redis = new Redis(url)
  const key = (partition) => `bench:{${partition}}`
  return {
    async publish(partition, values) {
      const pipeline = redis.pipeline()
      for (const value of values) pipeline.xadd(key(partition), '*', 'type', 'noted', 'value', JSON.stringify(value))
      await pipeline.exec()
    },
    async read(partition, cursor = '-') {
      const entries = await redis.xrange(key(partition), cursor, '+', 'COUNT', PAGE)
      return { values: entries.map(([, fields]) => JSON.parse(fields[3])), cursor: `(${entries.at(-1)?.[0]}` }
    },
    acknowledge: (partition, cursor) => redis.hset('bench:group', partition, cursor),
    close: () => redis.quit(),
  }
}

const TABLES = (prefix) => [
  `CREATE TABLE ${prefix}event (part int NOT NULL, place bigint NOT NULL, type text NOT NULL, value text NOT NULL, PRIMARY KEY (part, place))`,
  `CREATE TABLE ${prefix}place (part int PRIMARY KEY, place bigint NOT NULL)`,
]
const INSERT = (prefix, rows) => `INSERT INTO ${prefix}event (part, place, type, value) VALUES ${rows.join(', ')}`
const SELECT = (prefix, [part, place]) =>
  `SELECT place, type, value FROM ${prefix}event WHERE part = ${part} AND place > ${place} ORDER BY place LIMIT ${PAGE}`
const KEEP = (prefix, [part, place]) =>
  `INSERT INTO ${prefix}place (part, place) VALUES (${part}, ${place}) ON CONFLICT (part) DO UPDATE SET place = excluded.place`

/** Rows with explicit offsets, assuming a single writer. */
function places() {
  const last = new Map()
  return (partition, values) =>
    values.flatMap((value) => {
      const place = (last.get(partition) ?? 0) + 1
      last.set(partition, place)
      return [partition, place, 'noted', JSON.stringify(value)]
    })
}

const pageOf = (rows) => ({ values: rows.map(({ value }) => JSON.parse(value)), cursor: rows.at(-1)?.place })

async function onPostgres({ url, server }) {
  const { default: pg } = await import('pg')
  await server.query('CREATE SCHEMA bench')
  for (const table of TABLES('bench.')) await server.query(table)
  // As many connections as there are partitions to consume at once.
  const pool = new pg.Pool({ connectionString: url, max: 8 })
  const client = await pool.connect()
  const rowsOf = places()
  const insert = (values) => {
    const rows = Array.from({ length: values.length / 4 }, (_, row) => {
      const at = row * 4
      return `($${at + 1}, $${at + 2}, $${at + 3}, $${at + 4})`
    })
    return client.query({ name: `insert-${rows.length}`, text: INSERT('bench.', rows), values })
  }
  return {
    client,
    publish: (partition, values) => insert(rowsOf(partition, values)),
    async read(partition, cursor = 0) {
      const text = SELECT('bench.', ['$1', '$2'])
      return pageOf((await pool.query({ name: 'read', text, values: [partition, cursor] })).rows)
    },
    acknowledge: (partition, cursor) =>
      pool.query({ name: 'keep', text: KEEP('bench.', ['$1', '$2']), values: [partition, cursor] }),
    begin: () => client.query('BEGIN'),
    commit: () => client.query('COMMIT'),
    async close() {
      client.release()
      await pool.end()
    },
  }
}

/** Uses the same file as the Holdfast streams. */
async function onSqlite({ url }) {
  const { default: Database } = await import('better-sqlite3')
  const client = new Database(url.slice('sqlite:'.length))
  client.pragma('journal_mode = WAL')
  client.pragma('synchronous = FULL')
  for (const table of TABLES('bench_')) client.exec(table)
  const rowsOf = places()
  const inserts = new Map()
  const insertOf = (count) => {
    if (!inserts.has(count)) inserts.set(count, client.prepare(INSERT('bench_', Array(count).fill('(?, ?, ?, ?)'))))
    return inserts.get(count)
  }
  const select = client.prepare(SELECT('bench_', ['?', '?']))
  const keep = client.prepare(KEEP('bench_', ['?', '?']))
  return {
    client,
    publish: async (partition, values) => insertOf(values.length).run(rowsOf(partition, values)),
    read: async (partition, cursor = 0) => pageOf(select.all(partition, cursor)),
    acknowledge: async (partition, cursor) => keep.run(partition, cursor),
    begin: async () => client.exec('BEGIN IMMEDIATE'),
    commit: async () => client.exec('COMMIT'),
    close: async () => client.close(),
  }
}

const BARE = { redis: onRedis, postgres: onPostgres, sqlite: onSqlite }

/** Returns null for the memory store, which has no native commands to compare with. */
export const bareStream = async (options) => (await BARE[options.store]?.(options)) ?? null
