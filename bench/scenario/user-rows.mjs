// An application table and an application connection, for transactions that insert one row each.
import { inputOf } from './shared.mjs'

async function onPostgres({ url, server, payloadBytes }) {
  const { default: pg } = await import('pg')
  await server.query('CREATE SCHEMA bench')
  await server.query('CREATE TABLE bench.row (seq bigserial PRIMARY KEY, id int NOT NULL UNIQUE, body json NOT NULL)')
  const client = new pg.Client({ connectionString: url })
  await client.connect()
  const insert = { name: 'insert-row', text: 'INSERT INTO bench.row (id, body) VALUES ($1, $2)' }
  return {
    client,
    begin: () => client.query('BEGIN'),
    insert: (index) => client.query({ ...insert, values: [index, JSON.stringify(inputOf(payloadBytes, index))] }),
    commit: () => client.query('COMMIT'),
    count: async () => (await client.query('SELECT count(*)::int AS count FROM bench.row')).rows[0].count,
    close: () => client.end(),
  }
}

/** Uses the same file as the jobs, because in WAL mode a transaction is not atomic across two files. */
async function onSqlite({ url, payloadBytes }) {
  const { default: Database } = await import('better-sqlite3')
  const client = new Database(url.slice('sqlite:'.length))
  client.pragma('journal_mode = WAL')
  client.pragma('synchronous = FULL')
  client.exec('CREATE TABLE user_row (seq INTEGER PRIMARY KEY, id INTEGER NOT NULL UNIQUE, body TEXT NOT NULL)')
  const insert = client.prepare('INSERT INTO user_row (id, body) VALUES (?, ?)')
  return {
    client,
    begin: () => client.exec('BEGIN IMMEDIATE'),
    insert: (index) => insert.run(index, JSON.stringify(inputOf(payloadBytes, index))),
    commit: () => client.exec('COMMIT'),
    count: () => client.prepare('SELECT count(*) FROM user_row').pluck().get(),
    close: () => client.close(),
  }
}

export const transactions = (options) => (options.server === undefined ? onSqlite(options) : onPostgres(options))
